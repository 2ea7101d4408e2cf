/** The name of a node, such as `a1`. A node is a process that plays one or more roles. */
export type NodeId = string;

/** The messages of the specification, which its variable `msgs` holds. */
export type PaxosMessage =
  /** Prepare: asks acceptors for a promise and their last vote. Paxos!Phase1a. */
  | { readonly type: '1a'; readonly bal: number }
  /**
   * A promise not to vote in a lower ballot, with the last vote. If there is none, `mbal` is -1 and `mval` is
   * undefined. Paxos!Phase1b.
   */
  | {
      readonly type: '1b';
      readonly acc: NodeId;
      readonly bal: number;
      readonly mbal: number;
      readonly mval: string | undefined;
    }
  /** Proposal: asks acceptors to vote for a value in a ballot. Paxos!Phase2a. */
  | { readonly type: '2a'; readonly bal: number; readonly val: string }
  /** A vote. Paxos!Phase2b. */
  | { readonly type: '2b'; readonly acc: NodeId; readonly bal: number; readonly val: string };

/** All messages between nodes. */
export type Message =
  | PaxosMessage
  /**
   * The acceptor rejects `bal`, and its own ballot is `maxBal`. If `maxBal < bal`, then `bal` was rejected as
   * implausibly high. Safety does not depend on this message; it only saves time.
   */
  | { readonly type: 'rejected'; readonly bal: number; readonly maxBal: number }
  /** Notifies a learner that a value was chosen, in `bal` or a lower ballot. */
  | { readonly type: 'chosen'; readonly bal: number; readonly val: string }
  /** A learner's query for an acceptor's last vote, or for another learner's chosen value. */
  | { readonly type: 'ask' }
  /** A learner asks a proposer to run a ballot, because no node knows whether a value was chosen. */
  | { readonly type: 'finish' }
  /** A proposer notifies a learner that no value was or can be chosen in a ballot below `bal`. */
  | { readonly type: 'nothing'; readonly bal: number };

type MessageOfType<T extends Message['type']> = Message & { readonly type: T };
export type Message1a = MessageOfType<'1a'>;
export type Message1b = MessageOfType<'1b'>;
export type Message2a = MessageOfType<'2a'>;
export type Message2b = MessageOfType<'2b'>;
export type Rejection = MessageOfType<'rejected'>;
