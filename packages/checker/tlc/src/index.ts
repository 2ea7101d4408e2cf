export { untilInterrupted } from '@synod/signals/internal';
export { cacheFolder, type Environment } from './environment.js';
export { type ExportOptions, exportModel } from './export-model.js';
export type { ExportedInstance, ExportPlan } from './export-wrapper.js';
export { exportWrapper, type Wrapper } from './export-wrapper.js';
export { type FindTlcOptions, findTlc, type Tlc } from './find-tlc.js';
export { referencedModules, type SourceFile, sourcesOf } from './model-sources.js';
export { exitMeaning, isViolation, passThrough, type RunTlcRequest, runTlc } from './run-tlc.js';
