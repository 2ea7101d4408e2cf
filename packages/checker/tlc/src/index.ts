/**
 * Low-level API. Finds, verifies and runs TLC. To model-check without Java, use `synod/explorer`.
 *
 * @packageDocumentation
 */

export { untilInterrupted } from '@synod/signals/internal';
export { cacheDirectory, type Environment } from './environment.js';
export { type ExportOptions, exportModel } from './export/model.js';
export type { ExportedInstance, ExportPlan } from './export/plan.js';
export { exportWrapper, type Wrapper } from './export/wrapper.js';
export { type FindTlcOptions, findTlc, type Tlc } from './find.js';
export { referencedModules, type SourceFile, sourcesOf } from './model-sources.js';
export { exitMeaning, isViolation, passThrough, type RunTlcRequest, runTlc } from './run.js';
