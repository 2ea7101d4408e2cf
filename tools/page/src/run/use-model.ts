import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { maxExplainedSteps } from '../limits.js';
import type {
  EnabledStep,
  FalseFormula,
  ModelSource,
  OpenedModel,
  Problem,
  StateInfo,
  ValenceLevels,
} from '../types.js';
import { problemOf, WorkerClient } from '../worker/client.js';
import type { Outline, StepExplanation } from './types.js';

/** A compiled model, and the worker that has it. */
export interface Model extends OpenedModel, Outline {
  readonly source: ModelSource;
  readonly worker: WorkerClient;
}

export interface ModelStatus {
  /** While an edit does not compile, the last version that did. */
  readonly model: Model | undefined;
  readonly isCompiling: boolean;
  readonly problem: Problem | undefined;
}

/** Compiles each version of a model in a new worker, because an evaluation in the previous one may never finish. */
export function useModel(source: ModelSource, off: readonly string[]): ModelStatus {
  const version = useMemo(() => ({}), [source, off.join()]);
  const [last, setLast] = useState<{ version?: object; model?: Model | undefined; problem?: Problem }>({});
  const current = useRef<WorkerClient>(undefined);
  useLayoutEffect(() => {
    const worker = new WorkerClient();
    worker.call('open', source, off).then(
      (opened) => {
        current.current?.stop();
        current.current = worker;
        return setLast({ version, model: { ...opened, source, worker } });
      },
      (error: unknown) => setLast(({ model }) => ({ version, model, problem: problemOf(error) })),
    );
    return () => worker === current.current || worker.stop();
  }, [version]);
  useLayoutEffect(() => () => current.current?.stop(), []);
  const isCompiling = last.version !== version;
  const { model } = last;
  return { model, isCompiling, problem: isCompiling ? undefined : (last.problem ?? model?.problem) };
}

/** What the worker has computed about the current state. The fields arrive one at a time. */
export interface StateDetails extends Partial<StateInfo> {
  readonly disabled?: readonly FalseFormula[];
  /** The valence of the current state (the values that can still be decided), followed by the valence after each enabled step. */
  readonly valences?: readonly (readonly string[])[] | undefined;
  /** The name of the set of decided values. */
  readonly decisions?: string | undefined;
  readonly valenceLevels?: ValenceLevels | undefined;
}

/** Queries the worker about a state. Late responses about a previous state are discarded. */
export function useStateDetails(model: Model | undefined, step: EnabledStep | undefined): StateDetails {
  const none = useMemo(() => ({}), [model, step]);
  const [[owner, details], setDetails] = useState<readonly [object, StateDetails]>([none, none]);
  useLayoutEffect(() => {
    if (model === undefined || step === undefined) return undefined;
    const { worker } = model;
    let known: StateDetails | undefined = {};
    const add = (fields: StateDetails): boolean => {
      known &&= { ...known, ...fields };
      if (known !== undefined) setDetails([none, known]);
      return known !== undefined;
    };
    void (async () => {
      const info = await worker.call('inspect', step.state);
      if (!add(info) || !add({ disabled: await worker.call('disabledSteps', info.id) })) return;
      const valences = await worker.call('valences', [info.id, ...info.next.map(({ to }) => to)]);
      if (add({ valences: valences?.values, decisions: valences?.name }))
        add({ valenceLevels: await worker.call('valenceLevels', info.id) });
    })().catch((error: unknown) => add({ problem: problemOf(error), disabled: [] }));
    return () => void (known = undefined);
  }, [none]);
  return owner === none ? details : none;
}

/** The explanation of a step, or why it has none. */
export type Explained = StepExplanation & { readonly problem?: Problem };

/** Explains the selected step, and then the others, one at a time so that the user's next step need not wait. */
export function useExplanations(
  model: Model | undefined,
  steps: readonly EnabledStep[],
  selected: number,
): readonly (Explained | undefined)[] {
  const cache = useMemo(() => new WeakMap<EnabledStep, Explained>(), [model]);
  const [responses, setResponses] = useState(0);
  useLayoutEffect(() => {
    const request = { isStale: false };
    void (async () => {
      for (const index of [selected, ...steps.slice(0, maxExplainedSteps).keys()]) {
        const step = steps[index];
        if (request.isStale || model === undefined || step === undefined) return;
        if (cache.has(step)) continue;
        const explained = await model.worker
          .call('explain', steps[index - 1]?.state, step)
          .catch((error: unknown) => ({
            bypassed: [],
            definitions: [],
            parts: [],
            images: [],
            problem: problemOf(error),
          }));
        cache.set(step, explained);
        // Each response renders the list of all steps.
        if (index === selected || index % 50 === 0) setResponses((count) => count + 1);
      }
      setResponses((count) => count + 1);
    })();
    return () => void (request.isStale = true);
  }, [cache, steps, selected]);
  return useMemo(() => steps.map((step) => cache.get(step)), [cache, steps, responses]);
}
