import type { Model } from './find-models.js';
import type { Problem } from './problem.js';

export type Job =
  | { readonly type: 'model'; readonly model: Model }
  /** One job has all traces, which share their compiled modules. */
  | { readonly type: 'traces'; readonly traces: readonly string[]; readonly modules: readonly string[] }
  /** A cfg file whose name fits none of the modules. */
  | { readonly type: 'orphan'; readonly model: Pick<Model, 'cfg'>; readonly modules: readonly string[] }
  | { readonly type: 'error'; readonly model: Partial<Model>; readonly problem: Problem };

export function filesOf(job: Job): readonly string[] {
  if (job.type === 'traces') return job.traces;
  const { cfg, module = '' }: Partial<Model> = job.model;
  return [cfg ?? module];
}
