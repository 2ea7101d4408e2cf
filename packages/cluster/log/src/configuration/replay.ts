import { openReplica } from '@synod/replica';
import type { Cluster, NodeId } from '@synod/roles';
import type { LogSource } from '../apply/queue.js';
import type { ApplyStream } from '../apply/stream.js';
import type { MemberDisk } from '../storage/member-disk.js';
import { skippedIndexCount } from './configuration.js';

export interface ReplayOptions {
  readonly id: NodeId;
  readonly cluster: Cluster;
  readonly applyStream: ApplyStream;
}

/** The log of an earlier configuration on this node's disk, sealed by the stop command of a membership change. */
export interface SealedLog {
  /** The configuration number. */
  readonly number: number;
  close(): Promise<void>;
}

/**
 * Replays a sealed log to the application. This is needed after a restart, until the current configuration has a
 * snapshot.
 *
 * @returns the replayed logs, which stay open for the application to read
 */
export async function replaySealedLog(
  disk: MemberDisk,
  number: number,
  { id, cluster, applyStream }: ReplayOptions,
): Promise<readonly SealedLog[]> {
  const store = await disk.openSealed(number);
  const { recovered, beginning: logStart } = store;
  const previous = recovered.snapshot === undefined ? logStart?.earlier : undefined;
  const earlierLogs =
    previous === undefined ? [] : await replaySealedLog(disk, previous, { id, cluster, applyStream });
  const source: LogSource = { open: () => store.readSnapshot(), onSlotApplied: async () => false };
  // If there is a snapshot, the stream starts with it and needs no `begin`.
  if (recovered.snapshot === undefined)
    applyStream.begin(source, logStart?.index ?? 0, skippedIndexCount(logStart));
  // The replica is opened only for its recovery effects, so its incarnation number (`life`) does not matter.
  // `isLater` means that this log continues the log of an earlier configuration.
  const { start } = openReplica(
    { id, cluster, life: 0, isLater: logStart !== undefined },
    { ...recovered, before: logStart?.index },
  );
  for (const effect of start.atOnce) {
    if (effect.type === 'execute') applyStream.execute(effect, source);
    else if (effect.type === 'restore') applyStream.restore(effect, source);
  }
  return [...earlierLogs, { number, close: () => store.close() }];
}
