/**
 * Low-level API. TLA+ values and operators, and parsers for cfg files and the output of TLC.
 *
 * @packageDocumentation
 */

export type { Substitution } from './config/constants.js';
export type { Directive } from './config/directives.js';
export { assertExactExport, type Config, parseConfig } from './config/parser.js';
export { type DotValuesHandler, type DotValuesOptions, readDot, readDotValues } from './dot/read.js';
export type { DotEdgeKind } from './dot/statement.js';
export type { DotHandler, DotNode, DotOptions, DotSummary } from './dot/types.js';
export { EvaluationError, formatError, InputError, type Place, SynodError } from './error.js';
export { type ActionLabel, parseActionLabel } from './parse/action-label.js';
export { parseState, type StateComponent, type StateReader, stateReader } from './parse/state.js';
export { splitTuple, type TupleReader, tupleReader } from './parse/tuple.js';
export { parseValue } from './parse/value.js';
export { type ValueReader, valueReader } from './parse/value-reader.js';
export { quote } from './text/characters.js';
export type { Chunks, ReadOptions } from './text/chunks.js';
export { type DumpHandler, readDump } from './tlc-output/dump.js';
export {
  type ErrorTrace,
  parseErrorTrace,
  resembles,
  type TraceState,
  type TraceStep,
} from './tlc-output/error-trace.js';
export type { TlcMessage } from './tlc-output/messages.js';
export {
  type OutcomeReader,
  outcomeReader,
  type TlcCounts,
  type TlcOutcome,
  type TlcVersion,
} from './tlc-output/outcome.js';
export { type PrintedHandler, readPrinted } from './tlc-output/printed.js';
export {
  readTransitions,
  type TransitionAction,
  type TransitionCounts,
  type TransitionHandler,
} from './tlc-output/transitions.js';
export { mapping, product, set, strings, type ValueEntry } from './values/constructors.js';
export { DOMAIN, IsABag, merge, recursive } from './values/functions.js';
export { type FromJsonOptions, fromJson, type Json, toJson } from './values/json.js';
export { lazy, once } from './values/memo.js';
export * from './values/operators.js';
export { Assert, div, ENABLED, fail, mod, power } from './values/scalars.js';
export * from './values/sequences.js';
export * from './values/standard-sets.js';
export { tlcOrder } from './values/tlc-order.js';
export {
  equal,
  isTuple,
  key,
  type ModelValue,
  modelValue,
  nameOf,
  TlaFunction,
  type TlaMapping,
  type TlaRecord,
  TlaSet,
  type TlaValue,
} from './values/value.js';
