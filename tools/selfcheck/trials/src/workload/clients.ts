import { setTimeout as delay } from 'node:timers/promises';
import { connectStore, type StoreClient } from '@synod/services';
import { randomNumbers } from '@synod/spec/internal';
import {
  type Caller,
  checkHistories,
  createHistory,
  eventually,
  type Findings,
  type History,
  pickRandom,
} from '@synod/trace/faults/internal';
import type { TestCluster } from '../cluster.js';
import { type Workload } from '../faults/scenarios.js';
import { type ServiceName, services, type Worker, write } from './services.js';

/** A client that exercises one service. */
interface ServiceClient {
  readonly name: ServiceName;
  readonly caller: Caller;
  readonly client: StoreClient;
  /** Connects another client. */
  readonly connect: () => Promise<StoreClient>;
}

/** The clients that generate the workload. */
export interface Clients {
  readonly serviceClients: readonly ServiceClient[];
  /** An extra client that writes to the store on demand. */
  readonly writer: ServiceClient;
  close(): Promise<void>;
}

/** Each service has one client per request timeout. One timeout is short, to provoke unknown outcomes. */
const requestTimeoutsMs = [10_000, 10_000, 400] as const;

/**
 * The maximum pause between a client's calls, and the time within which a call must succeed once a majority is healthy.
 */
const [maxThinkTimeMs, progressTimeoutMs] = [20, 30_000];

const serviceNames = Object.keys(services) as ServiceName[];

/** Connects clients to all members. */
export async function openClients({ addresses }: Pick<TestCluster, 'addresses'>): Promise<Clients> {
  const open = async (name: ServiceName, callerName: string, timeout: number): Promise<ServiceClient> => {
    const connect = (): Promise<StoreClient> =>
      // Some faults stop all members at once.
      connectStore(Object.values(addresses), { ttl: 5000, timeout, wait: progressTimeoutMs });
    return { name, caller: { name: callerName, incarnation: 0 }, client: await connect(), connect };
  };
  const serviceClients = await Promise.all(
    serviceNames.flatMap((name) =>
      requestTimeoutsMs.map((timeout, i) => open(name, `${name}-${i + 1}`, timeout)),
    ),
  );
  const writer = await open('store', 'writer', requestTimeoutsMs[0]);
  return {
    serviceClients,
    writer,
    async close() {
      await Promise.all([...serviceClients, writer].map(({ client }) => client.close().catch(() => {})));
    },
  };
}

export interface WorkloadOptions {
  readonly clients: Clients;
  /** `ask` reads a key linearizably inside one member's process. */
  readonly members: Pick<TestCluster, 'ask'>;
  readonly seed: number;
  /** Where the histories are saved if a check fails. */
  readonly historyDir: string;
}

