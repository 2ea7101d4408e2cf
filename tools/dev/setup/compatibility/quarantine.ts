// Data directories of members whose states have diverged. Each is opened alone, so no peer can repeat or end the finding.

import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import type { ReplicatedLog } from '@synod/log';
import type { Divergence, ServiceError, StateMachine } from '@synod/services';
import { importPackage, until, withScratch } from './clone.js';
import { type Files, pack, unpack } from './stored-data.js';

interface StoredMember {
  readonly id: string;
  readonly members: readonly string[];
  readonly files: Files;
}

export interface QuarantineSample extends StoredMember {
  readonly finding: object;
}

const three = ['a1', 'a2', 'a3'];
const two = ['a1', 'a3'];
const common = { cluster: 'shop', log: () => {} };
const quarantineTag = 21;

/** The result becomes the state, because only a different state quarantines a member. */
function machine(result: string): StateMachine<null, string, null, string> {
  let state = 'empty';
  return {
    apply: () => (state = result),
    query: () => 'served',
    snapshot: () => [state],
    restore: async (chunks) => {
      state = await text(chunks);
    },
  };
}

export function writeQuarantineSamples(root: string): Promise<Record<string, QuarantineSample>> {
  return withScratch(async ({ dir }) => {
    const sample = async (
      cluster: string,
      id: string,
      members: readonly string[],
    ): Promise<QuarantineSample> => {
      const stored = { id, members, files: pack(join(dir, cluster, id)) };
      return { ...stored, finding: await readFinding(root, stored) };
    };
    // The copy has the same replicas, and learns of the quarantine only from the entry that announces it.
    await withLogs(root, join(dir, 'diverged'), (log) => log.barrier());
    unpack(pack(join(dir, 'diverged')), join(dir, 'announced'));
    unpack(await diverge(root, join(dir, 'diverged'), three), join(dir, 'uncompacted'));
    await diverge(root, join(dir, 'disputed'), two);
    const announcement = await withLogs(root, join(dir, 'uncompacted'), findAnnouncement);
    await withLogs(root, join(dir, 'announced'), async (log) => {
      // Only a later write records that an entry was chosen.
      for (let round = 0; round < 3; round++) await log.propose(announcement);
    });
    return {
      'its own quarantine': await sample('diverged', 'a3', three),
      "a peer's quarantine": await sample('diverged', 'a1', three),
      'a dispute': await sample('disputed', 'a3', two),
      'an announcement in its log': await sample('announced', 'a3', three),
    };
  });
}

const hasOnset = (divergence: Divergence | undefined): boolean =>
  divergence !== undefined && divergence.isFirst !== false;

/**
 * Runs a cluster in which a3 returns a different result. It ends with snapshots, so that only they hold the finding.
 *
 * @returns the cluster's files before those snapshots
 */
async function diverge(root: string, dir: string, members: readonly string[]): Promise<Files> {
  const { replicate } = await importPackage(root, 'services');
  const network = (await importPackage(root, 'log')).memoryNetwork(members);
  const running = await Promise.all(
    members.map((id) => {
      const options = { ...common, id, members, data: join(dir, id), transport: network.transport(id) };
      return replicate(() => machine(id === 'a3' ? 'wrong' : 'right'), { ...options, compareEvery: 1000 });
    }),
  );
  try {
    await running[0]?.execute(null);
    await until('the onset', () => running.every((member) => hasOnset(member.status().different)));
    // The quarantined member keeps its log.
    const peers = running.filter((_, index) => members[index] !== 'a3');
    await until('a snapshot', () =>
      peers.every((member) => member.status().quarantined === undefined || member.status().snapshot > 0),
    );
    const files = pack(dir);
    await running[0]?.execute(null);
    const index = running[0]?.status().applied ?? 0;
    for (const member of running) {
      await until('the last command', () => member.status().applied >= index);
      const { snapshot } = member.status();
      member.takeSnapshot();
      await until('the last snapshot', () => member.status().snapshot > snapshot);
    }
    return files;
  } finally {
    await Promise.all(running.map((member) => member.stop()));
  }
}

/** Opens the logs of three members without a state machine, and works with that of a3. */
async function withLogs<Result>(
  root: string,
  dir: string,
  work: (log: ReplicatedLog) => Promise<Result>,
): Promise<Result> {
  const { memoryNetwork, openLog } = await importPackage(root, 'log');
  const network = memoryNetwork(three);
  const open = (id: string): Promise<ReplicatedLog> =>
    openLog({ ...common, id, members: three, data: join(dir, id), transport: network.transport(id) });
  const logs = await Promise.all([open('a1'), open('a2'), open('a3')]);
  try {
    await until('a leader', () => logs.every((log) => log.status().leader !== undefined));
    return await work(logs[2]);
  } finally {
    await Promise.all(logs.map((log) => log.stop()));
  }
}

async function findAnnouncement(log: ReplicatedLog): Promise<Uint8Array> {
  const last = await log.barrier();
  for await (const entry of log.entries()) {
    if (entry.type === 'command' && entry.command[0] === quarantineTag) return Uint8Array.from(entry.command);
    if (entry.index >= last) break;
  }
  throw new Error('no announcement of the quarantine follows the snapshot');
}

/** Returns what a member reports about the divergence, and how it responds to a read of its own state. */
export function readFinding(root: string, { id, members, files }: StoredMember): Promise<object> {
  return withScratch(async ({ dir, defer }) => {
    unpack(files, dir);
    const { replicate } = await importPackage(root, 'services');
    const transport = (await importPackage(root, 'log')).memoryNetwork(members).transport(id);
    const member = await replicate(() => machine('right'), { ...common, id, members, data: dir, transport });
    defer(() => member.stop());
    await until('the replay of the log', () => member.status().applied === member.status().index);
    await until('a finding', () => member.status().different !== undefined);
    const { quarantined = [], different } = member.status();
    try {
      return { quarantined, different, read: member.readStale(null) };
    } catch (error) {
      return { quarantined, different, read: (error as ServiceError).code };
    }
  });
}
