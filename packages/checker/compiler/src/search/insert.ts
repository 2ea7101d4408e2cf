import { type Checks, type CheckViolation, firstViolation, type GoalReached } from './checks.js';
import { failureFromError, type SearchFailure } from './failure.js';
import type { Rows } from './seen-set.js';

/**
 * The layout of a generated state in a batch: its hash, its parent's index in the seen set (negative for an initial
 * state), the count of generated states up to this one, and its record (row) in the seen set's format.
 */
export const batchEntry = { hash: 0, parent: 1, generated: 2, row: 3 } as const;

/**
 * Inserts and checks a batch of generated states in order, up to the first failure. The batch ends at `end`; see {@link
 * batchEntry}.
 */
export type InsertAndCheck = (entries: Int32Array, end: number) => SearchFailure | undefined;

/** Receives generated states. */
export interface StateSink {
  /** The maximum number of states. */
  readonly limit: number;
  /** Reserves capacity for this many more states. Returns a failure if the search cannot continue. */
  reserve(count: number): SearchFailure | undefined;
  /** Adds a state. @returns its index in the seen set if it is new, or `~index` if it has been seen */
  add(entries: Int32Array, at: number): number;
  /** Records that a constraint excludes a successor of the state with index `parent`. */
  exclude(parent: number): void;
  /** Called for each stuttering step. @returns whether to treat it like any other step, instead of dropping it */
  stutter?(): boolean;
}

/** The fields of a `SearchFailure`, except `reason`, for the state at offset `at` of a batch. */
function failureAt({ layout }: Rows, entries: Int32Array, at: number): Omit<SearchFailure, 'reason'> {
  return {
    row: entries[at + batchEntry.parent] as number,
    state: entries.slice(at + batchEntry.row + layout.stateAt, at + batchEntry.row + layout.stride),
    generated: entries[at + batchEntry.generated] as number,
  };
}

/** The returned function checks every new state, even if it violates CONSTRAINT, and every step, even to a seen state. */
export function createInserter(seen: Rows, checks: Checks, sink: StateSink): InsertAndCheck {
  const { initial, always, step, constraints, actionConstraints } = checks;
  const { stateAt, stride } = seen.layout;
  const width = batchEntry.row + stride;
  const isConstrained = constraints.length + actionConstraints.length > 0;

  const satisfiesConstraints = (parent: number, to: Int32Array, toAt: number): boolean => {
    for (const { holds } of constraints) if (!holds(to, toAt)) return false;
    if (parent < 0) return true;
    for (const { holds } of actionConstraints)
      if (!holds(seen.segment(parent), seen.start(parent) + stateAt, to, toAt)) return false;
    return true;
  };
  const checkStep = (parent: number, to: Int32Array, toAt: number): CheckViolation | undefined => {
    for (const { holds, violation } of step)
      if (!holds(seen.segment(parent), seen.start(parent) + stateAt, to, toAt)) return violation;
    return undefined;
  };
  return (entries, end) => {
    const outOfMemory = sink.reserve(end / width);
    if (outOfMemory !== undefined) return outOfMemory;
    for (let i = 0; i < end; i += width) seen.prefetch(entries[i] as number);
    const { limit } = sink;
    let at = 0;
    try {
      for (; at < end; at += width) {
        const parent = entries[at + batchEntry.parent] as number;
        const toAt = at + batchEntry.row + stateAt;
        let row = -1;
        let needsCheck = true;
        if (!isConstrained || satisfiesConstraints(parent, entries, toAt)) {
          row = sink.add(entries, at);
          needsCheck = row >= 0;
        } else sink.exclude(parent);
        let reason: CheckViolation | GoalReached | undefined;
        if (needsCheck) reason = firstViolation(parent < 0 ? initial : always, entries, toAt);
        if (step.length > 0 && parent >= 0) reason ??= checkStep(parent, entries, toAt);
        if (reason !== undefined) return { ...failureAt(seen, entries, at), reason };
        if (row >= limit) return { ...failureAt(seen, entries, at), reason: { type: 'limit' } };
      }
    } catch (error) {
      return failureFromError(error, failureAt(seen, entries, at));
    }
    return undefined;
  };
}