/** Runs all clients and a watcher while `nemesis` injects faults, then checks what they observed. */
export async function runWorkload(
  { clients: { serviceClients, writer }, members, seed, historyDir }: WorkloadOptions,
  nemesis: (workload: Workload) => Promise<void>,
  findings: Findings,
): Promise<void> {
  // Prefixes all keys of this round.
  const keyPrefix = `r${seed}/`;
  const histories = new Map(serviceNames.map((name) => [name, createHistory(name, services[name].model)]));
  const historyOf = (name: ServiceName): History => histories.get(name) as History;
  const stop = new AbortController();
  const runClient = async (client: ServiceClient, i: number): Promise<void> => {
    const random = randomNumbers(seed * 100 + i);
    const { randomOperation, keys } = services[client.name];
    while (!stop.signal.aborted) {
      await randomOperation(
        createWorker(client, historyOf(client.name), {
          random,
          keyPrefix,
          key: pickRandom(random, keys),
        }),
      );
      await delay(random() * maxThinkTimeMs);
    }
  };
  const clientsDone = Promise.all(serviceClients.map(runClient));
  // The rejection is handled where `clientsDone` is awaited.
  clientsDone.catch(() => {});
  const watcher = watchChanges(writer.client, keyPrefix);
  const retryUntilSuccess = async (client: ServiceClient, key: string, call: typeof write): Promise<void> => {
    const worker = createWorker(client, historyOf(client.name), { random: Math.random, keyPrefix, key });
    if ((await eventually(() => call(worker), progressTimeoutMs, maxThinkTimeMs)) === undefined)
      throw noProgressError(client.name, key);
  };
  const workload: Workload = {
    awaitWrite: () => retryUntilSuccess(writer, 's1', write),
    async readFrom(member, durationMs) {
      const deadline = performance.now() + durationMs;
      const readRepeatedly = async (key: string): Promise<void> => {
        const caller = { name: `${member}-${key}`, incarnation: 0 };
        const call = { f: 'get', key, invoke: () => members.ask(member, keyPrefix + key) };
        for (; performance.now() < deadline; await delay(1)) await historyOf('store').call(caller, call);
      };
      await Promise.all(services.store.keys.map(readRepeatedly));
    },
  };
  try {
    await nemesis(workload);
    stop.abort();
    await clientsDone;
    // Finish by reading every key.
    const readAll = async (client: ServiceClient): Promise<void> => {
      const { keys, read } = services[client.name];
      for (const key of keys) await retryUntilSuccess(client, key, read);
    };
    await Promise.all(
      Array.from(new Map(serviceClients.map((client) => [client.name, client])).values(), readAll),
    );
    findings.failures.push(...(await watcher.end()));
  } catch (error) {
    // A call timed out, a member failed to restart, or a client received an unexpected error.
    findings.failures.push(error instanceof Error ? error.message : String(error));
  } finally {
    stop.abort();
  }
  const earlierChanges = findings.services.get('watches')?.operations ?? 0;
  findings.services.set('watches', { operations: earlierChanges + watcher.changes, unknown: 0 });
  checkHistories([...histories.values()], historyDir, findings);
}

function createWorker(
  { client, connect, caller }: ServiceClient,
  history: History,
  context: Pick<Worker, 'random' | 'keyPrefix' | 'key'>,
): Worker {
  const call: Worker['call'] = (f, invoke, overrides) =>
    history.call(caller, { f, key: context.key, invoke, ...overrides });
  return { client, connect, caller, call, ...context };
}

/** The error for a call that does not succeed although a majority is healthy. */
function noProgressError(service: string, key: string): Error {
  return new Error(
    `${service} made no progress on key ${key} for ${progressTimeoutMs / 1000} s, although a majority is healthy.`,
  );
}

/** Watches all keys of a round. Each change must arrive exactly once, in revision order. */
interface Watcher {
  /** The number of changes received. */
  readonly changes: number;
  /**
   * Writes a sentinel key and waits for its event.
   *
   * @returns one message per problem
   * @throws if the event does not arrive in time
   */
  end(): Promise<readonly string[]>;
}

export function watchChanges(client: Pick<StoreClient, 'watch' | 'put'>, keyPrefix: string): Watcher {
  const stop = new AbortController();
  const problems: string[] = [];
  const versions = new Map<string, number>();
  const sentinel = `${keyPrefix}end`;
  let changes = 0;
  let lastRevision = 0;
  const watch = async (): Promise<void> => {
    for await (const { revision, events } of client.watch({ prefix: keyPrefix }, { signal: stop.signal })) {
      if (revision <= lastRevision)
        problems.push(`a watcher received revision ${revision} after ${lastRevision}`);
      lastRevision = revision;
      for (const { type, kv } of events) {
        changes += 1;
        const key = kv.key.toString();
        const previous = versions.get(key);
        // Changes from before the watch started do not count as missing.
        if (type === 'put' && previous !== undefined && kv.version !== previous + 1)
          problems.push(`a watcher received version ${kv.version} of ${key} after version ${previous}`);
        versions.set(key, type === 'put' ? kv.version : 0);
      }
      if (versions.has(sentinel)) return;
    }
  };
  const watchDone = watch();
  // The rejection is handled in `end`.
  watchDone.catch(() => {});
  return {
    get changes() {
      return changes;
    },
    async end() {
      // Ignore errors: the write may still have succeeded, and the wait below times out if it did not.
      await client.put(sentinel, '').catch(() => {});
      const timedOut = await Promise.race([watchDone, delay(progressTimeoutMs, true, { ref: false })]);
      stop.abort();
      if (timedOut === true) throw noProgressError('the store', sentinel);
      return problems;
    },
  };
}
