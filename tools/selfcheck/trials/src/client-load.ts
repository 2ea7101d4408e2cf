import { setTimeout as delay } from 'node:timers/promises';
import { connectStore, type StoreClient } from '@synod/services';
import { randomNumbers } from '@synod/spec';
import { type Caller, type History, judgeHistories, newHistory } from './call-history.js';
import { type Load, oneOf } from './cluster-faults.js';
import { type ServiceName, services, type Worker, write } from './service-calls.js';
import type { Members } from './trial-members.js';
import type { Findings } from './trial-report.js';
import { eventually } from './watched-processes.js';

/** A client that works on one service. */
interface ServiceUser {
  readonly name: ServiceName;
  readonly caller: Caller;
  readonly client: StoreClient;
  /** Connects another client. */
  readonly connect: () => Promise<StoreClient>;
}

/** The clients of a cluster. */
export interface Clients {
  readonly users: readonly ServiceUser[];
  /** One that writes to the store when it is told to. */
  readonly writer: ServiceUser;
  close(): Promise<void>;
}

/** The milliseconds after which the outcome of a call is unknown, for each client of a service. One is impatient. */
const patience = [10_000, 10_000, 400] as const;

/** The longest that a client rests between two calls, and the time in which a call succeeds once a majority is well, in milliseconds. */
const [rest, bound] = [20, 30_000];

const names = Object.keys(services) as ServiceName[];

/** Connects clients to all members. */
export async function openClients({ addresses }: Pick<Members, 'addresses'>): Promise<Clients> {
  const open = async (name: ServiceName, who: string, timeout: number): Promise<ServiceUser> => {
    const connect = (): Promise<StoreClient> =>
      connectStore(Object.values(addresses), { ttl: 5000, timeout });
    return { name, caller: { name: who, life: 0 }, client: await connect(), connect };
  };
  const users = await Promise.all(
    names.flatMap((name) => patience.map((timeout, at) => open(name, `${name}-${at + 1}`, timeout))),
  );
  const writer = await open('store', 'writer', patience[0]);
  return {
    users,
    writer,
    async close() {
      await Promise.all([...users, writer].map(({ client }) => client.close().catch(() => {})));
    },
  };
}

export interface LoadOptions {
  readonly clients: Clients;
  readonly members: Pick<Members, 'ask'>;
  readonly seed: number;
  /** Gets the histories if something is wrong. */
  readonly folder: string;
}

/** Lets all clients work, and somebody watch, while something is done to the members. Then it judges what they saw. */
export async function underLoad(
  { clients: { users, writer }, members, seed, folder }: LoadOptions,
  disturb: (load: Load) => Promise<void>,
  findings: Findings,
): Promise<void> {
  // It begins the names of all keys.
  const round = `r${seed}/`;
  const histories = new Map(names.map((name) => [name, newHistory(name, services[name].model)]));
  const historyOf = (name: ServiceName): History => histories.get(name) as History;
  const over = new AbortController();
  const work = async (user: ServiceUser, at: number): Promise<void> => {
    const chance = randomNumbers(seed * 100 + at);
    const { act, keys } = services[user.name];
    while (!over.signal.aborted) {
      await act(workerOf(user, historyOf(user.name), { chance, round, key: oneOf(chance, keys) }));
      await delay(chance() * rest);
    }
  };
  const working = Promise.all(users.map(work));
  // Whoever ends the work hears of it.
  working.catch(() => {});
  const watching = watchChanges(writer.client, round);
  const untilDone = async (user: ServiceUser, key: string, call: typeof write): Promise<void> => {
    const worker = workerOf(user, historyOf(user.name), { chance: Math.random, round, key });
    if ((await eventually(() => call(worker), bound, rest)) === undefined) throw noProgress(user.name, key);
  };
  const load: Load = {
    written: () => untilDone(writer, 's1', write),
    async ask(member, time) {
      const until = performance.now() + time;
      const askFor = async (key: string): Promise<void> => {
        const caller = { name: `${member}-${key}`, life: 0 };
        const call = { f: 'get', key, work: () => members.ask(member, round + key) };
        for (; performance.now() < until; await delay(1)) await historyOf('store').call(caller, call);
      };
      await Promise.all(services.store.keys.map(askFor));
    },
  };
  try {
    await disturb(load);
    over.abort();
    await working;
    // In the end every key is read.
    const readAll = async (user: ServiceUser): Promise<void> => {
      const { keys, last } = services[user.name];
      for (const key of keys) await untilDone(user, key, last);
    };
    await Promise.all(Array.from(new Map(users.map((user) => [user.name, user])).values(), readAll));
    findings.failures.push(...(await watching.end()));
  } catch (error) {
    // A call that nobody answers, a member that does not start again, or an answer that no client should get.
    findings.failures.push(error instanceof Error ? error.message : String(error));
  } finally {
    over.abort();
  }
  const seen = findings.services.get('watches')?.operations ?? 0;
  findings.services.set('watches', { operations: seen + watching.changes, unknown: 0 });
  judgeHistories([...histories.values()], folder, findings);
}

function workerOf(
  { client, connect, caller }: ServiceUser,
  history: History,
  about: Pick<Worker, 'chance' | 'round' | 'key'>,
): Worker {
  const call: Worker['call'] = (f, work, more) => history.call(caller, { f, key: about.key, work, ...more });
  return { client, connect, caller, call, ...about };
}

/** The error of a call that nobody answers, although a majority of the members is well. */
function noProgress(service: string, key: string): Error {
  return new Error(
    `${service} has not answered for ${key} in ${bound / 1000} s, although a majority is well.`,
  );
}

/** One who watches all keys of a round: each change must come once, in the order of the revisions. */
interface Watcher {
  /** The number of changes that came. */
  readonly changes: number;
  /** Waits until a last change has come. @returns what was wrong, one sentence each. @throws if it does not come for long */
  end(): Promise<readonly string[]>;
}

export function watchChanges(client: Pick<StoreClient, 'watch' | 'put'>, round: string): Watcher {
  const over = new AbortController();
  const problems: string[] = [];
  const versions = new Map<string, number>();
  const last = `${round}end`;
  let changes = 0;
  let newest = 0;
  const watch = async (): Promise<void> => {
    for await (const { revision, events } of client.watch({ prefix: round }, { signal: over.signal })) {
      if (revision <= newest) problems.push(`a watcher was told of revision ${revision} after ${newest}`);
      newest = revision;
      for (const { type, kv } of events) {
        changes += 1;
        const key = kv.key.toString();
        const before = versions.get(key);
        // What came before the watch began is not missed.
        if (type === 'put' && before !== undefined && kv.version !== before + 1)
          problems.push(`a watcher saw version ${kv.version} of ${key} after version ${before}`);
        versions.set(key, type === 'put' ? kv.version : 0);
      }
      if (versions.has(last)) return;
    }
  };
  const watching = watch();
  // Whoever ends it hears of it.
  watching.catch(() => {});
  return {
    get changes() {
      return changes;
    },
    async end() {
      // Where nobody knows whether it was written, the change comes or is missed.
      await client.put(last, '').catch(() => {});
      const isLate = await Promise.race([watching, delay(bound, true, { ref: false })]);
      over.abort();
      if (isLate === true) throw noProgress('the store', last);
      return problems;
    },
  };
}
