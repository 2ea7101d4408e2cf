import type { Cover, Observe } from '@synod/conformance';
import type { SpecificationOptions } from '../open/specification.js';

/** Options of `synod generate`. */
export interface GenerateCommandOptions extends SpecificationOptions {
  readonly cover: Cover;
  readonly maxLength?: number;
  readonly out?: string;
  readonly observe?: Observe;
  readonly json?: boolean;
  readonly color: boolean;
}

/** Duplicated from @synod/conformance so that parsing the options does not load that package. */
export const covers: readonly Cover[] = ['actions', 'states', 'steps'];
export const observations: readonly Observe[] = ['all', 'changed', 'none'];

/** The term that reports use for a `--cover` value. */
export function coverNoun(cover: Cover): string {
  return cover === 'steps' ? 'transitions' : cover;
}
