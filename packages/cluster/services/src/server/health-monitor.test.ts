import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { LogStatus } from '@synod/log';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { turn } from '../../test/memory-service.js';
import { createLagDetector, createSlowDiskDetector, monitorHealth } from './health-monitor.js';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] });
});
afterEach(() => {
  vi.useRealTimers();
});

it('logs a slow disk and replication lag once when they start and once when they end', async () => {
  const data = mkdtempSync(join(tmpdir(), 'synod-health-'));
  onTestFinished(() => rmSync(data, { recursive: true }));
  writeFileSync(join(data, 'segment'), 'twelve bytes');
  const events: string[] = [];
  const monitor = monitorHealth({
    id: 'a1',
    data,
    program: '1.2.0',
    log: ({ event }) => void events.push(event),
  });
  const metrics = monitor.wrapMetrics(undefined);
  let applied = 10;
  const member = {
    barrier: () => Promise.resolve(50),
    status: () => ({ applied }) as LogStatus,
    stopped: new Promise<void>(() => {}),
  };
  monitor.start(member);
  await vi.waitFor(() => expect(monitor.health().space).toBeDefined(), 120_000);
  /** Advances the clock, with one sync of the given duration per second. */
  const advance = async (seconds: number, syncSeconds: number): Promise<void> => {
    for (let i = 0; i < seconds; i += 1) {
      metrics.synced(syncSeconds);
      vi.advanceTimersByTime(1000);
      await turn();
    }
  };
  await advance(40, 0.5);
  expect(events.toSorted()).toEqual(['disk-slow', 'far-behind']);
  expect(monitor.health()).toMatchObject({ program: '1.2.0', behind: 40, space: { data: 12 } });
  // A member that is paused because its disk is full may be up to date, so no lag is reported.
  const pausedMonitor = monitorHealth({ id: 'a2', log: ({ event }) => void events.push(event) });
  pausedMonitor.start({
    ...member,
    barrier: () => Promise.reject(new Error('not executed')),
    status: () => ({ applied, paused: true, full: true }) as LogStatus,
  });
  await advance(20, 0.5);
  expect(events).toHaveLength(2);
  expect(pausedMonitor.health().behind).toBeUndefined();
  applied = 50;
  await advance(60, 0.001);
  expect(events.slice(2).toSorted()).toEqual(['disk-slow-over', 'far-behind-over']);
  expect(monitor.health().troubles).toBeUndefined();
});

it('reports a slow disk when half of its syncs are slow, and recovery when few are', () => {
  const disk = createSlowDiskDetector();
  const write = (times: number, seconds: number): void => {
    for (let i = 0; i < times; i += 1) disk.synced(seconds);
  };
  // A process pause causes one slow sync, and a busy disk a few.
  write(1, 30);
  expect(disk.check()).toBeUndefined();
  write(20, 0.01);
  write(4, 0.2);
  expect(disk.check()).toBeUndefined();
  write(30, 0.2);
  expect(disk.check()).toBe('raised');
  write(30, 0.2);
  expect(disk.check()).toBeUndefined();
  // An idle period is no evidence either way.
  expect(Array.from({ length: 9 }, () => disk.check())).toEqual(Array(9).fill(undefined));
  write(20, 0.01);
  expect(disk.check()).toBe('cleared');
});

it('reports lag when a member takes 10 s to reach an index that the leader reported earlier', () => {
  const detect = createLagDetector();
  const sample = (seconds: number, applied: number, leaderIndex?: number): unknown =>
    detect({ leaderIndex, applied, now: 1000 * seconds });
  // The member is always slightly behind, but keeps up.
  expect([sample(0, 90, 100), sample(5, 190, 200), sample(10, 290, 300)]).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
  expect(sample(15, 295, 900)).toBeUndefined();
  expect(sample(20, 299, 1500)).toBe('raised');
  expect([sample(25, 310, 2000), sample(30, 400, 2500)]).toEqual([undefined, undefined]);
  // Without a leader, it is unknown whether the member has caught up.
  expect(sample(40, 400)).toBeUndefined();
  expect(sample(45, 2600, 2600)).toBe('cleared');
  expect(sample(60, 2600, 2600)).toBeUndefined();
});
