import { ledger, logStorage } from './log-storage-trials.js';
import {
  crashTrial,
  damageTrial,
  failureTrial,
  type StorageOptions,
  type StorageTrial,
} from './storage-trial.js';

export { type LifeTrialOptions, tryLife } from './life-trial.js';
export { type LogTrialOptions, tryLog } from './replicated-log-trial.js';
export { type ServiceTrialOptions, tryServices } from './service-trial.js';
export { type SoakTrialOptions, trySoak } from './soak-trial.js';
export { type StorageTrial, storageText } from './storage-trial.js';
export type { JudgedTrace, TrialHost } from './trial-host.js';
export { type Members, type MembersOptions, trialMembers } from './trial-members.js';
export type { TrialOptions, TrialResult } from './trial-report.js';
export { tryValues, type ValueTrialOptions } from './value-trial.js';

/** `synod ledger --trial`: the disk of a node crashes, fails and is damaged at every place. */
export async function tryStorage(options: Omit<StorageOptions, 'records'>): Promise<readonly StorageTrial[]> {
  return [
    await crashTrial(ledger, { ...options, records: 1000 }),
    await failureTrial(ledger, { ...options, records: 100 }),
    await damageTrial(ledger, { ...options, records: 100 }),
    await crashTrial(logStorage, { ...options, records: 20 }),
    await failureTrial(logStorage, { ...options, records: 20 }),
    await damageTrial(logStorage, { ...options, records: 12 }),
  ];
}
