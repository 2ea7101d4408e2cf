import { randomUUID } from 'node:crypto';
import type { Batch, LogRecord } from '@synod/replica';
import { clusterOf, type NodeId } from '@synod/roles';
import { type LogDisk, RuntimeError } from '@synod/runtime';
import { namesOf, rejectUnknownOptions } from '@synod/runtime/internal';
import { type Configuration, encodeConfiguration, toCluster } from '../configuration/configuration.js';
import { type Chunks, writeChunks } from '../snapshots/chunks.js';
import { folderOf, openMemberDisk } from './member-disk.js';
import { openLogStorage } from './open.js';

export interface FoundOptions {
  /** The member's data directory. */
  readonly folder: string;
  readonly node: NodeId;
  /** The name of the cluster. */
  readonly cluster: string;
  /** The `HOST:PORT` at which the member will be reached. */
  readonly address: string;
  readonly disk?: LogDisk;
}

const optionNames = namesOf<FoundOptions>()('folder node cluster address disk');

/**
 * The gap that a recovered cluster leaves in command indexes and in numbers that the application issues, so that it
 * reuses none that the original cluster may have issued since. It covers a day at more than 10,000 commands per second.
 */
export const skippedNumbers = 1_000_000_000;

/**
 * Bootstraps a single-member cluster from a state. Add further members once it runs. It gets a new identity, so no node
 * or client of another cluster mistakes it for its own, even if the names match.
 *
 * @param state the application's snapshot after `index` commands
 * @throws RuntimeError `not-empty` if the directory already contains a log
 */
export async function foundLog(
  options: FoundOptions,
  { index, state }: { readonly index: number; readonly state: Chunks },
): Promise<Configuration> {
  rejectUnknownOptions(options, optionNames, 'foundLog');
  const { folder, node, cluster: name, disk } = options;
  const memberDisk = openMemberDisk(folder, node, name, disk);
  if ((await memberDisk.latest()) !== undefined)
    throw new RuntimeError(
      'not-empty',
      `${folder} already contains a log. Use another directory, or move this one away.`,
    );
  const identity = randomUUID();
  const configuration = singleMemberConfiguration(options, identity, 2);
  const store = await memberDisk.open(2, toCluster(configuration, name), {
    beginning: { configuration, index },
    identity,
    acquaintances: [{ type: 'met' }],
  });
  try {
    const writer = await store.writeSnapshot({ slot: 0, index });
    await writeChunks(writer, state);
    await writer.commit();
  } finally {
    await store.close();
  }
  return configuration;
}

/** What a forced recovery keeps. */
export interface Survivor {
  readonly configuration: Configuration;
  /**
   * The number of commands known to be chosen, and of later ones that the member only voted for, which may or may not
   * have been chosen.
   */
  readonly known: number;
  readonly voted: number;
}

/**
 * Forces a new single-member cluster from one survivor, after a majority is permanently lost. It keeps the commands
 * known to be chosen, and the later ones that it voted for, because those may have been acknowledged. Later indexes are
 * `skippedNumbers` higher, because the lost members may have used some. The member must be stopped.
 *
 * @param dryRun only reports the result, without changing the log
 * @throws RuntimeError `no-log`, `no-state` or `changing`, or the errors of `openLogStorage`
 */
export async function forceLog(options: FoundOptions, dryRun = false): Promise<Survivor> {
  rejectUnknownOptions(options, optionNames, 'forceLog');
  const { folder, node, cluster: name, disk } = options;
  const latest = await openMemberDisk(folder, node, name, disk).latest();
  if (latest === undefined) throw new RuntimeError('no-log', `${folder} does not contain a log.`);
  const number = latest.beginning?.configuration.number ?? 1;
  const store = await openLogStorage({
    folder: folderOf(folder, number),
    node,
    cluster: clusterOf([node], { name }),
    configuration: number,
    hasEnded: true,
    ...(disk && { disk }),
  });
  try {
    const { snapshot, records } = store.recovered;
    if (snapshot === undefined && latest.beginning !== undefined && latest.beginning.earlier === undefined)
      throw new RuntimeError(
        'no-state',
        `${node} had only just joined and has no state yet. Use another surviving member or a backup.`,
      );
    const { chosen, voted, highest, hasEnded } = survivingBatches(records, snapshot?.slot ?? 0);
    if (hasEnded)
      throw new RuntimeError(
        'changing',
        `${node} stopped during a membership change. ` +
          `Start ${node} briefly so that it completes the change, then retry.`,
      );
    const before = snapshot?.index ?? latest.beginning?.index ?? 0;
    const alone = singleMemberConfiguration(options, store.origin.identity, number + 1);
    const configuration = { ...alone, skipped: skippedNumbers };
    const survivor = { configuration, known: before + countCommands(chosen), voted: countCommands(voted) };
    if (dryRun) return survivor;
    const last = (snapshot?.slot ?? 0) + chosen.length;
    const learned = voted.map((batch, i): LogRecord => ({ type: 'learned', slot: last + i + 1, batch }));
    const slot = last + voted.length + 1;
    const batch: Batch = {
      bal: highest + 1,
      slot,
      commands: [encodeConfiguration(configuration)],
      ends: true,
    };
    store.append([...learned, { type: 'learned', slot, batch }]);
    await store.sync();
    return survivor;
  } finally {
    await store.close();
  }
}

function singleMemberConfiguration(
  { node, address }: FoundOptions,
  disk: string,
  number: number,
): Configuration {
  return { number, identity: randomUUID(), members: { [node]: { address, disk } } };
}

function countCommands(batches: readonly Batch[]): number {
  return batches.reduce((sum, { commands }) => sum + commands.length, 0);
}

/**
 * The batches after a slot: those known to be chosen, and the votes that follow them without a gap. A stop command that
 * may not have been chosen is omitted, with everything after it.
 */
function survivingBatches(
  records: readonly LogRecord[],
  from: number,
): {
  readonly chosen: readonly Batch[];
  readonly voted: readonly Batch[];
  readonly highest: number;
  /** Whether the log is known to have ended. */
  readonly hasEnded: boolean;
} {
  const votes = new Map<number, Batch>();
  const learned = new Map<number, Batch>();
  let known = from;
  let highest = -1;
  for (const record of records) {
    if (record.type === 'learned') {
      learned.set(record.slot, record.batch);
      known = Math.max(known, record.slot);
      continue;
    }
    highest = Math.max(highest, record.bal);
    if (record.type !== 'vote') continue;
    votes.set(record.slot, record.batch);
    known = Math.max(known, record.chosen);
  }
  const all: Batch[] = [];
  let next = learned.get(from + 1) ?? votes.get(from + 1);
  while (next !== undefined && next.ends !== true) {
    all.push(next);
    const slot = from + all.length + 1;
    next = learned.get(slot) ?? votes.get(slot);
  }
  const hasEnded = next !== undefined && from + all.length < known;
  return { chosen: all.slice(0, known - from), voted: all.slice(known - from), highest, hasEnded };
}
