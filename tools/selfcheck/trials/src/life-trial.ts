import { execFile } from 'node:child_process';
import { mkdirSync, rmSync } from 'node:fs';
import { statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { promisify } from 'node:util';
import type { LogStatus } from '@synod/log';
import { backUp, connectStore, replicate, restoreBackup, type StoreClient, store } from '@synod/services';
import { thousands } from '@synod/tla';
import { openClients, underLoad } from './client-load.js';
import { cause } from './cluster-faults.js';
import { tryMembers } from './judge-members.js';
import type { TrialHost } from './trial-host.js';
import type { Members } from './trial-members.js';
import { noFindings, resultOf, type TrialOptions, type TrialResult } from './trial-report.js';
import { emptyFolder, eventually } from './watched-processes.js';

export interface LifeTrialOptions extends TrialOptions {
  readonly minutes: number;
  /** A built clone of an earlier version, from which members are upgraded. */
  readonly earlier?: string | undefined;
}

/** The time in which clients work before and after an event, in milliseconds. */
const around = 1000;

/**
 * `synod cluster --life`: clients work on all services while the members of a store are upgraded, killed, paused and replaced, a
 * disk fills, and a backup is restored. All that clients saw is judged, and all that members did.
 */
export async function tryLife(options: LifeTrialOptions): Promise<TrialResult> {
  const { host, folder, minutes, seed, earlier, signal, progress } = options;
  emptyFolder(folder);
  const began = performance.now();
  const findings = noFindings();
  const { failures } = findings;
  const waits: (readonly [event: string, longest: string])[] = [];
  let wanted = 0;
  const kind = { host, folder, program: 'store', snapshotEvery: 262_144, earlier } as const;
  await tryMembers(kind, findings, async (members) => {
    const clients = await openClients(members);
    const events = lifeEvents({ host, members, folder, isUpgraded: earlier !== undefined });
    wanted = events.length;
    for (const [at, event] of events.entries()) {
      if (signal.aborted || failures.length > 0 || members.failures.length > 0) break;
      progress(`${at + 1} of ${wanted}: ${event.name}`);
      const until = began + ((at + 1) * minutes * 60_000) / wanted;
      const place = join(folder, event.name.replaceAll(' ', '-'));
      let longest = 0;
      const disturb = async (): Promise<void> => {
        longest = await longestWrite(clients.writer.client, `r${seed + at}/pulse`, () =>
          playEvent(event, until),
        );
      };
      await underLoad({ clients, members, seed: seed + at, folder: place }, disturb, findings);
      waits.push([event.name, `${(longest / 1000).toFixed(2)} s`]);
    }
    await clients.close();
    progress('comparing the steps of the members');
  });
  let calls = 0;
  for (const { operations } of findings.services.values()) calls += operations;
  return resultOf({
    title: `${waits.length} of ${wanted} events in ${((performance.now() - began) / 60_000).toFixed(1)} minutes`,
    lines: [
      ['clients', `${thousands(calls)} calls were judged`],
      ['members', `${thousands(findings.events)} steps were held to ReplicatedLog.tla`],
    ],
    table: host.table(['event', 'longest wait of a write'], waits),
    isTooLittle: waits.length < wanted,
    folder,
    ...findings,
  });
}

async function playEvent({ name, play }: LifeEvent, until: number): Promise<void> {
  await delay(around);
  try {
    await play();
  } catch (error) {
    throw new Error(`${name}: ${error instanceof Error ? error.message : String(error)}`, { cause: error });
  }
  await delay(Math.max(around, until - performance.now()));
}

/** Writes one key again and again while something is done. @returns the longest time that a write took, in milliseconds */
async function longestWrite(client: StoreClient, key: string, work: () => Promise<void>): Promise<number> {
  const over = new AbortController();
  const write = async (): Promise<number> => {
    let longest = 0;
    let begun = performance.now();
    while (!over.signal.aborted) {
      const isWritten = await client.put(key, '').then(
        () => true,
        () => false,
      );
      // Whoever was refused waits on.
      if (!isWritten) continue;
      longest = Math.max(longest, performance.now() - begun);
      await delay(2);
      begun = performance.now();
    }
    return longest;
  };
  const writing = write();
  try {
    await work();
  } finally {
    over.abort();
  }
  return writing;
}

/** An event in the life of a store. */
interface LifeEvent {
  readonly name: string;
  readonly play: () => Promise<void>;
}

interface LifeEventsOptions {
  readonly host: TrialHost;
  readonly members: Members;
  readonly folder: string;
  /** Whether members begin with an earlier version. */
  readonly isUpgraded: boolean;
}

/** The bytes that fill a disk, and those that it may have more than it needs before that. */
const filling = 536_870_912;
const spare = 268_435_456;

/** The time in which something must come about, in milliseconds. */
const bound = 60_000;

/** All events, each for one member after the other. */
function lifeEvents(options: LifeEventsOptions): readonly LifeEvent[] {
  const { members, isUpgraded } = options;
  const each = (name: string, play: (id: string) => Promise<void>): readonly LifeEvent[] =>
    members.ids.map((id) => ({ name: `${id} is ${name}`, play: () => play(id) }));
  const restart = async (id: string, isEarlier: boolean = false): Promise<void> => {
    await members.end(id, 'SIGTERM');
    await members.start(id, { isEarlier });
  };
  return [
    ...each(isUpgraded ? 'upgraded' : 'started again', (id) => restart(id)),
    ...(isUpgraded
      ? [
          { name: 'a1 goes back to the earlier version', play: () => restart('a1', true) },
          { name: 'a1 is upgraded again', play: () => restart('a1') },
        ]
      : []),
    ...each('killed', (id) => cause('kill', { members, id, time: 3000 }, noFindings())),
    ...each('paused', (id) => cause('pause', { members, id, time: 2000 }, noFindings())),
    ...each('replaced', (id) => replace(options, id)),
    { name: 'the disk of a2 is full', play: () => fillDisk(options, 'a2') },
    { name: 'a backup is restored elsewhere', play: () => restoreElsewhere(options) },
  ];
}

/** Waits until a member says so of itself. @throws if it does not for long */
async function untilSaid(
  { status }: Members,
  id: string,
  what: string,
  is: (status: LogStatus) => boolean,
): Promise<void> {
  const look = async (): Promise<true | undefined> => {
    const now = await status(id);
    return (now !== undefined && is(now)) || undefined;
  };
  if ((await eventually(look, bound, 100)) === undefined)
    throw new Error(`${id} did not say in ${bound / 1000} s that ${what}.`);
}

/** Takes the disk of a member away, starts it with an empty one, and lets it take its own place. */
async function replace({ host, members, folder }: LifeEventsOptions, id: string): Promise<void> {
  await members.end(id);
  rmSync(join(folder, id), { recursive: true, force: true });
  const started = members.start(id);
  await Promise.race([
    started,
    untilSaid(members, id, 'it waits to be added', ({ joining }) => joining !== undefined),
  ]);
  await host.replaceMember(Object.values(members.addresses), id, bound);
  await started;
}

/** Lets a member need nearly all that its disk has, and then takes that away for a while. */
async function fillDisk({ members, folder }: LifeEventsOptions, id: string): Promise<void> {
  const { bavail, bsize } = await statfs(folder);
  await members.end(id, 'SIGTERM');
  await members.start(id, { reserve: bavail * bsize - spare });
  const file = join(folder, 'filling');
  try {
    await promisify(execFile)('fallocate', ['-l', String(filling), file]);
    await untilSaid(members, id, 'its disk is full', ({ full }) => full === true);
    await delay(2000);
  } finally {
    rmSync(file, { force: true });
  }
  await untilSaid(members, id, 'its disk has room', ({ full, paused }) => full !== true && paused !== true);
  await members.end(id, 'SIGTERM');
  await members.start(id);
}

/** Makes a backup of the running store, and a cluster of its own from it, which must know what was acknowledged before. */
async function restoreElsewhere({ host, members, folder }: LifeEventsOptions): Promise<void> {
  const addresses = Object.values(members.addresses);
  const client = await connectStore(addresses);
  const { revision } = await client.put('before the backup', 'yes');
  await client.close();
  const place = join(folder, 'restored');
  mkdirSync(place, { recursive: true });
  const file = join(place, 'backup');
  await backUp(addresses, file);
  const [port] = await host.freePorts(1);
  const address = `127.0.0.1:${port}`;
  const data = join(place, 'b1');
  await restoreBackup(store, file, { id: 'b1', data, address, cluster: 'restored' });
  const member = await replicate(store, { id: 'b1', members: { b1: address }, cluster: 'restored', data });
  try {
    const other = await connectStore([address]);
    const found = await other.get('before the backup');
    await other.close();
    if (found?.value.toString() !== 'yes')
      throw new Error(
        `the restored store lacks revision ${revision}, which was acknowledged before the backup.`,
      );
  } finally {
    await member.stop();
  }
}
