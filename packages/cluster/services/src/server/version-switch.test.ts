import type { LogStatus } from '@synod/log';
import { expect, onTestFinished, test, vi } from 'vitest';
import { decodeEntry, type Entry } from '../protocol/entry.js';
import { VersionSwitch } from './version-switch.js';

const [prepare, poll, cancel, done] = ['prepare-switch 2', 'compare', 'prepare-switch 0', 'switch-version 2'];

test.each([
  ['all members support more', {}, [prepare, poll, done]],
  ['an earlier attempt was abandoned', { prepared: { index: 4, version: 2 } }, [prepare, poll, done]],
  ['another member has begun since', { prepared: { index: 6, version: 2 } }, []],
  ['one member does not', { first: 1 }, []],
  ['a member may have been rolled back since it answered', { ageMs: 61_000 }, []],
  ['the final rehearsal fails', { final: 1 }, [prepare, poll, cancel]],
  ['a command overtakes the final rehearsal', { changedAt: 25 }, [prepare, poll, poll, done]],
  ['a member never pauses', { changedAt: Infinity }, [prepare, poll, poll, poll, poll, done]],
])('a poll in which %s', async (_, overrides, expected) => {
  const { first, final, ageMs, changedAt, prepared } = {
    prepared: { index: 0, version: 0 },
    first: 2,
    final: 2,
    ageMs: 0,
    changedAt: 0,
    ...overrides,
  };
  const clock = vi.spyOn(performance, 'now').mockReturnValue(100_000);
  onTestFinished(() => clock.mockRestore());
  const sent: string[] = [];
  const propose = async (bytes: Uint8Array | string) => {
    const entry = decodeEntry(bytes as Uint8Array) as Entry;
    return 10 * sent.push('version' in entry ? `${entry.type} ${entry.version}` : entry.type);
  };
  const versions = new VersionSwitch(
    { version: 1 },
    { propose },
    { commonVersionAt: (checkpoint) => (checkpoint === 5 ? first : final) },
    { isPending: true, prepared, changedAt, rehearsalMs: 0 },
  );
  versions.onPoll(5, performance.now() - ageMs);
  for (let tick = 0; tick < 2; tick += 1) versions.tick({ electionTimeoutMs: 60_000 } as LogStatus);
  await vi.waitFor(() => expect(sent).toEqual(expected), 60_000);
});

test.each([
  ['is slow', 20_000, true, 50_000],
  ['was cut off', 900_000, true, 250_000],
  ['has crashed', 20_000, false, 10_000],
])('the pause after a timeout, if a member %s', async (_, delayMs, answersLate, expected) => {
  const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
  onTestFinished(() => clock.mockRestore());
  const [firstPoll, finalPoll] = [1, 2];
  const answered = new Set([firstPoll]);
  const pauses: number[] = [];
  const propose = async (bytes: Uint8Array | string) => {
    const entry = decodeEntry(bytes as Uint8Array) as Entry;
    if (entry.type === 'compare') clock.mockReturnValue(delayMs);
    if (entry.type === 'prepare-switch' && pauses.push(entry.pauseMs) > 2) throw new Error('stopped');
    return finalPoll;
  };
  const versions = new VersionSwitch(
    { version: 1 },
    { propose },
    { commonVersionAt: (checkpoint) => (answered.has(checkpoint) ? 2 : 0) },
    { isPending: true, prepared: { index: 0, version: 0 }, changedAt: 0, rehearsalMs: 0 },
  );
  for (const proposed of [
    [5000, 0],
    [5000, 0, expected],
  ]) {
    versions.onPoll(firstPoll, performance.now());
    versions.tick({} as LogStatus);
    await vi.waitFor(() => expect(pauses).toEqual(proposed), 60_000);
    if (answersLate) answered.add(finalPoll);
  }
});
