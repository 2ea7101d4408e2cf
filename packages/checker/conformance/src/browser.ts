/**
 * Low-level API. Trace parsing and validation for browsers. Nothing reachable from here imports a Node module. In
 * Node, use `synod/conformance`.
 *
 * @packageDocumentation
 */

// Selects the failing conjuncts to show in a report.
export {
  type Model,
  type ModelOfOptions,
  modelOf,
  modulesModel,
  type Observation,
  shownConjuncts,
  type TraceHeader,
  type TraceOrder,
} from '@synod/state-space/internal';
export {
  type BehaviourStep,
  type CheckedTrace,
  /** @deprecated Renamed to `CheckedTrace`. */
  type CheckedTrace as JudgedTrace,
  type CoveredRange,
  checkTrace,
  /** @deprecated Renamed to `checkTrace`. */
  checkTrace as judgeTrace,
  type DivergenceReport,
  type EventLog,
  type EventParameters,
  // The payload of an event: its action, parameters and observed values.
  type EventPayload as Said,
  type EventReport,
  type ExactTimes,
  eventCount,
  eventReport,
  type InvariantReport,
  joinTraces,
  type LaneReport,
  type MismatchReport,
  type ModelValidation,
  /** @deprecated Renamed to `ModelValidation`. */
  type ModelValidation as Judgement,
  type NearestReport,
  type PrefixReport,
  type RecordCoverage,
  type ReportOptions,
  readExecution,
  readMappedLog,
  reportTrace,
  type ShrunkReport,
  // Input lines that were skipped, but may have been meant as events.
  type SkippedLines as LeftOut,
  type StateReport,
  type SuggestionReport,
  type Trace,
  type TraceEvent,
  type TraceReport,
} from '@synod/trace-validation/internal';
export { type Mapping, readMapping } from '@synod/trace-validation/schemas/internal';
