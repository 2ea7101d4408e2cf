import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { decodeServiceResponse } from '../protocol/messages.js';
import { trackClients } from './connected-clients.js';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
});
afterEach(() => {
  vi.useRealTimers();
});

it('notifies each client of a new leader once, and waits until all have disconnected', async () => {
  const clients = trackClients();
  const received: unknown[] = [];
  const [first, second] = [new AbortController(), new AbortController()];
  for (const { signal } of [first, second, first])
    clients.register((bytes) => void received.push(decodeServiceResponse(bytes)), signal);
  clients.notifyLeaderChange();
  expect(received).toEqual([
    { type: 'leader-changed', id: 0 },
    { type: 'leader-changed', id: 0 },
  ]);
  const finished: string[] = [];
  const drained = clients.drained().then(() => finished.push('all'));
  first.abort();
  await Promise.resolve();
  expect(finished).toEqual([]);
  second.abort();
  await drained;
  clients.notifyLeaderChange();
  expect(received).toHaveLength(2);
});

it('stops waiting for a client that stays connected', async () => {
  const clients = trackClients();
  clients.register(() => {}, new AbortController().signal);
  const drained = clients.drained().then(() => 'over');
  vi.advanceTimersByTime(1000);
  expect(await drained).toBe('over');
});
