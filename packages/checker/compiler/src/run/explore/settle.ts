import type { Checks, Complaint, Reached } from './checks.js';
import type { Steps } from './found-steps.js';
import { failure, type Problem } from './problem.js';
import type { Rows } from './state-table.js';

/** Where in a state that was found what stands: before its row, as it is in the table. */
export const entry = { hash: 0, parent: 1, generated: 2, row: 3 } as const;

/** Takes states that were found, in their order, until something is wrong. They lie in an array up to `end`, as {@link entry} says. */
export type Settle = (entries: Int32Array, end: number) => Problem | undefined;

export interface SettleOptions {
  /** Takes a state. @returns its row if it is new, `~row` if it is known */
  readonly take: (entries: Int32Array, at: number) => number;
  /** Lets the table grow, and says whether it could. */
  readonly makeRoom?: () => boolean;
  /** The most states. */
  readonly limit?: number | undefined;
  /** Where steps are kept, if they are. */
  readonly steps?: Steps | undefined;
}

/** Takes states, and checks them: new ones, those outside CONSTRAINT too, and the steps to all. */
export function settler(
  table: Rows,
  { initial, always, step, constraints, actionConstraints }: Checks,
  { take, makeRoom, limit = Number.POSITIVE_INFINITY, steps }: SettleOptions,
): Settle {
  const { stateAt, stride } = table.layout;
  const width = entry.row + stride;
  let row = 0;

  /** Takes a state, if constraints let it, and says what is wrong with it. */
  const check = (entries: Int32Array, at: number, parent: number): Complaint | Reached | undefined => {
    const from = parent < 0 ? undefined : table.segment(parent);
    const fromAt = parent < 0 ? 0 : table.start(parent) + stateAt;
    const toAt = at + entry.row + stateAt;
    const isWithin =
      constraints.every(({ holds }) => holds(entries, toAt)) &&
      (from === undefined || actionConstraints.every(({ holds }) => holds(from, fromAt, entries, toAt)));
    row = isWithin ? take(entries, at) : 0;
    steps?.add(parent, isWithin ? Math.max(row, ~row) : -1);
    const ofState = parent < 0 ? initial : always;
    const broken =
      (row < 0 ? undefined : ofState.find(({ holds }) => !holds(entries, toAt))) ??
      (from && step.find(({ holds }) => !holds(from, fromAt, entries, toAt)));
    return broken?.complaint;
  };
  return (entries, end) => {
    let at = 0;
    const here = (): Omit<Problem, 'what'> => ({
      row: entries[at + entry.parent] as number,
      state: entries.slice(at + entry.row + stateAt, at + width),
      generated: entries[at + entry.generated] as number,
    });
    while (table.rows + end / width > table.room)
      if (makeRoom?.() !== true) return { ...here(), what: { type: 'memory' } };
    for (let i = 0; i < end; i += width) table.touch(entries[i] as number);
    try {
      for (; at < end; at += width) {
        const complaint = check(entries, at, entries[at + entry.parent] as number);
        if (complaint !== undefined) return { ...here(), what: complaint };
        if (row >= limit) return { ...here(), what: { type: 'limit' } };
      }
    } catch (error) {
      return failure(error, here());
    }
    return undefined;
  };
}
