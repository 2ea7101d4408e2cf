// Exports of earlier releases, kept for compatibility.

export {
  /** @deprecated Use `createTestCluster`. */
  createTestCluster as trialMembers,
  /** @deprecated Use `TestCluster`. */
  type TestCluster as Members,
  /** @deprecated Use `TestClusterOptions`. */
  type TestClusterOptions as MembersOptions,
} from './cluster.js';
export {
  /** @deprecated Use `CheckedTrace`. */
  type CheckedTrace as JudgedTrace,
  /** @deprecated Use `FaultTestHost`. */
  type FaultTestHost as TrialHost,
} from './host.js';
export {
  /** @deprecated Use `FaultTestOptions`. */
  type FaultTestOptions as TrialOptions,
  /** @deprecated Use `FaultTestResult`. */
  type FaultTestResult as TrialResult,
} from './report.js';
export {
  /** @deprecated Use `StorageTestResult`. */
  type StorageTestResult as StorageTrial,
} from './storage/recovery.js';
export {
  /** @deprecated Use `runStorageTests`. */
  runStorageTests as tryStorage,
} from './storage/run.js';
export {
  /** @deprecated Use `LifecycleTestOptions`. */
  type LifecycleTestOptions as LifeTrialOptions,
  /** @deprecated Use `runLifecycleTest`. */
  runLifecycleTest as tryLife,
} from './suites/lifecycle.js';
export {
  /** @deprecated Use `LogTestOptions`. */
  type LogTestOptions as LogTrialOptions,
  /** @deprecated Use `runLogTest`. */
  runLogTest as tryLog,
} from './suites/replicated-log.js';
export {
  /** @deprecated Use `runServicesTest`. */
  runServicesTest as tryServices,
  /** @deprecated Use `ServicesTestOptions`. */
  type ServicesTestOptions as ServiceTrialOptions,
} from './suites/services.js';
export {
  /** @deprecated Use `runSingleDecreeTest`. */
  runSingleDecreeTest as tryValues,
  /** @deprecated Use `SingleDecreeTestOptions`. */
  type SingleDecreeTestOptions as ValueTrialOptions,
} from './suites/single-decree.js';
