import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { decodeServiceAnswer } from '../server/service-wire.js';
import { connectedClients } from './replicate.js';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
});
afterEach(() => {
  vi.useRealTimers();
});

it('tells each client once that another member leads, and waits until all have gone there', async () => {
  const clients = connectedClients();
  const told: unknown[] = [];
  const [one, other] = [new AbortController(), new AbortController()];
  for (const { signal } of [one, other, one])
    clients.seen((bytes) => void told.push(decodeServiceAnswer(bytes)), signal);
  clients.tellNews();
  expect(told).toEqual([
    { type: 'news', id: 0 },
    { type: 'news', id: 0 },
  ]);
  const left: string[] = [];
  const gone = clients.gone().then(() => left.push('all'));
  one.abort();
  await Promise.resolve();
  expect(left).toEqual([]);
  other.abort();
  await gone;
  clients.tellNews();
  expect(told).toHaveLength(2);
});

it('does not wait for long for a client that stays', async () => {
  const clients = connectedClients();
  clients.seen(() => {}, new AbortController().signal);
  const gone = clients.gone().then(() => 'over');
  vi.advanceTimersByTime(1000);
  expect(await gone).toBe('over');
});
