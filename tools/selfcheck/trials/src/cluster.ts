import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { connectLog, type LogClient, type LogStatus } from '@synod/log';
import { InputError } from '@synod/tla';
import { type InjectedFaults, noFaults } from './faults/in-process.js';
import type { Child, FaultTestHost } from './host.js';
import { eventually, type Processes, superviseProcesses } from './processes.js';

/** The argument of a member process. Members that run an earlier release read it too, so its property names must not change. */
export interface MemberTask {
  readonly id: string;
  /** A replicated log of text lines, or the key-value store. `faulty store` is a store that supports fault injection but not membership changes. */
  readonly program: 'log' | 'store' | 'faulty store';
  /** The file to which the member writes all its commands or keys when it stops, one per line. */
  readonly commands: string;
  readonly options: {
    /** The `HOST:PORT` of each member. */
    readonly members: Readonly<Record<string, string>>;
    readonly data: string;
    readonly trace?: string;
    readonly snapshotEvery: number;
    /** The disk space that the member must keep free, in bytes. */
    readonly reserve?: number;
    /** The number of log slots retained before the latest snapshot. A member that lags further behind receives the snapshot. */
    readonly limits?: { readonly kept: number };
  };
}

/** A JSON line to a member: its new fault settings (`trouble`), or a request to read a key. */
export type MemberMessage =
  | { readonly trouble: InjectedFaults }
  /** `question` is the request id. */
  | { readonly question: number; readonly key: string };

/** A JSON line from a member: the response to a read. `question` is the request id. `value` is absent if the read failed. */
export interface ReadResponse {
  readonly question: number;
  readonly value?: string | null;
}

/** Options for starting or restarting a member. */
type StartOptions = {
  /** The disk space that the member must keep free, in bytes. */
  readonly reserve?: number;
  /** Whether to run the earlier release given by `TestClusterOptions.earlier`. */
  readonly isEarlier?: boolean;
};

/** A local cluster of log or store members, each in its own process. */
export interface TestCluster extends Processes<StartOptions> {
  readonly ids: readonly string[];
  /** The `HOST:PORT` of each member. */
  readonly addresses: Readonly<Record<string, string>>;
  /** The commands or keys that a member wrote out when it stopped, or undefined if it wrote no file. */
  readonly linesOf: (id: string) => readonly string[] | undefined;
  /**
   * Returns a connection to a member, reusing the previous one while it is open. Undefined if the member is
   * unreachable.
   */
  readonly client: (id: string) => Promise<LogClient | undefined>;
  /** Returns a member's status, or undefined if it does not respond. */
  readonly status: (id: string) => Promise<LogStatus | undefined>;
  /**
   * Waits until there is a leader, and returns its id.
   *
   * @param except a deposed leader to ignore
   * @throws if no leader is elected within 30 s
   */
  readonly leader: (except?: string) => Promise<string>;
  /** Changes the faults that are injected into a member. A restart clears them. */
  readonly trouble: (id: string, change: Partial<InjectedFaults>) => void;
  /**
   * Reads a key linearizably inside one member's process.
   *
   * @returns null if the key does not exist
   * @throws if the read fails or times out
   */
  readonly ask: (id: string, key: string) => Promise<string | null>;
}

export interface TestClusterOptions extends Pick<MemberTask, 'program'> {
  readonly host: FaultTestHost;
  /** An empty directory for the members' data and traces. */
  readonly folder: string;
  /** The number of members (default: 3). */
  readonly count?: number;
  /** The number of command bytes between snapshots. */
  readonly snapshotEvery: number;
  /** The number of slots retained before the latest snapshot. */
  readonly kept?: number;
  /** Whether the members write traces (default: true). */
  readonly isTraced?: boolean;
  /** The directory of a built checkout of an earlier version. */
  readonly earlier?: string | undefined;
}

/** The time limits for a read at one member, for a status request, and for the election of a leader. */
const timeoutsMs = { read: 3000, status: 200, leader: 30_000 };

