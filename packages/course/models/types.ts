// The constants, variables and messages of Paxos.tla as plain TypeScript. A set is an array, in which order and
// duplicates do not matter. None is null.

export type Acceptor = string;
export type Value = string;
export type Ballot = number;

export type Message1a = { type: '1a'; bal: Ballot };
/** A promise. It reports the last vote of its sender: mval in ballot mbal, or null and -1. */
export type Message1b = { type: '1b'; acc: Acceptor; bal: Ballot; mbal: Ballot; mval: Value | null };
export type Message2a = { type: '2a'; bal: Ballot; val: Value };
export type Message2b = { type: '2b'; acc: Acceptor; bal: Ballot; val: Value };
export type Message = Message1a | Message1b | Message2a | Message2b;

export interface Constants {
  readonly Value: readonly Value[];
  readonly Acceptor: readonly Acceptor[];
  readonly Quorum: readonly (readonly Acceptor[])[];
  readonly Ballot: readonly Ballot[];
}

/** The state of the whole system (chapter 7). */
export interface State {
  readonly maxBal: Readonly<Record<Acceptor, Ballot>>;
  readonly maxVBal: Readonly<Record<Acceptor, Ballot>>;
  readonly maxVal: Readonly<Record<Acceptor, Value | null>>;
  readonly msgs: readonly Message[];
}

/** The state of one acceptor (chapter 8). */
export interface AcceptorState {
  readonly id: Acceptor;
  readonly maxBal: Ballot;
  readonly maxVBal: Ballot;
  readonly maxVal: Value | null;
}

/** Work that a node asks its host to do. Effects run in order, and each waits for the one before it. */
export type Effect = { type: 'send'; message: Message } | { type: 'persist'; record: unknown };

/** What a node does with one input. */
export interface Step<S> {
  readonly state: S;
  readonly effects: readonly Effect[];
}
