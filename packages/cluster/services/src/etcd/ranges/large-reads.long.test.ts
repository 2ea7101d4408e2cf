import { setImmediate as turn } from 'node:timers/promises';
import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { StateMachine } from '../../state/application.js';
import { createStateMachine as machineFor } from '../../state/machine.js';
import type { KeyValue } from '../../store/commands.js';
import type { CommandV2, OperationV2, ResultV2 } from '../../store/commands-v2.js';
import { storeV2 } from '../../store/state-machine.js';
import { schedule } from '../../util/time-slices.js';
import { Dispatcher } from '../dispatcher.js';
import { kvHandlers, toRange } from '../kv.js';
import { leaseHandlers } from '../leases.js';
import { maintenanceHandlers } from '../maintenance.js';
import { EtcdMember, type MemberContext } from '../member.js';
import { Call } from '../wire/call.js';
import { asEtcdError, type EtcdError } from '../wire/errors.js';
import { portLimits } from '../wire/limits.js';
import { grpcMethods, type Method } from '../wire/methods.js';
import { decodeMessage, encodeInChunks, encodeMessage } from '../wire/protobuf.js';
import { ConnectionBudget, ResponseBudget } from '../wire/response-budget.js';
import type { Incoming } from '../wire/schema.js';
import { RangeBudget } from './range-budget.js';

const mebibyte = 1024 * 1024;
const keyAt = (i: number) => Buffer.from(`k${String(i).padStart(5, '0')}`);
const all = { key: Buffer.of(0), range_end: Buffer.of(0) };
const context = { index: 1, session: 1, isOpen: () => true };

/** A member without a log or sockets. Its clients read responses unless they are started as stalled. */
function createMember(maxBytes?: number) {
  const store = storeV2();
  const machine = machineFor(store as StateMachine);
  machine.isUpgraded = true;
  let index = 0;
  const service = {
    machine,
    quarantine: { isActive: false, onActive() {}, onEnded() {} },
    readBarrier: async () => {},
    status: () => ({
      member: 'a1',
      leader: 'a1',
      cluster: 'log',
      addresses: {},
      configuration: 1,
      ballot: 0,
    }),
    async send(entry: Uint8Array) {
      index += 1;
      machine.apply(index, entry);
      return machine.outcomeOf(index, entry);
    },
  };
  const budget = new RangeBudget(() => member.state(), maxBytes);
  const member: EtcdMember = new EtcdMember({ service, budget } as unknown as MemberContext);
  onTestFinished(() => member.close());
  const handlers = { ...kvHandlers(member), ...leaseHandlers(member), ...maintenanceHandlers(member) };
  const start = (
    name: keyof typeof handlers,
    request: object,
    isStalled = false,
    responses?: ConnectionBudget,
  ) => {
    const method = [...grpcMethods.values()].find((candidate) => candidate.name === name) as Method;
    const chunks: Uint8Array[] = [];
    let failure: EtcdError | undefined;
    const responder = {
      unreadBytes: 0,
      encode: (message: object) => encodeInChunks(method.response, message, () => Buffer.of()),
      write(bytes: Uint8Array) {
        chunks.push(bytes);
        if (isStalled) responder.unreadBytes += bytes.length;
      },
      finish: (error: EtcdError | undefined) => (failure = error),
    };
    const call = new Call(responder, false, responses && { responses });
    onTestFinished(() => call.onClose());
    const handler = handlers[name] as (request: object, call: Call) => Promise<object>;
    const response = async (): Promise<ReturnType<typeof JSON.parse>> => {
      const decoded = decodeMessage(method.request, Buffer.from(encodeMessage(method.request, request)));
      const result = await handler(decoded, call).catch((error: unknown) => call.fail(error));
      if (failure !== undefined || result === undefined)
        return { error: failure?.message, code: failure?.code };
      const bytes = call.hasEnded
        ? Buffer.concat(chunks)
        : Buffer.from(encodeMessage(method.response, result));
      call.end();
      return decodeMessage(method.response, bytes, Infinity);
    };
    const resume = (): void => {
      [isStalled, responder.unreadBytes] = [false, 0];
      call.onDrain();
    };
    return { call, chunks, resume, response: response() };
  };
  const apply = (command: CommandV2) => store.apply(command, context);
  const fill = (count: number, valueBytes: number, byte = 0): void => {
    for (let i = 0; i < count; i += 1)
      apply({ type: 'put', key: keyAt(i), value: Buffer.alloc(valueBytes, byte) });
  };
  const compact = () => apply({ type: 'compact', revision: member.state().revision });
  return { service, member, start, apply, fill, compact, pins: () => member.state().history.pins.size };
}

