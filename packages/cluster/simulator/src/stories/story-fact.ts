import type { LedgerRecord, Message, NodeId } from '@synod/roles';

/** A vote in a report. */
export interface Vote {
  readonly bal: number;
  readonly val: string;
}

/** An acceptor's answer to a proposer, with its promise. */
export interface Answer {
  readonly acceptor: NodeId;
  /** The last vote, if the acceptor has voted. */
  readonly vote: Vote | undefined;
}

/** The fields of each kind of fact, besides its type and its node. */
interface FactFields {
  /**
   * A proposer begins a ballot, because a client wants `value`, its waiting time is over, or a learner wants
   * to know (`asker`).
   */
  readonly begins: Ballot & { readonly why: 'client' | 'time' | 'asker'; readonly value: string | undefined };
  /** A learner asks a proposer to have a value proposed, and the proposer is already doing so. */
  readonly 'is at it': From;
  /** A client asks a proposer for a value, and the proposer begins no ballot for it. */
  readonly notes: { readonly value: string; readonly decided: boolean };
  readonly promises: Ballot & { readonly vote: Vote | undefined; readonly again: boolean };
  readonly refuses: Ballot & { readonly maxBal: number };
  /** A promise arrives, but there is no quorum yet. */
  readonly hears: From & Ballot;
  /** A promise arrives and completes a quorum. `highest` is the vote that decides, if any was reported. */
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
  /** A learner knows the chosen value. It has counted the votes (`voters`), or was told by `from`. */
  readonly learns: From & Vote & { readonly voters: readonly NodeId[] | undefined };
  /**
   * A proposer waits before its next ballot, for `delay` milliseconds. It was told of a higher one, or nobody answered
   * (`higher` undefined).
   */
  readonly waits: Ballot & { readonly higher: number | undefined; readonly delay: number };
  readonly 'asks again': Ballot & { readonly for: 'promises' | 'votes' };
  /** A learner asks everybody, and perhaps a proposer (`helper`) to have a value proposed. */
  readonly inquires: { readonly client: boolean; readonly helper: NodeId | undefined };
  /** A client asks a learner that knows the value. */
  readonly knows: { readonly val: string };
  /** A learner asks. An acceptor answers with its last vote, or a learner with the chosen value. */
  readonly tells: {
    readonly to: NodeId;
    readonly vote: Vote | undefined;
    readonly chosen: string | undefined;
  };
  readonly 'hears of nothing': Ballot;
  /** A message arrives and changes nothing any more. */
  readonly ignores: From & { readonly message: Message };
  /** A timer runs out that no role waits for. */
  readonly idles: object;
  readonly lost: From & { readonly message: Message };
  readonly doubled: From & { readonly message: Message };
  /** `forgotten`: the records that the disk did not have. */
  readonly crashes: {
    readonly forgotten: readonly LedgerRecord[];
    readonly kept: number;
    readonly between: 'ledger' | 'trace' | undefined;
    readonly sync?: 'failed' | undefined;
  };
  /** The node's ledger is gone. */
  readonly 'is emptied': object;
  /** The node hears that its ledger was another one, and stops. */
  readonly 'is outcast': object;
  /** The node takes no part, because the others do not know its new ledger. */
  readonly 'stands by': object;
  readonly restarts: { readonly records: readonly LedgerRecord[] };
}

interface Ballot {
  readonly bal: number;
}

interface From {
  readonly from: NodeId;
}

/** The effect of a move, as a sentence can tell it. `who` is the node that it happened to. */
export type Fact = {
  [T in keyof FactFields]: { readonly type: T; readonly who: NodeId } & FactFields[T];
}[keyof FactFields];

/** A fact, its progress, and its records in the ledger. */
export interface TimedFact {
  readonly fact: Fact;
  /** The records that were given to the ledger. */
  readonly records: readonly LedgerRecord[];
  /**
   * `now`: it takes place. `waiting`: others cannot hear of it before the disk has the records. `late`: the
   * disk has them now.
   */
  readonly when: 'now' | 'waiting' | 'late';
}
