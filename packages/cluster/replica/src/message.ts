import type { NodeId } from '@synod/roles';

/**
 * The commands of one slot. A leader puts the commands that wait into one batch, so that all of them cost one
 * vote.
 */
export interface Batch {
  /** The ballot and the slot in which a leader first named it. No other batch has both of them. */
  readonly bal: number;
  readonly slot: number;
  readonly commands: readonly Uint8Array[];
  /** Nothing is executed behind this batch. Its only command names the members that go on. */
  readonly ends?: true;
}

/** Fills a slot that no command was chosen for. */
export const noop: Batch = { bal: 0, slot: 0, commands: [] };

/** The name of a batch in traces: `3.17`, or `noop`. */
export function batchName({ bal, slot }: Batch): string {
  return slot === 0 ? 'noop' : `${bal}.${slot}`;
}

export function isSameBatch(one: Batch, other: Batch | undefined): boolean {
  return one.bal === other?.bal && one.slot === other.slot;
}

/** The bytes that a batch takes up in memory and on disk, about. */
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

/** The answer to a command. */
export type Outcome =
  /** It was executed, and has this place among all commands of the log. */
  | { readonly type: 'executed'; readonly index: number }
  /** It was not executed, and never will be: it can be proposed again. */
  | { readonly type: 'not-executed' }
  /** Nobody here can tell whether it was, or will be, executed. */
  | { readonly type: 'unknown' };

/** All messages between the members of a log. The first four are those of ReplicatedLog.tla. */
export type LogMessage =
  /** Asks for a promise, and for the votes from the slot `from` on. ReplicatedLog!Phase1a. */
  | { readonly type: '1a'; readonly bal: number; readonly from: number }
  /** A promise. The sender has forgotten the slots up to `base`. ReplicatedLog!Phase1b. */
  | {
      readonly type: '1b';
      readonly bal: number;
      readonly base: number;
      readonly votes: readonly (Vote & { readonly slot: number })[];
    }
  /** Asks for a vote. All slots up to `chosen` are chosen. ReplicatedLog!Phase2a. */
  | {
      readonly type: '2a';
      readonly bal: number;
      readonly slot: number;
      readonly batch: Batch;
      readonly chosen: number;
    }
  /** A vote. ReplicatedLog!Phase2b. */
  | { readonly type: '2b'; readonly bal: number; readonly slot: number }
  /** The sender takes part in `maxBal`, and not in `bal`. */
  | { readonly type: 'rejected'; readonly bal: number; readonly maxBal: number }
  /** The leader is there. `round` numbers its questions whether it still leads; 0 asks nothing. */
  | { readonly type: 'heartbeat'; readonly bal: number; readonly chosen: number; readonly round: number }
  /** The answer: the sender takes part in no higher ballot, and has executed so many slots. */
  | { readonly type: 'alive'; readonly bal: number; readonly round: number; readonly executed: number }
  /** The sender hears of no leader. Would the receiver take part in a new ballot? */
  | { readonly type: 'ask' }
  /** `yes`: the receiver's question finds no working leader here. `maxBal` is the sender's ballot. */
  | {
      readonly type: 'consent';
      readonly yes: boolean;
      readonly maxBal: number;
      readonly executed: number;
    }
  /** Asks for the chosen batches from this slot on. */
  | { readonly type: 'fetch'; readonly from: number }
  /** Chosen batches, one a slot from `from` on. */
  | { readonly type: 'chosen'; readonly from: number; readonly batches: readonly Batch[] }
  /**
   * Hands a client's command to the leader of `bal`, or asks it for a barrier if there is no command. `life`
   * and `id` tell a repeated message from a new one.
   */
  | {
      readonly type: 'request';
      readonly bal: number;
      readonly life: number;
      readonly id: number;
      readonly command?: Uint8Array;
    }
  /** The answer of the leader. */
  | { readonly type: 'answer'; readonly life: number; readonly id: number; readonly outcome: Outcome }
  /** The leader of `bal` is about to stop: the receiver begins a ballot at once. */
  | { readonly type: 'lead'; readonly bal: number };

export type { NodeId };
