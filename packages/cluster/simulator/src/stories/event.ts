import type { LedgerRecord, Message, NodeId } from '@synod/roles';

/** A vote that an acceptor reports. */
export interface Vote {
  readonly bal: number;
  readonly val: string;
}

/** An acceptor's promise (1b) to a proposer. */
export interface AcceptorPromise {
  readonly acceptor: NodeId;
  /** The last vote, if the acceptor has voted. */
  readonly vote: Vote | undefined;
}

/**
 * The fields of each kind of event, apart from `type` and `who`. The keys are the values of `type`. They are
 * part of the public API, and each reads as a sentence after the node's name: "p1 begins".
 */
interface EventFields {
  /**
   * A proposer starts a ballot, because a client proposed `value` (`client`), its backoff expired (`time`), or a
   * learner requested a proposal (`asker`).
   */
  readonly begins: Ballot & { readonly why: 'client' | 'time' | 'asker'; readonly value: string | undefined };
  /** A learner requests a proposal from a proposer that is already running a ballot. */
  readonly 'is at it': From;
  /** A client proposes a value, and the proposer does not start a ballot for it. `decided` is set if the proposer knows that a value is chosen. */
  readonly notes: { readonly value: string; readonly decided: boolean };
  /** An acceptor promises a ballot and reports its last vote. `again` is set for a duplicate request. */
  readonly promises: Ballot & { readonly vote: Vote | undefined; readonly again: boolean };
  /** An acceptor rejects a ballot below its promise. */
  readonly refuses: Ballot & { readonly maxBal: number };
  /** A promise arrives, but there is no quorum yet. */
  readonly hears: From & Ballot;
  /** A promise completes a quorum. `highest` is the reported vote with the highest ballot, if any. */
  readonly proposes: From &
    Vote & {
      /** The value that the proposer's client submitted. */
      readonly wanted: string | undefined;
      /** The promises of the quorum. */
      readonly answers: readonly AcceptorPromise[];
      readonly highest: Vote | undefined;
    };
  /** A promise completes a quorum, and there is nothing to propose. */
  readonly 'finds nothing': Ballot;
  /** An acceptor votes. `again` is set for a duplicate request. */
  readonly votes: Vote & { readonly again: boolean };
  /** A vote arrives, but there is no quorum yet. */
  readonly counts: From & Vote;
  /** A learner learns the chosen value, by counting the votes of `voters` or from a `chosen` message sent by `from`. */
  readonly learns: From & Vote & { readonly voters: readonly NodeId[] | undefined };
  /**
   * A proposer backs off for `delay` milliseconds, after a rejection with the ballot `higher`, or after a timeout
   * (`higher` is undefined).
   */
  readonly waits: Ballot & { readonly higher: number | undefined; readonly delay: number };
  /** A proposer times out and retransmits its 1a or 2a. */
  readonly 'asks again': Ballot & { readonly for: 'promises' | 'votes' };
  /**
   * A learner queries all nodes, and may request a proposal from the proposer `helper`. `client` is true if a client's
   * query triggered this, and false if a timeout did.
   */
  readonly inquires: { readonly client: boolean; readonly helper: NodeId | undefined };
  /** A client queries a learner that has learned the value. */
  readonly knows: { readonly val: string };
  /** A node responds to a learner's query with its last vote, the chosen value, or both. */
  readonly tells: {
    readonly to: NodeId;
    readonly vote: Vote | undefined;
    readonly chosen: string | undefined;
  };
  /** A learner is notified that no value was or will be chosen below this ballot. */
  readonly 'hears of nothing': Ballot;
  /** A message arrives and has no effect. */
  readonly ignores: From & { readonly message: Message };
  /** A stale timer fires. */
  readonly idles: object;
  /** The network drops a message. */
  readonly lost: From & { readonly message: Message };
  /** The network duplicates a message. */
  readonly doubled: From & { readonly message: Message };
  /** The node crashes. `forgotten` lists its unsynced records; the other fields are those of the `crash` move. */
  readonly crashes: {
    readonly forgotten: readonly LedgerRecord[];
    /** The number of unsynced bytes that reached the disk. */
    readonly kept: number;
    /** For a crash between a sync and its effects, the last write: to the WAL (`ledger`) or to the trace. */
    readonly between: 'ledger' | 'trace' | undefined;
    readonly sync?: 'failed' | undefined;
  };
  /** The node's write-ahead log (WAL) is wiped. */
  readonly 'is emptied': object;
  /** The identity handshake shows that the node has lost its state, and it stops. */
  readonly 'is outcast': object;
  /** The node ignores an input, because it is not a voter until its peers have acknowledged its new WAL. */
  readonly 'stands by': object;
  /** The node restarts and recovers these records. */
  readonly restarts: { readonly records: readonly LedgerRecord[] };
}

type Ballot = {
  readonly bal: number;
};

type From = {
  readonly from: NodeId;
};

/** The effect of one move (simulation step), in a form that can be narrated. `who` is the affected node. */
export type StoryEvent = {
  [T in keyof EventFields]: { readonly type: T; readonly who: NodeId } & EventFields[T];
}[keyof EventFields];

/** An event with its WAL records and their sync status. */
export interface DescribedEvent {
  readonly event: StoryEvent;
  /** The records that the move wrote. */
  readonly records: readonly LedgerRecord[];
  /** When other nodes can observe the event. */
  readonly visibility: 'immediate' | 'after sync';
}
