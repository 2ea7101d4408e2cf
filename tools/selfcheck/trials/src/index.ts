/**
 * Low-level API. Fault injection with real processes.
 *
 * @packageDocumentation
 */

export { createTestCluster, type TestCluster, type TestClusterOptions } from './cluster.js';
export * from './deprecated.js';
export type { InjectedFaults } from './faults/in-process.js';
export type {
  CheckedTrace,
  Child,
  CrashPoint,
  Exit,
  FaultTestHost,
} from './host.js';
export type { FaultTestOptions, FaultTestResult } from './report.js';
export { type StorageTestResult, storageText } from './storage/recovery.js';
export { runStorageTests } from './storage/run.js';
export { runDeploymentTest } from './suites/deployments.js';
export { type LifecycleTestOptions, runLifecycleTest } from './suites/lifecycle.js';
export { type LogTestOptions, runLogTest } from './suites/replicated-log.js';
export { runServicesTest, type ServicesTestOptions } from './suites/services.js';
export { runSingleDecreeTest, type SingleDecreeTestOptions } from './suites/single-decree.js';
export { runSoakTest, type SoakTestOptions } from './suites/soak.js';
