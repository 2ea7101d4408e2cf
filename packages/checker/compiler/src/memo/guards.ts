import type { Memoizer, ReadSet } from './memoizer.js';
import { type StateFunction, speculate } from './state-layout.js';
import type { MemoTable } from './table.js';

/** The leading conditions of an action, such as `pc[self] = "a"`. Where they are FALSE, the action evaluates nothing else. */
export interface Guard {
  readonly holds: StateFunction<boolean>;
  readonly reads: ReadSet;
}

/** A result has one bit for each guard, and this bit, so that it is never 0. */
const maxGuards = 30;

/**
 * Guards with the same read set. They read less than their actions, so the table is small, and one lookup rules out most of the
 * actions.
 */
export class GuardTable {
  readonly guards: readonly Guard[];
  readonly table: MemoTable;
  readonly #memoizer: Memoizer;
  /** After `update`: a bit for each guard, which is clear if the guard is known to be FALSE. */
  mayHold = -1;

  constructor(memoizer: Memoizer, guards: readonly Guard[]) {
    this.#memoizer = memoizer;
    this.guards = guards;
    this.table = memoizer.createTable((guards[0] as Guard).reads);
  }

  update(states: Int32Array, at: number): void {
    const { table } = this;
    this.mayHold = table.isDisabled ? -1 : table.get(states, at) || this.#memoize(states, at);
  }

  #memoize(states: Int32Array, at: number): number {
    const row = this.#memoizer.masked(this.table, states, at);
    let bits = 1 << maxGuards;
    // If a guard fails to evaluate, its action reports the error.
    for (const [index, { holds }] of this.guards.entries())
      if (speculate(() => holds(row, 0)) !== false) bits |= 1 << index;
    this.table.set(states, at, bits);
    return bits;
  }
}

export function createGuardTables(memoizer: Memoizer, guards: readonly Guard[]): readonly GuardTable[] {
  return memoizer
    .partition(guards)
    .flatMap((items) =>
      Array.from(
        { length: Math.ceil(items.length / maxGuards) },
        (_, index) => new GuardTable(memoizer, items.slice(index * maxGuards, (index + 1) * maxGuards)),
      ),
    );
}
