import type { Backup } from '@synod/log';
import { openBackup, recoveryGap } from '@synod/log/internal';
import { RuntimeError } from '@synod/runtime';
import { formatValue, namesOf, rejectUnknownOptions } from '@synod/runtime/internal';
import { bootstrapAtomically, type InitialState } from './bootstrap-directory.js';
import { encodeEntry } from './protocol/entry.js';
import { ServiceError } from './protocol/errors.js';
import { warnOperator } from './server/event-reporter.js';
import { imageOfState, readStored } from './server/startup/rebuilder.js';
import { createApplication, type StateMachine } from './state/application.js';
import { isEmptied, keepsState } from './state/image-content.js';
import { createStateMachine, restoreMachine } from './state/machine.js';
import { quotaPolicyOf } from './state/quota.js';
import type { State } from './store/state.js';
import { stateQuery, storeV2 } from './store/state-machine.js';

/** The first member of a cluster that is restored from a backup. */
export interface RestoreOptions {
  readonly id: string;
  /** Its data directory, which must not contain data yet. */
  readonly data: string;
  /** The `HOST:PORT` at which peers and clients will reach it. */
  readonly address: string;
  /** The name of the cluster (default `log`). */
  readonly cluster?: string;
  /** `snapshot` accepts the backup even if `restore` drops all its data. The result is then unconfirmed. */
  readonly startFrom?: 'snapshot' | undefined;
}

const optionNames = namesOf<RestoreOptions>()('id data address cluster startFrom');

/** The result of `restoreBackup`. */
export interface RestoreResult {
  /** The cluster that the backup came from, the index of its last command, and when it was taken. */
  readonly from: Pick<Backup, 'cluster' | 'index' | 'taken' | 'isUnverified'>;
  /** The identity of the new cluster. */
  readonly identity: string;
  /** The number of the new cluster's first membership configuration. */
  readonly configuration: number;
  /** The number of sessions that were open in the backup. They were closed, and their leases revoked. */
  readonly sessions: number;
  /** Set if the backup was unconfirmed, or this code has changed its state. The member then starts unconfirmed. */
  readonly isUnconfirmed?: true;
}

const chunkBytes = 1_048_576;

/**
 * Bootstraps a new cluster from a backup, by writing the data directory of its only member. Run that member with
 * `replicate`, and then add the others. Nodes and clients of the old cluster cannot join the new one.
 *
 * @param create creates the application in its initial state, as for `replicate`
 * @throws RuntimeError or ServiceError if the backup is corrupt, misread or from another application, or the directory has data
 */
export async function restoreBackup(
  create: () => StateMachine,
  file: string,
  options: RestoreOptions,
): Promise<RestoreResult> {
  const { id, data, address, cluster = 'log' } = options;
  rejectUnknownOptions(options, optionNames, 'restoreBackup');
  const startFrom: unknown = options.startFrom;
  if (startFrom !== undefined && startFrom !== 'snapshot')
    throw new RuntimeError(
      'bad-option',
      `"startFrom" of restoreBackup must be "snapshot", because a backup has no log, got ${formatValue(startFrom)}.`,
    );
  const target = { folder: data, node: id, cluster, address };
  const loaded = await bootstrapAtomically(target, () => loadBackup(create, file, options));
  const { from, sessions, isUnconfirmed } = loaded;
  const { identity, number: configuration } = loaded.configuration;
  return { from, identity, configuration, sessions, ...(isUnconfirmed && { isUnconfirmed }) };
}

/** Restores the state and compares it with the backup, before new numbers and closed sessions change it. */
async function restoreAndCompare(
  create: () => StateMachine,
  backup: Backup,
  { startFrom }: RestoreOptions,
): Promise<InitialState & { readonly revision?: number }> {
  const application = createApplication(create);
  const machine = createStateMachine(application);
  // Every release reads the snapshots of the key-value store alike.
  const isStore = quotaPolicyOf(application) !== undefined;
  const initial = isStore ? undefined : await imageOfState(machine);
  let isUnconfirmed = backup.isUnconfirmed === true;
  await restoreMachine(machine, readChunks(backup), backup.index, (record) => {
    isUnconfirmed ||= record?.isUnconfirmed === true;
  });
  if (isStore) return { machine, isUnconfirmed, revision: (machine.query(stateQuery) as State).revision };
  const restored = await imageOfState(machine);
  const { image: stored } = await readStored(readChunks(backup), application);
  const digestFailure = stored.digestFailure ?? restored?.digestFailure;
  if (digestFailure !== undefined)
    warnOperator({ level: 'error', event: 'digest-failed', fields: {}, message: digestFailure });
  if (keepsState(stored, restored, initial)) return { machine, isUnconfirmed };
  if (startFrom !== 'snapshot' && restored && isEmptied(stored, restored, initial))
    throw new ServiceError(
      'snapshot-misread',
      'this code has restored the backup, but its data is missing from the resulting state. Restore it with the code that wrote it, or correct "restore" and "snapshot". ' +
        'If the data is dropped on purpose, pass the option startFrom: "snapshot".',
    );
  return { machine, isUnconfirmed: true };
}

/** Reads a backup, and turns it into the initial state of a new cluster. */
async function loadBackup(
  create: () => StateMachine,
  file: string,
  options: RestoreOptions,
): Promise<Pick<RestoreResult, 'from' | 'sessions'> & InitialState> {
  const backup = await openBackup(file);
  const restored = await restoreAndCompare(create, backup, options).finally(() => backup.close());
  const { machine: state, revision = backup.index } = restored;
  const openSessions = [...state.sessions.keys()];
  // The old cluster may have issued session ids, revisions and fencing tokens after the backup. Skip past them before
  // closing the sessions, so that deleting leased keys does not reuse a revision.
  state.skip(recoveryGap(revision), 'restore');
  // The store's revision can be far from its index, so each has its own gap.
  if (revision !== backup.index) state.index = backup.index + recoveryGap(backup.index);
  let index = state.index ?? 0;
  for (const session of openSessions) {
    index += 1;
    state.apply(index, encodeEntry({ type: 'close', session }));
  }
  const { cluster: oldCluster, taken, isUnverified } = backup;
  return {
    from: {
      cluster: oldCluster,
      index: backup.index,
      ...(taken !== undefined && { taken }),
      ...(isUnverified && { isUnverified }),
    },
    ...restored,
    sessions: openSessions.length,
  };
}

/** How far the store's revision is ahead of the index of a snapshot. It is 0 for a snapshot of another application. */
export function revisionLead(snapshot: Pick<Backup, 'index' | 'size' | 'read'>): Promise<number> {
  const machine = createStateMachine(storeV2());
  return machine.restore(readChunks(snapshot), snapshot.index).then(
    () => (machine.query(stateQuery) as State).revision - snapshot.index,
    () => 0,
  );
}

async function* readChunks(backup: Pick<Backup, 'size' | 'read'>): AsyncGenerator<Uint8Array> {
  for (let offset = 0; offset < backup.size; offset += chunkBytes)
    yield await backup.read(offset, chunkBytes);
}
