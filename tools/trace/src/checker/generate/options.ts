import type { Cover, Observe } from '@synod/conformance';
import type { SpecificationOptions } from '../open/specification.js';

/** The options of `synod generate`. */
export interface GenerateCommandOptions extends SpecificationOptions {
  readonly cover: Cover;
  readonly maxLength?: number;
  readonly out?: string;
  readonly observe?: Observe;
  readonly json?: boolean;
  readonly color: boolean;
}

/** Of @synod/conformance, without its files. */
export const covers: readonly Cover[] = ['actions', 'states', 'steps'];
export const observations: readonly Observe[] = ['all', 'changed', 'none'];
