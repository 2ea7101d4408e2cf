import { lock, type Model, register, store } from '@synod/linearizable';
import type { StoreClient, StoredKeyValue } from '@synod/services';
import {
  type Call,
  type Caller,
  pickRandom,
  type Random,
  writeOnceRegister,
} from '@synod/trace/faults/internal';

/** The context in which a client calls a service on one key and records the calls. */
export interface Worker {
  readonly client: StoreClient;
  /** Connects another client. */
  readonly connect: () => Promise<StoreClient>;
  readonly caller: Caller;
  readonly random: Random;
  readonly key: string;
  /** The prefix of all keys in the current test round. */
  readonly keyPrefix: string;
  /**
   * Makes a call, and records its invocation and its response.
   *
   * @param f the name of the operation, as in a Jepsen history
   * @returns undefined if the call failed or its outcome is unknown
   */
  readonly call: <T>(
    f: string,
    invoke: () => Promise<T>,
    overrides?: Partial<Pick<Call<T>, 'key' | 'value' | 'toResponse'>>,
  ) => Promise<T | undefined>;
}

/** The workload of one service. */
interface ServiceWorkload {
  /** The sequential model that its history must be linearizable against. */
  readonly model: Model<never>;
  readonly keys: readonly [string, ...string[]];
  /** Performs one random operation. */
  readonly randomOperation: (worker: Worker) => Promise<unknown>;
  /**
   * Reads the final value.
   *
   * @returns undefined if the read failed
   */
  readonly read: (worker: Worker) => Promise<unknown>;
}

/** A counter whose `add` returns the new count, so a call that executes twice skips a number. */
const counter: Model<number> = {
  name: 'counter',
  init: 0,
  reads: (f) => f === 'read',
  step(count, f, _, answer) {
    const next = f === 'add' ? count + 1 : count;
    return answer === undefined || answer === next ? next : undefined;
  },
  answer: (count, f) => (f === 'add' ? count + 1 : count),
};

let valueCount = 0;
/** Returns a value that no other call writes. */
const uniqueValue = (): string => {
  valueCount += 1;
  return `v${valueCount}`;
};

/**
 * Writes a unique value.
 *
 * @returns undefined if the write failed or its outcome is unknown
 */
export function write({ client, call, keyPrefix, key }: Worker): Promise<unknown> {
  const value = uniqueValue();
  return call('put', () => client.put(keyPrefix + key, value), { value });
}

/** Converts a key-value pair to the format recorded in a history, with the value as a string. */
function toHistoryValue({ value, createRevision, modRevision, version }: StoredKeyValue): object {
  return { value: value.toString(), createRevision, modRevision, version };
}

/** Puts, gets, deletes, and transactions that change two keys atomically. */
const keyValues: ServiceWorkload = {
  model: store() as Model<never>,
  keys: ['s1', 's2', 's3'],
  async randomOperation(worker) {
    const { client, caller, call, random, keyPrefix, key } = worker;
    const roll = random();
    if (roll < 0.45) return keyValues.read(worker);
    if (roll < 0.7) return write(worker);
    if (roll < 0.75) return call('delete', () => client.delete(keyPrefix + key));
    const [value, otherKey] = [uniqueValue(), pickRandom(random, keyValues.keys)];
    const condition = { target: 'value', result: '=', value: caller.lastRead ?? '' } as const;
    const changedKeys = [...new Set([key, otherKey])];
    const invoke = () =>
      client.txn({
        compare: [{ key: keyPrefix + key, ...condition }],
        success: changedKeys.map((changedKey) => ({ type: 'put', key: keyPrefix + changedKey, value })),
        failure: [{ type: 'range', keys: keyPrefix + otherKey }],
      });
    return call('txn', invoke, {
      key: undefined,
      value: {
        compare: [{ key, ...condition }],
        success: changedKeys.map((changedKey) => ({ type: 'put', key: changedKey, value })),
        failure: [{ type: 'get', key: otherKey }],
      },
      toResponse: ({ revision, succeeded, responses }) => ({
        revision,
        succeeded,
        responses: responses.map((response) =>
          response.type === 'range' ? { kvs: response.kvs.map(toHistoryValue) } : {},
        ),
      }),
    });
  },
  async read({ client, caller, call, keyPrefix, key }) {
    const result = await call('get', () => client.range(keyPrefix + key), {
      toResponse: ({ revision, kvs }) => ({ revision, kvs: kvs.map(toHistoryValue) }),
    });
    for (const { value } of result?.kvs ?? []) caller.lastRead = value.toString();
    return result;
  },
};

