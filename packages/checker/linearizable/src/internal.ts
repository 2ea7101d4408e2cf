/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { searchHistory } from './check.js';
export { type Examined, examineHistory, unusedFieldRemark } from './examine.js';
export { operationsOf } from './history.js';
export { modelNamed, modelNames } from './models/catalogue.js';
export { mergeHistories } from './read/formats.js';
