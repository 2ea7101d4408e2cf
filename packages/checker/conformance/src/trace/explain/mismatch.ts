import type { Evaluator, Conjunct as SpecificationConjunct } from '@synod/compiler';
import { EvaluationError, InputError, key, type TlaValue } from '@synod/tla';
import type { Conjunct } from '../../divergence.js';
import { named } from '../../divergence.js';
import { type EventKind, isAsObserved } from '../bind.js';
import { differences } from '../pattern.js';
import type { StateSpace, StepQuestion } from '../space.js';
import type { EventReport, MismatchReport, NearestReport } from '../trace-report.js';
import { mistypedParameter, mistypedState } from './mistyped-event.js';

/** How many conjuncts of an action's guards hold in a state, and which do not. */
export interface Guards {
  readonly holds: boolean;
  readonly satisfied: number;
  readonly conjuncts: readonly Conjunct[];
  /** The number of differences between the logged state and the state that the chosen witnesses would lead to. */
  readonly mismatches?: number;
}

/**
 * Evaluates the guards of an action in a state of the space; undefined where that is not possible.
 *
 * @param logged what the event says of each variable after the step, for choosing the witnesses that fit it best
 */
export type ExplainGuards = (
  action: string,
  parameters: readonly TlaValue[],
  state: number,
  logged?: StepQuestion['after'],
) => Guards | undefined;

/** How many steps are looked at for the nearest one, and how many guards evaluated. */
const mostSteps = 20_000;
const mostGuards = 500;

/**
 * Why an event does not match after a prefix.
 *
 * @param states those possible after the prefix, hidden steps included
 */
export function mismatch(
  space: StateSpace,
  states: readonly number[],
  kind: EventKind,
  event: EventReport,
  guards: ExplainGuards | undefined,
): MismatchReport {
  const report = stepMismatch(space, states, kind, event, guards);
  const inParameters = report.kind === 'observation' ? undefined : mistypedParameter(space, states, kind);
  // A comparison of values of different types is an error in TLA+, so there is no false condition to show.
  if (inParameters !== undefined)
    return { ...report, message: `${report.message}: ${inParameters.message}`, conjuncts: [] };
  const inState = report.kind === 'observation' ? mistypedState(space, states, kind) : undefined;
  return inState === undefined ? report : { ...report, message: `${report.message}: ${inState.message}` };
}

function stepMismatch(
  space: StateSpace,
  states: readonly number[],
  kind: EventKind,
  event: EventReport,
  guards: ExplainGuards | undefined,
): MismatchReport {
  const { question, steps } = kind;
  if (states.length === 0) {
    const message = 'no initial state has the values that "init" gives';
    return { event, kind: 'init', message, conjuncts: [], possible: [] };
  }
  if (question === undefined) {
    const message = `neither ${here(states)} nor any state that a step leads to has the logged values`;
    return {
      event,
      kind: 'observation',
      message,
      conjuncts: [],
      possible: [],
      ...nearest(space, states, kind),
    };
  }
  const asked: StepQuestion = { ...question, after: undefined, some: true };
  const any: StepQuestion = { ...asked, parameters: [] };
  const possible = labelsOf(space, states, any);
  const leftOut = isLeftOut(space, states, any);
  const why = (): readonly Conjunct[] => [
    ...outside(space, states, steps),
    ...(nearestGuards(space, states, steps, guards, ({ holds }) => !holds)?.conjuncts ?? []),
  ];
  const action = question.action ?? 'a step';
  if (possible.length === 0 && !leftOut) {
    const message = `${action} is not possible in ${here(states)}`;
    return { event, kind: 'action', message, conjuncts: why(), possible };
  }
  if (labelsOf(space, states, asked).length === 0) {
    if (leftOut && !isWhole(space, question)) {
      const message = `whatever its parameters are, ${action} does not lead from ${here(states)} to the logged state`;
      return { event, kind: 'observation', message, conjuncts: why(), possible };
    }
    const message =
      possible.length > 0
        ? `${action} is possible in ${here(states)}, but not with these parameters`
        : `${action} is not possible in ${here(states)} with these parameters; there are too many others to look at`;
    return { event, kind: 'parameters', message, conjuncts: why(), possible };
  }
  const message = `${event.text} is possible in ${here(states)}, but does not lead to the logged state`;
  // The program may have taken the action with a witness that a guard rules out, while other witnesses are allowed.
  const exact = nearestGuards(space, states, steps, guards, ({ mismatches }) => mismatches === 0);
  return {
    event,
    kind: 'observation',
    message,
    conjuncts: exact?.conjuncts ?? [],
    possible,
    ...nearest(space, states, kind),
  };
}

/** Whether the log gives each parameter. */
function isWhole({ actions }: StateSpace, { action = '', parameters }: StepQuestion): boolean {
  return parameters.filter((one) => one !== undefined).length === actions.get(action)?.arity;
}

/** The sets that parameters would have to be in, and are not. */
function outside(space: StateSpace, states: readonly number[], question: StepQuestion): readonly Conjunct[] {
  const [state] = states;
  return state === undefined ? [] : (space.unfound?.(state, question).outside ?? []);
}

function here(states: readonly number[]): string {
  return states.length === 1 ? 'this state' : `any of the ${states.length} states`;
}

