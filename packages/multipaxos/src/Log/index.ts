/**
 * Low-level API. The TypeScript transcription of Log.tla.
 *
 * @packageDocumentation
 */

export { Init, Lists, Next, NextOne, TypeOK } from './definitions.js';
export { Log, LogByOne } from './specification.js';
export type { Command, Constants, LogVocabulary, State } from './state.js';
