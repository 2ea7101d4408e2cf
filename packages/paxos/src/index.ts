/**
 * Lamport's Paxos specification in TypeScript, with its refinement of Voting.
 *
 * @packageDocumentation
 */

export { NoneAssumption } from './constants.js';
export { InductiveInv, LastVote } from './InductiveInv.js';
export { Init } from './Init.js';
export { Inv } from './Inv.js';
export { Next } from './Next.js';
export { Phase1a } from './Phase1a.js';
export { Phase1b } from './Phase1b.js';
export { Phase2a } from './Phase2a.js';
export { Phase2b } from './Phase2b.js';
export { Send } from './Send.js';
export { Paxos } from './specification.js';
export type {
  Constants,
  Message,
  Message1a,
  Message1b,
  Message2a,
  Message2b,
  None,
  PaxosVocabulary,
  State,
} from './state.js';
export { isMessage, TypeOK } from './TypeOK.js';
export { V, votes } from './votes.js';
