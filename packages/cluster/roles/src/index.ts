/**
 * Low-level API. The proposer, acceptor and learner of single-decree Paxos as pure state machines.
 *
 * @packageDocumentation
 */

export { type AcceptorState, acceptor } from './acceptor.js';
export { type Cluster, clusterOf, type LearningMode, type Timing } from './cluster.js';
export { type EffectQueue, effectQueue, type ReadyEffect } from './effect-queue.js';
export {
  type HandshakeEffect,
  type HandshakeInput,
  type HandshakeStep,
  type IdentityHandshake,
  identityHandshake,
  requiresVoter,
} from './identity/handshake.js';
export type { HandshakeRecord, HandshakeState, IdentityGreeting, StateLoss } from './identity/state.js';
export { type LearnerState, learner, type Votes } from './learner.js';
export { frame } from './ledger/frame.js';
export type { ParsedLedger } from './ledger/read.js';
export type { LedgerHeader, StoredEntry } from './ledger/records.js';
export type { ReplaceStep } from './ledger/rewrite.js';
export type { Message, Message1a, Message1b, Message2a, Message2b, NodeId, PaxosMessage } from './message.js';
export { type NodeState, node } from './node.js';
export { proposer } from './proposer/proposer.js';
export type { Phase, ProposerState, ReportedVote } from './proposer/state.js';
export type { Quorums } from './quorums.js';
export type { TraceHeader } from './refinement.js';
export {
  addSentMessage,
  missingActions,
  noMessages,
  none,
  noTracedBallots,
  type PaxosState,
  paxosState,
  type SentMessages,
  type TracedBallots,
  updateTracedBallots,
} from './refinement.js';
export type { Action, Effect, Input, LedgerRecord, Role, Step, Timer } from './role.js';
export { validateCluster } from './validate-cluster.js';
