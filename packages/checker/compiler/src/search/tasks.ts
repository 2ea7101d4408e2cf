// The tasks that a search assigns to its worker threads.
import { evaluationContext, withContext } from '../values/context.js';
import { type Checks, firstViolation } from './checks.js';
import { failureFromError, type SearchFailure } from './failure.js';
import type { Rows } from './seen-set.js';

/** A range of states (rows of the seen set) to expand or check. `initial` checks initial states, and `always` checks all other states. */
export interface Task {
  readonly kind: 'expand' | 'initial' | 'always';
  readonly from: number;
  readonly end: number;
}

/** The result of a task that ran speculatively, ahead of the main thread. */
export interface TaskResult {
  /** False if the task failed or printed output. The main thread then reruns it when it reaches those rows. */
  readonly isUsable: boolean;
  /** The task's warnings, by source location. Rerunning the task might not raise them, because of memoization. */
  readonly warnings: ReadonlyMap<string, string>;
  /** For an expansion: the number of generated states, including duplicates. */
  readonly generated?: number;
  /** For an expansion: the number of steps for each of `Engine.actionPaths`. */
  readonly actionSteps?: readonly number[];
  /** For an expansion: the successors that the worker did not find in the seen set, in the layout of `batchEntry`. */
  readonly entries?: Int32Array;
  /** If the graph is recorded: for each step, its source row and its target row or one of {@link stepTarget}. */
  readonly steps?: Int32Array;
}

/** Sentinels for a step whose target has no row: a constraint excludes the target, or it is new and is the next item in `entries`. */
export const stepTarget = { excluded: -1, unseen: -2 } as const;

/** Checks the states of a task in order. @returns the first failure */
export function checkRows(seen: Rows, checks: Checks, { kind, from, end }: Task): SearchFailure | undefined {
  const list = kind === 'initial' ? checks.initial : checks.always;
  let row = from;
  try {
    for (; row < end; row++) {
      const reason = firstViolation(list, seen.segment(row), seen.start(row) + seen.layout.stateAt);
      if (reason !== undefined) return { reason, row, generated: 0 };
    }
  } catch (error) {
    return failureFromError(error, { row, generated: 0 });
  }
  return undefined;
}

/**
 * Runs a task ahead of the search order. If it prints, the output is discarded and the main thread reruns the task, so
 * that output appears in single-threaded order.
 */
export function runSpeculatively(work: () => SearchFailure | undefined): TaskResult {
  const warnings = new Map<string, string>();
  const printed: string[] = [];
  try {
    const failure = withContext({ print: (text) => void printed.push(text), warnings }, work);
    return { isUsable: failure === undefined && printed.length === 0, warnings };
  } catch {
    // The main thread will hit the same exception.
    return { isUsable: false, warnings };
  }
}

/** Reports a speculative task's warnings, once the search reaches its rows. @returns its result, unless it must be rerun */
export function acceptResult({
  result,
}: {
  readonly result: TaskResult | undefined;
}): TaskResult | undefined {
  const { warnings } = evaluationContext;
  for (const [location, text] of result?.warnings ?? [])
    if (warnings?.has(location) === false) warnings.set(location, text);
  return result?.isUsable === true ? result : undefined;
}
