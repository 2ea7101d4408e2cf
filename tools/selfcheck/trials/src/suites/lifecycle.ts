import { execFile } from 'node:child_process';
import { rmSync } from 'node:fs';
import { statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { promisify } from 'node:util';
import type { LogStatus } from '@synod/log';
import { connectStore, type StoreClient } from '@synod/services';
import { thousands } from '@synod/tla/internal';
import {
  changeMembers,
  createFindings,
  ensureEmptyDirectory,
  eventually,
  type FaultTestOptions,
  type FaultTestResult,
  formatReport,
  waitUntilJoined,
  withCheckedMembers,
} from '@synod/trace/faults/internal';
import { colours, plainTable } from '@synod/trace/internal';
import { readFromBackup } from '../checks/backup.js';
import { createTestCluster, type TestCluster } from '../cluster.js';
import { injectFault } from '../faults/nemesis.js';
import { openClients, runWorkload } from '../workload/clients.js';
import { divergenceEvents } from './divergence.js';
import { failedCommandEvents } from './failed-command.js';
import type { LifecycleEvent } from './lifecycle-event.js';

export interface LifecycleTestOptions extends FaultTestOptions {
  readonly minutes: number;
  /** The directory of a built checkout of an earlier version. Members start on that version and are upgraded. */
  readonly earlier?: string | undefined;
  /** Runs only the events whose names match (default: all). */
  readonly only?: RegExp;
}

/** The minimum time that clients run before and after each lifecycle event, such as an upgrade. */
const settleMs = 1000;

/**
 * Runs the lifecycle test, `selfcheck lifecycle`. Clients use all services while the members of a store are upgraded,
 * killed, paused and replaced, commands fail halfway, a disk fills up, and a backup is restored. Then it checks the clients' histories and the
 * members' traces.
 */
export async function runLifecycleTest(options: LifecycleTestOptions): Promise<FaultTestResult> {
  const { folder, minutes, seed, earlier, signal, progress } = options;
  ensureEmptyDirectory(folder);
  const startedAt = performance.now();
  const findings = createFindings();
  const { failures } = findings;
  const latencies: (readonly [event: string, maxLatency: string])[] = [];
  let eventCount = 0;
  const members = await createTestCluster({ folder, program: 'store', snapshotEvery: 262_144, earlier });
  const startOptions = { isEarlier: earlier !== undefined };
  await withCheckedMembers(members, { findings, progress, startOptions }, async () => {
    const clients = await openClients(members);
    const events = lifecycleEvents({ members, folder, testsUpgrade: earlier !== undefined }).filter(
      ({ name }) => options.only?.test(name) ?? true,
    );
    eventCount = events.length;
    for (const [i, event] of events.entries()) {
      if (signal.aborted || failures.length > 0 || members.failures.length > 0) break;
      progress(`${i + 1} of ${eventCount}: ${event.name}`);
      const deadline = startedAt + ((i + 1) * minutes * 60_000) / eventCount;
      const dir = join(folder, event.name.replaceAll(' ', '-'));
      let maxLatencyMs = 0;
      const nemesis = async (): Promise<void> => {
        maxLatencyMs = await measureWriteLatency(clients.writer.client, `r${seed + i}/probe`, () =>
          runEvent(event, deadline),
        );
      };
      await runWorkload({ clients, members, seed: seed + i, historyDir: dir }, nemesis, findings);
      latencies.push([event.name, `${(maxLatencyMs / 1000).toFixed(2)} s`]);
    }
    await clients.close();
    progress("validating the members' traces");
  });
  let calls = 0;
  for (const { operations } of findings.services.values()) calls += operations;
  return formatReport({
    title: `${latencies.length} of ${eventCount} events in ${((performance.now() - startedAt) / 60_000).toFixed(1)} minutes`,
    lines: [
      ['clients', `${thousands(calls)} operations checked`],
      ['members', `${thousands(findings.events)} steps validated against ReplicatedLog.tla`],
    ],
    table: plainTable(['event', 'max write latency'], latencies, colours(false)),
    isIncomplete: latencies.length < eventCount,
    folder,
    ...findings,
  });
}

async function runEvent({ name, run }: LifecycleEvent, deadline: number): Promise<void> {
  await delay(settleMs);
  try {
    await run();
  } catch (error) {
    throw new Error(`${name}: ${error instanceof Error ? error.message : String(error)}`, { cause: error });
  }
  await delay(Math.max(settleMs, deadline - performance.now()));
}

/**
 * Writes one key repeatedly while `work` runs.
 *
 * @returns the maximum write latency in milliseconds
 */
async function measureWriteLatency(
  client: StoreClient,
  key: string,
  work: () => Promise<void>,
): Promise<number> {
  const stop = new AbortController();
  const write = async (): Promise<number> => {
    let maxLatencyMs = 0;
    let writeStartedAt = performance.now();
    while (!stop.signal.aborted) {
      const isWritten = await client.put(key, '').then(
        () => true,
        () => false,
      );
      // A failed attempt counts towards the latency of the write that finally succeeds.
      if (!isWritten) continue;
      maxLatencyMs = Math.max(maxLatencyMs, performance.now() - writeStartedAt);
      await delay(2);
      writeStartedAt = performance.now();
    }
    return maxLatencyMs;
  };
  const writing = write();
  try {
    await work();
  } finally {
    stop.abort();
  }
  return writing;
}

interface LifecycleEventOptions {
  readonly members: TestCluster;
  readonly folder: string;
  /** Whether the members start on an earlier version. */
  readonly testsUpgrade: boolean;
}

/** The size of the file that simulates a full disk. It must exceed `headroomBytes`. */
const fillerBytes = 536_870_912;
/** How much the free disk space may shrink before the member reports a full disk. */
const headroomBytes = 268_435_456;

/** The time limit for each change of a member's status. */
const statusTimeoutMs = 60_000;

/** Lists all events. Most are applied to each member in turn. */
function lifecycleEvents(options: LifecycleEventOptions): readonly LifecycleEvent[] {
  const { members, testsUpgrade } = options;
  const perMember = (name: string, run: (id: string) => Promise<void>): readonly LifecycleEvent[] =>
    members.ids.map((id) => ({ name: `${id} is ${name}`, run: () => run(id) }));
  const restart = async (id: string, isEarlier: boolean = false): Promise<void> => {
    await members.end(id, 'SIGTERM');
    await members.start(id, { isEarlier });
  };
  return [
    ...perMember(testsUpgrade ? 'upgraded' : 'restarted', (id) => restart(id)),
    ...(testsUpgrade
      ? [
          { name: 'a1 is downgraded', run: () => restart('a1', true) },
          { name: 'a1 is upgraded again', run: () => restart('a1') },
        ]
      : []),
    ...perMember('killed', (id) => injectFault('kill', { members, id, durationMs: 3000 }, createFindings())),
    ...perMember('paused', (id) => injectFault('pause', { members, id, durationMs: 2000 }, createFindings())),
    ...perMember('replaced', (id) => wipeAndReplace(options, id)),
    ...[failedCommandEvents, divergenceEvents].flatMap((events) =>
      events({ ...options, replace: (id) => wipeAndReplace(options, id) }),
    ),
    { name: 'a2 runs out of disk space', run: () => fillDisk(options, 'a2') },
    { name: 'a backup is restored to a new cluster', run: () => restoreToNewCluster(options) },
  ];
}

/**
 * Waits until a member's status satisfies a predicate.
 *
 * @throws on timeout
 */
async function awaitStatus(
  { status }: TestCluster,
  id: string,
  description: string,
  predicate: (status: LogStatus) => boolean,
): Promise<void> {
  const poll = async (): Promise<true | undefined> => {
    const current = await status(id);
    return (current !== undefined && predicate(current)) || undefined;
  };
  if ((await eventually(poll, statusTimeoutMs, 100)) === undefined)
    throw new Error(`${id} did not report within ${statusTimeoutMs / 1000} s that ${description}.`);
}

/** Deletes a member's data, restarts it empty, and adds it back as its own replacement. */
async function wipeAndReplace({ members, folder }: LifecycleEventOptions, id: string): Promise<void> {
  await members.end(id);
  rmSync(join(folder, id), { recursive: true, force: true });
  const started = members.start(id);
  await Promise.race([
    started,
    awaitStatus(members, id, 'it is waiting to be added', ({ joining }) => joining !== undefined),
  ]);
  const addresses = Object.values(members.addresses);
  const result = await changeMembers({ addresses }, { type: 'replace', id }, statusTimeoutMs);
  if ('rejection' in result) throw new Error(result.rejection);
  await waitUntilJoined({}, id, result.configuration, statusTimeoutMs, () => {});
  await started;
}

/**
 * Simulates a full disk: sets a member's minimum free space (`reserve`) just below the current free space, then
 * temporarily allocates a file that exceeds the difference.
 */
async function fillDisk({ members, folder }: LifecycleEventOptions, id: string): Promise<void> {
  const { bavail, bsize } = await statfs(folder);
  await members.end(id, 'SIGTERM');
  await members.start(id, { reserve: bavail * bsize - headroomBytes });
  const file = join(folder, 'filler');
  try {
    await promisify(execFile)('fallocate', ['-l', String(fillerBytes), file]);
    await awaitStatus(members, id, 'its disk is full', ({ full }) => full === true);
    await delay(2000);
  } finally {
    rmSync(file, { force: true });
  }
  await awaitStatus(
    members,
    id,
    'its disk has free space',
    ({ full, paused }) => full !== true && paused !== true,
  );
  await members.end(id, 'SIGTERM');
  await members.start(id);
}

/**
 * Backs up the running store and restores it as a new cluster, which must contain a write acknowledged before the
 * backup.
 */
async function restoreToNewCluster({ members, folder }: LifecycleEventOptions): Promise<void> {
  const addresses = Object.values(members.addresses);
  const client = await connectStore(addresses);
  const { revision } = await client.put('before the backup', 'yes');
  await client.close();
  const [value] = await readFromBackup(addresses, join(folder, 'restored'), ['before the backup']);
  if (value !== 'yes')
    throw new Error(
      `the restored store is missing revision ${revision}, which was acknowledged before the backup.`,
    );
}
