/**
 * Low-level API. Finds, verifies and runs TLC. To model-check without Java, use `synod/explorer`.
 *
 * @packageDocumentation
 */

export { type ExportOptions, exportModel } from './export/model.js';
export type { ExportPlan } from './export/plan.js';
export { type FindTlcOptions, findTlc, type Tlc } from './find.js';
export { passThrough } from './run.js';
