// The message for the first difference between a program and its specification.
import type { Evaluator } from '@synod/compiler';
import { innermostConjuncts } from '@synod/compiler/internal';
import type { Label } from '@synod/spec';
import {
  entriesOf,
  type NativeEvent,
  outsideRangeText,
  type StateValues,
  shownConjuncts,
  stateValues,
  withRelativePath,
} from '@synod/state-space/internal';
import { eventLines, inOneLine } from '@synod/state-space/node/internal';
import { conjunctText } from '@synod/state-space/text/internal';
import { key, SynodError, TlaSet, type TlaValue } from '@synod/tla';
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

/** A violated check. */
export interface Failure {
  readonly text: string;
  readonly events: readonly NativeEvent[];
  /** Set if the last event must have several results, which the program cannot return. */
  readonly ambiguous?: { readonly label: string; readonly results: number };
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
  const { graph: model } = reference.compiled;
  const example = model.size === 0 ? {} : stateValues(model, model.initial[0] as number);
  return [
    'the initial state of the program is not one of the specification',
    ...closestDiff(explored, reference.graph.initial, [viewOf(state)]),
    ...causeLines(explored, viewOf(state), (evaluator, view) =>
      withoutHidden(evaluator.explainValue(init, { ...example, ...view }), reference.graph.hidden),
    ),
  ].join('\n');
}

/** @throws InputError if the step is not repeatable */
export function explainStep(
  explored: Explored,
  { onlyIn, state, step }: StepDifference,
  isRefinement: boolean,
): Failure {
  const { reference, search, runner, projection } = explored;
  const viewOf = (id: number): number => projection.views[id] as number;
  const graph = onlyIn === 'expected' ? reference.graph : projection.graph;
  const labelId = graph.stepLabels[step] as number;
  const labelled = reference.labels[labelId] as Label;
  const { key: label, action } = labelled;
  const event = reference.events[labelId] as NativeEvent;
  const outside = reference.outside.sent.find((other) => other === labelled);
  search.assertRepeatable(state, event);

  const from = viewOf(state);
  const target = graph.targets[step] as number;
  const expected = onlyIn === 'expected' ? [target] : targetsOf(reference.graph, from, label);
  const actual = (onlyIn === 'expected' ? targetsOf(projection.graph, state, label) : [target]).map(viewOf);
  const orUnchanged = (views: readonly number[]): readonly number[] => (views.length === 0 ? [from] : views);
  const { before, after } = exampleStep(reference, from, label);
  const { initial, events } = search.pathTo(state);
  const dataLines = (title: string, id: number): readonly string[] =>
    stateLines(title, runner.dataOf(search.states[id]));
  const title = (): string => {
    if (actual.every((view) => reference.graph.viewOf(view) === reference.graph.viewOf(from)))
      return `the program ignores ${label}, which the specification allows here`;
    if (onlyIn === 'expected')
      return `the program lacks one of the results of ${label}. Return all of them from "successors", or use mode: 'refinement'`;
    return expected.length === 0
      ? `the program takes the step ${label}, which the model does not have here`
      : `${label} leads to the wrong state`;
  };
  const lines = [
    title(),
    ...(projection.graph.initial.length > 1 && events.length > 0 ? dataLines('initial state', initial) : []),
    ...eventLines([...events, event]),
    ...dataLines('state before the last event', state),
    ...hiddenLines(explored, from, before),
    ...closestDiff(explored, orUnchanged(expected), orUnchanged(actual)),
    ...causeLines(
      explored,
      actual[0] ?? from,
      (evaluator, view) =>
        withoutHidden(
          explainAction(reference, evaluator, labelled, before, { ...after, ...view }),
          reference.graph.hidden.map((name) => `${name}'`),
        ),
      onlyIn === 'actual' && outside === undefined ? allowedElsewhereText(reference, labelled) : undefined,
    ),
    ...(outside === undefined ? [] : ['', outsideRangeText(outside)]),
    ...unknownEventLines(explored, action),
  ];
  const results = requiredResults(reference, from, labelId);
  const isAmbiguous = results > 1 && runner.isDeterministic && !isRefinement;
  return {
    text: lines.join('\n'),
    events: [...events, event],
    ...(isAmbiguous && { ambiguous: { label, results } }),
  };
}

function requiredResults({ graph }: Reference, node: number, label: number): number {
  let count = 0;
  for (let step = graph.offsets[node] as number; step < (graph.offsets[node + 1] as number); step++)
    if (graph.stepLabels[step] === label && !graph.isOptional(step)) count++;
  return count;
}

