import { setImmediate as turn } from 'node:timers/promises';
import { expect, it, vi } from 'vitest';
import { encodeData } from '../data.js';
import { machine } from '../state/machine.js';
import { answerClients, type Service } from './answer-clients.js';
import { decodeServiceAnswer, encodeServiceRequest, type ServiceRequest } from './service-wire.js';
import { watchLimit } from './watch-limit.js';

/** One client of an application that answers every question with `reply`. */
function connected() {
  const query = vi.fn<() => string>(() => 'reply');
  const followers = new Set<(event: unknown) => boolean>();
  const state = machine({
    query,
    apply: () => undefined,
    snapshot: () => [],
    restore() {},
    follow(_, send) {
      followers.add(send);
      return () => followers.delete(send);
    },
  });
  const service = {
    machine: state,
    watches: watchLimit(1),
    current: async () => {},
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
  const gone = new AbortController();
  const answers: string[] = [];
  const answer = (bytes: Uint8Array): void => {
    const decoded = decodeServiceAnswer(bytes);
    answers.push(`${decoded?.id} ${decoded?.type === 'outcome' ? decoded.outcome.type : decoded?.type}`);
  };
  const ask = async (type: ServiceRequest['type'], id: number, question = ''): Promise<void> => {
    answerClients(
      service,
      encodeServiceRequest({ type, id, body: encodeData(question) }),
      answer,
      gone.signal,
      flow,
    );
    await turn();
  };
  return { service, query, followers, flow, gone, answers, ask };
}

it('refuses requests without memory so that clients retry, but still reports its status', async () => {
  const { flow, answers, ask } = connected();
  flow.isFull = true;
  for (const [id, type] of (['send', 'read', 'follow', 'status'] as const).entries()) await ask(type, id);
  expect(answers).toEqual(['0 not-executed', '1 unavailable', '2 unavailable', '3 result']);
});

it('drops the waiting work of a closed connection, and releases its memory and watches', async () => {
  const { service, query, followers, flow, gone, answers, ask } = connected();
  flow.isCongested = true;
  await ask('read', 1);
  await ask('follow', 2);
  expect(flow.reserved).toBe(2);
  gone.abort();
  expect([query.mock.calls.length, followers.size, answers.length, flow.reserved]).toEqual([0, 0, 0, 0]);
  expect(service.watches.acquire()).toBeUndefined();
});

it('ends the watch of a congested client, which asks again later', async () => {
  const { followers, flow, answers, ask } = connected();
  await ask('follow', 1);
  const [send] = followers;
  expect(send?.('event')).toBe(true);
  flow.isCongested = true;
  expect(send?.('event')).toBe(false);
  await turn();
  expect([answers, followers.size]).toEqual([['1 result', '1 unavailable'], 0]);
});

it('a reused id replaces the earlier watch, and a large watch keeps its reservation', async () => {
  const { followers, flow, answers, ask } = connected();
  await ask('follow', 1);
  expect(flow.reserved).toBe(0);
  await ask('follow', 1, 'x'.repeat(2000));
  expect([followers.size, flow.reserved, answers]).toEqual([1, 1, []]);
  await ask('end', 1);
  expect([followers.size, flow.reserved]).toEqual([0, 0]);
});
