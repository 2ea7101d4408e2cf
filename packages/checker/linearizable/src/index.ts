export { HistoryError, type HistoryEvent, type Operation, operationsOf } from './client-history.js';
export { drawSvg, drawText, explain, type TextOptions } from './draw-part.js';
export type { Model, Revision } from './history-model.js';
export {
  judge,
  type Limits,
  type Linearizable,
  type NotLinearizable,
  type Unknown,
  type Verdict,
} from './judge-history.js';
export {
  type ModelName,
  type ModelOptions,
  modelFor,
  modelNamed,
  modelNames,
} from './models/choose-model.js';
export { lock, mutex } from './models/lock-model.js';
export { queue, unorderedQueue, valueSet } from './models/queue-model.js';
export { register } from './models/register-model.js';
export { store } from './models/store-model.js';
export { type HistoryText, type ReadOptions, readHistory } from './read/read-history.js';