/** Uses the version of a key as a counter, because each write increments it. */
const counters: ServiceWorkload = {
  model: counter as Model<never>,
  keys: ['c1', 'c2'],
  randomOperation: ({ client, call, keyPrefix, key }) =>
    call('add', () => client.put(keyPrefix + key, '+', { prevKv: true }), {
      toResponse: ({ prevKv }) => (prevKv?.version ?? 0) + 1,
    }),
  read: ({ client, call, keyPrefix, key }) =>
    call('read', async () => (await client.get(keyPrefix + key))?.version ?? 0),
};

/** Variables with get, set and compare-and-set. */
const variables: ServiceWorkload = {
  model: register() as Model<never>,
  keys: ['v1', 'v2'],
  async randomOperation(worker) {
    const { client, caller, call, random, keyPrefix, key } = worker;
    const variable = client.variable(keyPrefix + key);
    const roll = random();
    if (roll < 0.4) return variables.read(worker);
    const value = uniqueValue();
    if (roll < 0.6) return call('set', () => variable.set(value), { value, toResponse: () => null });
    const expected = caller.lastRead;
    return call('cas', () => variable.compareAndSet(expected, value), { value: [expected ?? null, value] });
  },
  async read({ client, caller, call, keyPrefix, key }) {
    const value = await call('read', async () => (await client.variable(keyPrefix + key).get()) ?? null);
    if (typeof value === 'string') caller.lastRead = value;
    return value;
  },
};

/** Write-once registers: one proposal per key wins, and all clients learn the winner. */
const writeOnceRegisters: ServiceWorkload = {
  model: writeOnceRegister as Model<never>,
  keys: Array.from({ length: 40 }, (_, i) => `n${i}`) as [string, ...string[]],
  randomOperation({ client, call, keyPrefix, key }) {
    const value = uniqueValue();
    return call('propose', () => client.variable(keyPrefix + key).propose(value), { value });
  },
  read: ({ client, call, keyPrefix, key }) =>
    call('read', async () => (await client.variable(keyPrefix + key).query()) ?? null),
};

/** Briefly held locks, and writes that only the holder may make. */
const locks: ServiceWorkload = {
  model: lock() as Model<never>,
  keys: ['l1'],
  async randomOperation({ client, connect, call, random, keyPrefix, key }) {
    // Occasionally the holder disconnects without releasing. The lock must become free when its lease expires.
    const disconnectingClient = random() < 0.05 ? await connect() : undefined;
    const heldLock = await call(
      'acquire',
      () =>
        (disconnectingClient ?? client).lock(keyPrefix + key, {
          ttl: 2000,
          signal: AbortSignal.timeout(10_000),
        }),
      { toResponse: ({ token }) => token },
    );
    if (heldLock === undefined) return disconnectingClient?.close();
    const { token: value } = heldLock;
    const success = [{ type: 'put', key: `${keyPrefix}${key}/held`, value: '' }] as const;
    for (let remaining = 3 * random(); remaining > 0; remaining -= 1)
      await call('holds', () => client.txn({ compare: [heldLock.held], success }), {
        value,
        toResponse: ({ succeeded }) => succeeded,
      });
    if (disconnectingClient !== undefined) await disconnectingClient.close();
    else await call('release', () => heldLock.release(), { value, toResponse: () => null });
    return heldLock;
  },
  read: (worker) => locks.randomOperation({ ...worker, random: () => 0.5 }),
};

export type ServiceName = 'store' | 'counter' | 'variables' | 'names' | 'locks';

export const services: Readonly<Record<ServiceName, ServiceWorkload>> = {
  store: keyValues,
  counter: counters,
  variables,
  names: writeOnceRegisters,
  locks,
};
