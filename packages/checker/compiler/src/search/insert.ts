import type { Checks, Complaint, Reached } from './checks.js';
import { failureFromError, type SearchFailure } from './failure.js';
import type { Rows } from './seen-set.js';
import type { GraphRecorder } from './state-graph.js';

/** The layout of a generated state in a batch: three header words, followed by its row as the seen set stores it. */
export const batchEntry = { hash: 0, parent: 1, generated: 2, row: 3 } as const;

/**
 * Inserts and checks a batch of generated states in order, up to the first failure. The batch ends at `end`; see {@link
 * batchEntry}.
 */
export type InsertAndCheck = (entries: Int32Array, end: number) => SearchFailure | undefined;

export interface InsertOptions {
  /** Inserts a state. @returns its row if it is new, or `~row` if it has been seen */
  readonly insert: (entries: Int32Array, at: number) => number;
  /** Grows the seen set. Returns false if there is not enough memory. */
  readonly grow?: () => boolean;
  /** The maximum number of states. */
  readonly limit?: number | undefined;
  /** Records the state graph, if it is wanted. */
  readonly recorder?: GraphRecorder | undefined;
}

/** Checks every new state, even outside CONSTRAINT, and every step, even to a state that has been seen. */
export function createInserter(
  seen: Rows,
  { initial, always, step, constraints, actionConstraints }: Checks,
  { insert, grow, limit = Number.POSITIVE_INFINITY, recorder }: InsertOptions,
): InsertAndCheck {
  const { stateAt, stride } = seen.layout;
  const width = batchEntry.row + stride;
  let row = 0;

  /** Inserts a state if it satisfies the constraints, and returns the first violation. */
  const check = (entries: Int32Array, at: number, parent: number): Complaint | Reached | undefined => {
    const from = parent < 0 ? undefined : seen.segment(parent);
    const fromAt = parent < 0 ? 0 : seen.start(parent) + stateAt;
    const toAt = at + batchEntry.row + stateAt;
    const satisfiesConstraints =
      constraints.every(({ holds }) => holds(entries, toAt)) &&
      (from === undefined || actionConstraints.every(({ holds }) => holds(from, fromAt, entries, toAt)));
    row = satisfiesConstraints ? insert(entries, at) : 0;
    recorder?.add(parent, satisfiesConstraints ? Math.max(row, ~row) : -1);
    const stateChecks = parent < 0 ? initial : always;
    const violated =
      (row < 0 ? undefined : stateChecks.find(({ holds }) => !holds(entries, toAt))) ??
      (from && step.find(({ holds }) => !holds(from, fromAt, entries, toAt)));
    return violated?.violation;
  };
  return (entries, end) => {
    let at = 0;
    const here = (): Omit<SearchFailure, 'reason'> => ({
      row: entries[at + batchEntry.parent] as number,
      state: entries.slice(at + batchEntry.row + stateAt, at + width),
      generated: entries[at + batchEntry.generated] as number,
    });
    while (seen.rows + end / width > seen.capacity)
      if (grow?.() !== true) return { ...here(), reason: { type: 'memory' } };
    for (let i = 0; i < end; i += width) seen.prefetch(entries[i] as number);
    try {
      for (; at < end; at += width) {
        const violation = check(entries, at, entries[at + batchEntry.parent] as number);
        if (violation !== undefined) return { ...here(), reason: violation };
        if (row >= limit) return { ...here(), reason: { type: 'limit' } };
      }
    } catch (error) {
      return failureFromError(error, here());
    }
    return undefined;
  };
}
