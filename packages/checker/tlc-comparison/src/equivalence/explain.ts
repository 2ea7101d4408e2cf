// The message for the first difference between a program and its specification.
import type { Evaluator } from '@synod/compiler';
import type { Label } from '@synod/spec';
import {
  entriesOf,
  type NativeEvent,
  type StateValues,
  shownConjuncts,
  stateValues,
  withRelativePath,
} from '@synod/state-space/internal';
import { eventLines } from '@synod/state-space/node/internal';
import { conjunctText } from '@synod/state-space/text/internal';
import { SynodError, TlaSet, type TlaValue } from '@synod/tla';
import { type ProjectedGraph, type StepDifference, targetsOf } from '../compare-graphs.js';
import { diffLines, stateLines } from './native-text.js';
import type { Reference } from './reference.js';
import type { ProgramRunner } from './runner.js';
import type { ProgramSearch } from './search.js';

/** Both sides of a comparison, explored. */
export interface Explored {
  readonly reference: Reference;
  readonly runner: ProgramRunner;
  readonly search: ProgramSearch;
  readonly projection: ProjectedGraph;
}

/** @param state its ID in the graph that has it */
export function explainInitial(explored: Explored, { onlyIn, state }: Omit<StepDifference, 'step'>): string {
  const { reference, projection } = explored;
  const viewOf = (id: number): number => projection.views[id] as number;
  if (onlyIn === 'expected') {
    return [
      'the program lacks an initial state of the specification. List all of them in "initialStates"',
      ...closestDiff(explored, [state], projection.graph.initial.map(viewOf)),
    ].join('\n');
  }
  const { init = 'Init' } = reference.spec.config;
  return [
    'the initial state of the program is not one of the specification',
    ...closestDiff(explored, reference.graph.initial, [viewOf(state)]),
    ...causeLines(explored, viewOf(state), (evaluator, values) => evaluator.explainValue(init, values)),
  ].join('\n');
}

/** @throws InputError if the step is not repeatable */
export function explainStep(explored: Explored, { onlyIn, state, step }: StepDifference): string {
  const { reference, search, runner, projection } = explored;
  const viewOf = (id: number): number => projection.views[id] as number;
  const graph = onlyIn === 'expected' ? reference.graph : projection.graph;
  const labelId = graph.stepLabels[step] as number;
  const { key: label, action, parameters } = reference.labels[labelId] as Label;
  const event = reference.events[labelId] as NativeEvent;
  search.assertRepeatable(state, event);

  const from = viewOf(state);
  const target = graph.targets[step] as number;
  const expected = onlyIn === 'expected' ? [target] : targetsOf(reference.graph, from, label);
  const actual = (onlyIn === 'expected' ? targetsOf(projection.graph, state, label) : [target]).map(viewOf);
  const orUnchanged = (views: readonly number[]): readonly number[] => (views.length === 0 ? [from] : views);
  const before = stateValues(reference.graph, from);
  const { initial, events } = search.pathTo(state);
  const dataLines = (title: string, id: number): readonly string[] =>
    stateLines(title, runner.dataOf(search.states[id]));
  const title = (): string => {
    if (actual.every((view) => view === from))
      return `the program ignores ${label}, which the specification allows here`;
    if (onlyIn === 'expected')
      return `the program lacks one of the results of ${label}. Return all of them from "successors", or use mode: 'refinement'`;
    return expected.length === 0
      ? `the program takes the step ${label}, which the model does not have here`
      : `${label} leads to the wrong state`;
  };
  return [
    title(),
    ...(projection.graph.initial.length > 1 && events.length > 0 ? dataLines('initial state', initial) : []),
    ...eventLines([...events, event]),
    ...dataLines('state before the last event', state),
    ...closestDiff(explored, orUnchanged(expected), orUnchanged(actual)),
    ...causeLines(
      explored,
      actual[0] ?? from,
      (evaluator, after) => {
        const explanation = evaluator.explainStep(action, parameters, before, after);
        const { nextName } = reference.spec.formulas;
        // The guard may be in Next, around the action. With parameters, Next would be explained for other values.
        return explanation.holds && nextName !== undefined && parameters.length === 0
          ? evaluator.explainStep(nextName, [], before, after)
          : explanation;
      },
      onlyIn === 'actual'
        ? `${label} itself allows this step, but a range or a guard around it in Next does not.`
        : undefined,
    ),
    ...unknownEventLines(explored, action),
  ].join('\n');
}

/** A program that never reacts to an action may know it by the name of another definition. */
function unknownEventLines(
  { reference, projection: { graph } }: Explored,
  action: string,
): readonly string[] {
  if (graph.stepLabels.some((label) => graph.labels[label]?.action === action)) return [];
  const signatures = reference.events.map(
    ({ type, ...fields }) => `${type}(${Object.keys(fields).join(', ')})`,
  );
  return [
    '',
    `No ${action} event changed the state. The module's events are ${[...new Set(signatures)].join(', ')}.`,
  ];
}

const maxCandidates = 200;

const changes = (lines: readonly string[]): number => lines.filter((line) => !line.startsWith(' ')).length;

const among = ({ length }: readonly number[]): string => (length > 1 ? ` (one of ${length} states)` : '');

/** The shortest diff between one of the expected views and one of the actual ones. */
function closestDiff(
  { search: { index } }: Explored,
  expected: readonly number[],
  actual: readonly number[],
): readonly string[] {
  const diffs = expected
    .slice(0, maxCandidates)
    .flatMap((left) =>
      actual
        .slice(0, maxCandidates)
        .map((right) => diffLines(index.value(left), index.value(right), index.layout)),
    );
  const [closest] = diffs.toSorted((left, right) => changes(left) - changes(right));
  return closest === undefined
    ? []
    : ['', `- specification${among(expected)}`, `+ program${among(actual)}`, '', ...closest];
}

type Explanation = ReturnType<Evaluator['explainStep' | 'explainValue']>;

function causeLines(
  { reference: { spec, graph }, search }: Explored,
  view: number,
  explain: (evaluator: Evaluator, state: StateValues) => Explanation,
  ifHolds?: string,
): readonly string[] {
  const state = asState(search.index.value(view), graph.variables);
  if (state === undefined)
    return [
      '',
      `A state must be a plain object with exactly the variables ${graph.variables.join(', ')}. A "view" can map it to one.`,
    ];
  try {
    const explanation = spec.text && explain(spec.text, state);
    if (explanation === undefined) return [];
    if (explanation.holds) return ifHolds === undefined ? [] : ['', ifHolds];
    const conjuncts = shownConjuncts(explanation.conjuncts).map(withRelativePath);
    return ['', ...conjuncts.map((conjunct) => `false conjunct: ${conjunctText(conjunct)}`)];
  } catch (error) {
    // TLA+ cannot compare values of different types. The diff shows those.
    if (error instanceof SynodError) return [];
    throw error;
  }
}

function asState(view: TlaValue, variables: readonly string[]): StateValues | undefined {
  if (typeof view !== 'object' || view instanceof TlaSet) return undefined;
  const { domain, values } = entriesOf(view);
  if (domain.length !== variables.length || !variables.every((name) => domain.includes(name)))
    return undefined;
  return Object.fromEntries(variables.map((name) => [name, values[domain.indexOf(name)] as TlaValue]));
}
