import { type Evaluator, evaluator, type Modules } from '@synod/compiler';
import type { Constants, Specification, Vocabulary } from '@synod/spec';
import { isTuple, key, parseValue, SynodError, TlaSet, type TlaValue } from '@synod/tla';
import type {
  Conjunct,
  Divergence,
  OperatorDivergence,
  Path,
  RefinementDivergence,
  StateValues,
  StepDivergence,
} from '../divergence.js';
import { located, shownConjuncts } from '../trace/explain/mismatch.js';
import type { ExplainedDivergence } from '../trace/text/difference-text.js';
import { applied } from './operators/applications.js';

/** The data for explaining divergences. */
export interface ExplainContext {
  /** The module's text, evaluated with the model's constants. */
  readonly text: Evaluator;
  /** The same for a specification above, by the name of its module. */
  readonly above: (module: string) => Evaluator;
  /** The guard in the code that turns a step away at the end of a path, if it can be found. */
  readonly guard: (
    path: Path,
    action: string,
    parameters: readonly TlaValue[],
  ) => Promise<Conjunct | undefined>;
}

/** A specification in TypeScript with the constants of a model. */
export interface TranscribedModel {
  readonly specification: Specification<unknown, unknown, Vocabulary>;
  readonly constants: Constants;
  /** The URL of the module that exports it under its name: without it, no guard in the code is found. */
  readonly source?: string | undefined;
}

/**
 * The data for explaining how a specification in TypeScript diverges.
 *
 * @param modules its own module, and those that this needs
 * @param text its own module, evaluated with the constants
 */
export function explainContext(modules: Modules, text: Evaluator, model: TranscribedModel): ExplainContext {
  const { specification, constants, source } = model;
  return {
    text,
    above: (module) => evaluator(modules, module, constantsAbove(module, model)),
    async guard(path, action, parameters) {
      if (source === undefined) return undefined;
      const { decidingGuard } = await import('./guards/deciding-guard.js');
      const states = [path.initial, ...path.steps.map(({ state }) => state)];
      return decidingGuard({
        module: source,
        exportName: specification.name,
        constants: Object.fromEntries(Object.entries(constants).map(([name, value]) => [name, key(value)])),
        behaviour: states.map((state) => specification.variables.map((name) => key(state[name] as TlaValue))),
        action,
        parameters: parameters.map(key),
      });
    },
  };
}

/** The constants of a specification that a model's refines: Voting has `Value` where a log has `Command`. */
function constantsAbove(module: string, { specification, constants }: TranscribedModel): Constants {
  const find = (
    { name, constantNames, refinements }: TranscribedModel['specification'],
    own: unknown,
  ): Constants | undefined => {
    if (name === module) {
      const known = Object.entries(own as Constants).filter(([constant]) => constantNames.includes(constant));
      return Object.fromEntries(known);
    }
    for (const refinement of refinements) {
      const found = find(refinement.above, refinement.constants(own));
      if (found !== undefined) return found;
    }
    return undefined;
  };
  return find(specification, specification.constants(constants)) ?? constants;
}

/** Each divergence with the conjuncts that decide, as far as they can be found. */
export async function explainDivergences(
  divergences: readonly Divergence[],
  context: ExplainContext,
): Promise<readonly ExplainedDivergence[]> {
  const explained: ExplainedDivergence[] = [];
  for (const divergence of divergences) {
    // A difference is one without its reason, too.
    const conjuncts = await explainDivergence(divergence, context).catch((error: unknown) => {
      if (error instanceof SynodError) return [];
      throw error;
    });
    explained.push({ divergence, conjuncts: conjuncts.map((conjunct) => located(conjunct)) });
  }
  return explained;
}

/**
 * The conjuncts that decide a divergence. Where the code does more than the specification, they are those of the
 * module's text that are false; where it does less, the guard in the code.
 */
export async function explainDivergence(
  divergence: Divergence,
  context: ExplainContext,
): Promise<readonly Conjunct[]> {
  switch (divergence.type) {
    case 'initial':
      return divergence.onlyIn === 'expected' ? [] : falseConjuncts(context.text, 'Init', divergence.state);
    case 'step':
      return explainStep(divergence, context);
    case 'operator':
      return explainOperator(divergence, context.text);
    case 'invariant':
      return falseConjuncts(context.text, divergence.invariant, lastState(divergence.path));
    case 'refinement':
      return explainRefinement(divergence, context);
    case 'property':
      return [];
  }
}

/** The state that a path ends in. */
export function lastState({ initial, steps }: Path): StateValues {
  return steps.at(-1)?.state ?? initial;
}

async function explainStep(
  divergence: StepDivergence,
  { text, guard }: ExplainContext,
): Promise<readonly Conjunct[]> {
  const { label, path, onlyIn, sides, target, actualTargets } = divergence;
  // Of what the compiled text alone lacks, nothing says why: the evaluator, which would, has it.
  if (sides?.lacks.join() === 'compiled') return [];
  const taken = onlyIn === 'expected' ? actualTargets : [target];
  if (taken.length === 0) {
    const found = await guard(path, label.action, label.parameters);
    return found === undefined ? [] : [found];
  }
  // The code takes the step, to another state: what is false for that one is what the code has otherwise.
  const conjuncts = taken.flatMap((to) => {
    const result = text.explainStep(label.action, label.parameters, lastState(path), to);
    return result.holds ? [] : result.conjuncts;
  });
  return shownConjuncts(conjuncts);
}

function explainOperator(divergence: OperatorDivergence, text: Evaluator): readonly Conjunct[] {
  const state = lastState(divergence.path);
  const { name, fixed } = applied(divergence.operator);
  if (divergence.expected === 'TRUE' || divergence.expected === 'FALSE') {
    return shownConjuncts(text.explainValue(name, state, fixed).conjuncts);
  }
  const { expected, actual, compiled = actual } = divergence;
  const other = expected === actual ? compiled : actual;
  const parameters = differingArguments(parseValue(expected), parseValue(other));
  // With arguments, a value that is neither TRUE nor FALSE has no conjuncts.
  if (parameters === undefined || fixed.length > 0) return [];
  try {
    const { conjuncts } = text.explainValue(name, state, parameters);
    const which = { 'for the arguments': parameters.map(key).join(', ') };
    return shownConjuncts(conjuncts).map((conjunct) => ({
      ...conjunct,
      bindings: { ...which, ...conjunct.bindings },
    }));
  } catch {
    // An operator without formals may have a set of tuples for its value; then these are not arguments.
    return [];
  }
}

/** A tuple that only one of two sets has. */
function differingArguments(expected: TlaValue, actual: TlaValue): readonly TlaValue[] | undefined {
  if (!(expected instanceof TlaSet) || !(actual instanceof TlaSet)) return undefined;
  const only: readonly TlaValue[] = [
    ...[...expected].filter((element) => !actual.has(element)),
    ...[...actual].filter((element) => !expected.has(element)),
  ];
  return only.find(isTuple);
}

function explainRefinement(divergence: RefinementDivergence, context: ExplainContext): readonly Conjunct[] {
  const text = context.above(divergence.above);
  const { mappedFrom, mappedTo, next = 'Next' } = divergence;
  if (mappedTo === undefined) return falseConjuncts(text, 'Init', mappedFrom);
  const result = text.explainStep(next, [], mappedFrom, mappedTo);
  return result.holds ? [] : shownConjuncts(result.conjuncts);
}

function falseConjuncts(text: Evaluator, operator: string, state: StateValues): readonly Conjunct[] {
  const { holds, conjuncts } = text.explainValue(operator, state);
  return holds ? [] : shownConjuncts(conjuncts);
}
