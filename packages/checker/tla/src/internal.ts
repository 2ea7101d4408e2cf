/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export type { OptionKinds, OptionRule } from '@synod/options/internal';
export {
  className,
  droppedPaths,
  type Encoded,
  encodeLine,
  encodeNotedLine,
  encodeObservation,
  fieldsOf,
  hidesState,
  isExtraField,
} from '@synod/options/internal';
export {
  concatBytes,
  decodeLossy,
  decodeUtf8,
  encodeText,
  encodingOf,
  endsInsideCharacter,
  hasInvalidBytes,
} from '@synod/text/internal';
export { assignConstant } from './config/assign.js';
export { configValue } from './config/constants.js';
export { type Directive, type Directives, parseDirectives } from './config/directives.js';
export {
  type ConfigSection,
  configText,
  placeAfter,
  sectionEntries,
  sectionKeyword,
} from './config/parser.js';
export { endOfComment } from './config/tokenizer.js';
export {
  describeFileError,
  excerptOf,
  isOutOfMemory,
  isStackOverflow,
  maxSourceLineLength,
  RejectedValueError,
  sourceLineOf,
  withExcerpt,
  withSourceLine,
} from './error.js';
export { type Limit, limitOf, withLimit } from './limits.js';
export { checkOptions, checkRequired, rejectOptions } from './options.js';
export { ByteMemo, type ByteSpan, hashBytes } from './text/byte-table.js';
export { describeInvalidCharacter } from './text/characters.js';
export { byteBlocks } from './text/chunks.js';
export { closestMatch, didYouMean } from './text/did-you-mean.js';
export { decodeText, invalidBytesError, transcoderFor, validText } from './text/encoding.js';
export { counted, thousands } from './text/format.js';
export { findJsonSyntaxError, JsonScanner, parseJson } from './text/json-scanner.js';
export type { LineReader } from './tlc-output/messages.js';
export { nonAsciiGuard } from './tlc-output/non-ascii.js';
export { isComplete } from './tlc-output/outcome.js';
export { readPrintedBytes } from './tlc-output/printed.js';
export { PrintedColumn, type ValueInterner } from './tlc-output/printed-column.js';
export { type RankedEntry, rankedSetOf } from './values/constructors.js';
export { JsonValueError } from './values/json.js';
export { lookUp } from './values/lookup.js';
export {
  entryOf,
  forEachScalar,
  isElement,
  isExact,
  KnownParts,
  mayBeEqual,
  type PartialValue,
  partsOf,
} from './values/partial.js';
export { assertRecord, isReadableAsRecord } from './values/record.js';
export { stringRanks } from './values/tlc-order.js';
export { hashOfKey } from './values/value.js';