/** Whether there are too many steps that answer a question to look at all. */
export function isLeftOut(space: StateSpace, states: readonly number[], question: StepQuestion): boolean {
  return states.some((state) => space.unfound?.(state, question).leftOut === true);
}

/** The labels of the steps that answer a question, each once, sorted. */
export function labelsOf(
  space: StateSpace,
  states: readonly number[],
  question: StepQuestion,
): readonly string[] {
  const labels = new Set<string>();
  let looked = 0;
  for (const state of states) {
    for (const { label } of space.steps(state, question)) {
      labels.add(label.key);
      if (++looked > mostSteps) return [...labels].toSorted();
    }
  }
  return [...labels].toSorted();
}

/** The guards for the state and parameters that best fit the logged state, and of these the nearest to being enabled. */
function nearestGuards(
  space: StateSpace,
  states: readonly number[],
  question: StepQuestion,
  guards: ExplainGuards | undefined,
  isCandidate: (found: Guards) => boolean,
): Guards | undefined {
  if (guards === undefined || question.action === undefined) return undefined;
  const order = (one: Guards, other: Guards): number =>
    (one.mismatches ?? 0) - (other.mismatches ?? 0) ||
    Number(other.holds) - Number(one.holds) ||
    other.satisfied - one.satisfied;
  let best: Guards | undefined;
  let tried = 0;
  for (const parameters of space.parameters(question)) {
    for (const state of states) {
      if (++tried > mostGuards) return best;
      const found = guards(question.action, parameters, state, question.after);
      if (found !== undefined && isCandidate(found) && (best === undefined || order(found, best) < 0))
        best = found;
    }
  }
  return best;
}

/** The step, or the state itself, with the fewest places where it is not as observed. */
function nearest(
  space: StateSpace,
  states: readonly number[],
  { question, steps, checks }: EventKind,
): { readonly nearest?: NearestReport } {
  const some: StepQuestion = { ...steps, after: undefined, some: true };
  let best: NearestReport | undefined;
  let looked = 0;
  const consider = (state: number, label: string | undefined): void => {
    if (isAsObserved(checks, state)) return;
    const found = checks.flatMap(({ name, pattern, read }) => differences(pattern, read(state), name));
    if (best !== undefined && found.length >= best.differences.length) return;
    best = { ...(label === undefined ? {} : { label }), differences: found };
  };
  for (const state of states) {
    if (question === undefined) consider(state, undefined);
    for (const { label, to } of space.steps(state, some)) {
      if (++looked > mostSteps) break;
      consider(to, label.key);
    }
  }
  return best === undefined ? {} : { nearest: best };
}

/** Evaluates guards in the text of the module. What it cannot evaluate, such as an action of no such name, it leaves. */
export function guardsOf(text: Evaluator, space: StateSpace): ExplainGuards {
  return (action, parameters, state, logged = []) => {
    // A variable that the step leaves without a value cannot confirm what the event logged.
    const count = (next: readonly (TlaValue | undefined)[]): number =>
      logged.reduce((sum, pattern, index) => {
        if (pattern === undefined) return sum;
        const value = next[text.variables.indexOf(space.variables[index] as string)];
        return sum + (value === undefined ? 1 : differences(pattern, value, '').length);
      }, 0);
    try {
      const values = named(space.variables, space.values(state));
      const { holds, satisfied, conjuncts, mismatches } = text.explainEvent(
        action,
        parameters,
        values,
        count,
      );
      return { holds, satisfied, mismatches, conjuncts: holds ? [] : shownConjuncts(conjuncts) };
    } catch (error) {
      if (error instanceof InputError || error instanceof EvaluationError) return undefined;
      throw error;
    }
  };
}

/** A conjunct with its file as somebody who stands in the current folder names it. */
export function located<C extends { readonly file: string }>(conjunct: C): C {
  // A browser has no current folder.
  const host: { readonly process?: Partial<NodeJS.Process> } = globalThis;
  const path = host.process?.getBuiltinModule?.('node:path');
  return path === undefined ? conjunct : { ...conjunct, file: path.relative('.', conjunct.file) };
}

/** More conjuncts than this would hide the one that matters. */
const most = 4;

/** Conjuncts of the module's text as they are shown: what decides within the definitions that decide, each once. */
export function shownConjuncts(conjuncts: readonly SpecificationConjunct[]): readonly Conjunct[] {
  return shown(leaves(conjuncts));
}

/** The conjuncts that decide inside the definitions that decide. */
function leaves(conjuncts: readonly SpecificationConjunct[]): readonly SpecificationConjunct[] {
  return conjuncts.flatMap((conjunct) =>
    conjunct.because.length === 0 ? [conjunct] : leaves(conjunct.because),
  );
}

function shown(conjuncts: readonly SpecificationConjunct[]): readonly Conjunct[] {
  const distinct = new Map<string, Conjunct>();
  for (const { text, place, bindings, note, sides } of conjuncts) {
    const { file = '', line = 0 } = place;
    const id = `${file}:${line}:${text}`;
    if (distinct.has(id)) continue;
    const bound = Object.entries(bindings).map(([name, value]) => [name, key(value)] as const);
    distinct.set(id, {
      text,
      file,
      line,
      bindings: Object.fromEntries(bound),
      ...(note === undefined ? {} : { note }),
      ...(sides === undefined ? {} : { sides }),
    });
  }
  return [...distinct.values()].slice(0, most);
}
