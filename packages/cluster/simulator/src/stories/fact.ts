import type { LedgerRecord, Message, NodeId } from '@synod/roles';

/** A vote that an acceptor reports. */
export interface Vote {
  readonly bal: number;
  readonly val: string;
}

/** An acceptor's promise (1b) to a proposer. */
export interface Answer {
  readonly acceptor: NodeId;
  /** The last vote, if the acceptor has voted. */
  readonly vote: Vote | undefined;
}

/** The fields of each kind of fact, apart from `type` and `who`. */
interface FactFields {
  /**
   * A proposer starts a ballot, because a client proposed `value`, its backoff expired, or a learner requested it
   * (`asker`).
   */
  readonly begins: Ballot & { readonly why: 'client' | 'time' | 'asker'; readonly value: string | undefined };
  /** A learner requests a proposal from a proposer that is already running a ballot. */
  readonly 'is at it': From;
  /** A client proposes a value, and the proposer does not start a ballot for it. */
  readonly notes: { readonly value: string; readonly decided: boolean };
  readonly promises: Ballot & { readonly vote: Vote | undefined; readonly again: boolean };
  readonly refuses: Ballot & { readonly maxBal: number };
  /** A promise arrives, but there is no quorum yet. */
  readonly hears: From & Ballot;
  /** A promise completes a quorum. `highest` is the reported vote with the highest ballot, if any. */
  readonly proposes: From &
    Vote & {
      readonly wanted: string | undefined;
      readonly answers: readonly Answer[];
      readonly highest: Vote | undefined;
    };
  /** A promise completes a quorum, and there is nothing to propose. */
  readonly 'finds nothing': Ballot;
  readonly votes: Vote & { readonly again: boolean };
  /** A vote arrives, but there is no quorum yet. */
  readonly counts: From & Vote;
  /** A learner learns the chosen value, by counting the votes of `voters` or from a `chosen` message of `from`. */
  readonly learns: From & Vote & { readonly voters: readonly NodeId[] | undefined };
  /**
   * A proposer backs off for `delay` milliseconds, after a rejection with the ballot `higher`, or after a timeout
   * (`higher` is undefined).
   */
  readonly waits: Ballot & { readonly higher: number | undefined; readonly delay: number };
  readonly 'asks again': Ballot & { readonly for: 'promises' | 'votes' };
  /** A learner queries all nodes, and may request a proposal from the proposer `helper`. */
  readonly inquires: { readonly client: boolean; readonly helper: NodeId | undefined };
  /** A client queries a learner that has learned the value. */
  readonly knows: { readonly val: string };
  /** A node responds to a learner's query with its last vote, the chosen value, or both. */
  readonly tells: {
    readonly to: NodeId;
    readonly vote: Vote | undefined;
    readonly chosen: string | undefined;
  };
  readonly 'hears of nothing': Ballot;
  /** A message arrives and has no effect. */
  readonly ignores: From & { readonly message: Message };
  /** A stale timer fires. */
  readonly idles: object;
  readonly lost: From & { readonly message: Message };
  readonly doubled: From & { readonly message: Message };
  /** `forgotten` lists the unsynced records. */
  readonly crashes: {
    readonly forgotten: readonly LedgerRecord[];
    readonly kept: number;
    readonly between: 'ledger' | 'trace' | undefined;
    readonly sync?: 'failed' | undefined;
  };
  /** The node's ledger is wiped. */
  readonly 'is emptied': object;
  /** The identity handshake shows that the node has lost its state, and it stops. */
  readonly 'is outcast': object;
  /** The node ignores an input, because it is not a voter until its peers know its new ledger. */
  readonly 'stands by': object;
  readonly restarts: { readonly records: readonly LedgerRecord[] };
}

interface Ballot {
  readonly bal: number;
}

interface From {
  readonly from: NodeId;
}

/** A narratable description of what a move did. `who` is the affected node. */
export type Fact = {
  [T in keyof FactFields]: { readonly type: T; readonly who: NodeId } & FactFields[T];
}[keyof FactFields];

/** A fact with its ledger records and their sync status. */
export interface TimedFact {
  readonly fact: Fact;
  /** The records that the move wrote. */
  readonly records: readonly LedgerRecord[];
  /**
   * `now`: it takes effect immediately. `waiting`: it is not visible to others until the records are synced. `late`:
   * they have just been synced.
   */
  readonly when: 'now' | 'waiting' | 'late';
}
