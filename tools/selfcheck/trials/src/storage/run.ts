import { ledger } from './ledger.js';
import { logStorage } from './log.js';
import {
  type StorageOptions,
  type StorageTestResult,
  testCorruption,
  testCrashes,
  testIoErrors,
} from './recovery.js';

/** Runs `synod ledger --crash-test`: injects a crash, an I/O error and corruption at every position of a node's storage. */
export async function runStorageTests(
  options: Omit<StorageOptions, 'records'>,
): Promise<readonly StorageTestResult[]> {
  return [
    await testCrashes(ledger, { ...options, records: 1000 }),
    await testIoErrors(ledger, { ...options, records: 100 }),
    await testCorruption(ledger, { ...options, records: 100 }),
    await testCrashes(logStorage, { ...options, records: 20 }),
    await testIoErrors(logStorage, { ...options, records: 20 }),
    await testCorruption(logStorage, { ...options, records: 12 }),
  ];
}
