import type { Batch, LogMessage, NodeId, Outcome } from './message.js';

/** An input to a member of the log. `chance` is a random number in [0, 1). */
export type LogInput =
  | { readonly type: 'message'; readonly from: NodeId; readonly message: LogMessage }
  /** A fixed interval has passed. All timeouts are counted in ticks, so clock jumps cannot affect the member. */
  | { readonly type: 'tick'; readonly chance: number }
  /** The timer requested by the `remind` effect has fired. Its delay is much shorter than a tick. */
  | { readonly type: 'reminded' }
  /** A local client submits a command. `id` must be higher than all earlier IDs. */
  | {
      readonly type: 'propose';
      readonly id: number;
      readonly command: Uint8Array;
      /** Marks a stop command, which ends this log and names the next configuration. Only the leader accepts it. */
      readonly ends?: true;
    }
  /** A local client requests a read barrier (ReadIndex): the index from which a read is linearizable. */
  | { readonly type: 'barrier'; readonly id: number }
  /** A local snapshot of the first `slot` slots, which contain `index` commands, is durable. */
  | { readonly type: 'snapshot'; readonly slot: number; readonly index: number }
  /** A snapshot received from another member is durable. */
  | { readonly type: 'install'; readonly slot: number; readonly index: number }
  /**
   * Backpressure from the host. While it is on, this member neither proposes nor accepts batches. The host must repeat
   * this input as long as the work that causes the backpressure (such as writing a snapshot) makes progress, or the disk
   * counts as stalled after `requestTimeout` ticks.
   */
  | { readonly type: 'throttle'; readonly isOn: boolean }
  /**
   * Bars this member from leadership, or lifts the bar. It still promises and votes. A leader that is barred steps down
   * after an election timeout, which leaves time for a transfer.
   */
  | { readonly type: 'ineligible'; readonly isOn: boolean }
  /** If this member is the leader, it transfers leadership to `to`, for example before a shutdown. */
  | { readonly type: 'hand-over'; readonly to: NodeId }
  /**
   * Begins a graceful stop: this member proposes no new commands and votes for none, but helps to decide the earlier
   * slots. `status.drain` shows when it may leave.
   */
  | { readonly type: 'drain' }
  /** Starts an election without a pre-vote, in a log that has never had a leader. */
  | { readonly type: 'lead' };

/** State that must survive a crash. The host appends records to its write-ahead log (WAL) in order. */
export type LogRecord =
  /** The member has promised not to vote in a lower ballot. */
  | { readonly type: 'promise'; readonly bal: number }
  /** A vote, which also counts as a promise. All slots up to `chosen` were known to be chosen at the time. */
  | {
      readonly type: 'vote';
      readonly bal: number;
      readonly slot: number;
      readonly batch: Batch;
      readonly chosen: number;
    }
  /** The member executed a batch that it had not voted for. */
  | { readonly type: 'learned'; readonly slot: number; readonly batch: Batch };

/** An action of ReplicatedLog.tla, with the module's parameter names. */
export type LogAction =
  | { readonly action: 'Phase1a'; readonly params: { readonly b: number } }
  | { readonly action: 'Phase1b'; readonly params: { readonly a: NodeId; readonly b: number } }
  | {
      readonly action: 'Phase2a';
      readonly params: { readonly b: number; readonly s: number; readonly v: string };
    }
  | {
      readonly action: 'Phase2b';
      readonly params: { readonly a: NodeId; readonly b: number; readonly s: number; readonly v: string };
    }
  | {
      readonly action: 'Execute';
      readonly params: { readonly a: NodeId; readonly s: number; readonly v: string };
    }
  | { readonly action: 'Snapshot' | 'Install'; readonly params: { readonly a: NodeId; readonly s: number } };

/** An effect that the host must carry out. */
export type LogEffect =
  /** Record this action in the trace before any later effect runs. */
  | ({ readonly type: 'action' } & LogAction)
  /** Send a message. A message to the member itself must come back as an input. */
  | { readonly type: 'send'; readonly to: NodeId; readonly message: LogMessage }
  /** Apply the commands of a slot. `index` is the log index of the first one. */
  | { readonly type: 'execute'; readonly slot: number; readonly index: number; readonly batch: Batch }
  /**
   * The stop command was executed in this slot, after `index` commands. `next` describes the next configuration. This
   * member still serves lagging members, so that they learn the stop command.
   */
  | { readonly type: 'end'; readonly slot: number; readonly index: number; readonly next: Uint8Array }
  /** Restore the application from the snapshot of the first `slot` slots, instead of applying their commands. */
  | { readonly type: 'restore'; readonly slot: number; readonly index: number }
  /**
   * Send the latest snapshot to a lagging member. That member repeats its request while it waits, so ignore this effect
   * if a transfer is in progress.
   */
  | { readonly type: 'send-snapshot'; readonly to: NodeId }
  /**
   * Deliver the input `reminded` after a few milliseconds, so that the leader detects slow followers. This is optional:
   * without it, the leader notices a tick or two later.
   */
  | { readonly type: 'remind' }
  /** Respond to a client. For a read barrier, an `executed` outcome carries the index from which a read is linearizable. */
  | { readonly type: 'answer'; readonly id: number; readonly outcome: Outcome }
  /** The leader has changed. `leader` is undefined if none is known. */
  | { readonly type: 'leader'; readonly leader: NodeId | undefined; readonly bal: number };

/**
 * The output of a step. The host carries it out in this order:
 *
 * 1. Run the effects in `atOnce` immediately, in order.
 * 2. Append `records` to the WAL, in order.
 * 3. Run the effects in `afterSync`, in order, once these records **and all earlier ones** are durable.
 *
 * The leader therefore collects votes in parallel with its own disk write, and no member sends a message that depends
 * on state it could lose in a crash. If `afterSync` is empty, the records need no separate sync.
 */
export interface LogStep {
  readonly atOnce: readonly LogEffect[];
  readonly records: readonly LogRecord[];
  readonly afterSync: readonly LogEffect[];
}
