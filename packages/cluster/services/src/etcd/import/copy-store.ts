import { recoveryGap } from '@synod/log/internal';
import { hasCode, ServiceError } from '../../protocol/errors.js';
import { createStateMachine, type SessionStateMachine } from '../../state/machine.js';
import { SessionTable } from '../../state/sessions.js';
import { toBinaryString } from '../../store/keys.js';
import { addDetachedLease, compact, loadItem, type State } from '../../store/state.js';
import { stateQuery, storeV2 } from '../../store/state-machine.js';
import type { ProgressListener } from './progress.js';
import { readKeys, readLeases, readRevision, type Source } from './read-source.js';

/** What was copied from etcd. */
export interface CopySummary {
  /** The etcd revision at which the keys were read. */
  readonly sourceRevision: number;
  /** The number of revisions that etcd added during the copy. The new store lacks their changes. */
  readonly missedRevisions: number;
  /** The revision of the new store. All earlier ones are compacted. */
  readonly revision: number;
  readonly keys: number;
  /** The size of the store, as it counts against the quota. */
  readonly bytes: number;
  /** The size of the largest key together with its value. */
  readonly maxKeyValueBytes: number;
  readonly leases: number;
  /**
   * How many of the leases had already expired or been revoked in etcd. They and their keys expire shortly after the
   * new cluster starts.
   */
  readonly endedLeases: number;
}

/** Stored revisions have 48 bits. This limit leaves half of that range for the new cluster. */
const maxRevision = 2 ** 47;

/** The shortest TTL that etcd grants, in seconds. */
const endedLeaseTtlSeconds = 2;

/** How often the copy starts again after a compaction. */
const maxRestarts = 4;

interface Copy {
  readonly machine: SessionStateMachine;
  readonly summary: CopySummary;
}

/**
 * Builds the replicated state of a store from the keys and leases of etcd. After a compaction it discards both and
 * starts again, because pages of different revisions do not form a state that etcd ever had.
 *
 * @throws ServiceError
 */
export async function copyStore(
  source: Source,
  quotaBytes: number,
  onProgress: ProgressListener = () => {},
): Promise<Copy> {
  for (let retry = 1; ; retry += 1) {
    try {
      return await copyCurrentRevision(source, quotaBytes, onProgress);
    } catch (error) {
      if (!hasCode(error, 'compacted')) throw error;
      const { message: reason } = error as ServiceError;
      if (retry > maxRestarts)
        throw new ServiceError(
          'compacted',
          `${reason}, as in ${maxRestarts} earlier attempts. Stop its clients, and try again.`,
        );
      onProgress({ type: 'restart', reason, retry, maxRetries: maxRestarts });
    }
  }
}

async function copyCurrentRevision(
  source: Source,
  quotaBytes: number,
  onProgress: ProgressListener,
): Promise<Copy> {
  const sourceRevision = await readRevision(source);
  if (sourceRevision > maxRevision)
    throw new ServiceError('too-large', `${source.url} is at a revision above the limit of ${maxRevision}.`);
  const machine = createStateMachine(storeV2());
  // The log treats index 0 as the initial state, and would not restore a snapshot of it.
  machine.index = 1;
  const state = machine.query(stateQuery) as State;
  const grant = createLeaseGranter(machine, state);
  // Leases are read after the revision, so a lease that a key refers to is either listed or has ended since.
  const ttls = await readLeases(source, onProgress);
  for (const [id, ttl] of ttls) grant(id, ttl);
  let maxKeyValueBytes = 0;
  for await (const page of readKeys(source, sourceRevision, onProgress)) {
    for (const { key, value, create_revision: create, mod_revision: mod, version, lease: id } of page) {
      const lease =
        id === '0'
          ? { lease: 0 }
          : { lease: state.detachedLeases.get(id)?.session ?? grant(id, endedLeaseTtlSeconds), leaseId: id };
      loadItem(state, {
        key: toBinaryString(key),
        value: toBinaryString(value),
        create,
        mod,
        version,
        ...lease,
      });
      maxKeyValueBytes = Math.max(maxKeyValueBytes, key.length + value.length);
    }
    if (state.bytes > quotaBytes) {
      const message = `the keys of ${source.url} exceed the quota of ${quotaBytes} bytes. Raise "quotaBytes" in the configuration.`;
      throw new ServiceError('no-space', message);
    }
  }
  const latestRevision = await readRevision(source);
  // Bump the revision: etcd may keep running, and the new store must not reuse a revision that etcd's clients have seen.
  // Compacting the skipped revisions makes their watches fail, so that they re-list instead of missing changes.
  state.revision = latestRevision + recoveryGap(latestRevision);
  machine.index = state.revision;
  compact(state, state.revision);
  state.quota = quotaBytes;
  const summary = {
    sourceRevision,
    missedRevisions: latestRevision - sourceRevision,
    revision: state.revision,
    keys: state.live.size,
    bytes: state.bytes,
    maxKeyValueBytes,
    leases: state.detachedLeases.size,
    endedLeases: state.detachedLeases.size - ttls.size,
  };
  return { machine, summary };
}

/** Returns a function that grants a lease like the `grant` command, at the next log index, and returns its session. */
function createLeaseGranter(machine: SessionStateMachine, state: State): (id: string, ttl: number) => number {
  const sessions = new SessionTable(machine, () => {});
  // Detached leases (leases that are not tied to a client session) require the upgraded command set.
  machine.isUpgraded = true;
  return (id, ttl) => {
    sessions.index = (machine.index ?? 0) + 1;
    machine.index = sessions.index;
    sessions.open(1000 * ttl);
    addDetachedLease(state, id, { session: sessions.index, ttl: 1000 * ttl });
    return sessions.index;
  };
}
