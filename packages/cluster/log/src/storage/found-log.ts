import { randomUUID } from 'node:crypto';
import type { Batch, LogRecord } from '@synod/replica';
import { clusterOf, type NodeId } from '@synod/roles';
import { type LogDisk, RuntimeError } from '@synod/runtime';
import { namesOf, refuseUnknown } from '@synod/runtime/internal';
import { type Configuration, clusterIn, encodeConfiguration } from '../configuration/configuration.js';
import { type Chunks, writeChunks } from '../snapshots/paced.js';
import { diskIn, folderOf } from './member-disk.js';
import { openLogStorage } from './open-log-storage.js';

export interface FoundOptions {
  /** The data folder of the member. */
  readonly folder: string;
  readonly node: NodeId;
  /** The name of the cluster. */
  readonly cluster: string;
  /** `HOST:PORT`, at which the member will be reached. */
  readonly address: string;
  readonly disk?: LogDisk;
}

const names = namesOf<FoundOptions>()('folder node cluster address disk');

/**
 * The numbers that a cluster leaves out when it goes on without all that another one may have done since: places of commands, and
 * whatever a program gives out. None of them means two things then: this is a day at more than 10,000 commands in a second.
 */
export const skippedNumbers = 1_000_000_000;

/**
 * Founds a cluster of one member, which begins with a state. Others are added once it runs. It has an identity of its own: no
 * node and no client of another cluster takes it for theirs, whatever its name is.
 *
 * @param state as a program has given it, after `index` commands
 * @throws RuntimeError `not-empty` if the folder has a log
 */
export async function foundLog(
  options: FoundOptions,
  { index, state }: { readonly index: number; readonly state: Chunks },
): Promise<Configuration> {
  refuseUnknown(options, names, 'foundLog');
  const { folder, node, cluster: name, disk } = options;
  const place = diskIn(folder, node, name, disk);
  if ((await place.latest()) !== undefined)
    throw new RuntimeError('not-empty', `${folder} has a log already: name another folder, or move it away.`);
  const identity = randomUUID();
  const configuration = aloneIn(options, identity, 2);
  const store = await place.open(2, clusterIn(configuration, name), {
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

/** Everything that a survivor would go on with. */
export interface Survivor {
  readonly configuration: Configuration;
  /** The commands that it knows to be chosen, and those behind them that it has only voted for: these may be lost, or not. */
  readonly known: number;
  readonly voted: number;
}

/**
 * Lets one member go on alone, as a new cluster, after a majority was lost for good. It keeps what it knows to be chosen, and
 * what it has voted for behind that: this may have been acknowledged. The places of later commands are `skippedNumbers` higher, for
 * the lost ones may have had some. The member must not run.
 *
 * @param isTrial only says what would be
 * @throws RuntimeError `no-log`, `no-state` or `changing`, or as `openLogStorage`
 */
export async function forceLog(options: FoundOptions, isTrial = false): Promise<Survivor> {
  refuseUnknown(options, names, 'forceLog');
  const { folder, node, cluster: name, disk } = options;
  const found = await diskIn(folder, node, name, disk).latest();
  if (found === undefined) throw new RuntimeError('no-log', `${folder} has no log.`);
  const number = found.beginning?.configuration.number ?? 1;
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
    if (snapshot === undefined && found.beginning !== undefined && found.beginning.earlier === undefined)
      throw new RuntimeError(
        'no-state',
        `${node} had just joined, and has no state yet: take another survivor, or a backup.`,
      );
    const { chosen, voted, highest, hasEnded } = slotsIn(records, snapshot?.slot ?? 0);
    if (hasEnded)
      throw new RuntimeError(
        'changing',
        `the members were changing when ${node} stopped: start ${node} for a moment, so that it goes on, and ask again.`,
      );
    const before = snapshot?.index ?? found.beginning?.index ?? 0;
    const alone = aloneIn(options, store.origin.identity, number + 1);
    const configuration = { ...alone, skipped: skippedNumbers };
    const survivor = { configuration, known: before + count(chosen), voted: count(voted) };
    if (isTrial) return survivor;
    const last = (snapshot?.slot ?? 0) + chosen.length;
    const learned = voted.map((batch, at): LogRecord => ({ type: 'learned', slot: last + at + 1, batch }));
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

function aloneIn({ node, address }: FoundOptions, disk: string, number: number): Configuration {
  return { number, identity: randomUUID(), members: { [node]: { address, disk } } };
}

function count(batches: readonly Batch[]): number {
  return batches.reduce((sum, { commands }) => sum + commands.length, 0);
}

/**
 * The batches behind a slot: those known to be chosen, and the votes that follow without a gap. A stop that may not have been
 * chosen is left out, and all behind it.
 */
function slotsIn(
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
