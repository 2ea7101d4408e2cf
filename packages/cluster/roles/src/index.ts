/**
 * Low-level API. The proposer, acceptor and learner of single-decree Paxos as pure state machines.
 *
 * @packageDocumentation
 */

export { type AcceptorState, acceptor, newAcceptor } from './acceptor.js';
export { exceedsMaxJump, maxBallotJump, nextBallot } from './ballot.js';
export { type Cluster, clusterOf, defaultTiming, type LearningMode, type Timing } from './cluster.js';
export { type EffectQueue, effectQueue, type ReadyEffect } from './effect-queue.js';
export {
  type HandshakeEffect,
  type HandshakeInput,
  type HandshakeStep,
  type IdentityHandshake,
  identityHandshake,
  requiresVoter,
} from './identity/handshake.js';
export type { HandshakeRecord, HandshakeState } from './identity/state.js';
export {
  customLedgerIdentity,
  type IdentityGreeting,
  isSameGreeting,
  type StateLoss,
} from './identity/state.js';
export { type LearnerState, learner, newLearner, selectRecoveryProposer, type Votes } from './learner.js';
export {
  type FrameResult,
  frame,
  frameAt,
  frameHeaderLength,
  frameInPlace,
  lengthWithoutTrailingZeros,
  maxPayloadBytes,
} from './ledger/frame.js';
export * from './ledger/read.js';
export {
  encodeEntry,
  encodeHandshakeRecord,
  encodeLedgerHeader,
  type LedgerHeader,
  type LedgerIdentityFields,
  ledgerVersion,
  parseHandshakeRecord,
  type StoredEntry,
} from './ledger/records.js';
export * from './ledger/rewrite.js';
export type {
  ChosenMessage,
  FinishMessage,
  Message,
  Message1a,
  Message1b,
  Message2a,
  Message2b,
  NodeId,
  NothingChosenMessage,
  PaxosMessage,
  QueryMessage,
  Rejection,
} from './message.js';
export { type NodeState, node } from './node.js';
export { backoffDelay } from './proposer/ballots.js';
export { proposer, safeValue } from './proposer/proposer.js';
export { newProposer, type Phase, type ProposerState, type ReportedVote } from './proposer/state.js';
export { type QuorumSystem, type Quorums, quorumAmong, quorumSystem } from './quorums.js';
export * from './refinement.js';
export type { Action, Effect, Input, LedgerRecord, Role, Step, Timer } from './role.js';
export { validateCluster } from './validate-cluster.js';
