export { type AcceptorState, acceptor, newAcceptor } from './acceptor/acceptor.js';
export * from './acquaintance/acquaintance.js';
export type { AcquaintanceRecord, AcquaintanceState } from './acquaintance/acquaintance-state.js';
export { type Greeting, type Outcast, ownLedger, saysTheSame } from './acquaintance/acquaintance-state.js';
export { isFar, longestLeap, nextBallot } from './ballot.js';
export { clusterProblems } from './cluster-problems.js';
export { type EffectQueue, effectQueue, type Released } from './host/effect-queue.js';
export { helperOf, type LearnerState, learner, newLearner, type Votes } from './learner/learner.js';
export {
  type FoundFrame,
  frame,
  frameAt,
  frameHeaderLength,
  frameWithin,
  longestPayload,
  writtenLength,
} from './ledger/frame.js';
export {
  encodeAcquaintance,
  encodeEntry,
  encodeHead,
  type LedgerHead,
  type LedgerLife,
  ledgerVersion,
  parseAcquaintance,
  type StoredEntry,
} from './ledger/ledger-entry.js';
export * from './ledger/read-ledger.js';
export { type NodeState, node } from './node/node-roles.js';
export { type Cluster, clusterOf, defaultTiming, type Learning, type Timing } from './paxos-cluster.js';
export type * from './paxos-message.js';
export { backoffDelay } from './proposer/ballots.js';
export { proposer, safeValue } from './proposer/proposer.js';
export { newProposer, type Phase, type ProposerState, type Reported } from './proposer/proposer-state.js';
export { type QuorumSystem, type Quorums, quorumAmong, quorumSystem } from './quorum/quorums.js';
export * from './refinement/refinement.js';
export type { Action, Effect, Input, LedgerRecord, Role, Step, Timer } from './role.js';
