import { useEffect, useMemo, useState } from 'preact/hooks';
import type { Problem } from '../types.js';
import { problemOf, WorkerClient } from './client.js';

interface Latest<Input, Result> {
  /** The input of the last computation that ended. */
  readonly input?: Input;
  readonly result?: Result;
  readonly problem?: Problem;
  /** The last result, even if a later computation has failed. */
  readonly lastResult?: Result | undefined;
}

/**
 * Runs the learner's code whenever the input changes. Unlike `useTask`, it keeps an idle worker and its compiled models.
 * A newer input stops the computation for an older one, and so does `stop`.
 */
export function useLatest<Input, Result>(
  input: Input | undefined,
  run: (worker: WorkerClient, input: Input) => Promise<Result>,
): Latest<Input, Result> & { readonly stop: () => void } {
  const worker = useMemo(
    () => new WorkerClient(undefined, 'Look for an endless loop, or a very large set.'),
    [],
  );
  const [latest, setLatest] = useState<Latest<Input, Result>>({});
  useEffect(() => () => worker.stop(), []);
  useEffect(() => {
    if (worker.isBusy) worker.stop();
    if (input === undefined) return;
    run(worker, input).then(
      (result) => setLatest({ input, result, lastResult: result }),
      (error: unknown) => setLatest(({ lastResult }) => ({ input, lastResult, problem: problemOf(error) })),
    );
  }, [input]);
  return { ...latest, stop: () => worker.fail('Stopped.') };
}
