import { differences, type Pattern, type StateSpace } from '@synod/state-space/internal';
import { InputError, type Json } from '@synod/tla';
import { type Encoded, encodeObservation } from '@synod/tla/internal';
import { Binder, type Check, readPattern, satisfiesChecks } from '@synod/trace-validation/internal';
import type { JsonValues } from '../behaviour/to-trace.js';
import { hidingAdvice, omissions, type Path } from './hidden-variables.js';

/** The state of the system under test, as returned by one call of the adapter's `observe`. */
export interface Observation {
  readonly json: JsonValues;
  readonly checks: readonly Check[];
  /** A canonical form, which is equal for equivalent observations. */
  text(): string;
}

/** Parses an adapter's observations against the variables of a state space. */
export interface Observer {
  /** @throws InputError if the value is not valid as a trace's `state`, or names an unknown variable */
  read(observed: unknown): Observation;
  /** The variables observed so far. */
  readonly variables: ReadonlySet<string>;
}

/** The maximum number of cached observations. The cache avoids parsing frequent observations repeatedly. */
const maxCacheSize = 10_000;

export function createObserver(space: StateSpace): Observer {
  const binder = new Binder(space, { format: 'synod' });
  const variables = new Set<string>();
  const cache = new Map<string, Observation>();
  return {
    variables,
    read(observed) {
      const json = copyJson(observed);
      if (typeof json !== 'object' || json === null || Array.isArray(json)) {
        const message = 'observe() must return an object with the values of some or all variables.';
        throw new InputError('observe', message);
      }
      const cacheKey = JSON.stringify(json);
      const cached = cache.get(cacheKey);
      if (cached !== undefined) return cached;
      const observation = readObservation(binder, json as JsonValues);
      for (const variable of Object.keys(json)) variables.add(variable);
      if (cache.size >= maxCacheSize) cache.clear();
      cache.set(cacheKey, observation);
      return observation;
    },
  };
}

function shortest<T>(lists: readonly (readonly T[])[]): readonly T[] {
  return lists.toSorted((a, b) => a.length - b.length)[0] ?? [];
}

function readObservation(binder: Binder, json: JsonValues): Observation {
  const patterns = new Map(
    Object.entries(json).map(([name, value]) => [name, readPattern(value, `observe().${name}`, {})] as const),
  );
  const checks = binder.observation(patterns, {}, 'observe()');
  const text = (): string =>
    JSON.stringify(
      Array.from(patterns, ([name, pattern]) => [name, canonicalize(pattern)]).toSorted(compareJson),
    );
  return { json, checks, text };
}

/** A canonical form of a pattern, independent of the order in which it was written. */
function canonicalize(pattern: Pattern): Json {
  if (pattern.type === 'whole') return pattern.key;
  if (pattern.type === 'resembles') return pattern.json;
  if (pattern.type === 'contains')
    return pattern.elements.map((element) => JSON.stringify(canonicalize(element))).toSorted();
  return pattern.entries.map((entry) => [entry.key, canonicalize(entry.pattern)]).toSorted(compareJson);
}

function compareJson(a: Json, b: Json): number {
  const [left, right] = [JSON.stringify(a), JSON.stringify(b)];
  return left < right ? -1 : left > right ? 1 : 0;
}

/** @throws InputError for a value such as a Date, which would otherwise appear empty */
function copyJson(observed: unknown): unknown {
  let encoded: Encoded;
  try {
    encoded = encodeObservation(observed, 'observe()', { dropsInstances: true });
  } catch (error) {
    throw invalidObservation((error as Error).message);
  }
  // An undefined field of an object counts as an omission.
  const invalid = encoded.dropped.find(({ isUnsetField }) => !isUnsetField);
  if (invalid !== undefined) throw invalidObservation(`${invalid.path} is ${invalid.description}`);
  return encoded.json;
}

function invalidObservation(problem: string): InputError {
  const message = `${problem}: the adapter must return JSON values, Sets, Maps or bigints (docs/reference/events-and-values.md).`;
  return new InputError('observe', message);
}

/** The maximum number of differences in a message, and the maximum length of each value. */
const [maxDifferences, maxValueLength] = [3, 120];

/** Describes how an observation differs from the closest of the candidate states. */
export function differenceText(checks: readonly Check[], states: readonly number[]): string {
  const nearest = shortest(
    states.map((state) =>
      checks.flatMap(({ name, pattern, read }) => differences(pattern, read(state), name)),
    ),
  );
  return summarize(
    nearest.map(
      ({ path, trace, specification }) =>
        `${path} is ${truncate(JSON.stringify(trace))}, expected ${truncate(specification ?? 'no value')}`,
    ),
  );
}

/** Like {@link differenceText}, but names what the observation omits if it has no wrong value. */
export function mismatchText(
  checks: readonly Check[],
  space: StateSpace,
  states: readonly number[],
  hidden: readonly Path[],
): string {
  const matching = states.filter((state) => satisfiesChecks(checks, state));
  if (matching.length === 0) return differenceText(checks, states);
  const nearest = shortest(matching.map((state) => omissions(checks, space, state, hidden)));
  const text = summarize(nearest.map((path) => `${path} is missing or incomplete`));
  return text + hidingAdvice(nearest.slice(0, maxDifferences));
}

function summarize(texts: readonly string[]): string {
  const more = texts.length - maxDifferences;
  return [...texts.slice(0, maxDifferences), ...(more > 0 ? [`and ${more} more`] : [])].join('; ');
}

function truncate(text: string): string {
  return text.length > maxValueLength ? `${text.slice(0, maxValueLength)}…` : text;
}
