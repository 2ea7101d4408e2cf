/**
 * Low-level API. The module Log in TypeScript.
 *
 * @packageDocumentation
 */

export { Init, Lists, Next, NextOne, TypeOK } from './definitions.js';
export { Log, LogByOne } from './specification.js';
export type { Command, Constants, LogVocabulary, State } from './state.js';
