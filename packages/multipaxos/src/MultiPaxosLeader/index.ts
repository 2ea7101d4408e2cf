/**
 * Low-level API. The TypeScript transcription of MultiPaxosLeader.tla.
 *
 * @packageDocumentation
 */

export { Gap, InOrder, LeaderNext, NoopAssumption, Propose } from './definitions.js';
export { MultiPaxosLeader } from './specification.js';
export type { Constants } from './state.js';