async function until(condition: () => boolean): Promise<void> {
  while (!condition()) await turn();
}

describe('the results of large reads', () => {
  const keyCount = 2600;
  const wideRange = fc
    .tuple(fc.nat(600), fc.nat(600))
    .map(([low, high]) => ({ key: keyAt(low), range_end: keyAt(keyCount - high) }));
  const range = fc
    .record({
      keyRange: fc.oneof(
        { arbitrary: wideRange, weight: 4 },
        { arbitrary: fc.nat(20).map((i) => ({ key: keyAt(1000 + i) })), weight: 1 },
      ),
      sort_target: fc.constantFrom('KEY', 'KEY', 'VERSION', 'CREATE', 'MOD', 'VALUE'),
      sort_order: fc.constantFrom('ASCEND', 'DESCEND'),
      limit: fc.constantFrom(0, 0, 3, 1001),
      revision: fc.constantFrom(0, 0, 900, 4500),
      min_mod_revision: fc.constantFrom(0, 0, 2000),
      keys_only: fc.boolean(),
      count_only: fc.constantFrom(false, false, false, true),
    })
    .map(({ keyRange, ...options }) => ({ request_range: { ...keyRange, ...options } }));
  const put = fc.record({ key: fc.nat(20).map((i) => keyAt(1000 + i)), prev_kv: fc.boolean() });
  const deletion = fc
    .tuple(fc.integer({ min: 1021, max: 1500 }), fc.nat(1200), fc.boolean())
    .map(([from, count, prev_kv]) => ({ key: keyAt(from), range_end: keyAt(from + count), prev_kv }));
  const write = fc.oneof(fc.record({ request_put: put }), fc.record({ request_delete_range: deletion }));
  const flat = fc.array(fc.oneof(range, write), { minLength: 1, maxLength: 3 });
  const nested = flat.map((success) => [{ request_txn: { success } }]);
  const readAllKeys = [{ request_range: all }];
  const transaction = fc.oneof(
    fc.array(range, { minLength: 1, maxLength: 3 }).map((ranges) => [...ranges, ...readAllKeys]),
    fc.tuple(flat, fc.oneof(flat, nested)).map((parts) => [...parts.flat(), ...readAllKeys]),
  );

  function commandOf(op: Incoming<'RequestOp'>): OperationV2 {
    const {
      request_put: putRequest,
      request_delete_range: deleteRequest,
      request_range: rangeRequest,
      request_txn: txn,
    } = op;
    if (putRequest)
      return { type: 'put', key: putRequest.key, value: putRequest.value, prevKv: putRequest.prev_kv };
    if (deleteRequest)
      return {
        type: 'delete',
        key: deleteRequest.key,
        rangeEnd: deleteRequest.range_end,
        prevKv: deleteRequest.prev_kv,
      };
    return rangeRequest
      ? toRange(rangeRequest)
      : { type: 'txn', compare: [], success: txn?.success.map(commandOf) ?? [] };
  }

  const textOf = (kv: KeyValue) =>
    `${String(kv.key)}=${String(kv.value)} ${kv.createRevision} ${kv.modRevision} ${kv.version}`;
  const wireText = ({ create_revision, mod_revision, ...kv }: Incoming<'KeyValue'>) =>
    textOf({ ...kv, createRevision: create_revision, modRevision: mod_revision, lease: 0 });

  function expectedFrom(result: ResultV2): unknown {
    if (result.type === 'txn') return result.responses.map(expectedFrom);
    if (result.type === 'range')
      return [result.revision, result.kvs.map(textOf).join(), result.count, result.more];
    if (result.type === 'delete')
      return [result.revision, (result.prevKvs ?? []).map(textOf).join(), result.deleted];
    return result.type === 'put' && [result.revision, result.prevKv && textOf(result.prevKv)];
  }

  function actualFrom(op: Partial<Incoming<'ResponseOp'>>): unknown {
    const {
      response_txn: txn,
      response_range: read,
      response_delete_range: deleted,
      response_put: written,
    } = op;
    if (txn) return txn.responses.map(actualFrom);
    if (read) return [read.header?.revision, read.kvs.map(wireText).join(), read.count, read.more];
    if (deleted) return [deleted.header?.revision, deleted.prev_kvs.map(wireText).join(), deleted.deleted];
    return [written?.header?.revision, written?.prev_kv && wireText(written.prev_kv)];
  }

  /** The nth change of a fixed history, in which keys are created, overwritten and deleted out of order. */
  const change = (n: number): CommandV2 =>
    n % 5 === 4
      ? { type: 'delete', key: keyAt((n * 31) % keyCount) }
      : { type: 'put', key: keyAt((n * 7919) % (keyCount - 1)), value: Buffer.from(String(n % 97)) };

  it('equal those of the state machine, although the store is changed and compacted between all steps', async () => {
    let interleaved = 0;
    const property = fc.property(transaction, async (success) => {
      const [fixture, reference] = [createMember(), storeV2()];
      for (let n = 0; n < 6000; n += 1) {
        fixture.apply(change(n));
        reference.apply(change(n), context);
      }
      const request = decodeMessage(
        'RequestOp',
        Buffer.from(encodeMessage('RequestOp', { request_txn: { success } })),
      );
      let expected: unknown;
      try {
        expected = expectedFrom(reference.apply(commandOf(request) as CommandV2, context));
      } catch (error) {
        expected = asEtcdError(error).message;
      }
      const { call, response } = fixture.start('Txn', { success });
      const interfere = (): void => {
        // A write is applied in the same turn in which its reader is created.
        if (fixture.pins() > 0) {
          for (let n = 0; n < 20; n += 1) fixture.apply(change(interleaved++));
          fixture.apply({ type: 'put', key: keyAt(0), value: Buffer.of() });
          fixture.compact();
        }
        if (!call.hasEnded) schedule(interfere);
      };
      interfere();
      const actual = await response;
      expect(actual.error ?? actualFrom({ response_txn: actual })).toEqual(expected);
      expect(fixture.pins()).toBe(0);
    });
    await fc.assert(property, { numRuns: 12, endOnFailure: true });
    expect(interleaved).toBeGreaterThan(1000);
  });

  it('include the previous values of a delete, which the log does not carry', async () => {
    const fixture = createMember(4 * mebibyte);
    fixture.fill(20, mebibyte, 7);
    const { call, response, resume } = fixture.start('DeleteRange', { ...all, prev_kv: true }, true);
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
    onTestFinished(() => void vi.useRealTimers());
    await until(() => call.stalledSince !== undefined);
    fixture.fill(1, 1);
    fixture.compact();
    fixture.fill(3, mebibyte, 8);
    vi.advanceTimersByTime(1000);
    resume();
    const { deleted, prev_kvs: previous } = await response;
    expect([deleted, previous.length]).toEqual([20, 20]);
    expect(previous.every(({ value }: KeyValue) => Buffer.alloc(mebibyte, 7).equals(value))).toBe(true);
  });

  it('include long lists of leases and of their keys, in order', async () => {
    const fixture = createMember();
    const ids = Array.from({ length: 1500 }, (_, i) => String(1 + ((i * 7) % 1500)));
    for (const id of ids) fixture.apply({ type: 'grant', id, ttl: 1000 * Number(id) });
    const keysOfLease = ids.map((id) => keyAt(Number(id)));
    for (const key of keysOfLease) fixture.apply({ type: 'put', key, value: Buffer.of(), lease: '7' });
    fixture.service.machine.timeToLive = () => undefined;
    const { leases } = await fixture.start('LeaseLeases', {}).response;
    expect(leases.map(({ ID }: { ID: string }) => ID)).toEqual(ids.toSorted((a, b) => Number(a) - Number(b)));
    const { keys: listed } = await fixture.start('LeaseTimeToLive', { ID: '7', keys: true }).response;
    expect(listed.map(String)).toEqual(keysOfLease.map(String).sort());
  });
});

