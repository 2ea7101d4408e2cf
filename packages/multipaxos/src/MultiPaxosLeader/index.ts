/**
 * Low-level API. The module MultiPaxosLeader in TypeScript.
 *
 * @packageDocumentation
 */

export { Gap, InOrder, LeaderNext, NoopAssumption, Propose } from './definitions.js';
export { MultiPaxosLeader } from './specification.js';
export type { Constants } from './state.js';
