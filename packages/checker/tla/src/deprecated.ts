// Exports of earlier releases, kept for compatibility.

export {
  /** @deprecated Renamed to `assertExactExport`. */
  assertExactExport as exactExport,
} from './config/parser.js';
export {
  /** @deprecated Renamed to `describeFileError`. */
  describeFileError as whyUnreadable,
  /** @deprecated Renamed to `formatError`. */
  formatError as describe,
} from './error.js';
export {
  /** @deprecated Renamed to `describeInvalidCharacter`. */
  describeInvalidCharacter as foreignCharacter,
} from './text/characters.js';
export {
  /** @deprecated Renamed to `findJsonSyntaxError`. */
  findJsonSyntaxError as jsonFault,
  /** @deprecated Renamed to `JsonSyntaxError`. */
  type JsonSyntaxError as JsonFault,
  /** @deprecated Renamed to `ScanResult`. */
  type ScanResult as Scanned,
} from './text/json-scanner.js';
export {
  /** @deprecated Renamed to `ValueInterner`. */
  type ValueInterner as Understand,
} from './tlc-output/printed-column.js';
export {
  /** @deprecated Renamed to `TransitionAction`. */
  type TransitionAction as ExplainingAction,
} from './tlc-output/transitions.js';
