/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { untilInterrupted } from '@synod/signals/internal';
export { checkWithTlc } from './check-model.js';
export { cacheDirectory } from './environment.js';
export type { ExportedInstance } from './export/plan.js';
export { extendedModules, referencedModules, sourcesOf } from './model-sources.js';
export { exitMeaning, isViolation, javaHeapBytes, runTlc } from './run.js';
export { tlcRunner } from './runner.js';
export { withScratch, writeFiles } from './scratch.js';
export { type Address, formatAddress, parseAddress } from './search/address.js';
export { runWorker } from './search/distributed.js';
export { searchWithTlc } from './search/search.js';
export { type TranslatorOptions, type TranslatorOutput, translatePlusCal } from './translate.js';
