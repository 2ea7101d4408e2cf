import { setImmediate as turn } from 'node:timers/promises';
import * as fc from 'fast-check';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { EtcdMember, type MemberContext } from '../../src/etcd/member.js';
import { WatchStream } from '../../src/etcd/watch.js';
import { Call } from '../../src/etcd/wire/call.js';
import { decodeMessage } from '../../src/etcd/wire/protobuf.js';
import type { Incoming } from '../../src/etcd/wire/schema.js';
import { encodeData } from '../../src/protocol/data.js';
import { encodeEntry } from '../../src/protocol/entry.js';
import { encodeServiceRequest } from '../../src/protocol/messages.js';
import { handleRequest } from '../../src/server/request-handler.js';
import type { Service } from '../../src/server/service.js';
import type { State } from '../../src/store/state.js';
import { stateQuery, store } from '../../src/store/state-machine.js';
import { WatchSampler } from '../../src/store/watch/trace/sampler.js';
import { commandEntry } from '../applications.js';
import { memoryService } from '../memory-service.js';

interface WatchRecord {
  readonly watch: number;
  readonly protocol: string;
  readonly matched: readonly unknown[];
  readonly sent: readonly unknown[];
}

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());
});

const bytes = (text: string): Buffer => Buffer.from(text);
const put = (key: string): object => ({ type: 'put', key: bytes(key), value: bytes('secret') });
const putMany = (prefix: string): object => ({
  type: 'txn',
  success: Array.from({ length: 120 }, (_, i) => put(`${prefix}${i}`)),
});
const tick = (count = 1): void => void vi.advanceTimersByTime(250 * count);

/** A store without a log, with one client on each protocol. */
function tracedStore() {
  const { machine, service: base } = memoryService(store);
  const records: WatchRecord[] = [];
  const sampler = new WatchSampler(machine, {
    write: (_, fields) => void records.push(JSON.parse(`{${fields}}`) as WatchRecord),
    beforeClose() {},
  });
  const service: Service = { ...base, watchTracer: sampler };
  const responder = {
    unreadBytes: 0,
    // oxlint-disable-next-line require-yield
    *encode() {
      return new Uint8Array();
    },
    write() {},
    finish() {},
  };
  const call = new Call(responder, false);
  const stream = new WatchStream(new EtcdMember({ service } as MemberContext), call, 1000);
  const connection = new AbortController();
  const flow = { reserve: () => true, release() {}, canSend: () => responder.unreadBytes === 0 };
  const sendEtcd = (request: object): void => stream.onRequest(request as Incoming<'WatchRequest'>);
  const sendNative = (type: 'subscribe' | 'cancel', id: number, body: unknown = null): void =>
    handleRequest(
      service,
      encodeServiceRequest({ type, id, body: encodeData(body) }),
      () => {},
      connection.signal,
      flow,
    );
  machine.apply(1, encodeEntry({ type: 'open', ttl: 1000 }));
  let [sequence, lastId] = [0, 0];
  return {
    machine,
    records,
    state: () => machine.query(stateQuery) as State,
    watch(protocol: string, key: string, end = '', start = 0, filters: readonly string[] = []): void {
      lastId += 1;
      const keys = { key: bytes(key), rangeEnd: bytes(end) };
      if (protocol === 'native')
        return sendNative('subscribe', lastId, { type: 'watch', ...keys, revision: start });
      const options = {
        key: keys.key,
        range_end: keys.rangeEnd,
        start_revision: start,
        filters,
        watch_id: String(lastId),
      };
      sendEtcd({
        create_request: { ...decodeMessage('WatchCreate', Buffer.of()), ...options, progress_notify: true },
      });
    },
    cancel(id: number): void {
      sendEtcd({ cancel_request: { watch_id: String(id) } });
      sendNative('cancel', id);
    },
    execute(command: object): void {
      sequence += 1;
      machine.apply(sequence + 1, commandEntry(1, sequence, command, sequence - 1));
    },
    slow(isSlow: boolean): void {
      responder.unreadBytes = isSlow ? Infinity : 0;
      call.onDrain();
    },
    async settle(): Promise<void> {
      do await turn();
      while (stream.unsynced.size > 0);
      await turn();
    },
    async close(): Promise<void> {
      call.onClose();
      connection.abort();
      await turn();
    },
  };
}

type Fixture = ReturnType<typeof tracedStore>;

