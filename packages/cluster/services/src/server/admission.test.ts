import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { commandEntry } from '../../test/applications.js';
import { createReopeningSession, openSession } from '../client/session.js';
import { encodeEntry } from '../protocol/entry.js';
import { decodeResult, type Outcome } from '../protocol/results.js';
import type { StateMachine } from '../state/application.js';
import { createStateMachine } from '../state/machine.js';
import { overheadBytes, quotaPolicyOf } from '../state/quota.js';
import type { StoreSize } from '../store/commands.js';
import type { State } from '../store/state.js';
import { stateQuery, store } from '../store/state-machine.js';
import { sessionHeapLimit, withAdmission } from './admission.js';
import type { Service } from './service.js';

const put = (key: string, bytes = 0) => ({ type: 'put', key: Buffer.from(key), value: Buffer.alloc(bytes) });
const grant = (id: number) => ({ type: 'grant', id: String(id), ttl: 1000 });
const times = <T>(length: number, make: (i: number) => T) => Array.from({ length }, (_, i) => make(i));

/** A member whose log applies entries in a later turn, so that requests are pipelined. Session 2 is open. */
function member(quota: number, maxHeapBytes = Infinity) {
  const application = store() as StateMachine;
  const machine = createStateMachine(application, { stopOnError: true });
  const logged: Uint8Array[] = [];
  const apply = (entry: Uint8Array): Outcome => {
    logged.push(entry);
    const index = (machine.index ?? 0) + 1;
    machine.apply(index, entry);
    return machine.outcomeOf(index, entry);
  };
  const hooks = { onBarrier: () => {} };
  const base = {
    machine,
    send: (entry: Uint8Array) => nextTurn().then(() => apply(entry)),
    readBarrier: () => nextTurn().then(() => hooks.onBarrier()),
  };
  const { send } = withAdmission(base as unknown as Service, quotaPolicyOf(application), { maxHeapBytes });
  apply(encodeEntry({ type: 'upgrade' }));
  apply(encodeEntry({ type: 'open', ttl: 1000 }));
  apply(commandEntry(2, 1, { type: 'quota', bytes: quota }));
  let sequence = 1;
  const next = (command: object) => commandEntry(2, ++sequence, command, sequence - 1);
  const run = async (command: object) => codeOf(await send(next(command)));
  const connect = () => {
    const connection = {};
    return (entry: Uint8Array) => send(entry, connection);
  };
  return {
    machine,
    apply,
    send,
    next,
    run,
    connect,
    hooks,
    logged,
    size: () => machine.query({ type: 'status' }) as StoreSize,
  };
}

function codeOf(outcome: Outcome): string {
  if (outcome.type !== 'answered') return outcome.type;
  try {
    decodeResult(outcome.answer);
    return 'ok';
  } catch (error) {
    return (error as { readonly code: string }).code;
  }
}

test('pipelined grants and puts stop exactly at the quota, and everything that frees space still runs', async () => {
  const { run, size } = member(10 * overheadBytes.detachedLease + 1000);
  const grants = await Promise.all(times(30, (i) => run(grant(i + 1))));
  expect(grants).toEqual(times(30, (i) => (i < 10 ? 'ok' : 'no-space')));
  const puts = await Promise.all(times(6, (i) => run(put(String(i), 49))));
  expect(puts).toEqual(times(6, (i) => (i < 4 ? 'ok' : 'no-space')));
  expect(size()).toMatchObject({ bytes: 1000, sessionBytes: 10 * overheadBytes.detachedLease });
  const steps = [
    [grant(1), 'lease-exists'],
    [put('0', 49), 'ok'],
    [{ type: 'renew', id: '1' }, 'ok'],
    [{ type: 'compact', revision: 3 }, 'ok'],
    [{ type: 'quota', bytes: -1 }, 'bad-request'],
    [put('new'), 'no-space'],
    [{ type: 'delete', key: Buffer.from('0'), prevKv: true }, 'ok'],
    [put('new'), 'ok'],
    [{ type: 'revoke', id: '1' }, 'ok'],
    [grant(50), 'ok'],
    [grant(51), 'no-space'],
    [{ type: 'quota', bytes: 1e6 }, 'ok'],
    [grant(51), 'ok'],
  ] as const;
  expect(await Promise.all(steps.map(([command]) => run(command)))).toEqual(steps.map(([, code]) => code));
});

test('a retry gets the result of the first attempt, whether that was executed or refused', async () => {
  const { send, apply, size } = member(overheadBytes.detachedLease);
  const [granted, refused] = [commandEntry(2, 2, grant(1)), commandEntry(2, 3, grant(2))];
  const attempts = async () => [codeOf(await send(granted)), codeOf(await send(refused))];
  expect([await attempts(), await attempts()]).toEqual(times(2, () => ['ok', 'no-space']));
  apply(commandEntry(2, 4, { type: 'quota', bytes: 1e9 }));
  expect(await attempts()).toEqual(['ok', 'no-space']);
  expect(size().sessionBytes).toBe(overheadBytes.detachedLease);
});

test('a lagging member catches up before it refuses, and refuses nothing if it cannot', async () => {
  const { send, apply, hooks } = member(0);
  hooks.onBarrier = () => {
    throw new Error('no leader');
  };
  expect(codeOf(await send(commandEntry(2, 2, grant(1))))).toBe('not-executed');
  hooks.onBarrier = () => void apply(commandEntry(2, 2, { type: 'quota', bytes: 1e6 }));
  expect(codeOf(await send(commandEntry(2, 3, grant(1))))).toBe('ok');
});

