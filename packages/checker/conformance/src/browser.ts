/**
 * Low-level API. Trace parsing and validation for browsers. Nothing reachable from here imports a Node module. In
 * Node, use `synod/conformance`.
 *
 * @packageDocumentation
 */

export {
  type Model,
  type ModelOfOptions,
  modelOf,
  modulesModel,
  type Observation,
  type Partition,
  shownConjuncts,
  type TraceHeader,
  type TraceOrder,
} from '@synod/state-space/internal';
export {
  type BehaviourStep,
  type CausalReport,
  type CheckedTrace,
  type CoveredRange,
  checkTrace,
  type DivergenceReport,
  type EventLog,
  type EventParameters,
  type EventPayload,
  type EventReport,
  type ExactTimes,
  eventCount,
  eventReport,
  type InstanceKey,
  type InstanceReport,
  type InstancesReport,
  type InstanceTrace,
  type InvariantReport,
  joinTraces,
  type LaneReport,
  type MismatchReport,
  type ModelValidation,
  type NearestReport,
  type PrefixReport,
  type ReadReport,
  type RecordCounts,
  type RecordCoverage,
  type ReportOptions,
  type RuleReport,
  readExecution,
  readMappedLog,
  reportTrace,
  type ShrunkReport,
  type SkippedLines,
  type StateReport,
  type SuggestionReport,
  splitInstances,
  type Trace,
  type TraceEvent,
  type TraceReport,
  type ViolationReport,
} from '@synod/trace-validation/internal';
export { type Mapping, readMapping } from '@synod/trace-validation/schemas/internal';
// Lets a user's declaration files name the types in results through `synod/conformance`. It loads no code.
export type {} from './index.js';
