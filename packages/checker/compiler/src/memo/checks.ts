import { withRoom } from '@synod/spec';
import { getOrCompute } from '../cache.js';
import type { Engine } from '../engine.js';
import { type WithTable, wordOf } from '../values/intern-table.js';
import type { ConcreteValue } from '../values/types.js';
import { Memoizer, type ReadSet } from './memoizer.js';
import { type PackedVariable, type StateFunction, speculate } from './state-layout.js';
import type { Leaf } from './successors.js';
import { MemoTable } from './table.js';

/** The parts of a generated program that can be memoized. */
export interface MemoizableProgram {
  readonly leaves: readonly Leaf[];
  readonly invariants: readonly { readonly tests: SplitChecks }[];
  readonly properties: readonly { readonly tests: SplitChecks; readonly terms?: () => readonly Term[] }[];
}

/** The invariants and properties of an engine, memoized by read set. */
export function memoizeChecks(
  engine: Engine,
  { invariants, properties }: MemoizableProgram,
  memoizer: Memoizer,
  withTable: WithTable,
): Pick<Engine, 'invariants' | 'properties'> {
  const memoized = (tests: SplitChecks, holds: StateFunction<boolean>): StateFunction<boolean> => {
    const known = memoizePredicate(tests, memoizer);
    // Unless all memoized checks pass, evaluate the original formula.
    return (states, at) => withTable(() => known(states, at)) || holds(states, at);
  };
  return {
    invariants: engine.invariants.map((item, index) => ({
      ...item,
      holds: memoized((invariants[index] as (typeof invariants)[number]).tests, item.holds),
    })),
    properties: engine.properties.map((item, index) => {
      const { tests, terms } = properties[index] as (typeof properties)[number];
      return {
        ...item,
        always: item.always && memoized(tests, item.always),
        step: item.step && terms ? memoizeActionProperty(terms(), item.step, memoizer, withTable) : item.step,
      };
    }),
  };
}

/** A value on which an action property depends: an expression in the current state, the next state, or both. */
interface Term {
  /** Its index, if the term is a variable. */
  readonly variable?: number;
  readonly value: StateFunction<ConcreteValue>;
  readonly reads: ReadSet;
  readonly now: boolean;
  readonly next: boolean;
}

type StepTest = (from: Int32Array, fromAt: number, to: Int32Array, toAt: number) => boolean;

/** The number of a term that cannot be evaluated in a state. */
const failed = 1;

/**
 * Memoizes an action property by the values of its terms. Terms are evaluated before the guards that protect them, so
 * if one fails, the original formula is evaluated.
 */
function memoizeActionProperty(
  terms: readonly Term[],
  step: StepTest,
  memoizer: Memoizer,
  withTable: WithTable,
): StepTest {
  const { words, width } = memoizer.layout;
  const numbers = new Map<number, number>();
  const values = terms.map((term): StateFunction<number> => {
    const [firstWord, secondWord] = words[term.variable ?? -1] ?? [];
    if (firstWord !== undefined && secondWord === undefined)
      return (states, at) => states[at + firstWord] as number;
    return memoizer.part(term.reads, (states, at) => {
      const word = speculate(() => wordOf(term.value(states, at)));
      return word === undefined ? failed : getOrCompute(numbers, word, () => failed + 1 + numbers.size);
    });
  });
  const now = values.filter((_, index) => terms[index]?.now);
  const next = values.filter((_, index) => terms[index]?.next);
  const keyed = [...terms.filter((term) => term.now), ...terms.filter((term) => term.next)];
  const key = new Int32Array(now.length + next.length);
  const table = new MemoTable(key.length);
  for (const word of key.keys()) table.widen(word, -1);
  // The steps from one state arrive consecutively, so its half of the key is reused.
  const last = new Int32Array(width);
  let hasLast = false;
  const isLast = (states: Int32Array, at: number): boolean => {
    for (let i = 0; i < width; i++) if (states[at + i] !== last[i]) return false;
    return hasLast;
  };
  return (from, fromAt, to, toAt) => {
    if (table.isDisabled) return step(from, fromAt, to, toAt);
    const known = withTable(() => {
      if (!isLast(from, fromAt)) {
        for (let i = 0; i < now.length; i++) key[i] = now[i]?.(from, fromAt) as number;
        for (let i = 0; i < width; i++) last[i] = from[fromAt + i] as number;
        hasLast = true;
      }
      for (let i = 0; i < next.length; i++) key[now.length + i] = next[i]?.(to, toAt) as number;
      return table.get(key, 0);
    });
    if (known !== 0) return known === 1;
    const holds = step(from, fromAt, to, toAt);
    const hasFailed = keyed.some(({ variable }, i) => variable === undefined && key[i] === failed);
    if (!hasFailed) table.set(key, 0, holds ? 1 : 2);
    return holds;
  };
}

