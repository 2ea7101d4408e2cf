// Exports of earlier releases, kept for compatibility.

export {
  /** @deprecated Renamed to `QueryResult`. */
  type QueryResult as Answer,
} from './client/client.js';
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
  /** @deprecated Renamed to `ClientRequestHandler`. */
  type ClientRequestHandler as AnswerRequest,
} from './transport/transport.js';
