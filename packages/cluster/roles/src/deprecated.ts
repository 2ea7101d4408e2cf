// Exports of earlier releases, kept for compatibility.

export {
  /** @deprecated Use `exceedsMaxJump`. */
  exceedsMaxJump as isFar,
  /** @deprecated Use `maxBallotJump`. */
  maxBallotJump as longestLeap,
} from './ballot.js';
export {
  /** @deprecated Use `LearningMode`. */
  type LearningMode as Learning,
} from './cluster.js';
export {
  /** @deprecated Use `ReadyEffect`. */
  type ReadyEffect as Released,
} from './effect-queue.js';
export {
  /** @deprecated Use `HandshakeEffect`. */
  type HandshakeEffect as AcquaintanceEffect,
  /** @deprecated Use `HandshakeInput`. */
  type HandshakeInput as AcquaintanceInput,
  /** @deprecated Renamed to `HandshakeStep`. */
  type HandshakeStep as AcquaintanceStep,
  /** @deprecated Use `IdentityHandshake`. */
  type IdentityHandshake as Acquaintance,
  /** @deprecated Use `identityHandshake`. */
  identityHandshake as acquaintance,
  /** @deprecated Use `requiresVoter`. */
  requiresVoter as asksToTakePart,
} from './identity/handshake.js';
export {
  /** @deprecated Use `customLedgerIdentity`. */
  customLedgerIdentity as ownLedger,
  /** @deprecated Use `HandshakeRecord`. */
  type HandshakeRecord as AcquaintanceRecord,
  /** @deprecated Use `HandshakeState`. */
  type HandshakeState as AcquaintanceState,
  /** @deprecated Use `IdentityGreeting`. */
  type IdentityGreeting as Greeting,
  /** @deprecated Use `isSameGreeting`. */
  isSameGreeting as saysTheSame,
  /** @deprecated Use `StateLoss`. */
  type StateLoss as Outcast,
} from './identity/state.js';
export {
  /** @deprecated Use `selectRecoveryProposer`. */
  selectRecoveryProposer as helperOf,
} from './learner.js';
export {
  /** @deprecated Renamed to `FrameResult`. */
  type FrameResult as FoundFrame,
  /** @deprecated Use `frameInPlace`. */
  frameInPlace as frameWithin,
  /** @deprecated Use `lengthWithoutTrailingZeros`. */
  lengthWithoutTrailingZeros as writtenLength,
  /** @deprecated Renamed to `maxPayloadBytes`. */
  maxPayloadBytes as longestPayload,
} from './ledger/frame.js';
export {
  /** @deprecated Use `ParsedLedger`. */
  type ParsedLedger as LedgerReading,
} from './ledger/read.js';
export {
  /** @deprecated Use `encodeHandshakeRecord`. */
  encodeHandshakeRecord as encodeAcquaintance,
  /** @deprecated Use `encodeLedgerHeader`. */
  encodeLedgerHeader as encodeHead,
  /** @deprecated Use `LedgerHeader`. */
  type LedgerHeader as LedgerHead,
  /** @deprecated Renamed to `LedgerIdentityFields`. */
  type LedgerIdentityFields as LedgerLife,
  /** @deprecated Use `parseHandshakeRecord`. */
  parseHandshakeRecord as parseAcquaintance,
} from './ledger/records.js';
export {
  /** @deprecated Use `truncateTornTail`. */
  truncateTornTail as mendLedger,
} from './ledger/rewrite.js';
export {
  /** @deprecated Renamed to `ChosenMessage`. */
  type ChosenMessage as Chosen,
  /** @deprecated Renamed to `FinishMessage`. */
  type FinishMessage as Request,
  /** @deprecated Renamed to `NothingChosenMessage`. */
  type NothingChosenMessage as Nothing,
  /** @deprecated Renamed to `QueryMessage`. */
  type QueryMessage as Question,
} from './message.js';
export {
  /** @deprecated Use `ReportedVote`. */
  type ReportedVote as Reported,
} from './proposer/state.js';
export {
  /** @deprecated Use `addSentMessage`. */
  addSentMessage as sent,
  /** @deprecated Use `noTracedBallots`. */
  noTracedBallots as nothingTraced,
  /** @deprecated Use `SentMessages`. */
  type SentMessages as Ghost,
  /** @deprecated Use `TracedBallots`. */
  type TracedBallots as Traced,
  /** @deprecated Use `updateTracedBallots`. */
  updateTracedBallots as traced,
} from './refinement.js';
export {
  /** @deprecated Use `validateCluster`. */
  validateCluster as clusterProblems,
} from './validate-cluster.js';
