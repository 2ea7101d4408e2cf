import { walStorage } from './ledger.js';
import { logStorage } from './log.js';
import {
  type StorageOptions,
  type StorageTestResult,
  testCorruption,
  testCrashes,
  testIoErrors,
} from './recovery.js';

/** Runs `selfcheck crash-test`: injects a crash or an I/O error at every disk operation, and corruption at every byte, of a node's storage. */
export async function runStorageTests(
  options: Omit<StorageOptions, 'records'>,
): Promise<readonly StorageTestResult[]> {
  return [
    await testCrashes(walStorage, { ...options, records: 1000 }),
    await testIoErrors(walStorage, { ...options, records: 100 }),
    await testCorruption(walStorage, { ...options, records: 100 }),
    await testCrashes(logStorage, { ...options, records: 20 }),
    await testIoErrors(logStorage, { ...options, records: 20 }),
    await testCorruption(logStorage, { ...options, records: 12 }),
  ];
}