/** Explains a step that satisfies the action's definition, but that the model lacks. */
function allowedElsewhereText({ spec }: Reference, { key: label, action, parameters }: Label): string {
  const guards = spec.events?.guardsOnAdded(action) ?? [];
  if (guards.length > 0)
    return `${action} itself allows this step, but not a guard around it: ${guards.join(', ')}`;
  return parameters.length > (spec.formulas.actions.get(action)?.length ?? Infinity)
    ? `${action} allows this step, but not with the choices of ${label}.`
    : `${label} itself allows this step, but a range or a guard around it in Next does not.`;
}

function explainAction(
  { spec }: Reference,
  evaluator: Evaluator,
  { action, parameters }: Label,
  before: StateValues,
  after: StateValues,
): Explanation {
  const { actions, nextName } = spec.formulas;
  // The option `events` may have added choices, which the explanation makes itself.
  const own =
    spec.config.events === undefined ? parameters : parameters.slice(0, actions.get(action)?.length);
  const explanation = evaluator.explainStep(action, own, before, after);
  // The guard may be in Next, around the action. With parameters, Next would be explained for other values.
  return explanation.holds && nextName !== undefined && parameters.length === 0
    ? evaluator.explainStep(nextName, [], before, after)
    : explanation;
}

/** A step of the full model from a node, which supplies the hidden values. It stutters if the label is disabled. */
function exampleStep(
  { graph, compiled: { graph: model } }: Reference,
  node: number,
  label: string,
): { readonly before: StateValues; readonly after: StateValues } {
  const members = graph.members(node);
  const [first = 0] = members;
  const from = members.find((state) => targetsOf(model, state, label).length > 0) ?? first;
  return {
    before: stateValues(model, from),
    after: stateValues(model, targetsOf(model, from, label)[0] ?? from),
  };
}

/** The program did not choose the values of these names, so a conjunct about them is not its fault. */
function withoutHidden(explanation: Explanation, names: readonly string[]): Explanation {
  if (explanation.holds) return explanation;
  const conjuncts = innermostConjuncts(explanation.conjuncts).filter(
    ({ text }) => !(text.match(/\w+'?/g) ?? []).some((word) => names.includes(word)),
  );
  return { ...explanation, conjuncts };
}

function hiddenLines(
  { reference: { graph } }: Explored,
  node: number,
  state: StateValues,
): readonly string[] {
  if (graph.hidden.length === 0) return [];
  return [
    '',
    `hidden variables before the last event${among(graph.members(node))}:`,
    ...graph.hidden.map((name) => `  ${name} = ${key(state[name] as TlaValue)}`),
  ];
}

/** A program that never reacts to an action may know it by the name of another definition. */
function unknownEventLines(
  { reference, projection: { graph } }: Explored,
  action: string,
): readonly string[] {
  for (let state = 0; state < graph.size; state++)
    for (let step = graph.offsets[state] as number; step < (graph.offsets[state + 1] as number); step++)
      if (graph.targets[step] !== state && graph.labels[graph.stepLabels[step] as number]?.action === action)
        return [];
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
      ...hidingLines(search.index.value(view), graph),
    ];
  try {
    const explanation = spec.text && explain(spec.text, state);
    if (explanation === undefined) return [];
    if (explanation.holds) return ifHolds === undefined ? [] : ['', ifHolds];
    const conjuncts = shownConjuncts(explanation.conjuncts).map(withRelativePath);
    if (conjuncts.length === 0) return [];
    return ['', ...conjuncts.map((conjunct) => `false conjunct: ${conjunctText(conjunct)}`)];
  } catch (error) {
    // TLA+ cannot compare values of different types. The diff shows those.
    if (error instanceof SynodError) return [];
    throw error;
  }
}

function hidingLines(view: TlaValue, { variables, hidden }: Reference['graph']): readonly string[] {
  const names = typeof view !== 'object' || view instanceof TlaSet ? [] : entriesOf(view).domain;
  const lacking = variables.filter((name) => !names.includes(name));
  if (lacking.length === 0 || lacking.length === variables.length) return [];
  const option = `hiddenVariables: ${inOneLine([...hidden, ...lacking])}`;
  return [`If the program does not have ${lacking.join(', ')}, pass the option ${option}`];
}

function asState(view: TlaValue, variables: readonly string[]): StateValues | undefined {
  if (typeof view !== 'object' || view instanceof TlaSet) return undefined;
  const { domain, values } = entriesOf(view);
  if (domain.length !== variables.length || !variables.every((name) => domain.includes(name)))
    return undefined;
  return Object.fromEntries(variables.map((name) => [name, values[domain.indexOf(name)] as TlaValue]));
}
