import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { LogStatus } from '@synod/log';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { turn } from '../../test/memory-service.js';
import { watchOver } from './member-condition.js';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] });
});
afterEach(() => {
  vi.useRealTimers();
});

it('the log names a slow disk and a member far behind once, and once when that is over', async () => {
  const data = mkdtempSync(join(tmpdir(), 'synod-condition-'));
  onTestFinished(() => rmSync(data, { recursive: true }));
  writeFileSync(join(data, 'segment'), 'twelve bytes');
  const events: string[] = [];
  const watch = watchOver({ id: 'a1', data, program: '1.2.0', log: ({ event }) => void events.push(event) });
  const metrics = watch.hearing(undefined);
  let applied = 10;
  const member = {
    barrier: () => Promise.resolve(50),
    status: () => ({ applied }) as LogStatus,
    stopped: new Promise<void>(() => {}),
  };
  watch.begin(member);
  await vi.waitFor(() => expect(watch.condition().space).toBeDefined());
  /** Lets time pass, with a sync that takes so long in each second. */
  const pass = async (seconds: number, sync: number): Promise<void> => {
    for (let at = 0; at < seconds; at += 1) {
      metrics.synced(sync);
      vi.advanceTimersByTime(1000);
      await turn();
    }
  };
  await pass(40, 0.5);
  expect(events.toSorted()).toEqual(['disk-slow', 'far-behind']);
  expect(watch.condition()).toMatchObject({ program: '1.2.0', behind: 40, space: { data: 12 } });
  // A member that stands still because its disk is full may have everything: nothing is said of it.
  const aside = watchOver({ id: 'a2', log: ({ event }) => void events.push(event) });
  aside.begin({
    ...member,
    barrier: () => Promise.reject(new Error('not executed')),
    status: () => ({ applied, paused: true, full: true }) as LogStatus,
  });
  await pass(20, 0.5);
  expect(events).toHaveLength(2);
  expect(aside.condition().behind).toBeUndefined();
  applied = 50;
  await pass(60, 0.001);
  expect(events.slice(2).toSorted()).toEqual(['disk-slow-over', 'far-behind-over']);
  expect(watch.condition().troubles).toBeUndefined();
});
