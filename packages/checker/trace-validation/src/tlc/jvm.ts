// How many traces one JVM gets, with which options, and for how long.
import { InputError } from '@synod/tla';

/**
 * Most runs are too short for the optimizing JIT compiler to pay off. By default, the JVM also refuses to compile
 * methods as large as TLC's expression evaluator.
 */
export const jvmOptions: readonly string[] = ['-XX:TieredStopAtLevel=1', '-XX:-DontCompileHugeMethods'];

/**
 * The batch size. Starting TLC costs a second, but doubling the batch would cost more than that in SANY parsing time.
 */
const maxEventsPerRun = 8000;

/** The shortest traces come first, so that a long one cannot use up their time. */
export function toBatches<T>(traces: readonly T[], sizeOf: (trace: T) => number): readonly (readonly T[])[] {
  const batches: T[][] = [];
  let events = Number.POSITIVE_INFINITY;
  for (const trace of traces.toSorted((a, b) => sizeOf(a) - sizeOf(b))) {
    const size = sizeOf(trace);
    if (events + size > maxEventsPerRun) {
      batches.push([]);
      events = 0;
    }
    batches.at(-1)?.push(trace);
    events += size;
  }
  return batches;
}

/** Runs a task with a signal that is aborted after `timeout` seconds, on cancellation or on a termination signal. */
export async function withTimeout(
  { signal, timeout }: { readonly signal?: AbortSignal | undefined; readonly timeout?: number | undefined },
  interrupted: AbortSignal,
  work: (signal: AbortSignal) => Promise<void>,
): Promise<void> {
  const deadline = timeout === undefined ? undefined : AbortSignal.timeout(Math.ceil(timeout * 1000));
  const signals = [interrupted, signal, deadline].filter((item) => item !== undefined);
  try {
    await work(AbortSignal.any(signals));
  } catch (error) {
    if (deadline?.aborted !== true || interrupted.aborted || signal?.aborted === true) throw error;
    const message = 'timed out before TLC had validated all traces. Increase --timeout.';
    throw new InputError('limit', message);
  }
}
