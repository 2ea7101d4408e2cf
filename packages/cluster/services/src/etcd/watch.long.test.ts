import { Readable } from 'node:stream';
import { setImmediate as turn } from 'node:timers/promises';
import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { commandEntry } from '../../test/applications.js';
import { memoryService } from '../../test/memory-service.js';
import { encodeEntry } from '../protocol/entry.js';
import { createWatchLimit } from '../server/client-limits.js';
import type { StoreEvent, WatchReply } from '../store/commands.js';
import { store } from '../store/state-machine.js';
import { EtcdMember, type MemberContext } from './member.js';
import { WatchStream } from './watch.js';
import { Call } from './wire/call.js';
import { portLimits } from './wire/limits.js';
import { decodeMessage } from './wire/protobuf.js';
import { ConnectionBudget, ResponseBudget } from './wire/response-budget.js';
import type { Incoming, Outgoing } from './wire/schema.js';

/** A watch stream on a store without a log. Its client reads responses only while it is not `slow`. */
function openStream(progressIntervalMs = 2 ** 30, responses?: ConnectionBudget) {
  const { machine } = memoryService(store);
  const status = () => ({ member: 'a1', cluster: 'log', addresses: {}, configuration: 1, ballot: 0 });
  const member = new EtcdMember({
    service: { machine, status, watches: createWatchLimit() },
  } as unknown as MemberContext);
  const received: Outgoing<'WatchResponse'>[] = [];
  const responder = {
    unreadBytes: 0,
    // oxlint-disable-next-line require-yield
    *encode(message: object) {
      received.push(message);
      return new Uint8Array();
    },
    write() {},
    finish() {},
  };
  const call = new Call(responder, false, responses && { responses });
  const stream = new WatchStream(member, call, progressIntervalMs);
  onTestFinished(() => call.onClose());
  machine.apply(1, encodeEntry({ type: 'open', ttl: 1000 }));
  let sequence = 0;
  const send = (request: object) => stream.onRequest(request as Incoming<'WatchRequest'>);
  return {
    machine,
    member,
    call,
    received,
    send,
    watch: (options: object) =>
      send({ create_request: { ...decodeMessage('WatchCreate', Buffer.of()), ...options } }),
    execute: (command: object) => {
      sequence += 1;
      machine.apply(sequence + 1, commandEntry(1, sequence, command, sequence - 1));
    },
    slow: (isSlow: boolean) => {
      responder.unreadBytes = isSlow ? Infinity : 0;
      call.onDrain();
    },
    settled: async () => {
      while (stream.unsynced.size > 0) await turn();
      await turn();
    },
  };
}

const allKeys = { key: Buffer.of(0), range_end: Buffer.of(0) };
const put = (key: string) => ({ type: 'put', key: Buffer.from(key), value: Buffer.from('v') });

/** A transaction so large that the store delivers its events asynchronously if there are ten or more watchers. */
const largeTxn = { type: 'txn', success: Array.from({ length: 120 }, (_, i) => put(`k${i}`)) };

const step = fc.constantFrom(
  'put',
  'many',
  'watch',
  'watch old',
  'progress',
  'progress',
  'slow',
  'quick',
  'turn',
  'timer',
  'restore',
);

it('never reports progress ahead of the events, and sends each event once', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  let progressCount = 0;
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 20, size: 'max' }), async (steps) => {
      const fixture = openStream(1000);
      /** The number of changes in each revision, and the first revision of each watch. */
      const changes = [0, 0];
      const starts: number[] = [];
      const watch = (start: number) => {
        starts.push(start || changes.length);
        fixture.watch({ ...allKeys, start_revision: start, progress_notify: true });
      };
      for (let count = 0; count < 10; count += 1) watch(0);
      for (const step of [...steps, 'quick']) {
        if (step === 'put' || step === 'many') {
          fixture.execute(step === 'put' ? put('a') : largeTxn);
          changes.push(step === 'put' ? 1 : 120);
        } else if (step.startsWith('watch')) watch(step === 'watch' ? 0 : 1);
        else if (step === 'progress') fixture.send({ progress_request: {} });
        else if (step === 'slow' || step === 'quick') fixture.slow(step === 'slow');
        else if (step === 'timer') vi.advanceTimersByTime(2000);
        else if (step === 'restore') await fixture.machine.restore(fixture.machine.snapshot() as never);
        else await turn();
      }
      await fixture.settled();
      fixture.call.onClose();
      const expectedEvents = (id: number, until: number) =>
        changes.slice(starts[id], until + 1).reduce((sum, count) => sum + count, 0);
      const counts = new Map<number, number>();
      for (const { watch_id: watchId, created, events, header } of fixture.received) {
        const id = Number(watchId);
        counts.set(id, (counts.get(id) ?? 0) + (events?.length ?? 0));
        counts.delete(-1);
        if (created === true) continue;
        if (events === undefined) progressCount += 1;
        // Clients resume after the revision of the last header, whether or not it came with events.
        for (const watchId of id === -1 ? counts.keys() : [id])
          expect(counts.get(watchId)).toBe(expectedEvents(watchId, header?.revision ?? 0));
      }
      expect([...counts.values()]).toEqual(starts.map((_, id) => expectedEvents(id, Infinity)));
    }),
    { numRuns: 40, endOnFailure: true },
  );
  expect(progressCount).toBeGreaterThan(100);
});

