/**
 * Low-level API. The proposer, acceptor and learner of single-decree Paxos as pure state machines.
 *
 * @packageDocumentation
 */

export { type AcceptorState, acceptor, newAcceptor } from './acceptor.js';
export { isFar, longestLeap, nextBallot } from './ballot.js';
export { type Cluster, clusterOf, defaultTiming, type Learning, type Timing } from './cluster.js';
export { type EffectQueue, effectQueue, type Released } from './effect-queue.js';
export * from './identity/handshake.js';
export type { AcquaintanceRecord, AcquaintanceState } from './identity/state.js';
export { type Greeting, type Outcast, ownLedger, saysTheSame } from './identity/state.js';
export { helperOf, type LearnerState, learner, newLearner, type Votes } from './learner.js';
export {
  type FoundFrame,
  frame,
  frameAt,
  frameHeaderLength,
  frameWithin,
  longestPayload,
  writtenLength,
} from './ledger/frame.js';
export * from './ledger/read.js';
export {
  encodeAcquaintance,
  encodeEntry,
  encodeHead,
  type LedgerHead,
  type LedgerLife,
  ledgerVersion,
  parseAcquaintance,
  type StoredEntry,
} from './ledger/records.js';
export * from './ledger/rewrite.js';
export type * from './message.js';
export { type NodeState, node } from './node.js';
export { backoffDelay } from './proposer/ballots.js';
export { proposer, safeValue } from './proposer/proposer.js';
export { newProposer, type Phase, type ProposerState, type Reported } from './proposer/state.js';
export { type QuorumSystem, type Quorums, quorumAmong, quorumSystem } from './quorums.js';
export * from './refinement.js';
export type { Action, Effect, Input, LedgerRecord, Role, Step, Timer } from './role.js';
export {
  validateCluster,
  /** @deprecated Use `validateCluster`. */
  validateCluster as clusterProblems,
} from './validate-cluster.js';
