// The work that a search hands to its worker threads.
import { evaluationContext, withContext } from '../values/context.js';
import { type Checks, firstViolation } from './checks.js';
import { failureFromError, type SearchFailure } from './failure.js';
import type { Rows } from './seen-set.js';

/** Consecutive rows of the seen set to expand or to check. `initial` checks initial states. */
export interface Task {
  readonly kind: 'expand' | 'initial' | 'always';
  readonly from: number;
  readonly end: number;
}

/** The result of a task that found no failure. */
export interface TaskResult {
  /** The source locations of the warnings that it raised. */
  readonly warnings: readonly string[];
  /** For an expansion: the number of generated states, including duplicates. */
  readonly generated?: number;
  /** For an expansion: the successors that the worker did not find in the seen set, in the layout of `batchEntry`. */
  readonly entries?: Int32Array;
  /** If the graph is recorded: for each step, its source row and its target row or one of {@link stepTarget}. */
  readonly steps?: Int32Array;
}

/** The targets of steps that are not rows: a state that a constraint excludes, or the next of the `entries`. */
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
 * Runs a task before its turn, and holds back its output.
 *
 * @returns undefined if it fails or prints. The main thread then runs it again in its turn, so that results and output
 * match a single-threaded search.
 */
export function runAhead(work: () => SearchFailure | undefined): TaskResult | undefined {
  const warnings = new Map<string, string>();
  const printed: string[] = [];
  try {
    const problem = withContext({ print: (text) => void printed.push(text), warnings }, work);
    return problem === undefined && printed.length === 0 ? { warnings: [...warnings.keys()] } : undefined;
  } catch {
    // The main thread will hit the same exception.
    return undefined;
  }
}

/** Whether the main thread can use a result: the task has no failure, and no output that is still to be reported. */
export function isUsable(result: TaskResult | undefined): result is TaskResult {
  return result?.warnings.every((location) => evaluationContext.warnings?.has(location) !== false) === true;
}
