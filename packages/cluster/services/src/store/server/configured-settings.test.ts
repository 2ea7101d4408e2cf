import { Readable } from 'node:stream';
import { expect, it } from 'vitest';
import { decodeData } from '../../protocol/data.js';
import type { RangeReply, StoreSettings, StoreSize } from '../commands.js';
import type { CommandV2, RetentionReply } from '../commands-v2.js';
import { storeV2 } from '../state-machine.js';
import { effectiveSettings, settingsCommands, splitSettings } from './configured-settings.js';

function createCluster() {
  const store = storeV2();
  const apply = (command: CommandV2) => store.apply(command, { index: 1, session: 1, isOpen: () => true });
  const effective = () =>
    effectiveSettings(
      store.query({ type: 'status' }) as StoreSize,
      store.query({ type: 'retention' }) as RetentionReply,
    );
  /** Starts a member with a configuration, and returns the settings of the store afterwards. */
  const start = (id: string, configured: StoreSettings): StoreSettings => {
    const notes = new Map(
      (store.query({ type: 'notes' }) as { notes: readonly (readonly [string, string])[] }).notes,
    );
    const view = { id, members: ['a1', 'a2', 'a3'], notes, effective: effective() };
    for (const command of settingsCommands(configured, view)) apply(command);
    return effective();
  };
  return { store, apply, start };
}

const key = Buffer.from('k');
const puts = (count: number): CommandV2 => ({
  type: 'txn',
  compare: [],
  success: Array.from({ length: count }, (_, i) => ({
    type: 'put',
    key: Buffer.from(`k${i}`),
    value: key,
  })),
});

it('applies the latest edit, and changes nothing when members with different configuration files restart', () => {
  const { start } = createCluster();
  expect(start('a1', { quotaBytes: 1000 }).quotaBytes).toBe(1000);
  expect(start('a2', { quotaBytes: 2000 }).quotaBytes).toBe(2000);
  expect(start('a1', { quotaBytes: 1000 }).quotaBytes).toBe(2000);
  expect(start('a3', {}).quotaBytes).toBe(2000);
  expect(start('a1', { quotaBytes: 3000 }).quotaBytes).toBe(3000);
});

it('keeps the limits set by "kv quota" when members restart, join, or drop the setting from their configuration', () => {
  const { start, apply } = createCluster();
  const file = { quotaBytes: 1000, historyBytes: 100 };
  expect(start('a1', file)).toMatchObject(file);
  apply({ type: 'quota', bytes: 5000, history: 500 });
  for (const settings of [start('a1', file), start('a2', file), start('a1', {}), start('a2', {})])
    expect(settings).toMatchObject({ quotaBytes: 5000, historyBytes: 500 });
});

it('restores the defaults when the last member drops its settings', () => {
  const { start } = createCluster();
  const defaults = start('a3', {});
  const file = {
    quotaBytes: 9000,
    historyBytes: 0,
    historyRetentionSeconds: 5,
    maxRequestBytes: 2000,
    maxTxnOps: 2,
  };
  start('a1', file);
  start('a2', file);
  expect(start('a1', {})).toMatchObject(file);
  expect(start('a2', {})).toEqual(defaults);
});

it('removes a fixed history limit when automatic compaction is turned off', () => {
  const { start, apply } = createCluster();
  apply({ type: 'quota', history: 500 });
  expect(start('a1', { autoCompaction: false })).toMatchObject({
    historyBytes: undefined,
    autoCompaction: false,
  });
});

it('enforces raised and lowered request limits, even after a snapshot that earlier versions reject', async () => {
  const { start, apply, store } = createCluster();
  start('a1', { quotaBytes: 1e9, historyRetentionSeconds: 5 });
  start('a1', { maxTxnOps: 1024, maxRequestBytes: 10_485_760 });
  const chunks: Buffer[] = [];
  for await (const chunk of store.snapshot()) chunks.push(Buffer.from(chunk));
  expect(decodeData(Buffer.from(chunks[0] ?? '').subarray(4))).toMatchObject({ format: 1.1 });
  await store.restore(Readable.from(chunks));
  apply(puts(1024));
  expect(() => apply(puts(1025))).toThrow('1024 entries');
  const value = Buffer.alloc(10_485_759);
  apply({ type: 'put', key, value });
  expect(() => apply({ type: 'put', key: Buffer.from('kk'), value })).toThrow('10485760 bytes');
  start('a1', { maxRequestBytes: 1024 });
  expect(() => apply({ type: 'put', key, value: value.subarray(0, 1024) })).toThrow('1024 bytes');
  expect(() => apply(puts(129))).toThrow('128 entries');
  expect((store.query({ type: 'range', key }) as RangeReply).kvs[0]?.value.length).toBe(value.length);
});

it.each<[object, string]>([
  [{ quotaBytes: 0 }, 'quotaBytes must be an integer from 1 to'],
  [{ maxRequestBytes: 2 ** 25 }, 'maxRequestBytes must be an integer from 1024 to 12582912'],
  [{ maxTxnOps: '1024' }, 'maxTxnOps must be an integer from 1 to 32768'],
  [{ historyRetentionSeconds: 0.5 }, 'historyRetentionSeconds must be'],
  [{ autoCompaction: 'no' }, 'autoCompaction must be true or false'],
  [{ autoCompaction: false, historyBytes: 1 }, 'historyBytes needs automatic compaction'],
])('rejects %j', (options, message) => {
  expect(() => splitSettings(options)).toThrow(message);
});
