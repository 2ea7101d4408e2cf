/** The name of a node, such as `a1`. A node is a process that plays one or more roles. */
export type NodeId = string;

/** The messages of the specification: its variable `msgs` holds them. */
export type PaxosMessage =
  /** Asks acceptors to take part in a ballot and to report their last vote. Paxos!Phase1a. */
  | { readonly type: '1a'; readonly bal: number }
  /**
   * A promise to take part in no lower ballot, with the last vote: `mbal` is -1, and `mval` undefined, if there
   * is none. Paxos!Phase1b.
   */
  | {
      readonly type: '1b';
      readonly acc: NodeId;
      readonly bal: number;
      readonly mbal: number;
      readonly mval: string | undefined;
    }
  /** Asks acceptors to vote for a value in a ballot. Paxos!Phase2a. */
  | { readonly type: '2a'; readonly bal: number; readonly val: string }
  /** A vote. Paxos!Phase2b. */
  | { readonly type: '2b'; readonly acc: NodeId; readonly bal: number; readonly val: string };

/** All messages between nodes. */
export type Message =
  | PaxosMessage
  /**
   * Tells a proposer that an acceptor takes part in `maxBal`, and no longer in `bal`. If `maxBal` is the lower
   * one, `bal` is so far above it that the acceptor takes it for a mistake. Nothing depends on this message; it
   * saves time.
   */
  | { readonly type: 'rejected'; readonly bal: number; readonly maxBal: number }
  /** Tells a learner that a value was chosen, in that ballot or a lower one. */
  | { readonly type: 'chosen'; readonly bal: number; readonly val: string }
  /** A learner asks: which value have you voted for, and do you know which one is chosen? */
  | { readonly type: 'ask' }
  /** A learner asks a proposer to have a value proposed again, because nobody knows whether one was chosen. */
  | { readonly type: 'finish' }
  /** A proposer tells a learner that no value was chosen in any ballot below `bal`, and none can be any more. */
  | { readonly type: 'nothing'; readonly bal: number };

type Of<T extends Message['type']> = Message & { readonly type: T };
export type Message1a = Of<'1a'>;
export type Message1b = Of<'1b'>;
export type Message2a = Of<'2a'>;
export type Message2b = Of<'2b'>;
export type Rejection = Of<'rejected'>;
export type Chosen = Of<'chosen'>;
export type Question = Of<'ask'>;
export type Request = Of<'finish'>;
export type Nothing = Of<'nothing'>;
