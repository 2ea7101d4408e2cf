/**
 * Checks client histories for linearizability. Start with `readHistory` and `checkLinearizability`.
 *
 * @packageDocumentation
 */

export type { CheckKind, Unchecked } from '@synod/checklist/internal';
export {
  type Limits,
  type Linearizable,
  type NotLinearizable,
  type Unknown,
  type Verdict,
} from './check.js';
export { checkLinearizability } from './conclude.js';
export { HistoryError, type HistoryEvent, type Operation } from './history.js';
export type { Model, Projection, ResultUse, Revision } from './model.js';
export { type ModelOptions, modelFor } from './models/catalogue.js';
export { queue, unorderedQueue, valueSet } from './models/collections.js';
export { lock, mutex } from './models/lock.js';
export { register } from './models/register.js';
export { store } from './models/store.js';
export { type HistoryText, type ReadOptions, readHistory } from './read/formats.js';
export type { UnusedField } from './read/unused-fields.js';
export { drawSvg, drawText, explain, type TextOptions } from './report.js';
export type { ResultCounts } from './result-counts.js';
