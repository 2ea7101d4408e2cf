/**
 * Internal API: for Synod's own packages. It can change in any release.
 * Generates tests from a model, runs them against an implementation, and measures coverage.
 *
 * @packageDocumentation
 */

export { randomBehaviour } from './behaviour/random.js';
export { concludeCoverage } from './coverage/conclusion.js';
export { type TraceCoverage, traceCoverage } from './coverage/per-trace.js';
export type {
  ActionCoverage,
  CoverageCount,
  CoverageReport,
  CoverageSets,
  CoveredTrace,
  MissingStep,
} from './coverage/report.js';
export {
  type CoverageSuite,
  type CoverageSuiteOptions,
  coverageSuite,
  coverageSuiteFor,
  type TraceOutcome,
} from './coverage/suite.js';
export { missedThresholds, rateText, type Thresholds, thresholdKinds } from './coverage/thresholds.js';
export type {
  Adapter,
  Awaitable,
  NativeAdapter,
  NativeValuesAdapter,
  SnapshotAdapter,
  StepCall,
} from './drive/adapter.js';
export { assertConforms, type ConformsOptions } from './drive/assert-conforms.js';
export { driveBehaviours } from './drive/drive.js';
export type { ProcessAdapterOptions } from './drive/line-protocol.js';
export { type ProcessAdapter, processAdapter } from './drive/process-adapter.js';
export { type ReplayReport, replayCounterexample } from './drive/replay.js';
export type { DriveFailure, DriveOptions, DriveReport } from './drive/report.js';
export * from './drive-internal.js';
export {
  type GeneratedBound,
  type GeneratedSuite,
  type GenerateOptions,
  generateBehaviours,
} from './generate/generate.js';
export { type CoverageCriterion, type UncoveredGoal } from './generate/goals.js';
export { type ObservationMode, type TraceTextOptions, traceTexts } from './generate/write-traces.js';
export { Safety } from './safety.js';
export { generateTypes } from './types/generate-types.js';
