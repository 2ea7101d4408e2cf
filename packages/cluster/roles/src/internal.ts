/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { newAcceptor } from './acceptor.js';
export { exceedsMaxJump, maxBallotJump, nextBallot } from './ballot.js';
export { defaultTiming } from './cluster.js';
export { customLedgerIdentity, isSameGreeting } from './identity/state.js';
// The mutants load a patched copy of the whole package from here.
export * from './index.js';
export { selectRecoveryProposer } from './learner.js';
export { frameAt, frameHeaderLength, frameInPlace, lengthWithoutTrailingZeros } from './ledger/frame.js';
export { ledgerPosition, type ParsedLedger, readLedger } from './ledger/read.js';
export {
  encodeEntry,
  encodeHandshakeRecord,
  encodeLedgerHeader,
  type LedgerHeader,
  ledgerVersion,
  parseHandshakeRecord,
  type StoredEntry,
} from './ledger/records.js';
export {
  compactEntries,
  compactLedger,
  type ReplaceStep,
  replaceSteps,
  truncateTornTail,
} from './ledger/rewrite.js';
export { backoffDelay } from './proposer/ballots.js';
export { safeValue } from './proposer/proposer.js';
export { type QuorumSystem, quorumAmong, quorumSystem } from './quorums.js';
export { actionEvent, learnedEvent, type TraceEvent, type TraceHeader, traceHeader } from './refinement.js';
