import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { connectLog, type LogClient, type LogStatus } from '@synod/log';
import { freePorts } from '../ports.js';
import { type Child, startProcess } from '../processes.js';
import type { MemberTask } from './member.js';
import { eventually, type Processes, superviseProcesses } from './supervisor.js';

/** The members of a replicated log on this machine, each in its own process. */
export interface Members<StartOptions = never> extends Processes<StartOptions> {
  readonly folder: string;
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
}

export interface MembersOptions {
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
}

/** The time limits for a status request, and for the election of a leader. */
const timeoutsMs = { status: 200, leader: 30_000 };

const startLogMember = (task: MemberTask): Child =>
  startProcess(new URL('./member-process.js', import.meta.url), task);

/**
 * Allocates ports for the members, without starting them.
 *
 * @param spawn starts a member (default: one whose state is the list of its commands)
 */
export async function createMembers<StartOptions = never>(
  { folder, count = 3, snapshotEvery, kept, isTraced = true }: MembersOptions,
  spawn: (task: MemberTask, options?: StartOptions) => Child = startLogMember,
): Promise<Members<StartOptions>> {
  const ids = Array.from({ length: count }, (_, i) => `a${i + 1}`);
  const ports = await freePorts(count);
  const addresses = Object.fromEntries(ids.map((id, i) => [id, `127.0.0.1:${ports[i]}`]));
  const commandsFile = (id: string): string => join(folder, `${id}.commands`);
  const processes = superviseProcesses<StartOptions>((id, startOptions) => {
    const options: MemberTask['options'] = {
      members: addresses,
      data: join(folder, id),
      snapshotEvery,
      ...(kept === undefined ? {} : { limits: { kept } }),
      ...(isTraced ? { trace: join(folder, 'traces') } : {}),
    };
    return spawn({ id, commands: commandsFile(id), options }, startOptions);
  });
  const { close, ...clients } = createClientPool(addresses);
  return {
    ...processes,
    ...clients,
    folder,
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
  addresses: Members['addresses'],
): Pick<Members, 'client' | 'status' | 'leader'> & { readonly close: () => Promise<void> } {
  const clients = new Map<string, Promise<LogClient | undefined>>();
  const connect = (id: string): Promise<LogClient | undefined> =>
    connectLog(addresses[id] ?? '', { connectTimeout: 2000 }).catch(() => undefined);
  const client: Members['client'] = async (id) => {
    const connecting = clients.get(id);
    const existing = await connecting;
    if (existing?.isOpen === true) return existing;
    // Concurrent callers share one connection attempt.
    if (clients.get(id) === connecting) clients.set(id, connect(id));
    return clients.get(id);
  };
  const status: Members['status'] = async (id) => (await client(id))?.status().catch(() => undefined);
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