const action = (name: string, run: (fixture: Fixture) => unknown) => ({ run, toString: () => name });
const keyArbitrary = fc.constantFrom('a', 'a1', 'b', 'c');
const stepArbitrary = fc.oneof(
  { weight: 3, arbitrary: keyArbitrary.map((key) => action(`put ${key}`, (s) => s.execute(put(key)))) },
  keyArbitrary.map((key) => action(`many ${key}`, (s) => s.execute(putMany(key)))),
  keyArbitrary.map((key) =>
    action(`delete ${key}`, (s) => s.execute({ type: 'delete', key: bytes(key), rangeEnd: bytes('c') })),
  ),
  {
    weight: 3,
    arbitrary: fc
      .tuple(
        fc.constantFrom('etcd', 'native'),
        keyArbitrary,
        fc.constantFrom('', 'b1', '\0'),
        fc.nat(8),
        fc.subarray(['NOPUT', 'NODELETE']),
      )
      .map((args) => action(`watch ${JSON.stringify(args)}`, (s) => s.watch(...args))),
  },
  fc.nat(16).map((id) => action(`cancel ${id}`, (s) => s.cancel(id))),
  fc.boolean().map((isSlow) => action(`slow ${isSlow}`, (s) => s.slow(isSlow))),
  fc
    .nat(2)
    .map((back) =>
      action(`compact ${back}`, (s) => s.execute({ type: 'compact', revision: s.state().revision - back })),
    ),
  fc.constantFrom(1, 1, 20).map((count) => action(`tick ${count}`, () => tick(count))),
  { weight: 2, arbitrary: fc.constant(action('turn', () => turn())) },
  fc.boolean().map((isAhead) =>
    action(`install ${isAhead}`, async (s) => {
      // A snapshot that is ahead has a revision that this member's watches were never notified of.
      const other = memoryService(store).machine;
      const index = s.machine.index ?? 0;
      await other.restore(s.machine.snapshot() as never, index);
      if (isAhead) {
        other.apply(index + 1e6, encodeEntry({ type: 'open', ttl: 1000 }));
        other.apply(index + 1e6 + 1, commandEntry(index + 1e6, 1, put('a'), 0));
      }
      const restored = s.machine.restore(other.snapshot() as never, index);
      tick();
      await restored;
    }),
  ),
);

it('records the same matched and sent events for a correct store, whatever happens to its watches', async () => {
  const protocols = new Set<string>();
  await fc.assert(
    fc.property(
      fc.constantFrom(0, 10),
      fc.array(stepArbitrary, { minLength: 20, maxLength: 50 }),
      async (idle, steps) => {
        const fixture = tracedStore();
        // With ten range watchers, the registry delivers large revisions asynchronously.
        for (let count = 0; count < idle; count += 1)
          fixture.machine.subscribe(
            { type: 'watch', key: bytes('y'), rangeEnd: bytes('z') },
            () => true,
            () => {},
          );
        for (const { run } of steps) {
          const result = run(fixture);
          if (result instanceof Promise) await result;
        }
        await fixture.close();
        tick();
        for (const { protocol, matched, sent } of fixture.records) {
          expect(sent).toEqual(matched);
          protocols.add(protocol);
        }
        expect(fixture.state().history.pins.size).toBe(0);
        expect(vi.getTimerCount()).toBe(0);
      },
    ),
    { seed: 1, numRuns: 100 },
  );
  expect(protocols.size).toBe(2);
});

describe.each(['etcd', 'native'])('a lone %s watch', (protocol) => {
  it('is covered from its start revision, through compactions and many turns', async () => {
    const fixture = tracedStore();
    fixture.execute(put('a'));
    fixture.watch(protocol, 'a', 'b', 2);
    await fixture.settle();
    fixture.execute(putMany('a'));
    for (const key of ['a', 'b', 'a']) {
      await fixture.settle();
      tick(19);
      fixture.execute(put(key));
      fixture.execute(put('b'));
      fixture.execute({ type: 'compact', revision: fixture.state().revision });
    }
    await fixture.settle();
    await fixture.close();
    expect(fixture.records.flatMap(({ sent }) => sent)).toEqual([2, [3, 120], 4, 8]);
    expect(Object.keys(fixture.records[0] ?? {}).join(' ')).toBe(
      'watch protocol start from through matched sent',
    );
  });

  it.each(['the next interval', 'its end'])('reveals a skipped last event at %s', async (when) => {
    const fixture = tracedStore();
    const subscribe = fixture.machine.subscribe.bind(fixture.machine);
    fixture.machine.subscribe = (query, send, end) =>
      subscribe(query, (reply) => (reply as { revision: number }).revision === 3 || send(reply), end);
    fixture.watch(protocol, 'a');
    await fixture.settle();
    for (const key of ['a', 'a']) fixture.execute(put(key));
    await fixture.settle();
    if (when === 'its end') await fixture.close();
    else tick();
    expect(fixture.records).toMatchObject([{ protocol, from: 2, through: 3, matched: [2, 3], sent: [2] }]);
  });
});

describe('with many watches', () => {
  function crowdedStore(): Fixture {
    const fixture = tracedStore();
    for (let count = 0; count < 40; count += 1) fixture.watch('etcd', 'a', 'b');
    return fixture;
  }

  it('each gets a turn, and a new one is covered at once', async () => {
    const fixture = crowdedStore();
    for (let turns = 0; turns < 5; turns += 1) {
      tick();
      fixture.execute(put('a'));
      await fixture.settle();
      tick(19);
    }
    expect(new Set(fixture.records.map(({ watch }) => watch)).size).toBe(40);
    expect(fixture.records.length).toBeLessThanOrEqual(5 * 16);
    fixture.watch('etcd', 'a', '', 2);
    await fixture.settle();
    fixture.cancel(41);
    await turn();
    expect(fixture.records.at(-1)).toMatchObject({ watch: 41, sent: [2, 3, 4, 5, 6] });
  });

  it('the work of an interval is limited, and compacted history is released', async () => {
    const fixture = crowdedStore();
    tick();
    fixture.slow(true);
    for (let count = 0; count < 150; count += 1) fixture.execute(putMany('a'));
    const examine = vi.spyOn(Buffer.prototype, 'compare');
    fixture.execute({ type: 'compact', revision: fixture.state().revision });
    tick();
    // Each change is compared with both ends of the range.
    expect(examine.mock.calls.length).toBe(2 * 16_384);
    expect(fixture.state().history.pins.size).toBe(0);
    await fixture.close();
  });
});
