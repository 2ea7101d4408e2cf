import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { type Entry, encodeEntry } from '../protocol/entry.js';
import type { StateMachine } from '../state/application.js';
import { createStateMachine } from '../state/machine.js';
import { SessionTable } from '../state/sessions.js';
import { store } from '../store/state-machine.js';
import { createLeaseRecorder, type LeaseRecorder } from './lease-recorder.js';

beforeEach(() => void vi.useFakeTimers({ toFake: ['performance', 'Date'] }));
afterEach(() => void vi.useRealTimers());

interface Member {
  readonly recorder: LeaseRecorder;
  readonly records: readonly unknown[];
  /** Applies an entry a second after the previous one. With `isOwn`, this member proposed it at the start of that second. */
  readonly append: (entry: Entry, isOwn?: 'own') => void;
}

function member(): Member {
  const state = createStateMachine(store() as StateMachine);
  const records: unknown[] = [];
  const recorder = createLeaseRecorder(state, {
    write: (_, fields) => void records.push(JSON.parse(`{${fields}}`)),
  });
  return {
    recorder,
    records,
    append(entry, isOwn) {
      const [index, sentAt, bytes] = [(state.index ?? 0) + 1, performance.now(), encodeEntry(entry)];
      vi.advanceTimersByTime(1000);
      if (isOwn !== undefined) recorder.onProposed(index, sentAt);
      const record = recorder.beforeApply(index, bytes);
      state.apply(index, bytes);
      record?.();
    },
  };
}

const open: Entry = { type: 'open', ttl: 5000 };
const renew: Entry = { type: 'renew', sessions: [1] };
const expire = (activity: number): Entry => ({ type: 'expire', sessions: [{ session: 1, activity }] });

test('records when the grant and the last renewal were sent, and nothing if a renewal wins the race', () => {
  const { append, records } = member();
  append(open, 'own');
  append(renew, 'own');
  append(expire(1), 'own');
  expect(records).toEqual([]);
  append(expire(2));
  expect(records).toEqual([
    { lease: 1, index: 4, ttl: 5000, grantedAt: 0, renewedAt: 1000, expiredAt: 4000, exact: true },
  ]);
});

test('records a renewal that the session table has ignored', () => {
  vi.spyOn(SessionTable.prototype, 'renew').mockReturnValue();
  const { append, records } = member();
  append(open, 'own');
  append(renew, 'own');
  append(expire(1));
  expect(records).toMatchObject([{ renewedAt: 1000, expiredAt: 3000, exact: true }]);
});

test.each([
  [0, 500],
  [60_000, undefined],
])('records an acknowledged keep-alive, unless the machine was suspended since (%i ms)', (ms, renewedAt) => {
  const { append, records, recorder } = member();
  append(open, 'own');
  recorder.onAcknowledged(1, 500);
  vi.setSystemTime(Date.now() + ms);
  append(expire(1));
  expect((records[0] as { readonly renewedAt?: number }).renewedAt).toBe(renewedAt);
});

test('bounds a renewal through another member by its own previous proposal', () => {
  const { append, records } = member();
  append(open);
  append({ type: 'upgrade' }, 'own');
  append(renew);
  append(expire(3), 'own');
  expect(records).toEqual([
    { lease: 1, index: 4, ttl: 5000, renewedAt: 1000, expiredAt: 4000, exact: false },
  ]);
});

test('claims no time for entries that it only replayed', () => {
  const { append, records } = member();
  for (const entry of [open, renew, expire(2)]) append(entry);
  expect(records).toEqual([{ lease: 1, index: 3, ttl: 5000, expiredAt: 3000, exact: false }]);
});

test('claims no time from before the machine was suspended', () => {
  const { append, records } = member();
  append(open, 'own');
  vi.setSystemTime(Date.now() + 60_000);
  append(expire(1));
  expect(records).toEqual([{ lease: 1, index: 2, ttl: 5000, expiredAt: 2000, exact: false }]);
});

test('keeps the times of an idle lease when it prunes those of other proposals', () => {
  const { append, records } = member();
  append(open, 'own');
  append(renew, 'own');
  for (let i = 0; i < 1100; i += 1) append({ type: 'forget', sessions: [] }, 'own');
  append(expire(2));
  expect(records).toMatchObject([{ grantedAt: 0, renewedAt: 1000, exact: true }]);
});
