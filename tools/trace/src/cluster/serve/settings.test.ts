import { expect, it } from 'vitest';
import { parseRetention, settingsFrom } from './settings.js';

it('reads a retention period as etcd does', () => {
  expect(['0', '2', '30m', '1h0m5s'].map(parseRetention)).toEqual([0, 7200, 1800, 3605]);
  for (const text of ['', 'm', '-1', '5 days']) expect(() => parseRetention(text)).toThrow('a duration');
});

it('overrides only the settings whose flags are given', () => {
  expect(settingsFrom({})).toStrictEqual({});
  expect(settingsFrom({ quotaBackendBytes: 7, maxTxnOps: 8 })).toStrictEqual({ quotaBytes: 7, maxTxnOps: 8 });
  expect(settingsFrom({ autoCompactionRetention: 0 })).toEqual({ autoCompaction: false });
  expect(settingsFrom({ autoCompactionRetention: 9 })).toEqual({
    autoCompaction: true,
    historyRetentionSeconds: 9,
  });
});
