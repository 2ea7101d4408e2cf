// The commands and messages of the replicated counter (chapter 10).

export type Acceptor = string;
export type Ballot = number;
/** A position in the log. The first is 0. */
export type Slot = number;

/** A client that sends a command again uses the same id. */
export type Command =
  | { type: 'add'; id: string; amount: number }
  | { type: 'reset'; id: string }
  | { type: 'noop' };

/** A command with its place in the log. */
export type Entry = { slot: Slot; command: Command };
export type Vote = { slot: Slot; bal: Ballot; command: Command };

/** A promise for all slots. It has the last vote of its sender in each slot in which it has voted, in any order. */
export type Message1b = { type: '1b'; acc: Acceptor; bal: Ballot; votes: readonly Vote[] };
export type Message2a = { type: '2a'; bal: Ballot; slot: Slot; command: Command };
export type Request = { type: 'request'; command: Command };

/** What a leader does with one input. The host sends each message to all acceptors. */
export interface Step<S> {
  readonly state: S;
  readonly effects: readonly { type: 'send'; message: Message2a }[];
}
