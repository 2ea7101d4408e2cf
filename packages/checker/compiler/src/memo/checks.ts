import { ensureCapacity } from '@synod/spec/internal';
import type { Engine, EngineProperty } from '../engine.js';
import { isStressTest } from '../platform.js';
import type { WithTable } from '../values/intern-table.js';
import { type ConcreteValue, isFunction, type Value } from '../values/types.js';
import { type ActionOverTerms, memoizeActionProperty } from './action-property.js';
import type { Group, Memoizer, ReadSet } from './memoizer.js';
import { type PackedSet, type StateFunction, speculate } from './state-layout.js';
import type { Leaf } from './successors.js';
import type { MemoTable } from './table.js';

/** The parts of a generated program that can be memoized. */
export interface MemoizableProgram {
  readonly leaves: readonly Leaf[];
  readonly symmetry?: (() => Value) | undefined;
  readonly invariants: readonly { readonly tests: SplitChecks }[];
  readonly constraints: readonly { readonly tests: SplitChecks }[];
  readonly properties: readonly { readonly tests: SplitChecks; readonly terms?: () => ActionOverTerms }[];
  readonly probes?: () => readonly (EngineProperty & MemoizableProgram['properties'][number])[];
}

/** The invariants, constraints and properties of an engine, memoized by read set. */
export function memoizeChecks(
  engine: Engine,
  { invariants, constraints, properties, probes }: MemoizableProgram,
  memoizer: Memoizer,
  withInternTable: WithTable,
): Pick<Engine, 'invariants' | 'constraints' | 'properties' | 'probes'> {
  const memoized = (tests: SplitChecks, holds: StateFunction<boolean>): StateFunction<boolean> => {
    const passesMemoized = memoizePredicate(tests, memoizer, withInternTable);
    // Unless all memoized checks pass, evaluate the original formula.
    return (states, at) => passesMemoized(states, at) || holds(states, at);
  };
  const memoizedAll = (predicates: Engine['invariants'], parts: typeof invariants): Engine['invariants'] =>
    predicates.map((item, index) => ({
      ...item,
      holds: memoized((parts[index] as (typeof parts)[number]).tests, item.holds),
    }));
  const memoizedProperty = (
    item: EngineProperty,
    { tests, terms }: (typeof properties)[number],
  ): EngineProperty => ({
    ...item,
    always: item.always && memoized(tests, item.always),
    step:
      item.step && terms ? memoizeActionProperty(terms(), item.step, memoizer, withInternTable) : item.step,
  });
  return {
    invariants: memoizedAll(engine.invariants, invariants),
    constraints: memoizedAll(engine.constraints, constraints),
    properties: engine.properties.map((item, index) =>
      memoizedProperty(item, properties[index] as (typeof properties)[number]),
    ),
    probes: probes && (() => withInternTable(() => probes().map((item) => memoizedProperty(item, item)))),
  };
}

/**
 * Registers a state predicate, with its read set and an identifier of its source location (site).
 *
 * @param parts registers predicates with smaller read sets that together imply this one
 */
type AddCheck = (
  test: StateFunction<boolean>,
  reads: ReadSet,
  siteId: string,
  parts?: (add: AddCheck) => void,
) => void;

interface Check {
  readonly test: StateFunction<boolean>;
  readonly reads: ReadSet;
  readonly siteId: string;
  readonly parts: Parameters<AddCheck>[3];
}

interface CheckGroup extends Group<Check> {
  /** Evaluates the parts of each check separately. Used instead of the group's memo table once that outgrows the CPU cache. */
  byParts: StateFunction<boolean> | undefined;
}

/** Beyond this many entries, several lookups in the small tables of a check's parts are faster than one lookup in its combined table. */
const maxUnsplitEntries = isStressTest ? 0 : 4096;

/** Registers predicates on every element of a set variable. @returns false if the variable is not bit-packed */
type AddElementChecks = (variable: number, tests: (element: ConcreteValue, add: AddCheck) => void) => boolean;
export type SplitChecks = (add: AddCheck, each: AddElementChecks) => void;

/** One site in the source, with a predicate for each element of a set. */
interface Site {
  /** Maps a masked state (a state with only the bits in the read set) to a row of `verified`. */
  readonly table: MemoTable;
  readonly predicates: (StateFunction<boolean> | undefined)[];
  /** The bit set of the elements that have a predicate at this site. */
  readonly relevant: Int32Array;
  /** For each masked state, the bit set of the elements whose predicate is known to hold. */
  verified: Int32Array;
}

/**
 * Whether all checks pass in a state. A result is reused for all states that agree on the read set. For a set variable,
 * only the elements that have not been verified yet are checked.
 */
