import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import type { Problem } from '../types.js';
import { problemOf, WorkerClient } from './client.js';

/** The progress and the outcome of a computation. All fields are undefined if there is none. */
export interface Task<Result> {
  readonly isRunning: boolean;
  readonly result?: Result;
  readonly problem?: Problem;
  /** The number of states that a search has found. */
  readonly states?: number;
}

/**
 * Runs a computation in a worker of its own, so that even a single long evaluation can be stopped. It starts again
 * when a dependency changes, and the result for other dependencies is never returned.
 *
 * @param run may publish a preliminary result. Undefined if there is nothing to compute.
 */
export function useTask<Result>(
  run: ((worker: WorkerClient, publish: (result: Result) => void) => Promise<Result>) | undefined,
  dependencies: readonly unknown[],
): Task<Result> {
  const initial = useMemo(() => ({ isRunning: run !== undefined }), [run === undefined, ...dependencies]);
  const [latest, setLatest] = useState<readonly [owner: object, task: Task<Result>]>();
  useLayoutEffect(() => {
    const set = (task: Task<Result>): void => setLatest([initial, task]);
    const worker = new WorkerClient((states) => set({ isRunning: true, states }));
    void run?.(worker, (result) => set({ isRunning: false, result }))
      .then(
        (result) => set({ isRunning: false, result }),
        (error: unknown) => set({ isRunning: false, problem: problemOf(error) }),
      )
      .finally(() => worker.stop());
    return () => worker.stop();
  }, [initial]);
  return latest?.[0] === initial ? latest[1] : initial;
}
