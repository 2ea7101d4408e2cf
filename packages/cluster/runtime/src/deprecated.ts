// Exports of earlier releases, kept for compatibility.

export {
  /** @deprecated Use `formatLogLine`. */
  formatLogLine as logText,
} from './node/logger.js';
export {
  /** @deprecated Use `CrashPoint`. */
  type CrashPoint as Moment,
} from './node/options.js';
export {
  /** @deprecated Use `inspectLedger`. */
  inspectLedger as readLedgerIn,
} from './storage/open-ledger.js';
export {
  /** @deprecated Use `formatAddress`. */
  formatAddress as addressText,
} from './transport/address.js';
export {
  /** @deprecated Use `ByteRequestHandler`. */
  type ByteRequestHandler as AnswerBytes,
} from './transport/transport.js';
