// The lock client under the schedules of its requests, on a store that has only what a lock uses.
import { EventEmitter, once } from 'node:events';
import { assertSchedules, type Scenario, type ScenarioContext } from '@synod/schedules';
import { expect, it } from 'vitest';
import { ServiceError } from '../src/protocol/errors.js';
import { lock } from '../src/store/client/acquire-lock.js';
import type { LockStore } from '../src/store/client/held-lock.js';

interface Fault {
  /** Delays replies separately from requests, and loses one. */
  readonly lossy?: boolean;
  /** A bug in the store: a watch misses a deletion that precedes it. */
  readonly lateWatch?: boolean;
}

function createStore(
  { pause, choose }: ScenarioContext,
  { lossy = false, lateWatch = false }: Fault,
): LockStore {
  const keys = new Map<number, { key: Uint8Array; createRevision: number }>();
  const deletions = new EventEmitter();
  let revision = 0;
  let leases = 0;
  let mayLose = lossy;
  const request = async <Reply>(label: string, apply: () => Reply): Promise<Reply> => {
    await pause(label);
    const reply = apply();
    if (lossy) await pause(`reply to ${label}`);
    return reply;
  };
  const enqueue = (id: number, key: Uint8Array): object => {
    const existing = keys.get(id);
    if (existing !== undefined) return { succeeded: false, responses: [{ type: 'range', kvs: [existing] }] };
    keys.set(id, { key, createRevision: ++revision });
    if (!mayLose || choose([true, false])) return { succeeded: true, revision };
    mayLose = false;
    throw new ServiceError('outcome-unknown', 'the reply was lost');
  };
  const createLease = (id: number): object => ({
    id,
    ended: new AbortController().signal,
    // The other transaction rewrites only the key's informational value.
    txn: async ({ compare: [{ key, value }] }: { compare: [{ key: Uint8Array; value: number }] }) =>
      value === 0 && request(`enqueue ${id}`, () => enqueue(id, key)),
    revoke: () => request(`revoke ${id}`, () => keys.delete(id) && deletions.emit(String(id))),
  });
  const store = {
    lease: async () => createLease(++leases),
    range: () => request('range', () => ({ kvs: [...keys.values()], revision })),
    async *watch(key: Uint8Array, { signal }: { signal: AbortSignal }) {
      const id = Number(Buffer.from(key).toString().split('/').at(-1));
      if (keys.has(id) || lateWatch) await once(deletions, String(id), { signal });
      await pause(`watch ${id}`);
      yield { events: [{ type: 'delete' }] };
    },
  };
  return store as unknown as LockStore;
}

/** Client b waits for at most 100 ms. */
function contenders(names: string, fault: Fault = {}): Scenario {
  return (context) => {
    const { spawn, pause, log } = context;
    const store = createStore(context, fault);
    for (const job of names) {
      spawn(job, async () => {
        log('Submit', { job });
        try {
          const held = await lock(store, 'x', { holder: job, wait: job === 'b' ? 100 : undefined });
          log('Start', { job });
          await pause(`work of ${job}`);
          log('Finish', { job });
          await held.release();
        } catch (error) {
          if (job !== 'b' || (error as ServiceError).code !== 'lock-held') throw error;
          for (const action of ['Cancel', 'Reject']) log(action, { job });
        }
      });
    }
  };
}

const options = { idle: false, maxOverlaps: 0 };
const sample = { ...options, seed: 1, maxSchedules: 500 };

it('gives the lock to one client at a time, and leaves none waiting', async () => {
  const { coverage } = await assertSchedules('Limiter', contenders('ab'), options);
  expect(coverage.missedActions).toEqual(['SetLimit', 'Abort', 'Idle']);
  await assertSchedules('Limiter', contenders('abc', { lossy: true }), sample);
});

it('would hang if a watch missed a deletion', async () => {
  const scenario = contenders('abc', { lossy: true, lateWatch: true });
  await expect(assertSchedules('Limiter', scenario, sample)).rejects.toThrow('hang: task');
});
