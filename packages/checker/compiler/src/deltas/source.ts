import { unknownSpan } from '../values/errors.js';
import { equal } from '../values/primitives.js';
import type { ConcreteValue } from '../values/types.js';
import { asBailout } from './bailout.js';
import type { Cursor } from './cursor.js';
import type { Entry, Facts, Variable } from './facts.js';
import { emptyList, type PairTable } from './pair-table.js';
import type { CachedQuery, MemoizedFunction, Trees } from './trees.js';

/** The tables of one engine. */
export interface Tables {
  readonly facts: Facts;
  readonly cursor: Cursor;
  readonly trees: Trees;
  /** Interns the lists that are answers, and those that identify closures. */
  readonly lists: PairTable;
}

/** Larger bags take the path on which an overflow is detected. */
export const maxCopies: number = 1 << 28;

/**
 * A variable on one side, restricted to the facts that pass some filters. Its methods return summaries, and record the
 * least that determines them.
 */
export class Source {
  readonly tables: Tables;
  readonly variable: Variable;
  readonly side: number;
  /** Each takes a fact, and returns 1 to keep it. */
  readonly filters: readonly MemoizedFunction[];
  readonly #queries = new Map<string | MemoizedFunction, CachedQuery>();
  readonly #filtered = new Map<MemoizedFunction, Source>();
  #sum = 0;
  #summedAt = -1;

  constructor(tables: Tables, variable: Variable, side: number, filters: readonly MemoizedFunction[] = []) {
    this.tables = tables;
    this.variable = variable;
    this.side = side;
    this.filters = filters;
  }

