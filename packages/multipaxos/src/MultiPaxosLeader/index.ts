// The TypeScript transcription of MultiPaxosLeader.tla. The comparison of formulas loads it by its path.

export { Gap, InOrder, LeaderNext, NoopAssumption, Propose } from './definitions.js';
export { MultiPaxosLeader } from './specification.js';
export type { Constants } from './state.js';
