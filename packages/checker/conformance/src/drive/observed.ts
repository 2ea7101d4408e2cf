import { InputError, type Json } from '@synod/tla';
import type { JsonValues } from '../behaviour/behaviour-trace.js';
import { Binder, type Check } from '../trace/bind.js';
import { exactChecks, hasWildcard } from '../trace/empty-objects.js';
import { matches, type Pattern } from '../trace/pattern.js';
import { readPattern } from '../trace/read-pattern.js';
import type { StateSpace } from '../trace/space.js';

/** The values that an adapter showed at one time. */
export interface Seen {
  readonly json: JsonValues;
  readonly checks: readonly Check[];
  /** The same for what says the same. */
  text(): string;
}

/** Reads what adapters show, in the words of a space. */
export interface Observer {
  /** @throws InputError for what is not JSON of a trace's `state`, and for a variable that the space does not have */
  read(shown: unknown): Seen;
  /** The variables that were shown so far. */
  readonly variables: ReadonlySet<string>;
  /** Records an observation that matched these states, for `uncompared`. */
  matched(seen: Seen, states: readonly { readonly state: number }[]): void;
  /** The variables in which `{}` matched a non-empty function. */
  readonly uncompared: ReadonlySet<string>;
}

/** The number of observations that are remembered, so that frequent ones are read only once. */
const mostKept = 10_000;

export function observer(space: StateSpace): Observer {
  const binder = new Binder(space, { format: 'synod' });
  const variables = new Set<string>();
  const kept = new Map<string, Seen>();
  const uncompared = new Set<string>();
  return {
    variables,
    uncompared,
    matched({ checks }, states) {
      for (const check of exactChecks(checks.filter(({ pattern }) => hasWildcard(pattern)))) {
        if (!states.some(({ state }) => matches(check.pattern, check.read(state))))
          uncompared.add(check.name);
      }
    },
    read(shown) {
      const json = plainJson(shown, 'observe()');
      if (typeof json !== 'object' || json === null || Array.isArray(json)) {
        const message = 'observe() must give an object with the values of variables, all or some of them.';
        throw new InputError('observe', message);
      }
      const name = JSON.stringify(json);
      const known = kept.get(name);
      if (known !== undefined) return known;
      const seen = read(binder, json as JsonValues);
      for (const variable of Object.keys(json)) variables.add(variable);
      if (kept.size >= mostKept) kept.clear();
      kept.set(name, seen);
      return seen;
    },
  };
}

function read(binder: Binder, json: JsonValues): Seen {
  const patterns = Object.entries(json).map(
    ([name, value]) => [name, readPattern(value, `observe().${name}`, {})] as const,
  );
  const checks = binder.observation(new Map(patterns), {}, 'observe()');
  const text = (): string =>
    JSON.stringify(patterns.map(([name, pattern]) => [name, textOf(pattern)]).toSorted(byName));
  return { json, checks, text };
}

/** The content of a pattern, independent of the order in which it was written. */
function textOf(pattern: Pattern): Json {
  if (pattern.type === 'whole') return pattern.key;
  if (pattern.type === 'resembles') return pattern.json;
  if (pattern.type === 'contains')
    return pattern.elements.map((one) => JSON.stringify(textOf(one))).toSorted();
  return pattern.entries.map((entry) => [entry.key, textOf(entry.pattern)]).toSorted(byName);
}

function byName(one: Json, other: Json): number {
  const [left, right] = [JSON.stringify(one), JSON.stringify(other)];
  return left < right ? -1 : left > right ? 1 : 0;
}

/** As deep as what is observed may be nested: deeper, and it is likely to contain itself. */
const deepest = 500;

/**
 * A copy of what an adapter shows, so that nobody changes it later.
 *
 * @param field where it stands, for messages: `observe().votes`
 * @throws InputError for what JSON does not have, such as a Map, which would else look empty
 */
function plainJson(value: unknown, field: string, depth = 0): Json {
  if (typeof value === 'string' || typeof value === 'boolean' || value === null) return value;
  if (typeof value === 'number') return value;
  if (depth > deepest) throw bad(field, `is nested deeper than ${deepest} levels`);
  if (Array.isArray(value)) return value.map((element, i) => plainJson(element, `${field}[${i}]`, depth + 1));
  if (typeof value !== 'object')
    throw bad(field, `is ${typeof value === 'bigint' ? 'a' : ''} ${typeof value}`);
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== null && Object.getPrototypeOf(prototype) !== null) {
    throw bad(field, `is a ${value.constructor.name}`);
  }
  const fields = Object.entries(value).filter(([, inner]) => inner !== undefined);
  return Object.fromEntries(
    fields.map(([name, inner]) => [name, plainJson(inner, `${field}.${name}`, depth + 1)]),
  );
}

function bad(field: string, what: string): InputError {
  const message = `${field} ${what.replaceAll(/ +/g, ' ')}: the adapter must give JSON as traces have it (docs/trace-format.md), such as {"#set":[1,2]} for a set.`;
  return new InputError('observe', message);
}
