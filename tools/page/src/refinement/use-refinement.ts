import { useEffect, useMemo, useState } from 'preact/hooks';
import type { EnabledStep, ModelSource, Problem } from '../types.js';
import { problemOf, WorkerClient } from '../worker/client.js';
import type { RunImages } from './describe.js';
import type { RefinementInfo, StepImage } from './types.js';

/** Opens the refinements of a model in a worker of their own, so that they stay as written when guards are removed. */
export function useRefinements(source: ModelSource): {
  readonly worker: WorkerClient;
  readonly info?: RefinementInfo;
  readonly problem?: Problem;
} {
  const worker = useMemo(() => new WorkerClient(), []);
  const [opened, setOpened] = useState<{ info?: RefinementInfo; problem?: Problem }>({});
  useEffect(() => {
    worker.call('openRefinements', source).then(
      (info) => setOpened({ info }),
      (error: unknown) => setOpened({ problem: problemOf(error) }),
    );
    return () => worker.stop();
  }, []);
  return { worker, ...opened };
}

/** Maps each step of a run once. Returns the images of the longest prefix that has been mapped so far. */
export function useImages(
  worker: WorkerClient,
  info: RefinementInfo,
  run: readonly EnabledStep[],
): RunImages {
  const cache = useMemo(() => new WeakMap<EnabledStep, readonly StepImage[] | 'pending'>(), []);
  const [, setResponses] = useState(0);
  useEffect(() => {
    for (const [index, step] of run.entries()) {
      if (cache.has(step)) continue;
      cache.set(step, 'pending');
      void worker
        .call('mapStep', run[index - 1]?.state, step.state)
        .catch((error: unknown) => info.levels.map(() => unknownImage(problemOf(error))))
        .then((images) => {
          cache.set(step, images);
          return setResponses((count) => count + 1);
        });
    }
  }, [run]);
  const images: (readonly StepImage[])[] = [];
  for (const step of run) {
    const row = cache.get(step);
    if (row === undefined || row === 'pending') break;
    images.push(row);
  }
  return images;
}

function unknownImage(problem: Problem): StepImage {
  return { kind: 'unknown', state: undefined, label: undefined, conditions: [], problem };
}
