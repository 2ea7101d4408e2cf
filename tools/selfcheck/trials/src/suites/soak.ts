import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { connectStore, ServiceError, type StoreClient } from '@synod/services';
import { thousands } from '@synod/tla/internal';
import {
  ensureEmptyDirectory,
  eventually,
  type FaultTestOptions,
  type FaultTestResult,
  formatReport,
  freePorts,
  type Processes,
  startProcess,
  superviseProcesses,
} from '@synod/trace/faults/internal';
import { colours, plainTable } from '@synod/trace/internal';
import { type SoakData, soakKey, soakValue, writePasses } from '../workload/soak-data.js';
import type { SoakReport, SoakTask } from './soak-member.js';

export interface SoakTestOptions extends FaultTestOptions {
  readonly quotaBytes: number;
}

interface Workload {
  readonly valueBytes: number;
  readonly keysPerRequest: number;
}

const workloads: readonly Workload[] = [
  { valueBytes: 1_000_000, keysPerRequest: 1 },
  { valueBytes: 1000, keysPerRequest: 100 },
];

const ids = ['a1', 'a2', 'a3'];
const cluster = 'soak';
const concurrency = 8;

/** The per-key overhead that counts towards the quota, in addition to the key and its value. */
const keyOverheadBytes = 200;

/** How long a write may be retried, and how long members have to catch up or verify their keys. */
const timeoutMs = 300_000;

/** The memory limit. `storedBytes` is the final size of the live keys and the retained history. */
const maxRssBytes = (storedBytes: number): number => 2.5 * storedBytes + 200e6;
const megabytes = (bytes: number): string => `${thousands(Math.round(bytes / 1e6))} MB`;

/**
 * `selfcheck soak`: fills three members to the quota and overwrites every key twice. It runs once with large
 * values and once with small ones, each time on a new cluster. The leader is killed and restarted during the writes.
 * No member may exit, lose a write, or exceed its memory limit.
 */
export async function runSoakTest(options: SoakTestOptions): Promise<FaultTestResult> {
  const { folder, quotaBytes, signal } = options;
  ensureEmptyDirectory(folder);
  const failures: string[] = [];
  const rows: (readonly string[])[] = [];
  for (const workload of workloads) {
    const dir = join(folder, String(workload.valueBytes));
    const row = await runSoakWorkload({ ...options, folder: dir }, workload, failures);
    if (row !== undefined) rows.push(row);
    if (signal.aborted || failures.length > 0) break;
    rmSync(dir, { recursive: true });
  }
  const headings = [
    'value',
    'stored',
    'throughput',
    'max latency',
    'snapshots',
    'elections',
    'peak RSS',
    'RSS limit',
  ];
  return formatReport({
    title: `soak test with a quota of ${megabytes(quotaBytes)}`,
    lines: [['workloads', `${rows.length} of ${workloads.length} completed`]],
    table: plainTable(headings, rows, colours(false)),
    isIncomplete: rows.length < workloads.length,
    folder,
    failures,
    inconclusive: [],
  });
}

/**
 * Runs one workload on a new cluster.
 *
 * @returns the workload's row in the report table, or undefined if it did not complete
 */
async function runSoakWorkload(
  options: SoakTestOptions,
  workload: Workload,
  failures: string[],
): Promise<readonly string[] | undefined> {
  const { quotaBytes, signal, progress } = options;
  const { valueBytes } = workload;
  const keyBytes = soakKey(0).length + valueBytes + keyOverheadBytes;
  // Leave room for one request: the quota check does not subtract the values that a request overwrites.
  const data = { valueBytes, keys: Math.floor(quotaBytes / keyBytes) - workload.keysPerRequest };
  const members = await createSoakCluster(options, data);
  let client: StoreClient | undefined;
  try {
    await Promise.all(ids.map((id) => members.start(id)));
    client = await connectStore(members.addresses, { cluster, wait: timeoutMs });
    await client.quota({ bytes: quotaBytes });
    const load = { ...options, ...workload, client, data, members };
    const startedAt = performance.now();
    const maxLatencyMs = await writeAll(load);
    const seconds = (performance.now() - startedAt) / 1000;
    if (signal.aborted) return undefined;
    const size = await client.quota();
    const bytes = size.bytes + size.history;
    progress('verifying every key on every member');
    failures.push(...(await verify(members, bytes)));
    const { peakRssBytes, snapshots, ballots } = members.observed;
    return [
      `${thousands(valueBytes)} B`,
      megabytes(bytes),
      `${megabytes((writePasses * data.keys * valueBytes) / seconds)}/s`,
      `${(maxLatencyMs / 1000).toFixed(1)} s`,
      String(snapshots.size),
      String(ballots.size),
      megabytes(Math.max(...peakRssBytes.values())),
      megabytes(maxRssBytes(bytes)),
    ];
  } catch (error) {
    if (!signal.aborted) failures.push(`writing values of ${valueBytes} bytes failed: ${String(error)}`);
    return undefined;
  } finally {
    failures.push(...members.failures);
    await members.stop();
    await client?.close();
  }
}

interface SoakCluster extends Processes<never> {
  readonly addresses: readonly string[];
  /** Each member's most recent report. */
  readonly latestReports: ReadonlyMap<string, SoakReport>;
  readonly observed: {
    readonly peakRssBytes: Map<string, number>;
    readonly mismatchedKeys: Map<string, number>;
    readonly snapshots: Set<string>;
    /** The ballots that elected a leader. */
    readonly ballots: Set<number>;
  };
}