  /** A filter is evaluated on every element even if its result is not used, so the frame owes that pass. */
  filter(test: MemoizedFunction): Source {
    const { tables, variable, side, filters } = this;
    const source = this.#filtered.getOrInsertComputed(
      test,
      () => new Source(tables, variable, side, [...filters, test]),
    );
    this.markScanned();
    (tables.trees.frame.owed ??= new Set()).add(
      source.#query('pass', () => {
        source.#count();
        return 0;
      }),
    );
    return source;
  }

  /** Declares that the current frame applies the filters to every fact. */
  markScanned(): void {
    this.tables.trees.frame.owed?.delete(this.#queries.get('pass') as CachedQuery);
  }

  passes(fact: number): boolean {
    const { filters } = this;
    for (let i = 0; i < filters.length; i++)
      if (this.tables.trees.result(filters[i] as MemoizedFunction, fact) === 0) return false;
    return true;
  }

  count(): number {
    this.markScanned();
    return this.#read('count', () => this.#count());
  }

  hasCount(count: number): boolean {
    this.markScanned();
    return this.#read(`count ${count}`, () => Number(this.#count() === count)) === 1;
  }

  /** The facts that pass, or those that do not. Only with `entries` may the caller look at their values. */
  select(what: 'entries' | 'keys' | 'rejected keys'): readonly number[] {
    const { facts, lists } = this.tables;
    const shouldPass = what !== 'rejected keys';
    this.markScanned();
    this.#read(what, () => {
      let answer = emptyList;
      for (let i = 1, list = this.#list(); i <= (list[0] as number); i++) {
        const fact = list[i] as number;
        if (this.passes(fact) === shouldPass)
          answer = lists.append(answer, what === 'entries' ? fact : (facts.slotOf[fact] as number));
      }
      return answer;
    });
    const selected: number[] = [];
    for (let i = 1, list = this.#list(); i <= (list[0] as number); i++)
      if (this.passes(list[i] as number) === shouldPass) selected.push(list[i] as number);
    return selected;
  }

  /** The first fact for which a memoized function returns 1, or 0. */
  find(test: MemoizedFunction): number {
    return this.#read(test, () => this.#find(test));
  }

  some(test: MemoizedFunction): boolean {
    return this.#read(test, () => (this.#find(test) === 0 ? 0 : 1)) === 1;
  }

  /** The distinct results of a memoized function, in the order in which they first occur. */
  image(memoized: MemoizedFunction): readonly number[] {
    const { trees, lists } = this.tables;
    const collect = (): readonly number[] => {
      const results: number[] = [];
      for (let i = 1, list = this.#list(); i <= (list[0] as number); i++) {
        const result = this.passes(list[i] as number) ? trees.result(memoized, list[i] as number) : -1;
        if (result >= 0 && !results.includes(result)) results.push(result);
      }
      return results;
    };
    this.markScanned();
    this.#read(memoized, () => collect().reduce((list, result) => lists.append(list, result), emptyList));
    return collect();
  }

  isBag(): boolean {
    return this.#read('is bag', () => (this.#copies() < maxCopies ? 1 : 0)) === 1;
  }

  /** The sum of the values, or {@link maxCopies} unless it is a bag with fewer copies. */
  copies(): number {
    return this.#read('copies', () => this.#copies());
  }

  /** Whether side 1 is side 0 with these slots replaced. */
  stepsBy(patch: readonly Entry[]): boolean {
    const { facts, cursor, trees } = this.tables;
    const { index, bit } = this.variable;
    const slots = patch.map(([slot]) => slot);
    const wanted = patch.map(([slot, value]) => facts.fact(slot, value));
    const compute = (): number => {
      const { cells, values, variableOf } = facts;
      let answer = 1;
      // Without a patch, the answer is the same for all steps that leave the variable alone, from any state.
      trees.nextReads |= bit;
      for (let i = 0; i < slots.length; i++) {
        const fact = cells[2 * (slots[i] as number) + 1] as number;
        trees.reads |= bit;
        if (fact === wanted[i]) continue;
        requireComparable(values[fact], values[wanted[i] as number]);
        answer = 0;
      }
      for (let i = (cursor.stepMask & bit) === 0 ? 0 : cursor.changedCount; i > 0; i--) {
        const slot = cursor.changed[i - 1] as number;
        if (variableOf[slot] !== index || slots.includes(slot)) continue;
        requireComparable(values[cells[2 * slot] as number], values[cells[2 * slot + 1] as number]);
        answer = 0;
      }
      return answer;
    };
    return this.#read(`steps by ${slots.join()} ${wanted.join()}`, compute) === 1;
  }

  #query(name: string | MemoizedFunction, compute: () => number): CachedQuery {
    return this.#queries.getOrInsertComputed(name, () => this.tables.trees.query(compute));
  }

  #read(name: string | MemoizedFunction, compute: () => number): number {
    return this.tables.trees.read(this.#query(name, compute).id);
  }

  #list(): Int32Array {
    this.tables.trees.dependOn(this.variable.bit, this.side);
    return this.tables.cursor.list(this.variable, this.side);
  }

  #count(): number {
    const list = this.#list();
    if (this.filters.length === 0) return list[0] as number;
    let count = 0;
    for (let i = 1; i <= (list[0] as number); i++) if (this.passes(list[i] as number)) count++;
    return count;
  }

  #find(test: MemoizedFunction): number {
    for (let i = 1, list = this.#list(); i <= (list[0] as number); i++) {
      const fact = list[i] as number;
      if (this.passes(fact) && this.tables.trees.result(test, fact) === 1) return fact;
    }
    return 0;
  }

  /** A constraint counts the messages after every step, so side 1 is computed from side 0. */
  #copies(): number {
    const { facts, cursor, trees } = this.tables;
    const { values, cells, variableOf } = facts;
    trees.dependOn(this.variable.bit, this.side);
    if (this.#summedAt !== cursor.loads) {
      const list = cursor.list(this.variable, 0);
      this.#sum = 0;
      for (let i = list[0] as number; i > 0; i--) this.#sum += copiesIn(values[list[i] as number]);
      this.#summedAt = cursor.loads;
    }
    let sum = this.#sum;
    for (let i = this.side * cursor.changedCount; i > 0; i--) {
      const slot = cursor.changed[i - 1] as number;
      if (variableOf[slot] === this.variable.index)
        sum += copiesIn(values[cells[2 * slot + 1] as number]) - copiesIn(values[cells[2 * slot] as number]);
    }
    return Math.min(sum, maxCopies);
  }
}

function copiesIn(value: ConcreteValue | undefined): number {
  if (value === undefined) return 0;
  return typeof value === 'number' && value > 0 ? value : maxCopies;
}

/** Comparing two whole values may fail at any slot in which they differ. */
function requireComparable(a: ConcreteValue | undefined, b: ConcreteValue | undefined): void {
  if (a === undefined || b === undefined || (typeof a !== 'object' && typeof a === typeof b)) return;
  try {
    equal(a, b, unknownSpan);
    equal(b, a, unknownSpan);
  } catch (error) {
    throw asBailout(error);
  }
}