test('leaked native leases fill the store, and their client and a new one can still free space', async () => {
  const { connect, machine, run } = member(20 * overheadBytes.session);
  const [leaking, operator] = [connect(), connect()];
  const options = { ttl: 86_400_000, timeout: 60_000 };
  const leases = await Promise.allSettled(times(100, () => openSession(leaking, options)));
  const opened = leases.flatMap((lease) => (lease.status === 'fulfilled' ? [lease.value] : []));
  // Sixteen sessions are free, and one of them was open.
  expect([opened.length, machine.sessions.size]).toEqual([35, 36]);
  expect(leases.at(-1)).toMatchObject({ reason: { code: 'no-space' } });
  for (const send of [leaking, operator]) {
    const session = createReopeningSession(send, options);
    const current = await session.current();
    await expect(current.execute(put('a'))).rejects.toThrow('database space exceeded');
    await current.execute({ type: 'delete', key: Buffer.from('a') });
    await session.close();
  }
  await Promise.all(opened.map((lease) => lease.close()));
  expect(await run(put('a'))).toBe('ok');
});

test('a full store opens only a few sessions for a connection, and only short ones once it has many', async () => {
  const { connect, apply, send } = member(0);
  const open = (ttl: number) => encodeEntry({ type: 'open', ttl });
  const client = connect();
  const outcomes = await Promise.all(times(6, async () => codeOf(await client(open(1e9)))));
  expect(outcomes).toEqual(times(6, (i) => (i < 4 ? 'open' : 'no-space')));
  for (let i = 0; i < 1024; i += 1) apply(open(1e9));
  expect([codeOf(await connect()(open(1e9))), codeOf(await connect()(open(10_000)))]).toEqual([
    'no-space',
    'open',
  ]);
  // The member's own sessions have no connection.
  expect(await send(open(1e9))).toEqual({ type: 'open', session: expect.any(Number) });
});

test('results that other sessions leave unacknowledged count, also after a restore, until they end', async () => {
  const { run, send, apply, machine, size } = member(4_000_000);
  await run(put('large', 1_000_000));
  const read = { type: 'txn', success: [{ type: 'range', key: Buffer.from('large') }] };
  const sessions = times(
    30,
    () => (apply(encodeEntry({ type: 'open', ttl: 1 })) as { session: number }).session,
  );
  const reads = await Promise.all(sessions.map(async (id) => codeOf(await send(commandEntry(id, 1, read)))));
  expect(reads).toEqual(times(30, (i) => (i < 19 ? 'ok' : 'no-space')));
  expect(await run(put('other', 1_000_000))).toBe('no-space');
  const restored = createStateMachine(store() as StateMachine);
  await restored.restore(machine.snapshot() as AsyncIterable<Uint8Array>);
  expect(restored.query({ type: 'status' })).toEqual(size());
  for (const session of sessions) apply(encodeEntry({ type: 'close', session }));
  expect(await run(put('other', 1_000_000))).toBe('ok');
  expect(machine.cached.count).toBe(1);
});

test('the heap limits leases whatever the quota, but not keys', async () => {
  const { run } = member(1e12, 100 * overheadBytes.detachedLease);
  const granted = (await Promise.all(times(200, (i) => run(grant(i + 1))))).filter((code) => code === 'ok');
  expect(granted.length).toBe(99);
  expect(await run(put('a', 1e6))).toBe('ok');
  expect(sessionHeapLimit(2 ** 40) / overheadBytes.session).toBeLessThan(2 ** 23);
});

test('puts are refused before the slabs or the key set of a lease can overflow', async () => {
  const { run, machine } = member(1e12);
  await run(put('a'));
  const state = machine.query(stateQuery) as State;
  Object.defineProperty(state.live, 'size', { value: 8_000_000, writable: true });
  state.keysByLease.set(2, { size: 8_000_000 } as Set<string>);
  expect([await run({ ...put('b'), lease: 2 }), await run(put('b'))]).toEqual(['no-space', 'ok']);
  state.slabs.slabs.length = 2 ** 20 - 1;
  expect([await run(put('c')), await run({ type: 'delete', key: Buffer.from('a') })]).toEqual([
    'no-space',
    'ok',
  ]);
});

test('an oversized command is refused without reaching the log, and the session continues', async () => {
  const { run, send, next, logged } = member(1e9);
  const limit = 1.5 * 1024 ** 2;
  const oversized = [
    [put('k', limit), 'too-large'],
    [{ type: 'delete', key: Buffer.alloc(limit + 1) }, 'too-large'],
    [{ type: 'txn', compare: [], success: [put('a', limit / 2), put('b', limit / 2)] }, 'too-large'],
    [{ type: 'txn', compare: [], success: times(200, (i) => put(`${i}`, 10_000)) }, 'too-many-operations'],
  ] as const;
  const codes = await Promise.all([...oversized.map(([command]) => run(command)), run(put('k'))]);
  expect(codes).toEqual([...oversized.map(([, code]) => code), 'ok']);
  const retried = next(put('k', limit));
  expect([codeOf(await send(retried)), codeOf(await send(retried))]).toEqual(['too-large', 'too-large']);
  expect(Math.max(...logged.map(({ length }) => length))).toBeLessThan(100);

  expect(await run(put('k', limit - 1))).toBe('ok');
  const raise = { type: 'note', name: 'setting maxRequestBytes', text: String(2 * limit) };
  expect(await Promise.all([run(raise), run(put('k', limit))])).toEqual(['ok', 'ok']);
});