async function createSoakCluster({ folder }: SoakTestOptions, data: SoakData): Promise<SoakCluster> {
  const ports = (await freePorts(2 * ids.length)).map((port) => `127.0.0.1:${port}`);
  const addresses = ports.slice(0, ids.length);
  const members = Object.fromEntries(ids.map((id, i) => [id, addresses[i] as string]));
  const latestReports = new Map<string, SoakReport>();
  const observed: SoakCluster['observed'] = {
    peakRssBytes: new Map(),
    mismatchedKeys: new Map(),
    snapshots: new Set(),
    ballots: new Set(),
  };
  const processes = superviseProcesses<never>((id) => {
    const http = ports[ids.length + ids.indexOf(id)] as string;
    const configuration = { id, cluster, members, http, etcd: '127.0.0.1:0', data: join(folder, id) };
    const task: SoakTask = { id, configuration, data };
    const child = startProcess(new URL('./soak-member.js', import.meta.url), task);
    // Each line of the member's standard output is a report.
    child.onSaid = (line) => {
      const report = JSON.parse(line) as SoakReport;
      latestReports.set(id, report);
      observed.peakRssBytes.set(id, Math.max(observed.peakRssBytes.get(id) ?? 0, report.peakRssBytes));
      if (report.mismatchedKeys !== undefined) observed.mismatchedKeys.set(id, report.mismatchedKeys);
      if (report.snapshot > 0) observed.snapshots.add(`${id} ${report.snapshot}`);
      if (report.isLeader) observed.ballots.add(report.ballot);
    };
    return child;
  });
  return { ...processes, addresses, latestReports, observed };
}

interface Load extends SoakTestOptions, Workload {
  readonly client: StoreClient;
  readonly data: SoakData;
  readonly members: SoakCluster;
}

/**
 * Writes every key `writePasses` times, and restarts the leader halfway through.
 *
 * @returns the latency of the slowest request
 */
async function writeAll(load: Load): Promise<number> {
  const { data, keysPerRequest, members, seed, signal, progress } = load;
  let maxLatencyMs = 0;
  let restarted: Promise<void> | undefined;
  for (let pass = 1; pass <= writePasses; pass += 1) {
    let next = 0;
    const write = async (): Promise<void> => {
      while (next < data.keys && !signal.aborted) {
        const first = next;
        next = Math.min(first + keysPerRequest, data.keys);
        progress(
          `values of ${data.valueBytes} bytes, pass ${pass} of ${writePasses}: ${thousands(next)} keys`,
        );
        if (pass === 2 && next > data.keys / 2) restarted ??= restartLeader(members);
        const indexes = Array.from({ length: next - first }, (_, i) =>
          scatter(first + i, seed + pass, data.keys),
        );
        const startedAt = performance.now();
        await put(load, indexes, pass);
        maxLatencyMs = Math.max(maxLatencyMs, performance.now() - startedAt);
      }
    };
    await Promise.all(Array.from({ length: concurrency }, write));
  }
  await restarted;
  return maxLatencyMs;
}

/**
 * Maps a position to a key index, so that overwrites are spread over the whole store. The mapping is a permutation,
 * because the multiplier is a prime greater than `count`.
 */
function scatter(position: number, offset: number, count: number): number {
  return (position * (2_147_483_647 % count) + offset) % count;
}

async function put(
  { client, data, members, signal }: Load,
  indexes: readonly number[],
  pass: number,
): Promise<void> {
  const success = indexes.map(
    (i) => ({ type: 'put', key: soakKey(i), value: soakValue(data, i, pass) }) as const,
  );
  const deadline = performance.now() + timeoutMs;
  for (;;) {
    if (members.failures.length > 0) throw new Error('a member exited');
    try {
      await client.txn({ success });
      return;
    } catch (error) {
      const isOverQuota = error instanceof ServiceError && error.code === 'no-space';
      if (isOverQuota || signal.aborted || performance.now() > deadline) throw error;
      await delay(100);
    }
  }
}

function restartLeader(members: SoakCluster): Promise<void> {
  const id = ids.find((member) => members.latestReports.get(member)?.isLeader === true) ?? 'a1';
  const restarted = members.end(id).then(() => members.start(id));
  // The rejection is handled after the last write.
  restarted.catch(() => {});
  return restarted;
}

/**
 * Checks every member's keys and peak memory.
 *
 * @returns one message per problem
 */
async function verify(
  { latestReports, observed, tell: send }: SoakCluster,
  storedBytes: number,
): Promise<readonly string[]> {
  const waitUntil = (condition: () => boolean): Promise<true | undefined> =>
    eventually(async () => condition() || undefined, timeoutMs, 200);
  // Reports are periodic, so wait until each member has sent a new one since the last write.
  const staleReports = new Map(latestReports);
  await waitUntil(() => ids.every((id) => latestReports.get(id) !== staleReports.get(id)));
  const applied = Math.max(...ids.map((id) => latestReports.get(id)?.applied ?? 0));
  if (!(await waitUntil(() => ids.every((id) => (latestReports.get(id)?.applied ?? 0) >= applied))))
    return [`the members did not catch up within ${timeoutMs / 1000} s.`];
  for (const id of ids) send(id, 'verify');
  await waitUntil(() => observed.mismatchedKeys.size === ids.length);
  return ids.flatMap((id) => {
    const [mismatchedKeys, rss = 0] = [observed.mismatchedKeys.get(id), observed.peakRssBytes.get(id)];
    const limit = maxRssBytes(storedBytes);
    return [
      ...(mismatchedKeys === undefined ? [`${id} did not verify its keys in time.`] : []),
      ...((mismatchedKeys ?? 0) > 0 ? [`${id} lost acknowledged writes to ${mismatchedKeys} keys.`] : []),
      ...(rss > limit
        ? [`${id} reached an RSS of ${megabytes(rss)}; the limit is ${megabytes(limit)}.`]
        : []),
    ];
  });
}
