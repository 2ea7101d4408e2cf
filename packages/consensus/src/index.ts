/**
 * Lamport's Consensus specification in TypeScript: at most one value is chosen.
 *
 * @packageDocumentation
 */

export { Init, Inv, Next, TypeOK } from './definitions.js';
export { Consensus } from './specification.js';
export type { ConsensusVocabulary, Constants, State, Value } from './state.js';
