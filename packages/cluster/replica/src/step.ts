import type { Batch, LogMessage, NodeId, Outcome } from './message.js';

/** An event that a member of the log reacts to. `chance` is a random number from 0 up to 1 (excluded). */
export type LogInput =
  | { readonly type: 'message'; readonly from: NodeId; readonly message: LogMessage }
  /** A fixed time has gone by. All waiting times are counted in ticks, so no clock can mislead the member. */
  | { readonly type: 'tick'; readonly chance: number }
  /** Some milliseconds have gone by since the effect `remind`: much less than a tick. */
  | { readonly type: 'reminded' }
  /** A client of this node wants a command executed. `id` is new, and higher than all before. */
  | {
      readonly type: 'propose';
      readonly id: number;
      readonly command: Uint8Array;
      /** The log ends behind it, and the command names the members that go on. Only a leader takes it. */
      readonly ends?: true;
    }
  /** A client of this node wants to know from which index on a read is current. */
  | { readonly type: 'barrier'; readonly id: number }
  /** This node has a durable snapshot of the first `slot` slots, which have `index` commands. */
  | { readonly type: 'snapshot'; readonly slot: number; readonly index: number }
  /** This node has received the snapshot of another one, and it is durable. */
  | { readonly type: 'install'; readonly slot: number; readonly index: number }
  /**
   * Backpressure from the host. While it is on, this member neither proposes nor accepts batches. The host repeats it as long
   * as it makes progress: otherwise its disk counts as hung after `outcome` ticks.
   */
  | { readonly type: 'throttle'; readonly isOn: boolean }
  /** This node is about to stop: if it leads, this member is to begin a ballot at once. */
  | { readonly type: 'hand-over'; readonly to: NodeId }
  /** Nobody leads yet, and this node is to begin: others need not be asked whether they hear of a leader. */
  | { readonly type: 'lead' };

/** A fact that a member must not forget. The ledger keeps records in the order in which it gets them. */
export type LogRecord =
  /** The member takes part in no ballot below this one. */
  | { readonly type: 'promise'; readonly bal: number }
  /** It has voted, which is a promise too. It knew then that all slots up to `chosen` were chosen. */
  | {
      readonly type: 'vote';
      readonly bal: number;
      readonly slot: number;
      readonly batch: Batch;
      readonly chosen: number;
    }
  /** It has executed a batch that it had not voted for. */
  | { readonly type: 'learned'; readonly slot: number; readonly batch: Batch };

/** A step of ReplicatedLog.tla, with its parameters under the names of the module. */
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

/** A request of a member to its host. */
export type LogEffect =
  /** Write this step to the trace, before any later effect takes place. */
  | ({ readonly type: 'action' } & LogAction)
  /** Send a message. One to the member itself comes back as an input. */
  | { readonly type: 'send'; readonly to: NodeId; readonly message: LogMessage }
  /** Give the program the commands of a slot. The first of them has this index. */
  | { readonly type: 'execute'; readonly slot: number; readonly index: number; readonly batch: Batch }
  /**
   * The log has ended with this slot, after so many commands. `next` names the members that go on. This member still helps
   * the others to learn of it.
   */
  | { readonly type: 'end'; readonly slot: number; readonly index: number; readonly next: Uint8Array }
  /** Give the program the snapshot of the first `slot` slots, in the place of their commands. */
  | { readonly type: 'restore'; readonly slot: number; readonly index: number }
  /**
   * Send this node's latest snapshot to another one, which is behind it. It asks again while it waits: if the
   * snapshot is under way already, there is nothing to do.
   */
  | { readonly type: 'send-snapshot'; readonly to: NodeId }
  /**
   * Give the input `reminded` after some milliseconds: by then, an answer is late. A host may leave this out; then the
   * member notices it a tick or two later.
   */
  | { readonly type: 'remind' }
  /** Answer a client. For a barrier, `executed` has the index from which a read is current. */
  | { readonly type: 'answer'; readonly id: number; readonly outcome: Outcome }
  /** The member follows this leader from now on; none if it knows of none. */
  | { readonly type: 'leader'; readonly leader: NodeId | undefined; readonly bal: number };

/**
 * The result of an input.
 *
 * 1. The effects of `atOnce` take place at once, in their order.
 * 2. The records go to the ledger, in their order.
 * 3. The effects of `afterSync` take place in their order, once these records **and all earlier ones** are durable.
 *
 * So a leader asks for votes while its own disk writes, and nobody says anything that a crash could make
 * untrue. If `afterSync` is empty, the records need no sync of their own.
 */
export interface LogStep {
  readonly atOnce: readonly LogEffect[];
  readonly records: readonly LogRecord[];
  readonly afterSync: readonly LogEffect[];
}
