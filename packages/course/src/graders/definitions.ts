// Graders of TLA+ definitions. Each compares meanings with the model checker, so the wording of an answer is free.
import { shownConjuncts } from '@synod/conformance/browser/internal';
import type { ViolatedResult } from '@synod/explorer';
import { key, parseActionLabel, type TlaSet, type TlaValue } from '@synod/tla';
import { counted } from '@synod/tla/internal';
import { definitionLine, forbidInAnswer } from '../answer-regions.js';
import { type Files, type Grader, type ModelSource, Rejection, type Submission } from '../exercise.js';
import { assertHolds, check, evaluatorOf, load, type State, wrapperModel } from '../model.js';

/** The module that an answer is compared with. */
export interface Reference {
  readonly module: string;
  /** The module and its dependencies. */
  readonly files: Files;
  /** The CONSTANTS section of a cfg file. */
  readonly constants: string;
  /** A state predicate that keeps the model small. */
  readonly constraint?: string;
  /** Further models, which fail an answer that fits only the first. They do not inherit its constraint. */
  readonly variants?: readonly Pick<Reference, 'constants' | 'constraint'>[];
}

/** Runs a comparison on each model of a reference, and returns the total number of states. */
export async function inEachModel(
  reference: Reference,
  compare: (model: Reference) => Promise<number>,
): Promise<number> {
  const { module, files, variants = [] } = reference;
  let states = await compare(reference);
  for (const variant of variants) {
    try {
      states += await compare({ module, files, ...variant });
    } catch (error) {
      if (!(error instanceof Rejection)) throw error;
      const { message, ...details } = error.grade;
      throw new Rejection(
        `${message}\nAn answer must be right for all constants. This run has:\n${variant.constants}`,
        details,
      );
    }
  }
  return states;
}

/** A use of an operator, such as `Phase2a(b, v)`, and the ranges of its arguments, such as `b \in Ballot, v \in Value`. */
export type Call = readonly [call: string, bounds?: string];

const moduleOf = (file: string): string => file.replace(/\.tla$/, '');

function modelOf(reference: Reference, files: Files, lines: readonly string[], checks: string): ModelSource {
  return wrapperModel(
    { ...reference.files, ...files },
    [...lines, `GradingBound == ${reference.constraint ?? 'TRUE'}`],
    `${reference.constants}\n${checks}${reference.constraint === undefined ? '' : '\nCONSTRAINT GradingBound'}`,
  );
}

const lastLabel = ({ counterexample }: ViolatedResult): string =>
  counterexample.steps.at(-1)?.action ?? 'Next';

/**
 * Requires that each action allows exactly the reference's steps, by checking refinement in both directions.
 *
 * @param explain may say why the task does not allow a step with these arguments in this state
 */
export function sameSteps(
  reference: Reference,
  variables: string,
  actions: readonly Call[],
  explain?: (args: readonly TlaValue[], state: State) => string | undefined,
): Grader {
  const implications = actions.map(
    ([call, bounds]) => `(${bounds === undefined ? '' : `\\A ${bounds} : `}${call} => OtherModule!${call})`,
  );
  const compare = async (variant: Reference, { file, text, files }: Submission): Promise<number> => {
    const refinement = (lower: string, upper: string): ModelSource =>
      modelOf(
        variant,
        files,
        [
          `EXTENDS ${lower}`,
          `OtherModule == INSTANCE ${upper}`,
          `SameSteps == [][${implications.join(' /\\ ')}]_${variables}`,
        ],
        'INIT Init\nNEXT Next\nPROPERTY SameSteps',
      );
    await assertHolds(refinement(moduleOf(file), reference.module), file, (violated) => ({
      message:
        explain?.(
          parseActionLabel(lastLabel(violated)).parameters ?? [],
          violated.counterexample.steps.at(-2)?.state ?? {},
        ) ??
        `Your answer allows a step that the task does not: the last step below, ${lastLabel(violated)}. Either a guard is missing, or the next state is wrong.`,
      line: definitionLine(text, parseActionLabel(lastLabel(violated)).name),
    }));
    return assertHolds(refinement(reference.module, moduleOf(file)), file, (violated, model) => {
      const { name, parameters = [] } = parseActionLabel(lastLabel(violated));
      const [before, after] = violated.counterexample.steps.slice(-2);
      const explanation =
        before &&
        after &&
        evaluatorOf(model).explainStep(`OtherModule!${name}`, parameters, before.state, after.state);
      const conditions = explanation?.holds === false ? shownConjuncts(explanation.conjuncts) : [];
      const message = [
        `Your answer does not allow a step that the task requires: the last step below, ${lastLabel(violated)}.`,
        ...conditions.map((condition) => `False on line ${condition.line}: ${condition.text}`),
      ].join('\n');
      return { message, line: conditions[0]?.line ?? definitionLine(text, name) };
    });
  };
  return async (submission) => {
    const states = await inEachModel(reference, (variant) => compare(variant, submission));
    return `Your answer allows exactly the right steps in all ${counted(states, 'state')} that were checked.`;
  };
}

