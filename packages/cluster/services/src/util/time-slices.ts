/** A long computation that yields regularly, so that other work can run in between. */
export type YieldingTask<Result> = Generator<undefined, Result, undefined>;

/** The time that all scheduled tasks together may take in one iteration of the event loop. */
const sliceMs = 5;

let queue: (() => void)[] = [];
let isScheduled = false;

/**
 * Runs a short task after those that are already queued. With one `setImmediate` per task, the duration of an event
 * loop iteration would grow with the number of large responses, and heartbeats would be late.
 */
export function schedule(task: () => void): void {
  queue.push(task);
  if (!isScheduled) setImmediate(runSlice);
  isScheduled = true;
}

function runSlice(): void {
  const deadline = performance.now() + sliceMs;
  let done = 0;
  for (; done < queue.length && (done === 0 || performance.now() < deadline); done += 1) queue[done]?.();
  queue = queue.slice(done);
  isScheduled = queue.length > 0;
  if (isScheduled) setImmediate(runSlice);
}

/** Runs a computation step by step, interleaved with all others. @param check runs before each step, and throws to cancel */
export function runInSlices<Result>(steps: YieldingTask<Result>, check?: () => void): Promise<Result> {
  return new Promise((resolve, reject) => {
    const advance = (): void => {
      try {
        check?.();
        const step = steps.next();
        if (step.done === true) resolve(step.value);
        else schedule(advance);
      } catch (error) {
        reject(error);
      }
    };
    schedule(advance);
  });
}
