/**
 * Low-level API. TLA+ values, and parsers for cfg files and the output of TLC.
 *
 * @packageDocumentation
 */

export { configValue, type Substitution } from './config/constants.js';
export { assertExactExport, type Config, parseConfig } from './config/parser.js';
export { endOfComment } from './config/tokenizer.js';
export { type DotValuesHandler, type DotValuesOptions, readDot, readDotValues } from './dot/read.js';
export type { DotEdgeKind } from './dot/statement.js';
export type { DotCounts, DotHandler, DotNode, DotOptions, DotSummary } from './dot/types.js';
export {
  describeFileError,
  EvaluationError,
  formatError,
  InputError,
  isOutOfMemory,
  type Place,
  SynodError,
} from './error.js';
export { type ActionLabel, parseActionLabel } from './parse/action-label.js';
export { parseState, type StateComponent, type StateReader, stateReader } from './parse/state.js';
export { splitTuple, type TupleReader, tupleReader } from './parse/tuple.js';
export { parseValue } from './parse/value.js';
export { type ValueReader, valueReader } from './parse/value-reader.js';
export { ByteMemo, type ByteSpan, ByteTable, hashBytes } from './text/byte-table.js';
export { describeInvalidCharacter, quote } from './text/characters.js';
export type { Chunks, ReadOptions } from './text/chunks.js';
export { decodeText } from './text/encoding.js';
export { counted, thousands } from './text/format.js';
export {
  findJsonSyntaxError,
  JsonScanner,
  type JsonSyntaxError,
  parseJson,
  type ScanResult,
} from './text/json-scanner.js';
export { type DumpHandler, readDump } from './tlc-output/dump.js';
export {
  type ErrorTrace,
  parseErrorTrace,
  resembles,
  type TraceState,
  type TraceStep,
} from './tlc-output/error-trace.js';
export * from './tlc-output/messages.js';
export * from './tlc-output/outcome.js';
export { type PrintedHandler, readPrinted, readPrintedBytes } from './tlc-output/printed.js';
export { PrintedColumn, type ValueInterner } from './tlc-output/printed-column.js';
export {
  readTransitions,
  type TransitionAction,
  type TransitionCounts,
  type TransitionHandler,
} from './tlc-output/transitions.js';
export {
  mapping,
  product,
  type RankedEntry,
  rankedSetOf,
  set,
  type ValueEntry,
} from './values/constructors.js';
export { type FromJsonOptions, fromJson, type Json, toJson } from './values/json.js';
export * from './values/operators.js';
export {
  compareByKey,
  equal,
  hashOfKey,
  isTuple,
  key,
  type ModelValue,
  modelValue,
  nameOf,
  TlaFunction,
  type TlaRecord,
  TlaSet,
  type TlaValue,
} from './values/value.js';
