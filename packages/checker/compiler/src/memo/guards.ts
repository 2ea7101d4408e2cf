import type { Memoizer, ReadSet } from './memoizer.js';
import { type StateFunction, speculate } from './state-layout.js';
import type { MemoTable } from './table.js';

/** The leading conditions of an action, such as `pc[self] = "a"`. If they are FALSE, the action evaluates nothing else. */
export interface Guard {
  readonly holds: StateFunction<boolean>;
  readonly reads: ReadSet;
}

/** A table entry has one bit per guard. Bit `maxGuards` is always set, because 0 marks a missing entry. */
const maxGuards = 30;

/**
 * A memo table for guards with the same read set. A guard reads less of the state than its action does, so the table is
 * small, and one lookup rules out most of the actions.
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
    const maskedState = this.#memoizer.masked(this.table, states, at);
    let bits = 1 << maxGuards;
    // If a guard fails to evaluate, its action reports the error.
    for (const [index, { holds }] of this.guards.entries())
      if (speculate(() => holds(maskedState, 0)) !== false) bits |= 1 << index;
    this.table.set(states, at, bits);
    return bits;
  }
}

/** A group of actions is disabled in a state if none of these bits is set in `guards.mayHold`. */
export interface GuardFilter {
  readonly guards: GuardTable;
  readonly bits: number;
}

/**
 * Creates the tables for the guards of all actions.
 *
 * @returns a function that takes the guards and the memo table of a group of actions, and returns their filter, or
 * undefined if no filter is useful
 */
export function createGuardFilters(
  memoizer: Memoizer,
  allGuards: readonly (Guard | undefined)[],
): (guards: readonly (Guard | undefined)[], actions: MemoTable) => GuardFilter | undefined {
  const filters = new Map<Guard | undefined, GuardFilter>();
  for (const sameReadSet of memoizer.partition(allGuards.filter((guard) => guard !== undefined))) {
    for (let from = 0; from < sameReadSet.length; from += maxGuards) {
      const table = new GuardTable(memoizer, sameReadSet.slice(from, from + maxGuards));
      for (const [index, guard] of table.guards.entries())
        filters.set(guard, { guards: table, bits: 1 << index });
    }
  }
  return (guards, actions) => {
    const table = filters.get(guards[0])?.guards;
    if (table === undefined || guards.some((guard) => filters.get(guard)?.guards !== table)) return undefined;
    // The extra lookup pays off if the guard table also serves other actions, or has a smaller read set than these actions.
    const isUseful =
      table.guards.length > guards.length ||
      table.table.mask.some((bits, word) => bits !== actions.mask[word]);
    const bits = guards.reduce((sum, guard) => sum | (filters.get(guard) as GuardFilter).bits, 0);
    return isUseful ? { guards: table, bits } : undefined;
  };
}