/** Allocates ports for a local cluster, without starting its members. */
export async function createTestCluster(options: TestClusterOptions): Promise<TestCluster> {
  const { host, folder, program, count = 3, snapshotEvery, kept, isTraced = true, earlier } = options;
  const ids = Array.from({ length: count }, (_, i) => `a${i + 1}`);
  const ports = await host.freePorts(count);
  const addresses = Object.fromEntries(ids.map((id, i) => [id, `127.0.0.1:${ports[i]}`]));
  const entry = new URL('./member-process.js', import.meta.url);
  const earlierEntry = earlier === undefined ? entry : findEarlierEntry(earlier);
  const commandsFile = (id: string): string => join(folder, `${id}.commands`);
  const processes = superviseProcesses<StartOptions>(host, (id, { isEarlier = false, ...overrides } = {}) => {
    const memberOptions: MemberTask['options'] = {
      ...overrides,
      members: addresses,
      data: join(folder, id),
      snapshotEvery,
      ...(kept === undefined ? {} : { limits: { kept } }),
      ...(isTraced ? { trace: join(folder, 'traces') } : {}),
    };
    const task: MemberTask = { id, program, commands: commandsFile(id), options: memberOptions };
    // Earlier versions expect all options in one flat object, and select the store with `services`.
    const earlierTask = { ...memberOptions, ...task, services: true };
    const child = isEarlier ? host.startProcess(earlierEntry, earlierTask) : host.startProcess(entry, task);
    control.attach(child);
    return child;
  });
  const control = createControlChannel(processes.tell);
  const { close, ...clients } = createClientPool(addresses);
  return {
    ...processes,
    ...clients,
    ...control,
    ids,
    addresses,
    linesOf(id) {
      const file = commandsFile(id);
      return existsSync(file) ? readFileSync(file, 'utf8').split('\n').slice(0, -1) : undefined;
    },
    async stop() {
      await close();
      await processes.stop();
    },
  };
}

/** Manages a log client for each member. */
function createClientPool(
  addresses: TestCluster['addresses'],
): Pick<TestCluster, 'client' | 'status' | 'leader'> & { readonly close: () => Promise<void> } {
  const clients = new Map<string, Promise<LogClient | undefined>>();
  const connect = (id: string): Promise<LogClient | undefined> =>
    connectLog(addresses[id] ?? '', { connectTimeout: 2000 }).catch(() => undefined);
  const client: TestCluster['client'] = async (id) => {
    const connecting = clients.get(id);
    const existing = await connecting;
    if (existing?.isOpen === true) return existing;
    // Concurrent callers share one connection attempt.
    if (clients.get(id) === connecting) clients.set(id, connect(id));
    return clients.get(id);
  };
  const status: TestCluster['status'] = async (id) => (await client(id))?.status().catch(() => undefined);
  const reportedLeader = async (id: string): Promise<string | undefined> =>
    (await Promise.race([status(id), delay(timeoutsMs.status, undefined, { ref: false })]))?.leader;
  return {
    client,
    status,
    async leader(except) {
      const candidates = Object.keys(addresses).filter((id) => id !== except);
      const leaderId = await eventually(async () => {
        const reported = await Promise.all(candidates.map(reportedLeader));
        return reported.find((id) => id !== undefined && id !== except);
      }, timeoutsMs.leader);
      if (leaderId !== undefined) return leaderId;
      throw new Error(`no leader for ${timeoutsMs.leader / 1000} s, although a majority is healthy.`);
    },
    async close() {
      await Promise.all([...clients.values()].map(async (connection) => (await connection)?.close()));
    },
  };
}

/** Exchanges JSON lines with `faulty store` members over standard input and output. */
function createControlChannel(
  send: (id: string, message: MemberMessage) => void,
): Pick<TestCluster, 'trouble' | 'ask'> & { readonly attach: (child: Child) => void } {
  const faults = new Map<string, InjectedFaults>();
  const pendingReads = new Map<number, (response: ReadResponse) => void>();
  let readCount = 0;
  return {
    attach(child) {
      faults.delete(child.id);
      // `onSaid` receives each line of the child's standard output.
      child.onSaid = (line) => {
        if (!line.startsWith('{')) return;
        const response = JSON.parse(line) as ReadResponse;
        pendingReads.get(response.question)?.(response);
      };
    },
    trouble(id, change) {
      const updated = { ...(faults.get(id) ?? noFaults), ...change };
      faults.set(id, updated);
      send(id, { trouble: updated });
    },
    async ask(id, key) {
      readCount += 1;
      const requestId = readCount;
      const pendingResponse = new Promise<ReadResponse>((resolve) => {
        pendingReads.set(requestId, resolve);
      });
      send(id, { question: requestId, key });
      const response = await Promise.race([
        pendingResponse,
        delay(timeoutsMs.read, undefined, { ref: false }),
      ]);
      pendingReads.delete(requestId);
      if (response?.value === undefined) throw new Error(`${id} did not return a result`);
      return response.value;
    },
  };
}

/** Finds the member script of an earlier version. */
function findEarlierEntry(dir: string): URL {
  // The script's path depends on the version.
  const files = [
    'tools/trials/dist/member-process.js',
    'tools/selfcheck/trials/dist/member-process.js',
    'tools/trace/dist/cluster/log/member-process.js',
  ];
  const entry = files.map((file) => join(dir, file)).find((file) => existsSync(file));
  if (entry !== undefined) return pathToFileURL(entry);
  throw new InputError(
    'options',
    `${dir} is not a built clone of synod; run "node tools/dev/setup/earlier.mjs" to create one and print its path`,
  );
}
