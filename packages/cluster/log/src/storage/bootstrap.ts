import { randomUUID } from 'node:crypto';
import type { Batch, LogRecord } from '@synod/replica';
import { clusterOf, type NodeId } from '@synod/roles';
import { RuntimeError } from '@synod/runtime';
import { closeToOthers, type LogDisk } from '@synod/runtime/internal';
import { type Configuration, encodeConfiguration, toCluster } from '../configuration/configuration.js';
import { type Chunks, writeChunks } from '../snapshots/chunks.js';
import type { LogStore, StoredSnapshot } from '../store.js';
import { logDirectoryOf, type MemberDisk, openMemberDisk } from './member-disk.js';
import { openLogStorage } from './open.js';
import { recoveryGap } from './recovery-gap.js';

export interface BootstrapOptions {
  /** The member's data directory. */
  readonly folder: string;
  readonly node: NodeId;
  /** The name of the cluster. */
  readonly cluster: string;
  /** The `HOST:PORT` at which the member will be reached. */
  readonly address: string;
  readonly disk?: LogDisk;
}

/**
 * Bootstraps a single-member cluster from an application snapshot. Add further members once it is running. The cluster
 * gets a new identity, so nodes and clients cannot mistake it for another cluster with the same name.
 *
 * @param state the application's snapshot after `index` commands
 * @throws RuntimeError `not-empty` if the directory already contains a log
 */
export async function bootstrapLog(
  options: BootstrapOptions,
  { index, state }: { readonly index: number; readonly state: Chunks },
): Promise<Configuration> {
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
    // There are no peers, so record the identity handshake as complete.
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

interface ForceOptions extends BootstrapOptions {
  /** How far the application's counter is ahead of a snapshot's index. Both jump alike, and the counter must meet the clock. */
  readonly leadOf?: (snapshot: StoredSnapshot) => Promise<number>;
}

/** The result of a forced recovery: the new configuration, and the commands that it keeps. */
export interface ForcedRecovery {
  readonly configuration: Configuration;
  /** The number of commands known to be chosen. */
  readonly known: number;
  /** The number of later commands that the member voted for. They may or may not have been chosen. */
  readonly voted: number;
}

/**
 * Forces a new single-member cluster from one survivor, after a majority is permanently lost. The survivor keeps the
 * commands known to be chosen, and the later ones that it voted for, because those may have been acknowledged. The
 * command index then jumps by `recoveryGap`, because the lost members may have used the next indexes. The member
 * must be stopped.
 *
 * @param dryRun only reports the result, without changing the log
 * @throws RuntimeError `no-log`, `no-state` or `changing`, or the errors of `openLogStorage`
 */
export async function forceNewCluster(options: ForceOptions, dryRun = false): Promise<ForcedRecovery> {
  const { folder, node, cluster: name, disk } = options;
  const memberDisk = openMemberDisk(folder, node, name, disk);
  const latest = await memberDisk.latest();
  if (latest === undefined) throw new RuntimeError('no-log', `${folder} does not contain a log.`);
  if (disk === undefined) closeToOthers(folder);
  const number = latest.logStart?.configuration.number ?? 1;
  const store = await openLogStorage({
    folder: logDirectoryOf(folder, number),
    node,
    cluster: clusterOf([node], { name }),
    configuration: number,
    hasEnded: true,
    ...(disk && { disk }),
  });
  try {
    const { snapshot, records } = store.recovered;
    if (snapshot === undefined && latest.logStart !== undefined && latest.logStart.earlier === undefined)
      throw new RuntimeError(
        'no-state',
        `${node} had only just joined and has no state yet. Use another surviving member or a backup.`,
      );
    const { chosen, voted, highestBallot, isSealed } = survivingBatches(records, snapshot?.slot ?? 0);
    if (isSealed)
      throw new RuntimeError(
        'changing',
        `${node} stopped during a membership change. ` +
          `Start ${node} briefly so that it completes the change, then retry.`,
      );
    const priorCommands = snapshot?.index ?? latest.logStart?.index ?? 0;
    const singleMember = singleMemberConfiguration(options, store.origin.identity, number + 1);
    const known = priorCommands + countCommands(chosen);
    const lead = dryRun ? 0 : await latestLead(store, memberDisk, options);
    const configuration = { ...singleMember, skipped: recoveryGap(known + countCommands(voted) + lead) };
    const recovery = { configuration, known, voted: countCommands(voted) };
    if (dryRun) return recovery;
    const last = (snapshot?.slot ?? 0) + chosen.length;
    const learned = voted.map((batch, i): LogRecord => ({ type: 'learned', slot: last + i + 1, batch }));
    const slot = last + voted.length + 1;
    const batch: Batch = {
      bal: highestBallot + 1,
      slot,
      commands: [encodeConfiguration(configuration)],
      ends: true,
    };
    store.append([...learned, { type: 'learned', slot, batch }]);
    await store.sync();
    return recovery;
  } finally {
    await store.close();
  }
}

/** The latest snapshot may be in the log of an earlier configuration. */
async function latestLead(store: LogStore, disk: MemberDisk, options: ForceOptions): Promise<number> {
  if (options.leadOf === undefined) return 0;
  const snapshot = await store.readSnapshot();
  if (snapshot !== undefined) return options.leadOf(snapshot).finally(() => snapshot.close());
  if (store.beginning?.earlier === undefined) return 0;
  const earlier = await disk.openSealed(store.beginning.earlier);
  return latestLead(earlier, disk, options).finally(() => earlier.close());
}

function singleMemberConfiguration(
  { node, address }: BootstrapOptions,
  diskIdentity: string,
  number: number,
): Configuration {
  return { number, identity: randomUUID(), members: { [node]: { address, disk: diskIdentity } } };
}

function countCommands(batches: readonly Batch[]): number {
  return batches.reduce((sum, { commands }) => sum + commands.length, 0);
}

/**
 * The batches after slot `from`: those known to be chosen, and the votes that follow them without a gap. A stop command
 * (which ends the log for a membership change) that may not have been chosen is omitted, with everything after it.
 */
function survivingBatches(
  records: readonly LogRecord[],
  from: number,
): {
  readonly chosen: readonly Batch[];
  readonly voted: readonly Batch[];
  readonly highestBallot: number;
  /** Whether a stop command is known to be chosen. */
  readonly isSealed: boolean;
} {
  const votes = new Map<number, Batch>();
  const learned = new Map<number, Batch>();
  let chosenThrough = from;
  let highestBallot = -1;
  for (const record of records) {
    if (record.type === 'learned') {
      learned.set(record.slot, record.batch);
      chosenThrough = Math.max(chosenThrough, record.slot);
      continue;
    }
    highestBallot = Math.max(highestBallot, record.bal);
    if (record.type !== 'vote') continue;
    votes.set(record.slot, record.batch);
    chosenThrough = Math.max(chosenThrough, record.chosen);
  }
  const batches: Batch[] = [];
  let next = learned.get(from + 1) ?? votes.get(from + 1);
  while (next !== undefined && next.ends !== true) {
    batches.push(next);
    const slot = from + batches.length + 1;
    next = learned.get(slot) ?? votes.get(slot);
  }
  const isSealed = next !== undefined && from + batches.length < chosenThrough;
  return {
    chosen: batches.slice(0, chosenThrough - from),
    voted: batches.slice(chosenThrough - from),
    highestBallot,
    isSealed,
  };
}
