import { Readable } from 'node:stream';
import { describe, expect, it } from 'vitest';
import type { StoreSize } from '../commands.js';
import type { CommandV2, RetentionReply } from '../commands-v2.js';
import { storeV2 } from '../state-machine.js';
import { HistoryRetention, type RetentionView } from './history-retention.js';

const mebibyte = 1024 ** 2;
const baseHistoryBytes = 64 * mebibyte;
const value = Buffer.alloc(mebibyte);

/** A store and its leader's `HistoryRetention`, with a manual clock. */
function createManagedStore(memoryBytes = Infinity) {
  const store = storeV2();
  const retention = new HistoryRetention(memoryBytes);
  const apply = (command: CommandV2) => store.apply(command, { index: 1, session: 1, isOpen: () => true });
  const size = () => store.query({ type: 'status' }) as StoreSize;
  const queryRetention = (keepBytes?: number) =>
    store.query({ type: 'retention', keepBytes }) as RetentionReply;
  const status: { -readonly [Name in keyof RetentionView['status']]: RetentionView['status'][Name] } = {
    role: 'leading',
    ledger: 4, // The highest WAL format version that all members support.
  };
  let seconds = 0;
  const next = () => retention.next({ size: size(), retention: queryRetention, status });
  const tick = (elapsed = 0): void => {
    seconds += elapsed;
    retention.observe(queryRetention(), 1000 * seconds);
    for (let command = next(); command !== undefined; command = next()) apply(command);
  };
  return {
    apply,
    size,
    status,
    tick,
    next,
    /** Overwrites one key `count` times with a 1 MiB value. */
    write: (count: number): void => {
      for (let done = 0; done < count; done += 1) {
        tick();
        apply({ type: 'put', key: Buffer.from('k'), value });
      }
      tick();
    },
    reload: async (): Promise<void> => {
      const chunks: Buffer[] = [];
      for await (const chunk of store.snapshot()) chunks.push(Buffer.from(chunk));
      await store.restore(Readable.from(chunks));
    },
  };
}

describe('by default', () => {
  it('keeps everything for ten minutes, and then the latest 64 MiB', () => {
    const { write, tick, size } = createManagedStore();
    write(80);
    for (let second = 0; second < 600; second += 1) tick(1);
    expect(size()).toMatchObject({ compacted: 0, historyQuota: size().quota - size().bytes });
    for (let second = 0; second < 30; second += 1) tick(1);
    expect(size().compacted).toBe(19);
    tick(86_400);
    expect(size().compacted).toBe(19);
  });

  it('compacts recent history when the quota needs the space, and keeps 64 MiB in a full store', () => {
    const { apply, write, size, tick } = createManagedStore();
    apply({ type: 'quota', bytes: 100 * mebibyte });
    write(110);
    expect(size().history).toBeGreaterThan(80 * mebibyte);
    expect(size().bytes + size().history).toBeLessThanOrEqual(size().quota);
    apply({ type: 'quota', bytes: 2 * mebibyte });
    tick();
    // Now the state machine enforces the limit, without the leader.
    for (let count = 0; count < 5; count += 1) apply({ type: 'put', key: Buffer.from('k'), value });
    expect(Math.ceil(size().history / mebibyte)).toBe(64);
  });

  it('keeps only 64 MiB on a machine with little memory or disk space', () => {
    const small = createManagedStore(600 * mebibyte);
    small.tick();
    expect(small.size().historyQuota).toBe(baseHistoryBytes);
    for (const disk of [{ short: true }, { space: { free: 700 * mebibyte, total: Infinity, data: 0 } }]) {
      const { tick, size, status } = createManagedStore();
      tick();
      expect(size().historyQuota).toBeGreaterThan(baseHistoryBytes);
      Object.assign(status, disk);
      tick();
      expect(size().historyQuota).toBe(baseHistoryBytes);
    }
  });

  it('lifts the history limit only while no member runs an earlier version', () => {
    const { tick, size, status } = createManagedStore();
    const isLiftedAt = (formatVersion: number, role: typeof status.role): boolean => {
      Object.assign(status, { ledger: formatVersion, role });
      tick();
      return size().historyQuota > baseHistoryBytes;
    };
    expect([isLiftedAt(3, 'leading'), isLiftedAt(2, 'leading'), isLiftedAt(4, 'follower')]).not.toContain(
      true,
    );
    // Format version 2 is reported while a member is down.
    expect([isLiftedAt(4, 'leading'), isLiftedAt(2, 'leading')]).toEqual([true, true]);
    expect(isLiftedAt(3, 'follower')).toBe(false);
  });
});

it.each([1000, baseHistoryBytes, Number.MAX_SAFE_INTEGER])(
  'respects a fixed limit of %i bytes, even after a restart, until it is reset',
  async (history) => {
    const { apply, tick, size, reload, next } = createManagedStore();
    // The leader's command is already in flight when the operator's arrives.
    const racing = next() as CommandV2;
    apply({ type: 'quota', history });
    apply(racing);
    tick();
    await reload();
    tick();
    expect(size().historyQuota).toBe(history);
    apply({ type: 'quota', history: baseHistoryBytes, mode: 'auto' });
    tick();
    await reload();
    expect(size().historyQuota).toBe(size().quota);
  },
);

it('compacts all history that is older than a configured retention period', () => {
  const { apply, write, tick, size } = createManagedStore();
  apply({ type: 'note', name: 'setting historyRetentionSeconds', text: '20' });
  write(3);
  tick(1);
  tick(19);
  write(2);
  expect(size().compacted).toBeLessThan(2);
  tick(1);
  expect(size().compacted).toBe(4);
});

it('never compacts without autoCompaction, and rejects puts until a client frees space', () => {
  const { apply, write, tick, size } = createManagedStore();
  apply({ type: 'note', name: 'setting autoCompaction', text: 'false' });
  apply({ type: 'quota', bytes: 70 * mebibyte });
  expect(() => write(80)).toThrow('compact its history');
  tick(86_400);
  expect(size()).toMatchObject({ compacted: 0, revision: 70 });
  apply({ type: 'compact', revision: 60 });
  write(1);
  expect(size().revision).toBe(71);
});
