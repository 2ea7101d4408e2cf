import { text } from 'node:stream/consumers';
import { memoryNetwork } from '@synod/log';
import { memoryLogDisk } from '@synod/log/internal';
import { expect, onTestFinished, test, vi } from 'vitest';
import { type ReplicateOptions, type StateMachine, store } from '../src/index.js';
import { encodeData } from '../src/protocol/data.js';
import { decodeServiceResponse, encodeServiceRequest } from '../src/protocol/messages.js';
import { openMember } from '../src/replicate.js';
import { handleRequest } from '../src/server/request-handler.js';
import { createStoreClient } from '../src/store/client/connect.js';
import { listApplication } from './applications.js';
import { clientOf, memoryService } from './memory-service.js';

async function start(create: () => unknown, options: Partial<ReplicateOptions> = {}) {
  const members = ['a1'];
  const transport = memoryNetwork(members).transport('a1');
  const defaults = { id: 'a1', members, transport, tick: 5, check: false, log: () => {} };
  const opened = await openMember(create as () => StateMachine, { ...defaults, ...options });
  onTestFinished(() => opened.member.stop().catch(() => {}));
  return opened;
}

const echo = (): unknown => listApplication({ apply: (command) => command, query: (query) => query });

test('members and clients capture commands and queries at the call', async () => {
  const client = clientOf(memoryService(echo));
  for (const caller of [(await start(echo)).member, client]) {
    for (const method of ['execute', 'read'] as const) {
      const amounts = [0];
      const calls = [1, 20, 300].map((amount) => caller[method]({ amounts: amounts.fill(amount) }));
      expect(await Promise.all(calls)).toEqual([{ amounts: [1] }, { amounts: [20] }, { amounts: [300] }]);
      expect(await caller[method]('\uFEFF'.padEnd(300))).toBe('\uFEFF'.padEnd(300));
    }
  }
  await client.close();
});

test('an in-process query need not be plain data', async () => {
  const query = vi.fn<(query: unknown) => void>();
  const { member } = await start(() => listApplication({ query }));
  const ids = new Set([1]);
  const rest = { filter: Boolean, pattern: /a/, list: [undefined], map: new Map([[1, new Date(5)]]) };
  const reading = member.read({ ids, ...rest });
  ids.clear();
  await reading;
  expect(query.mock.lastCall?.[0]).toStrictEqual({ ids: new Set([1]), ...rest });
});

test('changing the bytes of a result does not change the replicated state', async () => {
  const { member, service } = await start(echo);
  ((await member.execute(Buffer.from('original'))) as Buffer).fill(0);
  expect(await text(service.machine.snapshot())).toContain('original');
});

test('the store client captures keys and values at the call, and reads or rejects other objects', async () => {
  const client = createStoreClient(clientOf(memoryService(store)) as never);
  const buffer = Buffer.alloc(1);
  await Promise.all(['a', 'b', 'c'].map((key) => client.put(buffer.fill(key), buffer)));
  expect((await client.range({ prefix: '' })).kvs.map(({ value }) => String(value))).toEqual(['a', 'b', 'c']);
  const listing = client.list({ prefix: buffer.fill('a') });
  const watching = client.watch(buffer.fill('b'), { revision: 1 });
  buffer.fill('c');
  expect((await listing.next()).value).toMatchObject({ value: Buffer.from('a') });
  expect((await watching.next()).value).toMatchObject({ events: [{ kv: { value: Buffer.from('b') } }] });
  class Page {
    readonly #size = 2;
    get limit(): number {
      return this.#size;
    }
  }
  expect((await client.range({ prefix: '' }, new Page())).kvs).toHaveLength(2);
  await expect(client.txn(new Map() as never)).rejects.toThrow('got a Map');
  await client.close();
});

test('a stale read fails while a snapshot is being restored', async () => {
  const gate = Promise.withResolvers<void>();
  const { member, service } = await start(() => listApplication({ restore: () => gate.promise }));
  async function* chunks(): AsyncGenerator<Uint8Array> {
    for await (const chunk of snapshot) yield Buffer.from(chunk);
  }
  const snapshot = service.machine.snapshot();
  const restoring = service.machine.restore(chunks());
  expect(() => member.readStale('')).toThrow(expect.objectContaining({ code: 'not-executed' }));
  const request = encodeServiceRequest({ type: 'stale-read', id: 1, body: encodeData('') });
  const response = await new Promise<Uint8Array>((resolve) => {
    handleRequest(service, request, resolve, new AbortController().signal);
  });
  expect(decodeServiceResponse(response)).toEqual({ type: 'unavailable', id: 1 });
  gate.resolve();
  await restoring;
  expect(member.readStale('')).toBe('');
});

test('a restarted member has restored its snapshot, or refuses stale reads', async () => {
  const data = memoryLogDisk();
  const { member: first } = await start(listApplication, { data });
  await first.execute('x');
  first.takeSnapshot();
  await vi.waitUntil(() => first.status().snapshot > 0, { timeout: 120_000, interval: 5 });
  await first.stop();
  const { member: second } = await start(listApplication, { data });
  expect(second.readStale('')).toBe('x');
  await second.stop();
  const broken = listApplication({ restore: () => Promise.reject(new Error('a bug')) });
  const { member: third } = await start(() => broken, { data });
  expect(() => third.readStale('')).toThrow('a bug');
  await expect(third.stopped).rejects.toMatchObject({ code: 'not-restored' });
});
