import { Checklist, type Conclusion } from '@synod/checklist/internal';
import { type Action, explore, type StateGraph, shortestPaths, type TransitionSystem } from '@synod/spec';
import { labelKey } from '@synod/spec/internal';
import { stateValues } from '@synod/state-space/internal';
import { product, type SynodError, type TlaValue } from '@synod/tla';
import { graphComparison } from '../checklist.js';
import { compareGraphs } from '../compare-graphs.js';
import { type Divergence, pathTo } from '../divergence.js';
import { differenceLines, type TranscriptionReport } from './report.js';

export interface Outcome {
  readonly report: TranscriptionReport;
  readonly conclusion: Conclusion;
  /** What ended the comparison early. */
  readonly error?: SynodError;
}

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** The outcome for TypeScript code that throws in a model which TLC evaluated without an error. */
export function concludeThrown(error: unknown, system: TransitionSystem, expected: StateGraph): Outcome {
  const text = `the TypeScript code throws, but TLC does not: ${messageOf(error)}`;
  const steps = stepDivergences(system, expected);
  return diverging(text, unexplained(steps.length > 0 ? steps : firstThrow(system, expected)));
}

/** The outcome for TypeScript code that throws after it has left the module's states. Undefined if it throws before. */
export function concludeWrongStep(
  error: unknown,
  system: TransitionSystem,
  expected: StateGraph,
): Outcome | undefined {
  const differences = unexplained(stepDivergences(system, expected));
  if (differences.length === 0) return undefined;
  const lines = differenceLines(system.name, 'the module', differences);
  return diverging([...lines, '', `The code then throws: ${messageOf(error)}`].join('\n'), differences);
}

const unexplained = (divergences: readonly Divergence[]): TranscriptionReport['differences'] =>
  divergences.map((divergence) => ({ divergence, conjuncts: [] }));

function diverging(text: string, differences: TranscriptionReport['differences']): Outcome {
  const checklist = new Checklist([graphComparison]);
  checklist.fail(graphComparison);
  return {
    report: { verdict: 'diverges', text, differences, notCompared: [text], unchecked: [] },
    conclusion: checklist.conclude(),
  };
}

/** An operator often throws only because a wrong step has led to an ill-formed state. That step is the better clue. */
function stepDivergences(system: TransitionSystem, expected: StateGraph): readonly Divergence[] {
  try {
    return divergencesWithin(system, expected);
  } catch {
    return [];
  }
}

/** Compares the steps from the expected states, and evaluates nothing in other states, which may be ill-formed. */
export function divergencesWithin(system: TransitionSystem, expected: StateGraph): readonly Divergence[] {
  const next: TransitionSystem['next'] = (state) =>
    expected.find(system.decode(state)) < 0 ? [] : system.next(state);
  const { graph, expanded } = explore({ ...system, next });
  return compareGraphs(expected, graph, expanded).divergences;
}

/** Finds a call that throws in one of TLC's states, after as few steps as possible. */
function firstThrow(system: TransitionSystem, expected: StateGraph): readonly Divergence[] {
  const calls = [
    ...system.actions.flatMap((action) =>
      callsOf(action, (state, args) => [...system.perform(state, action.name, args)]),
    ),
    ...system.operators.flatMap((operator) =>
      callsOf(operator, (state, args) => operator.value(state, args)),
    ),
  ];
  const paths = shortestPaths(expected);
  for (const id of paths.order) {
    const state = stateValues(expected, id);
    for (const [operator, call] of calls) {
      try {
        call(state);
      } catch (error) {
        const values = { expected: 'no error', actual: `throws: ${messageOf(error)}` };
        return [{ type: 'operator', operator, path: pathTo(expected, paths, id), count: 1, ...values }];
      }
    }
  }
  return [];
}

/** An action or an operator with each tuple of arguments, as its label and as a function of the state. */
function callsOf(
  { name, formals }: Pick<Action, 'name' | 'formals'>,
  run: (state: unknown, args: readonly TlaValue[]) => unknown,
): readonly (readonly [string, (state: unknown) => unknown])[] {
  const tuples = product(formals.map(({ domain }) => domain));
  return Array.from(tuples, (args) => [labelKey(name, args), (state) => run(state, args)]);
}
