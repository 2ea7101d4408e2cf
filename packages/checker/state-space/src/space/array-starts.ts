// An array does not say whether it starts at 0 or at 1, so the model decides: where it has sequences, an array is one.
import { InputError, type Place, TlaSet, type TlaValue } from '@synod/tla';
import {
  type ArrayPlace,
  arrayStart,
  countArrays,
  entriesOf,
  hasZeroBased,
  innerPath,
  type Pattern,
} from './pattern.js';
import { memberOf } from './renewal.js';
import type { SpaceStep, StateSpace, StepQuery } from './state-space.js';

/** What a trace logs: a variable or an operator, or an action's parameter by its index. */
export type LoggedSubject =
  | { readonly name: string; readonly read: (state: number) => TlaValue }
  | { readonly action: string; readonly parameter: number };

/** The model may be infinite, so it is only sampled. The depth is limited because values may grow with each step. */
const [maxSampledSteps, maxSampledDepth] = [20_000, 200];

/** Tells patterns where their arrays may start at 0. It explores nothing until an array meets a function on 0..N-1. */
export class ArrayStarts {
  readonly #space: StateSpace;
  readonly #subjects = new Map<string, Sequences>();

  constructor(space: StateSpace) {
    this.#space = space;
  }

  /** Returns the pattern with its arrays restricted to sequences wherever the model has some. */
  bind(pattern: Pattern, subject: LoggedSubject, place: Place): Pattern {
    if (!hasArrays(pattern)) return pattern;
    const name = 'name' in subject ? subject.name : `parameter ${subject.parameter + 1} of ${subject.action}`;
    const sequences = this.#subjects.getOrInsertComputed(
      name,
      () => new Sequences(this.#space, subject, name),
    );
    return bindPart(pattern, name, sequences, place);
  }
}

function bindPart(pattern: Pattern, path: string, sequences: Sequences, place: Place): Pattern {
  if (pattern.type === 'resembles' || !hasArrays(pattern)) return pattern;
  if (pattern.type === 'whole') return { ...pattern, arrays: new LoggedArrays(path, sequences, place) };
  if (pattern.type === 'contains') {
    const inner = innerPath(path, 'element');
    return { ...pattern, elements: pattern.elements.map((part) => bindPart(part, inner, sequences, place)) };
  }
  const entries = pattern.entries.map((entry) => ({
    ...entry,
    pattern: bindPart(entry.pattern, innerPath(path, entry), sequences, place),
    ...(typeof entry.argument === 'object' && {
      arrays: new LoggedArrays(innerPath(path, 'argument'), sequences, place),
    }),
  }));
  return { ...pattern, entries };
}

class LoggedArrays implements ArrayPlace {
  readonly path: string;
  readonly place: Place;
  readonly #sequences: Sequences;
  /** Whether the logged value has matched with all of its arrays as sequences. */
  hasMatchedSequences = false;

  constructor(path: string, sequences: Sequences, place: Place) {
    this.path = path;
    this.place = place;
    this.#sequences = sequences;
  }

  mayStartAtZero(path: string): boolean {
    return !this.#sequences.has(path);
  }

  onMatch(value: TlaValue, isZeroBased: boolean): void {
    this.hasMatchedSequences ||= !isZeroBased;
    this.#sequences.onMatch(this, value, isZeroBased);
  }
}

/** The paths at which one subject has sequences, in a sample of the model or in the run so far. */
class Sequences {
  readonly #space: StateSpace;
  readonly #subject: LoggedSubject;
  readonly #name: string;
  #paths: Set<string> | undefined;
  /** By path, a logged value that matched a function on 0..N-1 there. */
  readonly #zeroBased = new Map<string, LoggedArrays>();
  /** Most models have no function on 0..N-1, so matches are not inspected before one occurs. */
  #lastPath = '';
  #lastValue: TlaValue = 0;

  constructor(space: StateSpace, subject: LoggedSubject, name: string) {
    this.#space = space;
    this.#subject = subject;
    this.#name = name;
  }