describe('the memory budget for range reads', () => {
  /** A member whose budget fits two large responses of 3 MB each, with a manual clock. */
  function createConstrainedMember() {
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] });
    onTestFinished(() => void vi.useRealTimers());
    const fixture = createMember(5 * mebibyte);
    fixture.fill(3000, 1000);
    const stall = async (responses?: ConnectionBudget) => {
      const started = fixture.start('Range', all, true, responses);
      await until(() => started.call.stalledSince !== undefined);
      return started;
    };
    const settle = async () => {
      for (let turns = 0; turns < 20; turns += 1) await turn();
    };
    return { ...fixture, stall, settle };
  }

  const connection = () => new ConnectionBudget(new ResponseBudget(portLimits()));
  const rejection = (reason: string) => ({ code: 8, error: expect.stringMatching(`${reason}.*paginate`) });

  it('makes large reads wait, but not small ones, until a cancelled call releases its memory', async () => {
    const fixture = createConstrainedMember();
    const [first] = [await fixture.stall(), await fixture.stall()];
    expect(Buffer.concat(first.chunks).length).toBeLessThan(mebibyte / 2);
    const waiting = [
      fixture.start('Range', all),
      fixture.start('HashKV', {}),
      fixture.start('Txn', { success: [{ request_range: all }] }),
    ];
    for (const small of [{ key: keyAt(1) }, { ...all, limit: 500 }, { ...all, count_only: true }])
      expect((await fixture.start('Range', small).response).count).toBeGreaterThan(0);
    await fixture.settle();
    expect(waiting.map(({ call, chunks }) => call.hasEnded || chunks.length > 0)).toEqual([
      false,
      false,
      false,
    ]);
    first.call.onClose();
    expect(await Promise.all(waiting.map(({ response }) => response))).toMatchObject([
      { count: 3000 },
      { hash_revision: 3001 },
      { responses: [{ response_range: { count: 3000 } }] },
    ]);
    expect(fixture.pins()).toBe(1);
  });

  it('reclaims the memory of a client that has stopped reading, but only when another call needs it', async () => {
    const fixture = createConstrainedMember();
    const [first, second] = [await fixture.stall(), await fixture.stall()];
    vi.advanceTimersByTime(60_000);
    expect(first.call.hasEnded).toBe(false);
    const third = fixture.start('Range', all);
    await fixture.settle();
    vi.advanceTimersByTime(100);
    second.resume();
    expect(await first.response).toEqual(rejection('stopped reading'));
    for (const { response } of [second, third]) expect((await response).kvs).toHaveLength(3000);
  });

  it('rejects a write that has waited too long, with nothing written', async () => {
    const fixture = createConstrainedMember();
    const busy = [await fixture.stall(), await fixture.stall()];
    for (const { call } of busy) call.stalledSince = undefined;
    const { response } = fixture.start('DeleteRange', { ...all, prev_kv: true });
    await fixture.settle();
    vi.advanceTimersByTime(10_000);
    expect(await response).toEqual(rejection('too many large responses'));
    expect(fixture.member.size().keys).toBe(3000);
  });

  it('does not time out waiting calls while the queue makes progress', async () => {
    const fixture = createConstrainedMember();
    const busy = [await fixture.stall(), await fixture.stall()];
    for (const { call } of busy) call.stalledSince = undefined;
    const [next, last] = [fixture.start('Range', all, true), fixture.start('Range', all)];
    await fixture.settle();
    vi.advanceTimersByTime(9000);
    busy[0]?.call.onClose();
    vi.advanceTimersByTime(9000);
    next.resume();
    for (const { response } of [next, last]) expect((await response).kvs).toHaveLength(3000);
  });

  it('keeps the stalled responses and waiting calls of a client that is still reading, but not forever', async () => {
    const fixture = createConstrainedMember();
    const slow = connection();
    const [first] = [await fixture.stall(slow), await fixture.stall(connection())];
    const read = (seconds: number): void => {
      for (let second = 0; second < seconds; second += 1) {
        slow.progressedAt = performance.now();
        vi.advanceTimersByTime(1000);
      }
    };
    const next = fixture.start('Range', all, false, slow);
    await fixture.settle();
    read(30);
    expect([first.call.hasEnded, next.call.hasEnded]).toEqual([false, false]);
    read(31);
    expect(await first.response).toEqual(rejection('stopped reading'));
    expect((await next.response).kvs).toHaveLength(3000);
  });

  it('leaves room for other connections when one starts many reads', async () => {
    const fixture = createConstrainedMember();
    const greedy = connection();
    const reads = Array.from({ length: 5 }, () => fixture.start('Range', all, true, greedy));
    await until(() => reads[0]?.call.stalledSince !== undefined);
    expect((await fixture.start('Range', all, false, connection()).response).kvs).toHaveLength(3000);
    for (const { resume } of reads) resume();
    for (const { response } of reads) expect((await response).kvs).toHaveLength(3000);
  });

  it.each(['range memory', 'unread responses'])('times out a write that waits for %s', async (cause) => {
    const fixture = createConstrainedMember();
    const responses = connection();
    if (cause === 'unread responses') responses.addUnread(responses.maxUnreadBytes);
    else for (const { call } of [await fixture.stall(), await fixture.stall()]) call.stalledSince = undefined;
    vi.useRealTimers();
    Object.assign(fixture.member, { hasCaughtUp: true, timeouts: { requestMs: 10 } });
    const calls = new Dispatcher();
    calls.serve(fixture.member, 1000);
    const error = await new Promise<EtcdError | undefined>((finish) => {
      const responder = { unreadBytes: 0, encode: vi.fn<() => never>(), write() {}, finish };
      const method = grpcMethods.get('/etcdserverpb.KV/DeleteRange') as Method;
      calls.begin(method, new Call(responder, false, { responses })).onRequest({ ...all, prev_kv: true });
    });
    expect(error?.message).toBe('etcdserver: request timed out');
    responses.addUnread(-responses.unreadBytes);
    await fixture.settle();
    expect(fixture.member.size().keys).toBe(3000);
  });

  it('immediately rejects a request that can never fit', async () => {
    const fixture = createConstrainedMember();
    const success = Array.from({ length: 128 }, () => ({ request_range: { ...all, sort_target: 'MOD' } }));
    expect(await fixture.start('Txn', { success, failure: success }).response).toEqual(
      rejection('too many keys'),
    );
  });

  it('ends a read that pins too much compacted history, and then frees the history', async () => {
    const fixture = createConstrainedMember();
    const { call, response } = await fixture.stall();
    const overwrite = (): void => {
      fixture.fill(3000, 1000);
      fixture.compact();
      vi.advanceTimersByTime(100);
    };
    overwrite();
    expect(call.hasEnded).toBe(false);
    overwrite();
    expect(await response).toEqual(rejection('overwritten'));
    fixture.fill(1, 1);
    const { history } = fixture.member.state();
    await until(() => history.freed === history.start);
  });

  it.each([
    ['Range', all],
    ['Range', { ...all, sort_target: 'VALUE' }],
    ['Hash', {}],
  ] as const)('is released when %s is cancelled, and no further step runs', async (name, request) => {
    const fixture = createMember();
    fixture.fill(3000, 10);
    const { call, chunks, response } = fixture.start(name, request);
    const { slabs } = fixture.member.state();
    const cancel = (): void => {
      if (fixture.pins() === 0) return schedule(cancel);
      call.onClose();
      for (const i of slabs.buffers.keys()) slabs.buffers[i] = new Proxy(Buffer.of(), { get: read });
    };
    const read = vi.fn<() => undefined>();
    cancel();
    await response;
    await turn();
    expect([read.mock.calls.length, chunks.length, fixture.pins()]).toEqual([0, 0, 0]);
  });

  it.each([0, 4 * mebibyte + 0.5, '1g'])('cannot be %s', (value) => {
    expect(() => new RangeBudget(() => undefined, value as number)).toThrow(
      /maxRangeMemoryBytes.* from 4194304 to/,
    );
  });
});
