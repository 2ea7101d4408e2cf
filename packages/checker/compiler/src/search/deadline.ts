import type { Context, Script } from 'node:vm';
import { preservingSuccessorQuery } from '../plan/query/operators.js';
import { nodeProcess } from '../platform.js';
import { type InContext, withContext } from '../values/context.js';
import { enterTable, internTable } from '../values/intern-table.js';
import type { Turn } from './turns.js';

/** When to stop, even in the middle of an evaluation. */
export interface TimeLimit {
  /** The deadline in milliseconds, on the clock of `performance.now()`. */
  readonly deadline?: number | undefined;
  /** If given, SIGINT interrupts the evaluation and calls this. Otherwise SIGINT has its usual effect. */
  readonly onInterrupt?: (() => void) | undefined;
}

/** A time limit, and a signal that is polled between evaluations. */
export type StopConditions = TimeLimit & { readonly signal?: { readonly aborted: boolean } };

/** Runs a function under a time limit. Returns undefined if it was interrupted. */
export type TimeLimitedRunner = <T>(work: () => T) => { readonly value: T } | undefined;

let script: Script | undefined;
let context: (Context & { work?: (() => unknown) | undefined }) | undefined;

/**
 * Returns a function that runs work until a deadline. Evaluating one formula may take minutes, and polling a clock
 * would slow down all evaluation, so V8 terminates the work from another thread. Termination skips `finally`
 * blocks, so the state of interrupted work may be inspected, but the work must not be resumed. The compiler's
 * module-level state is restored, so that later checks are not affected. Browsers cannot interrupt
 * running code, so in a browser the deadline is checked only before the work starts.
 */
export function withTimeLimit({
  deadline = Number.POSITIVE_INFINITY,
  onInterrupt,
}: TimeLimit): TimeLimitedRunner {
  if (deadline === Number.POSITIVE_INFINITY && onInterrupt === undefined)
    return (work) => ({ value: work() });
  return (work) => {
    const remainingMs = deadline - performance.now();
    if (remainingMs <= 0) return undefined;
    const vm = nodeProcess?.getBuiltinModule('node:vm');
    if (vm === undefined) return { value: work() };
    const callWork = (script ??= new vm.Script('work()'));
    const sandbox = (context ??= vm.createContext({}));
    const [outer, table] = [context.work, internTable];
    context.work = work;
    const run = (): unknown =>
      callWork.runInContext(sandbox, {
        breakOnSigint: onInterrupt !== undefined,
        displayErrors: false,
        // Timeouts are limited to 2^31 - 1 ms.
        ...(remainingMs < 2 ** 31 ? { timeout: Math.ceil(remainingMs) } : {}),
      });
    try {
      const value = withContext({}, () => preservingSuccessorQuery(run)) as ReturnType<typeof work>;
      return { value };
    } catch (error) {
      // The error may come from the `vm` context, so `instanceof Error` does not work.
      const { code } = error as { readonly code?: unknown };
      if (code === 'ERR_SCRIPT_EXECUTION_INTERRUPTED') onInterrupt?.();
      else if (code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
      return undefined;
    } finally {
      context.work = outer;
      enterTable(table);
    }
  };
}

/** Waits until `isDone` returns true. @returns false if the deadline passes or the signal is aborted first */
export async function waitUntil(
  isDone: () => boolean,
  { deadline = Number.POSITIVE_INFINITY, signal }: StopConditions,
): Promise<boolean> {
  while (!isDone()) {
    if (signal?.aborted === true || performance.now() >= deadline) return false;
    await new Promise((resolve) => setTimeout(resolve, 1));
  }
  return true;
}

/** How long this thread works before it yields to signals, timers and messages from other threads. */
const sliceMs = 40;

/** Calls `step` until it returns a result or is cancelled, yielding to the event loop between time slices. */
export async function runTimeSliced<Result>(
  options: StopConditions & { readonly turn?: Turn | undefined },
  inContext: InContext,
  step: () => Result | undefined,
  afterSlice?: () => void,
): Promise<Result | 'cancelled'> {
  const work = (): Result | undefined => {
    const end = performance.now() + sliceMs;
    let result = step();
    while (result === undefined && options.turn?.isOver !== true && performance.now() < end) result = step();
    return result;
  };
  for (;;) {
    if (options.signal?.aborted === true) return 'cancelled';
    const outcome = inContext(() => withTimeLimit(options)(work));
    if (outcome === undefined) return 'cancelled';
    if (outcome.value !== undefined) return outcome.value;
    afterSlice?.();
    await new Promise((resolve) => {
      (nodeProcess === undefined ? setTimeout : setImmediate)(resolve);
    });
    await options.turn?.pass();
  }
}
