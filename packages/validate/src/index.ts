/**
 * Validates trace files, logs and a store's trace directories, as `synod validate` does. Start with `validateTraces`.
 *
 * @packageDocumentation
 */

export type { Allowance, CheckKind, Unchecked } from '@synod/checklist/internal';
export type { TraceReport } from '@synod/trace-validation/internal';
export type { ValidateTracesOptions } from './options.js';
export type { ShardReport, SkippedFile, ValidateTracesResult } from './result.js';
export { validateTraces } from './validate-traces.js';
