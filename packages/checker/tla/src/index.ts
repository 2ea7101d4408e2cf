export { type ActionLabel, parseActionLabel } from './action-label.js';
export { ByteMemo, type ByteSpan, ByteTable, hashBytes } from './bytes/byte-table.js';
export { PrintedColumn, type Understand } from './bytes/printed-column.js';
export { foreignCharacter, quote } from './characters.js';
export type { Chunks, ReadOptions } from './chunks.js';
export { type Config, exactExport, parseConfig } from './config.js';
export { configValue, type Substitution } from './config-constants.js';
export { endOfComment } from './config-tokenizer.js';
export { decodeText } from './decode-text.js';
export type { DotEdgeKind } from './dot/dot-statement.js';
export { type DotValuesHandler, type DotValuesOptions, readDot, readDotValues } from './dot/read-dot.js';
export type { DotCounts, DotHandler, DotNode, DotOptions, DotSummary } from './dot/types.js';
export { type DumpHandler, readDump } from './dump.js';
export {
  describe,
  EvaluationError,
  InputError,
  isOutOfMemory,
  type Place,
  SynodError,
  whyUnreadable,
} from './error.js';
export {
  type ErrorTrace,
  parseErrorTrace,
  resembles,
  type TraceState,
  type TraceStep,
} from './error-trace.js';
export { counted, thousands } from './format.js';
export { type JsonFault, JsonScanner, jsonFault, parseJson, type Scanned } from './json-scanner.js';
export { type FromJsonOptions, fromJson, type Json, toJson } from './json-values.js';
export {
  mapping,
  product,
  type RankedEntry,
  rankedSetOf,
  set,
  type ValueEntry,
} from './make-values.js';
export { parseValue } from './parse-value.js';
export { type PrintedHandler, readPrinted, readPrintedBytes } from './printed.js';
export { parseState, type StateComponent, type StateReader, stateReader } from './state-reader.js';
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
} from './tla-value.js';
export * from './tlc-output.js';
export * from './transitions.js';
export { splitTuple, type TupleReader, tupleReader } from './tuple.js';
export * from './value-operators.js';
export { type ValueReader, valueReader } from './value-reader.js';
