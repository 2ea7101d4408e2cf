import { openReplica } from '@synod/replica';
import type { Cluster, NodeId } from '@synod/roles';
import type { LogSource } from '../apply/queue.js';
import type { ApplyStream } from '../apply/stream.js';
import type { MemberDisk } from '../storage/member-disk.js';
import { skippedBefore } from './configuration.js';

export interface ReplayOptions {
  readonly id: NodeId;
  readonly cluster: Cluster;
  readonly applyStream: ApplyStream;
}

/** The log of an earlier configuration, on this node's disk. */
export interface EndedLog {
  readonly number: number;
  close(): Promise<void>;
}

/**
 * Replays an ended log to the application. This is needed after a restart, until the current configuration has a
 * snapshot.
 *
 * @returns the replayed logs, which stay open for the application to read
 */
export async function replayEndedLog(
  disk: MemberDisk,
  number: number,
  { id, cluster, applyStream }: ReplayOptions,
): Promise<readonly EndedLog[]> {
  const store = await disk.openEnded(number);
  const { recovered, beginning } = store;
  const previous = recovered.snapshot === undefined ? beginning?.earlier : undefined;
  const earlierLogs =
    previous === undefined ? [] : await replayEndedLog(disk, previous, { id, cluster, applyStream });
  const source: LogSource = { open: () => store.readSnapshot(), onSlotApplied: async () => false };
  // Otherwise the application's first entry is the snapshot.
  if (recovered.snapshot === undefined)
    applyStream.begin(source, beginning?.index ?? 0, skippedBefore(beginning));
  const { start } = openReplica(
    { id, cluster, life: 0, isLater: beginning !== undefined },
    { ...recovered, before: beginning?.index },
  );
  for (const effect of start.atOnce) {
    if (effect.type === 'execute') applyStream.execute(effect, source);
    else if (effect.type === 'restore') applyStream.restore(effect, source);
  }
  return [...earlierLogs, { number, close: () => store.close() }];
}