it('buffers nothing for a slow client, which gets "compacted" if the events are gone by then', async () => {
  const { watch, slow, execute, received, settled, machine } = openStream();
  watch(allKeys);
  slow(true);
  for (const command of [put('a'), put('b'), put('c'), { type: 'compact', revision: 4 }]) execute(command);
  expect(received).toHaveLength(1);
  slow(false);
  await settled();
  expect(received.slice(1)).toMatchObject([{ watch_id: '0', canceled: true, compact_revision: 4 }]);
  expect(machine.subscriberCount()).toBe(0);
});

it('bounds the buffered events of a client that has many watches and reads nothing', async () => {
  const { watch, slow, execute, received, call } = openStream();
  for (let count = 0; count < 200; count += 1) watch(allKeys);
  const send = call.send.bind(call);
  call.send = (message) => {
    send(message);
    slow(true);
  };
  execute({ ...put('a'), value: Buffer.alloc(15_000) });
  await turn();
  expect(received.filter(({ events }) => events).length).toBeLessThan(10);
});

it('reports "compacted" for revisions before a restore, including those that the backup never had', () => {
  const { watch, execute, received, machine } = openStream();
  execute(put('a'));
  machine.skip(1_000_000_000);
  for (const start of [2, 3, 500]) watch({ ...allKeys, start_revision: start });
  expect(received.filter(({ canceled }) => canceled).map(({ compact_revision: oldest }) => oldest)).toEqual(
    Array(3).fill(1_000_000_002),
  );
});

it('sends old events in batches of a thousand revisions, or more if they are small', async () => {
  const { watch, execute, received, settled } = openStream();
  for (let count = 0; count < 3500; count += 1)
    execute({ ...put('a'), value: Buffer.alloc(count < 2000 ? 2000 : 1) });
  watch({ ...allKeys, start_revision: 1 });
  await settled();
  expect(received.slice(1).map(({ events }) => events?.length)).toEqual([1000, 1000, 1500]);
});

it('delays a revision larger than the per-connection limit while the total backlog of other watches is too large', async () => {
  const budget = new ResponseBudget({
    ...portLimits(),
    maxUnreadBytesPerConnection: 10_000,
    maxUnreadBytes: 80_000,
  });
  const { watch, execute, received, settled } = openStream(undefined, new ConnectionBudget(budget));
  const other = openStream(undefined, new ConnectionBudget(budget)).call;
  const receivedKeys = () =>
    received.flatMap(({ events = [] }) => [...events]).map(({ kv }) => String(kv?.key));
  other.setBufferedBytes(1_000_000);
  watch(allKeys);
  execute(put('small'));
  execute({ ...put('large'), value: Buffer.alloc(20_000) });
  await turn();
  expect(receivedKeys()).toEqual(['small']);
  other.onClose();
  await settled();
  expect(receivedKeys()).toEqual(['small', 'large']);
  expect([budget.unreadBytes, budget.excessBytes]).toEqual([0, 0]);
});

describe('previous values at the compaction revision', () => {
  const keys = Array.from({ length: 1200 }, (_, i) => `k${i}`);
  const deleteAll = { type: 'delete', key: Buffer.of(0), rangeEnd: Buffer.of(0) };
  type Fixture = ReturnType<typeof openStream>;
  /** Each deletes all keys in one revision, and leaves the store compacted at that revision. */
  const deletions: Record<string, (fixture: Fixture) => void> = {
    'a deletion larger than the history': ({ execute }) => {
      execute({ type: 'quota', history: 1000 });
      execute(deleteAll);
    },
    'a lease expiry larger than the history': ({ execute, machine }) => {
      execute({ type: 'quota', history: 1000 });
      machine.apply(10_000, encodeEntry({ type: 'close', session: 1 }));
    },
    "a client's compaction": ({ execute }) => {
      execute(deleteAll);
      execute({ type: 'compact', revision: keys.length + 2 });
    },
  };
  const cases = Object.keys(deletions).flatMap((cause) =>
    ['open', 'slow', 'started later', 'behind during a snapshot restore'].map(
      (watcher) => [watcher, cause] as const,
    ),
  );

  it.each(cases)('reach a watch that is %s, after %s', async (watcher, cause) => {
    const fixture = openStream();
    const { machine, execute, received } = fixture;
    for (const key of keys) execute({ ...put(key), lease: 1 });
    const revision = keys.length + 2;
    const native: StoreEvent[] = [];
    const watchNative = (): void => {
      const send = (reply: unknown) => native.push(...(reply as WatchReply).events) >= 0;
      machine.subscribe({ ...deleteAll, type: 'watch', revision, prevKv: true }, send, () => {});
    };
    const watch = () => fixture.watch({ ...allKeys, start_revision: revision, prev_kv: true });
    const isNativeOpen = watcher === 'open' || watcher === 'slow';
    if (watcher !== 'started later') watch();
    if (isNativeOpen) watchNative();
    fixture.slow(watcher === 'slow' || watcher === 'behind during a snapshot restore');
    deletions[cause]?.(fixture);
    expect(fixture.member.size()).toMatchObject({ revision, compacted: revision });
    if (watcher === 'behind during a snapshot restore') {
      const chunks: Buffer[] = [];
      for await (const chunk of machine.snapshot()) chunks.push(Buffer.from(chunk));
      await machine.restore(Readable.from(chunks));
    }
    await turn();
    if (watcher === 'started later') watch();
    if (!isNativeOpen) watchNative();
    fixture.slow(false);
    await fixture.settled();
    while (native.length === 0) await turn();
    const values = keys.map(() => 'v');
    expect(
      received.flatMap(({ events = [] }) => [...events]).map((event) => String(event.prev_kv?.value)),
    ).toEqual(values);
    expect(native.map((event) => String(event.prevKv?.value))).toEqual(values);
  });
});
