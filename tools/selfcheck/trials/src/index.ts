/**
 * Low-level API. Fault injection with real processes.
 *
 * @packageDocumentation
 */

import { ledger } from './storage/ledger.js';
import { logStorage } from './storage/log.js';
import {
  type StorageOptions,
  type StorageTrial,
  testCorruption,
  testCrashes,
  testIoErrors,
} from './storage/recovery.js';

export { type Members, type MembersOptions, trialMembers } from './cluster.js';
export type {
  CheckedTrace,
  /** @deprecated Use `CheckedTrace`. */
  CheckedTrace as JudgedTrace,
  TrialHost,
} from './host.js';
export type { TrialOptions, TrialResult } from './report.js';
export { type StorageTrial, storageText } from './storage/recovery.js';
export { type LifeTrialOptions, tryLife } from './suites/lifecycle.js';
export { type LogTrialOptions, tryLog } from './suites/replicated-log.js';
export { type ServiceTrialOptions, tryServices } from './suites/services.js';
export { tryValues, type ValueTrialOptions } from './suites/single-decree.js';
export { type SoakTrialOptions, trySoak } from './suites/soak.js';

/** Runs `synod ledger --crash-test`: injects a crash, an I/O error and corruption at every position of a node's storage. */
export async function tryStorage(options: Omit<StorageOptions, 'records'>): Promise<readonly StorageTrial[]> {
  return [
    await testCrashes(ledger, { ...options, records: 1000 }),
    await testIoErrors(ledger, { ...options, records: 100 }),
    await testCorruption(ledger, { ...options, records: 100 }),
    await testCrashes(logStorage, { ...options, records: 20 }),
    await testIoErrors(logStorage, { ...options, records: 20 }),
    await testCorruption(logStorage, { ...options, records: 12 }),
  ];
}
