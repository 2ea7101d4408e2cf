import { lock, type Model, register, store } from '@synod/linearizable';
import type { StoreClient, Stored } from '@synod/services';
import type { Call, Caller } from './call-history.js';
import { type Chance, oneOf } from './cluster-faults.js';

/** One that calls a service about a key, and writes down what it calls. */
export interface Worker {
  readonly client: StoreClient;
  /** Connects another client. */
  readonly connect: () => Promise<StoreClient>;
  readonly caller: Caller;
  readonly chance: Chance;
  readonly key: string;
  /** Begins the names of all keys of the round. */
  readonly round: string;
  /** Makes a call, and notes it with its return. @returns undefined if it failed, or if nobody knows */
  readonly call: <T>(
    f: string,
    work: () => Promise<T>,
    more?: Partial<Pick<Call<T>, 'key' | 'value' | 'answer'>>,
  ) => Promise<T | undefined>;
}

/** A service under load. */
interface ServiceWork {
  /** The object that it must look like from outside. */
  readonly model: Model<never>;
  readonly keys: readonly [string, ...string[]];
  /** Calls one operation, chosen by chance. */
  readonly act: (worker: Worker) => Promise<unknown>;
  /** Reads what is there in the end. @returns undefined if that failed */
  readonly last: (worker: Worker) => Promise<unknown>;
}

/** A counter: `add` answers with the new count. So a call that counts twice leaves a number out. */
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

/** A value that is decided once: `propose` answers with it, whoever has proposed it. */
const decided: Model = {
  name: 'decided value',
  init: null,
  reads: (f) => f === 'read',
  step(value, f, proposed, answer) {
    const next = f === 'propose' ? (value ?? proposed) : value;
    return answer === undefined || answer === next ? next : undefined;
  },
  answer: (value, f, proposed) => (f === 'propose' ? (value ?? proposed) : value),
};

let values = 0;
/** A value that no other call writes. */
const fresh = (): string => {
  values += 1;
  return `v${values}`;
};

/** Writes a value of its own. @returns undefined if that failed, or if nobody knows */
export function write({ client, call, round, key }: Worker): Promise<unknown> {
  const value = fresh();
  return call('put', () => client.put(round + key, value), { value });
}

/** A key as a history has it, with its value as text. */
function plain({ value, createRevision, modRevision, version }: Stored): object {
  return { value: value.toString(), createRevision, modRevision, version };
}

/** Keys that are written, read and deleted, and two that change at once. */
const keyValues: ServiceWork = {
  model: store() as Model<never>,
  keys: ['s1', 's2', 's3'],
  async act(worker) {
    const { client, caller, call, chance, round, key } = worker;
    const what = chance();
    if (what < 0.45) return keyValues.last(worker);
    if (what < 0.7) return write(worker);
    if (what < 0.75) return call('delete', () => client.delete(round + key));
    const [value, other] = [fresh(), oneOf(chance, keyValues.keys)];
    const condition = { target: 'value', result: '=', value: caller.seen ?? '' } as const;
    const changes = [...new Set([key, other])];
    const work = () =>
      client.txn({
        compare: [{ key: round + key, ...condition }],
        success: changes.map((at) => ({ type: 'put', key: round + at, value })),
        failure: [{ type: 'range', keys: round + other }],
      });
    return call('txn', work, {
      key: undefined,
      value: {
        compare: [{ key, ...condition }],
        success: changes.map((at) => ({ type: 'put', key: at, value })),
        failure: [{ type: 'get', key: other }],
      },
      answer: ({ revision, succeeded, responses }) => ({
        revision,
        succeeded,
        responses: responses.map((one) => (one.type === 'range' ? { kvs: one.kvs.map(plain) } : {})),
      }),
    });
  },
  async last({ client, caller, call, round, key }) {
    const found = await call('get', () => client.range(round + key), {
      answer: ({ revision, kvs }) => ({ revision, kvs: kvs.map(plain) }),
    });
    for (const { value } of found?.kvs ?? []) caller.seen = value.toString();
    return found;
  },
};

/** Counts how often a key was written: each change makes its version one higher. */
const counts: ServiceWork = {
  model: counter as Model<never>,
  keys: ['c1', 'c2'],
  act: ({ client, call, round, key }) =>
    call('add', () => client.put(round + key, '+', { prevKv: true }), {
      answer: ({ prevKv }) => (prevKv?.version ?? 0) + 1,
    }),
  last: ({ client, call, round, key }) =>
    call('read', async () => (await client.get(round + key))?.version ?? 0),
};

/** Variables that are set, and compared and set. */
const variables: ServiceWork = {
  model: register() as Model<never>,
  keys: ['v1', 'v2'],
  async act(worker) {
    const { client, caller, call, chance, round, key } = worker;
    const variable = client.variable(round + key);
    const what = chance();
    if (what < 0.4) return variables.last(worker);
    const value = fresh();
    if (what < 0.6) return call('set', () => variable.set(value), { value, answer: () => null });
    const before = caller.seen;
    return call('cas', () => variable.compareAndSet(before, value), { value: [before ?? null, value] });
  },
  async last({ client, caller, call, round, key }) {
    const value = await call('read', async () => (await client.variable(round + key).get()) ?? null);
    if (typeof value === 'string') caller.seen = value;
    return value;
  },
};

/** Names that only one gets: everybody hears who. */
const names: ServiceWork = {
  model: decided as Model<never>,
  keys: Array.from({ length: 40 }, (_, at) => `n${at}`) as [string, ...string[]],
  act({ client, call, round, key }) {
    const value = fresh();
    return call('propose', () => client.variable(round + key).propose(value), { value });
  },
  last: ({ client, call, round, key }) =>
    call('read', async () => (await client.variable(round + key).query()) ?? null),
};

/** Locks that are held for a moment, and writes that only the holder may do. */
const locks: ServiceWork = {
  model: lock() as Model<never>,
  keys: ['l1'],
  async act({ client, connect, call, chance, round, key }) {
    // One who holds it may vanish: then it is free again when the lease has ended.
    const vanishing = chance() < 0.05 ? await connect() : undefined;
    const held = await call(
      'acquire',
      () => (vanishing ?? client).lock(round + key, { ttl: 2000, signal: AbortSignal.timeout(10_000) }),
      { answer: ({ token }) => token },
    );
    if (held === undefined) return vanishing?.close();
    const { token: value } = held;
    const success = [{ type: 'put', key: `${round}${key}/held`, value: '' }] as const;
    for (let times = 3 * chance(); times > 0; times -= 1)
      await call('holds', () => client.txn({ compare: [held.held], success }), {
        value,
        answer: ({ succeeded }) => succeeded,
      });
    if (vanishing !== undefined) await vanishing.close();
    else await call('release', () => held.release(), { value, answer: () => null });
    return held;
  },
  last: (worker) => locks.act({ ...worker, chance: () => 0.5 }),
};

export type ServiceName = 'store' | 'counter' | 'variables' | 'names' | 'locks';

export const services: Readonly<Record<ServiceName, ServiceWork>> = {
  store: keyValues,
  counter: counts,
  variables,
  names,
  locks,
};