/** Registers a state predicate, with its read set and an identifier of its site in the source. */
type AddCheck = (test: StateFunction<boolean>, reads: ReadSet, siteId: string) => void;
/** Registers predicates on every element of a set variable. */
type AddElementChecks = (variable: number, tests: (element: ConcreteValue, add: AddCheck) => void) => void;
export type SplitChecks = (add: AddCheck, each: AddElementChecks) => void;

/** One site in the source, with a predicate for each element of a set. */
interface Site {
  /** Maps a masked state to a row of `verified`. */
  readonly table: MemoTable;
  readonly predicates: (StateFunction<boolean> | undefined)[];
  /** The bit set of the elements that have a predicate here. */
  readonly relevant: Int32Array;
  /** For each masked state, the bit set of the elements whose predicate is known to hold. */
  verified: Int32Array;
}

/**
 * Whether all checks pass in a state. A result is reused for all states that agree on the read set, and for a set only
 * the elements that have not been verified yet are checked.
 */
function memoizePredicate(write: SplitChecks, memoizer: Memoizer): StateFunction<boolean> {
  const checks: StateFunction<boolean>[] = [];
  const add: AddCheck = (test, reads) => {
    const verdict = memoizer.part(reads, (states, at) => (isTrue(test, states, at) ? 1 : 2));
    checks.push((states, at) => verdict(states, at) === 1);
  };
  const each: AddElementChecks = (variable, tests) => {
    const set = memoizer.layout.sets.find((item) => item.variable === variable);
    checks.push(set === undefined ? () => false : memoizePerElement(set, tests, memoizer));
  };
  if (!succeeds(() => write(add, each))) return () => false;
  return (states, at) => {
    for (let i = 0; i < checks.length; i++) if (checks[i]?.(states, at) !== true) return false;
    return true;
  };
}

function memoizePerElement(
  set: PackedVariable,
  write: Parameters<AddElementChecks>[1],
  memoizer: Memoizer,
): StateFunction<boolean> {
  const { from, count, elements } = set;
  const sites = new Map<string, Site>();
  let list: readonly Site[] = [];
  let prepared = 0;
  let isComplete = true;
  const prepare = (index: number): void =>
    write(elements[index] as ConcreteValue, (test, reads, siteId) => {
      const known = sites.get(siteId);
      if (known !== undefined) memoizer.addReads(known.table, reads);
      const site = known ?? newSite(memoizer.createTable(reads), count);
      site.predicates[index] = test;
      site.relevant[index >> 5] = (site.relevant[index >> 5] as number) | (1 << (index & 31));
      sites.set(siteId, site);
      list = [...sites.values()];
    });
  const holdsAt = (site: Site, states: Int32Array, at: number): boolean => {
    const row = rowOf(site, states, at) * count;
    for (let word = 0; word < count; word++) {
      const present = (states[at + from + word] as number) & (site.relevant[word] as number);
      for (
        let pending = present & ~(site.verified[row + word] as number);
        pending !== 0;
        pending &= pending - 1
      ) {
        const bit = 31 - Math.clz32(pending & -pending);
        const test = site.predicates[word * 32 + bit] as StateFunction<boolean>;
        if (!isTrue(test, memoizer.masked(site.table, states, at), 0)) return false;
        site.verified[row + word] = (site.verified[row + word] as number) | (1 << bit);
      }
    }
    return true;
  };
  return (states, at) => {
    while (isComplete && prepared < elements.length) isComplete = succeeds(() => prepare(prepared++));
    if (!isComplete) return false;
    for (let i = 0; i < list.length; i++) if (!holdsAt(list[i] as Site, states, at)) return false;
    return true;
  };
}

function newSite(table: MemoTable, count: number): Site {
  return { table, predicates: [], relevant: new Int32Array(count), verified: new Int32Array(count << 4) };
}

/** The row of `verified` for a state. Row 0 is a scratch row, used once the table is disabled. */
function rowOf(site: Site, states: Int32Array, at: number): number {
  const { table, relevant, verified } = site;
  if (table.isDisabled) {
    verified.fill(0, 0, relevant.length);
    return 0;
  }
  const known = table.get(states, at);
  if (known !== 0) return known;
  const row = table.size + 1;
  table.set(states, at, row);
  site.verified = withRoom(verified, (row + 1) * relevant.length);
  return row;
}

function isTrue(test: StateFunction<boolean>, states: Int32Array, at: number): boolean {
  return speculate(() => test(states, at)) === true;
}

/** Splitting a formula into checks evaluates its constant guards. If one fails, the checks are incomplete. */
function succeeds(split: () => void): boolean {
  const done = speculate(() => {
    split();
    return true;
  });
  return done === true;
}
