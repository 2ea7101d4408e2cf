import type { CoverageCriterion, ObservationMode } from '@synod/conformance/internal';
import type { SpecificationOptions } from '../open/specification.js';

/** Options of `synod generate`. */
export interface GenerateCommandOptions extends SpecificationOptions {
  readonly cover: CoverageCriterion;
  readonly maxLength?: number;
  readonly out?: string;
  readonly observe?: ObservationMode;
  readonly json?: boolean;
  readonly color: boolean;
}

/** Duplicated from @synod/conformance so that parsing the options does not load that package. */
export const coverKinds: readonly CoverageCriterion[] = ['actions', 'states', 'steps'];
export const observeModes: readonly ObservationMode[] = ['all', 'changed', 'none'];

/** The term that reports use for a `--cover` value. */
export function coverNoun(cover: CoverageCriterion): string {
  return cover === 'steps' ? 'transitions' : cover;
}