/** Requires that an operator has the reference's value in every reachable state, for all arguments. */
export function sameValue(reference: Reference, [call, bounds = 'unused \\in {0}']: Call): Grader {
  const [name = '', parameters = ''] = call.split(/[()]/);
  const compare = (variant: Reference, { file, text, files }: Submission): Promise<number> => {
    const source = modelOf(
      variant,
      files,
      [
        `EXTENDS ${reference.module}`,
        `Yours == INSTANCE ${moduleOf(file)}`,
        // The checker also evaluates an invariant in the many successors that a constraint excludes.
        `SameValue == (${variant.constraint ?? 'TRUE'}) => \\A ${bounds} : Yours!${call} = ${call}`,
        `Values == {<< <<${parameters}>>, Yours!${call}, ${call} >> : ${bounds}}`,
      ],
      'INIT Init\nNEXT Next\nINVARIANT SameValue',
    );
    return assertHolds(source, file, ({ counterexample }, model) => {
      const values = evaluatorOf(model).evaluate('Values', counterexample.steps.at(-1)?.state);
      const rows = [...(values as TlaSet<readonly [readonly TlaValue[], TlaValue, TlaValue]>)];
      const [args = [], yours = '', expected = ''] = rows.find(([, a, b]) => key(a) !== key(b)) ?? [];
      const use = args.length === 0 ? name : `${name}(${args.map((value) => key(value)).join(', ')})`;
      return {
        message: `At the end of the run below, your ${use} is ${key(yours)}, but it should be ${key(expected)}.`,
        line: definitionLine(text, name),
      };
    });
  };
  return async (submission) => {
    const states = await inEachModel(reference, (variant) => compare(variant, submission));
    return `Your ${name} has the right value in all ${counted(states, 'state')} that were checked.`;
  };
}

/**
 * Requires an invariant that holds for a correct module, and fails for each faulty one. It must also be false in every
 * state that satisfies the reference's `Forbidden`, for which `Stay` is the next-state relation.
 *
 * @param faulty the name of each faulty next-state relation, and a description of its bug
 */
export function catchesBugs(reference: Reference, invariant: string, faulty: Files): Grader {
  return async ({ file, files }) => {
    const model = (next: string, init = 'Init', negation = ''): ModelSource =>
      modelOf(
        reference,
        files,
        [
          `EXTENDS ${reference.module}`,
          `Yours == INSTANCE ${moduleOf(file)}`,
          `${invariant} == ${negation}Yours!${invariant}`,
        ],
        `INIT ${init}\nNEXT ${next}\nINVARIANT ${invariant}`,
      );
    await assertHolds(
      model('Next'),
      file,
      () => `${invariant} is too strong: it is false in a state that the correct lock reaches.`,
    );
    for (const [next, bug] of Object.entries(faulty)) {
      const source = model(next);
      const { verdict } = await check(source, await load(source), file);
      if (verdict !== 'violated')
        throw new Rejection(`${invariant} is too weak: it is true in every state of a lock in which ${bug}.`);
    }
    await assertHolds(
      model('Stay', 'Forbidden', '~ '),
      file,
      () => `${invariant} is too weak: it is true in the state below, which the task rules out.`,
    );
    return `${invariant} holds for the correct lock, and catches ${counted(Object.keys(faulty).length, 'faulty one')}.`;
  };
}

/** Requires that the learner's `Inv` is invariant and inductive in each bounded model. */
export function inductive(reference: Reference): Grader {
  const checkModel = async ({ constants }: Reference, { file, files }: Submission): Promise<number> => {
    const model = (init: string): ModelSource =>
      wrapperModel(
        files,
        [`EXTENDS ${moduleOf(file)}`],
        `${constants}\nINIT ${init}\nNEXT Next\nINVARIANT Inv`,
      );
    await assertHolds(model('Init'), file, () => 'Inv is too strong: it is false in a reachable state.');
    return assertHolds(model('Inv'), file, ({ counterexample }) =>
      [
        'Inv is not inductive. The state before the step below satisfies Inv, but the state after it does not.',
        'No run reaches that first state, so add a conjunct that rules it out.',
        ...counterexample.falseConditions.map(({ text }) => `False after the step: ${text}`),
      ].join('\n'),
    );
  };
  return async (submission) => {
    const states = await inEachModel(reference, (variant) => checkModel(variant, submission));
    return `Inv is inductive in the models: no step leaves the ${counted(states, 'state')} that satisfy it.`;
  };
}

/** Requires fairness conditions that make Paxos choose a value, and that ask nothing of the acceptors outside `quorum`. */
export function enoughFairness(constants: string, quorum: string): Grader {
  return async ({ file, text, files }) => {
    forbidInAnswer(
      text,
      /<>|\[\]|~>|\b(?:Success|Liveness|LiveSpec)\b/,
      'State which actions are fair, with WF_vars, rather than the outcome.',
    );
    const model = (assumed: string, property: string): ModelSource =>
      wrapperModel(
        files,
        [`EXTENDS ${moduleOf(file)}`, `AssumedSpec == Spec /\\ ${assumed}`],
        `${constants}\nSPECIFICATION AssumedSpec\nPROPERTY ${property}`,
      );
    const fairQuorum = [
      'WF_vars(Phase1a(0))',
      'WF_vars(\\E v \\in Value : Phase2a(0, v))',
      `(\\A a \\in ${quorum} : WF_vars(Phase1b(a)) /\\ WF_vars(Phase2b(a)))`,
    ].join(' /\\ ');
    await assertHolds(
      model(fairQuorum, 'Fairness'),
      file,
      () =>
        `Fairness asks for too much. It rules out the run below, in which only the leader and the acceptors in ${quorum} keep running.`,
    );
    await assertHolds(
      model('Fairness', 'Success'),
      file,
      () =>
        'Fairness is too weak: it allows the run below to stutter forever, with no value chosen. Which step is enabled at its end?',
    );
    return `With your Fairness, a value is always chosen, even if only the acceptors in ${quorum} keep running.`;
  };
}
