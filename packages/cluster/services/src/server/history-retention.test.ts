import { Readable } from 'node:stream';
import { describe, expect, it } from 'vitest';
import type { StoreSize } from '../store/commands.js';
import type { FullCommand, RetentionReply } from '../store/full-commands.js';
import { fullStore } from '../store/key-value-store.js';
import { HistoryRetention, type RetentionView } from './history-retention.js';

const mebibyte = 1024 ** 2;
const allowance = 64 * mebibyte;
const value = Buffer.alloc(mebibyte);

/** A store and the retention of its leader, with a manual clock. */
function managed(memoryBytes = Infinity) {
  const store = fullStore();
  const retention = new HistoryRetention(memoryBytes);
  const apply = (command: FullCommand) => store.apply(command, { index: 1, session: 1, isOpen: () => true });
  const size = () => store.query({ type: 'status' }) as StoreSize;
  const ask = (keep?: number) => store.query({ type: 'retention', keep }) as RetentionReply;
  const status: { -readonly [Name in keyof RetentionView['status']]: RetentionView['status'][Name] } = {
    role: 'leading',
    ledger: 4,
  };
  let seconds = 0;
  const next = () => retention.next({ size: size(), retention: ask, status });
  const tick = (elapsed = 0): void => {
    seconds += elapsed;
    retention.observe(ask(), 1000 * seconds);
    for (let command = next(); command !== undefined; command = next()) apply(command);
  };
  return {
    apply,
    size,
    status,
    tick,
    next,
    /** Overwrites one key with so many mebibytes. */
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
    const { write, tick, size } = managed();
    write(80);
    for (let second = 0; second < 600; second += 1) tick(1);
    expect(size()).toMatchObject({ compacted: 0, historyQuota: size().quota - size().bytes });
    for (let second = 0; second < 30; second += 1) tick(1);
    expect(size().compacted).toBe(19);
    tick(86_400);
    expect(size().compacted).toBe(19);
  });

  it('compacts recent history when the quota needs the room, and keeps 64 MiB in a full store', () => {
    const { apply, write, size, tick } = managed();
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
    const small = managed(600 * mebibyte);
    small.tick();
    expect(small.size().historyQuota).toBe(allowance);
    for (const disk of [{ short: true }, { space: { free: 700 * mebibyte, total: Infinity, data: 0 } }]) {
      const { tick, size, status } = managed();
      tick();
      expect(size().historyQuota).toBeGreaterThan(allowance);
      Object.assign(status, disk);
      tick();
      expect(size().historyQuota).toBe(allowance);
    }
  });

  it('lifts the limit only while no member has an earlier version', () => {
    const { tick, size, status } = managed();
    const isLiftedAt = (ledger: number, role: typeof status.role): boolean => {
      Object.assign(status, { ledger, role });
      tick();
      return size().historyQuota > allowance;
    };
    expect([isLiftedAt(3, 'leading'), isLiftedAt(2, 'leading'), isLiftedAt(4, 'follower')]).not.toContain(
      true,
    );
    // Version 2 stands for a member that is down.
    expect([isLiftedAt(4, 'leading'), isLiftedAt(2, 'leading')]).toEqual([true, true]);
    expect(isLiftedAt(3, 'follower')).toBe(false);
  });
});

it.each([1000, allowance, Number.MAX_SAFE_INTEGER])(
  'respects a fixed limit of %i bytes, also after a restart, until it is reset',
  async (history) => {
    const { apply, tick, size, reload, next } = managed();
    // The leader's own command is already on its way when the operator's arrives.
    const racing = next() as FullCommand;
    apply({ type: 'quota', history });
    apply(racing);
    tick();
    await reload();
    tick();
    expect(size().historyQuota).toBe(history);
    apply({ type: 'quota', history: allowance, mode: 'auto' });
    tick();
    await reload();
    expect(size().historyQuota).toBe(size().quota);
  },
);

it('compacts all history that is older than a configured retention period', () => {
  const { apply, write, tick, size } = managed();
  apply({ type: 'note', name: 'setting historyRetentionSeconds', text: '20' });
  write(3);
  tick(1);
  tick(19);
  write(2);
  expect(size().compacted).toBeLessThan(2);
  tick(1);
  expect(size().compacted).toBe(4);
});

it('never compacts without autoCompaction, and refuses puts until a client makes room', () => {
  const { apply, write, tick, size } = managed();
  apply({ type: 'note', name: 'setting autoCompaction', text: 'false' });
  apply({ type: 'quota', bytes: 70 * mebibyte });
  expect(() => write(80)).toThrow('compact its history');
  tick(86_400);
  expect(size()).toMatchObject({ compacted: 0, revision: 70 });
  apply({ type: 'compact', revision: 60 });
  write(1);
  expect(size().revision).toBe(71);
});
