// Graders of runs that the learner writes by hand, one step per line.
import { shownConjuncts } from '@synod/conformance/browser/internal';
import { key, parseActionLabel, SynodError, type TlaSet } from '@synod/tla';
import { counted } from '@synod/tla/internal';
import { type Counterexample, type Grader, type ModelSource, Rejection } from '../exercise.js';
import { stateText, stateTexts } from '../model.js';
import { lastOf, type Run, Stepper } from '../stepper.js';
import { answerLines } from './text-lines.js';

/** What a run must show. */
export interface Goal {
  readonly reached: string;
  /** Says why a run does not reach the goal, or returns undefined if it does. */
  readonly shortfall: (run: Run, stepper: Stepper) => string | undefined;
}

const elementsOf = (name: string, state: number, stepper: Stepper): readonly string[] =>
  Array.from(stepper.evaluator.evaluate(name, stepper.state(state)) as TlaSet, (value) => key(value));

/** Two different values are in the set `name`, not necessarily at the same time. */
export function twoValuesIn(name: string, participle: string): Goal {
  return {
    reached: `two different values are ${participle}`,
    shortfall(run, stepper) {
      const [first, second] = new Set(run.flatMap(({ to }) => elementsOf(name, to, stepper)));
      if (second !== undefined) return undefined;
      return `${first === undefined ? 'no value' : `only ${first}`} is ${participle}, and the task needs two different values`;
    },
  };
}

/** No continuation of the run gives a client an answer. */
export const blocked: Goal = {
  reached: 'no client can ever get an answer',
  shortfall(run, stepper) {
    for (const { run: longer } of stepper.reachable([run])) {
      if (elementsOf('Answers', lastOf(longer), stepper).length === 0) continue;
      const rest = longer.slice(run.length).map(({ label }) => label);
      return rest.length === 0
        ? 'a client has its answer'
        : `a client can still get an answer, after ${rest.join(', ')}`;
    }
    return undefined;
  },
};

/** Requires a run that the model allows, and that reaches the goal. */
export function runReaches(root: string, goal: Goal): Grader {
  return async ({ text, files }) => {
    const source: ModelSource = { root, files, cfg: files[`${root}.cfg`] ?? '' };
    const stepper = await Stepper.open(source);
    const lines = answerLines(text);
    // Initial states may differ in what the clients propose. The last one allows the most steps.
    let runs = stepper
      .follow([])
      .toSorted((a, b) => stepper.stepsFrom(lastOf(b)).length - stepper.stepsFrom(lastOf(a)).length);
    const rejection = (message: string, line?: number): Rejection => {
      const [run = []] = runs;
      const enabled = [...new Set(stepper.stepsFrom(lastOf(run)).map(({ label }) => label))];
      const state = stateText(stepper.state(lastOf(run)));
      return new Rejection(
        `${message}\nThe state at this point:\n${state}\nEnabled: ${enabled.join(', ') || 'nothing'}`,
        {
          line,
          counterexample: toCounterexample(source, run, stepper),
        },
      );
    };
    if (lines.length === 0) throw rejection('The run has no steps yet. Write one step per line.');
    for (const { line, text: label } of lines) {
      const extended = stepper.extend(runs, label);
      if (extended.length === 0) throw rejection(whyDisabled(label, runs[0] ?? [], stepper), line);
      runs = [...extended];
    }
    const shortfalls = runs.map((run) => goal.shortfall(run, stepper));
    if (!shortfalls.includes(undefined)) throw rejection(`Every step is allowed, but ${shortfalls[0]}.`);
    return `In your run of ${counted(lines.length, 'step')}, ${goal.reached}.`;
  };
}

function whyDisabled(label: string, run: Run, stepper: Stepper): string {
  const signatures = stepper.engine.actions.map(({ name, formals }) => `${name}(${formals.join(', ')})`);
  const unknown = `${label} is not a step of this model. Write one step per line, in one of the forms ${[...new Set(signatures)].join(', ')}.`;
  try {
    const { name: action, parameters = [] } = parseActionLabel(label);
    if (!stepper.engine.actions.some(({ name }) => name === action)) return unknown;
    const { holds, conjuncts } = stepper.evaluator.explainGuards(
      action,
      parameters,
      stepper.state(lastOf(run)),
    );
    if (holds) return unknown;
    const reasons = shownConjuncts(conjuncts).map(
      ({ text, file, line }) => `False at ${file}:${line}: ${text}`,
    );
    return [`${label} is not enabled here.`, ...reasons].join('\n');
  } catch (error) {
    if (error instanceof SynodError) return unknown;
    throw error;
  }
}

export function toCounterexample(source: ModelSource, run: Run, stepper: Stepper): Counterexample {
  return {
    source,
    path: run.map(({ label }) => label),
    states: run.map(({ to }) => stateTexts(stepper.state(to))),
  };
}
