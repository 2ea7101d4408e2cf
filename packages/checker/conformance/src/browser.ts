/**
 * Low-level API. Trace parsing and validation for browsers. Nothing reachable from here imports a Node module. In
 * Node, use `synod/conformance`.
 *
 * @packageDocumentation
 */

// Selects the failing conjuncts to show in a report.
export { shownConjuncts } from './conjunct.js';
export {
  type CheckedTrace,
  /** @deprecated Renamed to `CheckedTrace`. */
  type CheckedTrace as JudgedTrace,
  checkTrace,
  /** @deprecated Renamed to `checkTrace`. */
  checkTrace as judgeTrace,
  type ModelValidation,
  /** @deprecated Renamed to `ModelValidation`. */
  type ModelValidation as Judgement,
  type ReportOptions,
  reportTrace,
} from './model/check-trace.js';
export { type ModelOfOptions, modelOf, modulesModel } from './model/from-spec.js';
export type { Model } from './model/model.js';
export { eventCount } from './trace/events.js';
export { eventReport } from './trace/explain/explain.js';
export { type Mapping, readMapping } from './trace/mapping/compile.js';
export { readMappedLog } from './trace/mapping/read-log.js';
export { readExecution } from './trace/read/any-format.js';
export { joinTraces } from './trace/read/join.js';
export type * from './trace/report.js';
export type {
  EventLog,
  EventParameters,
  // The payload of an event: its action, parameters and observed values.
  EventPayload as Said,
  ExactTimes,
  Observation,
  // Input lines that were skipped, but may have been meant as events.
  SkippedLines as LeftOut,
  Trace,
  TraceEvent,
  TraceHeader,
  TraceOrder,
} from './trace/trace.js';