  has(path: string): boolean {
    if (this.#paths === undefined) {
      const paths = new Set(sampledSequences(this.#space, this.#subject, this.#name));
      addSequences(paths, this.#lastValue, this.#lastPath);
      this.#paths = paths;
    }
    return this.#paths.has(path);
  }

  /** @throws InputError if the run has relied on a start at 0 where it now finds a sequence that the sample missed */
  onMatch(logged: LoggedArrays, value: TlaValue, isZeroBased: boolean): void {
    const paths = this.#paths;
    if (paths === undefined) {
      this.#lastPath = logged.path;
      this.#lastValue = value;
      return;
    }
    forEachArray(value, logged.path, (path, start) => {
      if (paths.has(path)) return;
      const earlier = this.#zeroBased.get(path);
      const isAssumed = earlier?.hasMatchedSequences === false;
      if (start === 0) {
        if (isZeroBased && !isAssumed) this.#zeroBased.set(path, logged);
      } else if (isAssumed) {
        const message = `${path} can be both a sequence and a function on 0..N-1, so an array is ambiguous. Use a Map, or {"#map":[[index,value],…]} in a trace.`;
        throw new InputError('trace-value', message, earlier.place);
      } else paths.add(path);
    });
  }
}

/** Visits each part of a value that an array could denote. */
function forEachArray(value: TlaValue, path: string, visit: (path: string, start: number) => unknown): void {
  if (typeof value !== 'object') return;
  if (value instanceof TlaSet) {
    const inner = innerPath(path, 'element');
    for (const element of value.elements) forEachArray(element, inner, visit);
    return;
  }
  const start = arrayStart(value);
  if (start !== undefined) visit(path, start);
  const { domain, values } = entriesOf(value);
  for (const [i, argument] of domain.entries()) {
    const part = values[i] as TlaValue;
    if (typeof argument === 'object') forEachArray(argument, innerPath(path, 'argument'), visit);
    if (typeof part === 'object') forEachArray(part, innerPath(path, { argument }), visit);
  }
}

function addSequences(paths: Set<string>, value: TlaValue, root: string): void {
  forEachArray(value, root, (path, start) => start === 1 && paths.add(path));
}

interface Sample {
  readonly states: readonly number[];
  /** By the subject's name, the paths at which it has sequences. */
  readonly sequences: Map<string, ReadonlySet<string>>;
}

/** By `StateSpace.values`, so that all traces of a model, and all copies of its space, share one sample. */
const samples = new WeakMap<StateSpace['values'], Sample>();

function sampledSequences(space: StateSpace, subject: LoggedSubject, name: string): ReadonlySet<string> {
  const { states, sequences } = samples.getOrInsertComputed(
    memberOf(space, 'values'),
    (): Sample => ({
      states: sampleStates(space),
      sequences: new Map(),
    }),
  );
  return sequences.getOrInsertComputed(name, () => {
    const paths = new Set<string>();
    for (const value of sampleValues(space, subject, states)) addSequences(paths, value, name);
    return paths;
  });
}

function sampleValues(
  space: StateSpace,
  subject: LoggedSubject,
  states: readonly number[],
): ReadonlySet<TlaValue> {
  if ('read' in subject) return new Set(states.flatMap((state) => orNone(() => [subject.read(state)])));
  const query = sampleQuery(subject.action);
  const steps: SpaceStep[] = [];
  for (const state of states) {
    if (steps.length >= maxSampledSteps) break;
    for (const step of orNone(() => [...space.steps(state, query)])) steps.push(step);
  }
  return new Set(steps.map(({ label }) => label.parameters[subject.parameter] ?? 0));
}

function sampleStates(space: StateSpace): readonly number[] {
  const query = sampleQuery(undefined);
  const depths = new Map(space.initial.slice(0, maxSampledSteps).map((state) => [state, 0]));
  let count = 0;
  for (const [state, depth] of depths) {
    if (count >= maxSampledSteps || depth >= maxSampledDepth) break;
    const steps = orNone(() => [...space.steps(state, query)]);
    count += steps.length;
    for (const { to } of steps) if (!depths.has(to)) depths.set(to, depth + 1);
  }
  return [...depths.keys()];
}

const sampleQueries = new WeakSet<StepQuery>();

function sampleQuery(action: string | undefined): StepQuery {
  const query = { action, parameters: [], some: true };
  sampleQueries.add(query);
  return query;
}

/** Whether a query belongs to the sample, which has its own limits and must not use up those of a search. */
export function isArraySample(query: StepQuery): boolean {
  return sampleQueries.has(query);
}

/** An evaluation error in the sample may belong to a state that the run never reaches. */
function orNone<T>(evaluate: () => readonly T[]): readonly T[] {
  try {
    return evaluate();
  } catch (error) {
    if (error instanceof InputError) return [];
    throw error;
  }
}

export function hasArrays(pattern: Pattern): boolean {
  if (pattern.type === 'whole') return pattern.hasArrays === true;
  if (pattern.type === 'at')
    return pattern.entries.some((entry) => typeof entry.argument === 'object' || hasArrays(entry.pattern));
  return pattern.type === 'contains' && pattern.elements.some(hasArrays);
}

/** The pattern with each array restricted to a sequence. */
export function withSequences(pattern: Pattern): Pattern {
  if (pattern.type === 'whole') return { ...pattern, hasArrays: false };
  if (pattern.type !== 'at') return pattern;
  return {
    ...pattern,
    entries: pattern.entries.map((entry) => ({ ...entry, pattern: withSequences(entry.pattern) })),
  };
}

/**
 * Repeats a query that has failed. An array may start at 0, so the neighbour of a logged item is a candidate too, and
 * may cause an error. In a sequence, no event needs that candidate.
 *
 * @param values the state before the step
 * @throws the original error, unless only such a candidate can have caused it
 */
export function retryWithSequences(
  error: unknown,
  query: StepQuery,
  values: readonly TlaValue[],
  select: (query: StepQuery) => readonly SpaceStep[],
): readonly SpaceStep[] {
  const narrowed = error instanceof InputError ? withLoggedSequences(query, values) : undefined;
  if (narrowed === undefined) throw error;
  const steps = select(narrowed);
  // A variable without a sequence may get its first function on 0..N-1 in this step, so a failure proves nothing.
  const isGuess = (value: TlaValue, i: number): boolean =>
    narrowed.after?.[i] !== query.after?.[i] && countArrays(value) === 0;
  if (steps.length === 0 && values.some(isGuess)) throw error;
  return steps;
}

/** Restricts the arrays of a logged state to sequences, in the variables that have no function on 0..N-1. Undefined if there are none. */
function withLoggedSequences(query: StepQuery, values: readonly TlaValue[]): StepQuery | undefined {
  const after = query.after?.map((pattern, i) =>
    pattern !== undefined && hasArrays(pattern) && !hasZeroBased(values[i] as TlaValue)
      ? withSequences(pattern)
      : pattern,
  );
  return after?.some((pattern, i) => pattern !== query.after?.[i]) === true ? { ...query, after } : undefined;
}