function memoizePredicate(
  registerChecks: SplitChecks,
  memoizer: Memoizer,
  withInternTable: WithTable,
): StateFunction<boolean> {
  const checks: Check[] = [];
  const elementChecks: StateFunction<boolean>[] = [];
  const each: AddElementChecks = (variable, tests) => {
    const set = memoizer.layout.sets.find((item) => item.variable === variable);
    if (set !== undefined) elementChecks.push(memoizePerElement(set, tests, memoizer, withInternTable));
    return set !== undefined;
  };
  if (
    !succeeds(() =>
      registerChecks((test, reads, siteId, parts) => checks.push({ test, reads, siteId, parts }), each),
    )
  )
    return () => false;
  const groups = memoizer
    .groupByReadSet(checks)
    // Spreading a group would give each copy its own V8 map, and make the loop below megamorphic.
    .map(({ items, table }): CheckGroup => ({ items, table, byParts: undefined }));
  const evaluate = (group: CheckGroup, states: Int32Array, at: number): number => {
    const { items, table } = group;
    if (table.size === maxUnsplitEntries && items.some(({ parts }) => parts !== undefined)) {
      const split: SplitChecks = (add) => {
        for (const { test, reads, siteId, parts } of items)
          if (parts === undefined) add(test, reads, siteId);
          else parts(add);
      };
      group.byParts = withInternTable(() => memoizePredicate(split, memoizer, withInternTable));
    }
    const input = table.isDisabled ? states : memoizer.masked(table, states, at);
    const inputAt = table.isDisabled ? at : 0;
    const verdict = withInternTable(() => items.every(({ test }) => isTrue(test, input, inputAt)))
      ? passes
      : fails;
    if (!table.isDisabled) table.set(states, at, verdict);
    return verdict;
  };
  // Consecutive states are mostly successors of the same state, so a check that reads only unchanged words needs no lookup.
  const last = new Int32Array(memoizer.layout.width);
  let didLastPass = false;
  return (states, at) => {
    let changed = 0;
    for (let i = 0; i < last.length; i++) {
      if (last[i] !== states[at + i]) changed |= 1 << i;
      last[i] = states[at + i] as number;
    }
    const maySkip = didLastPass;
    didLastPass = false;
    for (let i = 0; i < groups.length; i++) {
      const group = groups[i] as CheckGroup;
      const { table, byParts } = group;
      if (maySkip && (table.maskedWordBitmap & changed) === 0) continue;
      const holds =
        byParts?.(states, at) ??
        ((!table.isDisabled && table.get(states, at)) || evaluate(group, states, at)) === passes;
      if (!holds) return false;
    }
    for (let i = 0; i < elementChecks.length; i++) if (elementChecks[i]?.(states, at) !== true) return false;
    didLastPass = true;
    return true;
  };
}

/** The results in the memo table of a check. */
const [passes, fails] = [1, 2];

function memoizePerElement(
  set: PackedSet,
  registerChecks: Parameters<AddElementChecks>[1],
  memoizer: Memoizer,
  withInternTable: WithTable,
): StateFunction<boolean> {
  const { firstWord, count: wordCount, elements } = set;
  const sites = new Map<string, Site>();
  let list: readonly Site[] = [];
  let registeredCount = 0;
  let isComplete = true;
  const registerElement = (index: number): void =>
    registerChecks(elements[index] as ConcreteValue, (test, reads, sourceId) => {
      const siteId = hasOwnSite(elements, index, reads) ? `${sourceId} ${index}` : sourceId;
      const existing = sites.get(siteId);
      if (existing !== undefined) memoizer.addReads(existing.table, reads);
      const site = existing ?? newSite(memoizer.createTable(reads), wordCount);
      site.predicates[index] = test;
      site.relevant[index >> 5] = (site.relevant[index >> 5] as number) | (1 << (index & 31));
      sites.set(siteId, site);
      list = [...sites.values()];
    });
  const registerNextElement = (): boolean => succeeds(() => registerElement(registeredCount++));
  const passesMasked = (
    test: StateFunction<boolean>,
    table: MemoTable,
    states: Int32Array,
    at: number,
  ): boolean => withInternTable(() => isTrue(test, memoizer.masked(table, states, at), 0));
  const holdsAt = (site: Site, states: Int32Array, at: number): boolean => {
    const row = rowOf(site, states, at) * wordCount;
    for (let word = 0; word < wordCount; word++) {
      const present = (states[at + firstWord + word] as number) & (site.relevant[word] as number);
      for (
        let pending = present & ~(site.verified[row + word] as number);
        pending !== 0;
        pending &= pending - 1
      ) {
        const bit = 31 - Math.clz32(pending & -pending);
        const test = site.predicates[word * 32 + bit] as StateFunction<boolean>;
        if (!passesMasked(test, site.table, states, at)) return false;
        site.verified[row + word] = (site.verified[row + word] as number) | (1 << bit);
      }
    }
    return true;
  };
  return (states, at) => {
    while (isComplete && registeredCount < elements.length) isComplete = withInternTable(registerNextElement);
    if (!isComplete) return false;
    for (let i = 0; i < list.length; i++) if (!holdsAt(list[i] as Site, states, at)) return false;
    return true;
  };
}

/** Each site costs a lookup in every state. */
const maxOwnSites = 8;

/** In `\A p \in active : P(f[p])`, a table for all processes would be keyed by all of f, and would rarely hit. */
function hasOwnSite(elements: readonly ConcreteValue[], index: number, { applied }: ReadSet): boolean {
  return index < maxOwnSites && applied.length > 0 && !isFunction(elements[index] as ConcreteValue);
}

function newSite(table: MemoTable, wordCount: number): Site {
  return {
    table,
    predicates: [],
    relevant: new Int32Array(wordCount),
    verified: new Int32Array(wordCount << 4),
  };
}

/** The row of `verified` for a state. Row 0 is a scratch row, used once the table is disabled. */
function rowOf(site: Site, states: Int32Array, at: number): number {
  const { table, relevant, verified } = site;
  if (table.isDisabled) {
    verified.fill(0, 0, relevant.length);
    return 0;
  }
  const cached = table.get(states, at);
  if (cached !== 0) return cached;
  const row = table.size + 1;
  table.set(states, at, row);
  site.verified = ensureCapacity(verified, (row + 1) * relevant.length);
  return row;
}

function isTrue(test: StateFunction<boolean>, states: Int32Array, at: number): boolean {
  return speculate(() => test(states, at)) === true;
}

/**
 * Whether splitting a formula into checks succeeds. Splitting evaluates the formula's constant guards, and the checks
 * are incomplete if one of them fails to evaluate.
 */
function succeeds(split: () => void): boolean {
  const done = speculate(() => {
    split();
    return true;
  });
  return done === true;
}
