import { setImmediate as turn } from 'node:timers/promises';
import { expect, it, vi } from 'vitest';
import { encodeData } from '../protocol/data.js';
import { type Entry, encodeEntry } from '../protocol/entry.js';
import { decodeServiceResponse, encodeServiceRequest, type ServiceRequest } from '../protocol/messages.js';
import { createStateMachine } from '../state/machine.js';
import { createWatchLimit } from './client-limits.js';
import { handleRequest } from './request-handler.js';
import type { Service } from './service.js';

/** One client of an application that responds to every query with `reply`. */
function connectClient() {
  const query = vi.fn<() => string>(() => 'reply');
  const subscribers = new Set<(event: unknown) => boolean>();
  const state = createStateMachine({
    query,
    apply: () => undefined,
    snapshot: () => [],
    restore() {},
    subscribe(_, send) {
      subscribers.add(send);
      return () => subscribers.delete(send);
    },
  });
  const service = {
    machine: state,
    watches: createWatchLimit(1),
    quarantine: { isActive: false },
    readBarrier: async () => {},
    send: async () => ({ type: 'unknown' }),
    status: () => ({}),
  } as unknown as Service;
  const flow = {
    reserved: 0,
    isFull: false,
    isCongested: false,
    reserve: (): boolean => !flow.isFull && (flow.reserved += 1) > 0,
    release: (): void => void (flow.reserved -= 1),
    canSend: (): boolean => !flow.isCongested,
  };
  const disconnected = new AbortController();
  const responses: string[] = [];
  const answer = (bytes: Uint8Array): void => {
    const decoded = decodeServiceResponse(bytes);
    responses.push(`${decoded?.id} ${decoded?.type === 'outcome' ? decoded.outcome.type : decoded?.type}`);
  };
  const request = async (type: ServiceRequest['type'], id: number, body = encodeData('')): Promise<void> => {
    handleRequest(service, encodeServiceRequest({ type, id, body }), answer, disconnected.signal, flow);
    await turn();
  };
  return {
    service,
    query,
    subscribers,
    flow,
    disconnected,
    responses,
    request,
  };
}

it('rejects requests with a retryable error when memory is exhausted, but still reports its status', async () => {
  const { flow, responses, request } = connectClient();
  flow.isFull = true;
  for (const [id, type] of (['send', 'read', 'subscribe', 'status'] as const).entries())
    await request(type, id);
  expect(responses).toEqual(['0 not-executed', '1 unavailable', '2 unavailable', '3 result']);
});

it('drops the queued work of a closed connection, and releases its memory and watches', async () => {
  const { service, query, subscribers, flow, disconnected, responses, request } = connectClient();
  flow.isCongested = true;
  await request('read', 1);
  await request('subscribe', 2);
  expect(flow.reserved).toBe(2);
  disconnected.abort();
  expect([query.mock.calls.length, subscribers.size, responses.length, flow.reserved]).toEqual([0, 0, 0, 0]);
  expect(service.watches.acquire()).toBeUndefined();
});

it('ends the watch of a congested client, which resubscribes later', async () => {
  const { subscribers, flow, responses, request } = connectClient();
  await request('subscribe', 1);
  const [send] = subscribers;
  expect(send?.('event')).toBe(true);
  flow.isCongested = true;
  expect(send?.('event')).toBe(false);
  await turn();
  expect([responses, subscribers.size]).toEqual([['1 result', '1 unavailable'], 0]);
});

it('a reused id replaces the earlier watch, and a large watch request keeps its memory reserved', async () => {
  const { subscribers, flow, responses, request } = connectClient();
  await request('subscribe', 1);
  expect(flow.reserved).toBe(0);
  await request('subscribe', 1, encodeData('x'.repeat(2000)));
  expect([subscribers.size, flow.reserved, responses]).toEqual([1, 1, []]);
  await request('cancel', 1);
  expect([subscribers.size, flow.reserved]).toEqual([0, 0]);
});

it.each<[Entry, string]>([
  [{ type: 'quarantine', replica: 1, index: 1, isFirst: true, isStateOnly: false }, 'not-executed'],
  [{ type: 'digest', member: 0, checkpoint: 1, results: 1 }, 'not-executed'],
  [{ type: 'lease-checkpoint', idle: [[9, 3_600_000]], ended: [] }, 'not-executed'],
  [{ type: 'upgrade' }, 'not-executed'],
  [{ type: 'open', ttl: 1000 }, 'unknown'],
  [{ type: 'renew', sessions: [1] }, 'unknown'],
  [{ type: 'close', session: 1 }, 'unknown'],
])("proposes a client's entry only if it is not reserved for members: %j", async (entry, outcome) => {
  const { flow, responses, request } = connectClient();
  await request('send', 1, encodeEntry(entry));
  expect([responses, flow.reserved]).toEqual([[`1 ${outcome}`], 0]);
});
