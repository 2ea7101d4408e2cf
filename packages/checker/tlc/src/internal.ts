/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { checkWithTlc } from './check-model.js';
export { extendedModules } from './model-sources.js';
export { javaHeapBytes } from './run.js';
export { tlcRunner } from './runner.js';
export { withScratch, writeFiles } from './scratch.js';
export { type Address, formatAddress, parseAddress } from './search/address.js';
export type { CheckpointOptions } from './search/checkpoint.js';
export { runWorker } from './search/distributed.js';
export type { SearchOutput, SearchProgress } from './search/output.js';
export { type SearchRequest, searchWithTlc } from './search/search.js';
export { type TranslatorOptions, type TranslatorOutput, translatePlusCal } from './translate.js';
