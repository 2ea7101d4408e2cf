import type { CommandModels } from '@synod/validate/internal';
import type { Model } from './find-models.js';
import type { Problem } from './problem.js';

/** Traces that share their options, and so their compiled modules. */
export interface TracesJob extends CommandModels {
  readonly type: 'traces';
  readonly traces: readonly string[];
  /** If so, `traces` are arguments as `validate` takes them. If not, they are files that lie among the models. */
  readonly hasOwnOptions: boolean;
  readonly project?: string | undefined;
}

export type Job =
  /** `name` tells apart the rows of a cfg file that has several modules. */
  | { readonly type: 'model'; readonly model: Model; readonly name?: string }
  | TracesJob
  /** A cfg file whose name fits none of the modules. */
  | { readonly type: 'orphan'; readonly model: Pick<Model, 'cfg'>; readonly modules: readonly string[] }
  | { readonly type: 'error'; readonly model: Partial<Model>; readonly problem: Problem };

export function filesOf(job: Job): readonly string[] {
  if (job.type === 'traces') return job.traces;
  const { cfg, module = '' }: Partial<Model> = job.model;
  return [cfg ?? module];
}
