import type { NodeId } from '@synod/roles';

/** The commands of one slot. The leader batches all queued commands, so that they share one round of votes. */
export interface Batch {
  /** The ballot and slot in which the batch was first proposed. Together they identify it. */
  readonly bal: number;
  readonly slot: number;
  readonly commands: readonly Uint8Array[];
  /**
   * Marks a stop command, the last batch of a configuration: no later slot is executed. Its only command describes the
   * next configuration.
   */
  readonly ends?: true;
}

/** The no-op, which fills a gap in the log. */
export const noop: Batch = { bal: 0, slot: 0, commands: [] };

/** The ID of a batch in traces: `3.17` (ballot and slot), or `noop`. */
export function batchId({ bal, slot }: Batch): string {
  return slot === 0 ? 'noop' : `${bal}.${slot}`;
}

export function isSameBatch(a: Batch, b: Batch | undefined): boolean {
  return a.bal === b?.bal && a.slot === b.slot;
}

/** The approximate size of a batch in memory and on disk. */
export function bytesOf({ commands }: Batch): number {
  let bytes = 100;
  for (const { length } of commands) bytes += length + 10;
  return bytes;
}

/** An acceptor's last vote for a slot. */
export interface Vote {
  readonly bal: number;
  readonly batch: Batch;
}

/** The outcome of a command. */
export type Outcome =
  /** The command was executed, at this index among all commands of the log. */
  | { readonly type: 'executed'; readonly index: number }
  /** The command was not executed and never will be. It is safe to retry. */
  | { readonly type: 'not-executed' }
  /** The command may or may not have been executed, and may still be. */
  | { readonly type: 'unknown' };

/** The messages between the replicas of a log. The first four are those of ReplicatedLog.tla. */
export type LogMessage =
  /** Prepare: requests a promise, and the votes for slots starting at `from`. ReplicatedLog!Phase1a. */
  | { readonly type: '1a'; readonly bal: number; readonly from: number }
  /** Promise. The sender has compacted the slots up to `base`. ReplicatedLog!Phase1b. */
  | {
      readonly type: '1b';
      readonly bal: number;
      readonly base: number;
      readonly votes: readonly (Vote & { readonly slot: number })[];
    }
  /** Proposal: requests a vote. `chosen` is the leader's commit index. ReplicatedLog!Phase2a. */
  | {
      readonly type: '2a';
      readonly bal: number;
      readonly slot: number;
      readonly batch: Batch;
      readonly chosen: number;
    }
  /** A vote. ReplicatedLog!Phase2b. */
  | { readonly type: '2b'; readonly bal: number; readonly slot: number }
  /** The sender rejects `bal`. The highest ballot that it has seen is `maxBal`. */
  | { readonly type: 'rejected'; readonly bal: number; readonly maxBal: number }
  /** The leader's heartbeat. `round` is a sequence number that the response echoes, or 0 if no response is needed. */
  | { readonly type: 'heartbeat'; readonly bal: number; readonly chosen: number; readonly round: number }
  /** Heartbeat response: the sender has promised no higher ballot, and has executed `executed` slots. */
  | { readonly type: 'alive'; readonly bal: number; readonly round: number; readonly executed: number }
  /** Pre-vote request: the sender has lost contact with the leader, and asks whether it may start a ballot. */
  | { readonly type: 'ask' }
  /** Pre-vote response. `yes` if the sender knows of no other active leader. `maxBal` is its highest promise. */
  | {
      readonly type: 'consent';
      readonly yes: boolean;
      readonly maxBal: number;
      readonly executed: number;
    }
  /** Requests the chosen batches starting at slot `from`. */
  | { readonly type: 'fetch'; readonly from: number }
  /** Chosen batches for consecutive slots, starting at `from`. */
  | { readonly type: 'chosen'; readonly from: number; readonly batches: readonly Batch[] }
  /**
   * Forwards a client's command to the leader of `bal`, or a read barrier if there is no command. The leader detects
   * duplicates by `life` (the sender's incarnation) and `id`.
   */
  | {
      readonly type: 'request';
      readonly bal: number;
      readonly life: number;
      readonly id: number;
      readonly command?: Uint8Array;
    }
  /** The leader's response to a forwarded request. */
  | { readonly type: 'answer'; readonly life: number; readonly id: number; readonly outcome: Outcome }
  /** Leadership transfer (Raft's TimeoutNow): the leader of `bal` tells the receiver to start a ballot immediately. */
  | { readonly type: 'lead'; readonly bal: number };

export type { NodeId };
