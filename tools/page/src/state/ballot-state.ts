import { isTuple, type TlaValue } from '@synod/tla';
import type { BallotMarks, StateText } from '../types.js';
import { elementsOf, entriesOf, fieldsOf, parseCached, plainText } from './values.js';

export interface Vote {
  readonly acceptor: string;
  readonly ballot: number;
  readonly value: string;
  readonly tlaValue?: TlaValue;
}

/** The promises and votes of all acceptors in a state of Paxos or Voting. */
export interface BallotState {
  readonly acceptors: readonly string[];
  /** The highest ballot that each acceptor has promised, or -1. */
  readonly promised: ReadonlyMap<string, number>;
  readonly votes: readonly Vote[];
  /** The ballots that have started. */
  readonly started: ReadonlySet<number>;
  readonly proposed: ReadonlyMap<number, string>;
  /** The 1b messages, each as `acceptor ballot`. */
  readonly promiseMessages: ReadonlySet<string>;
  /** The ballots that have chosen a value. Undefined if unknown. */
  readonly chosen: ReadonlyMap<number, string> | undefined;
  readonly safe: BallotMarks['safe'];
}

/** Returns undefined if the state does not have the variables of Paxos or Voting. */
export function toBallotState(state: StateText, marks: BallotMarks = {}): BallotState | undefined {
  const { maxBal, msgs, votes } = state;
  if (maxBal === undefined || (msgs === undefined && votes === undefined)) return undefined;
  const promised = new Map<string, number>();
  for (const [acceptor, ballot] of entriesOf(parseCached(maxBal)) ?? []) {
    if (typeof ballot !== 'number') return undefined;
    promised.set(nameOf(acceptor), ballot);
  }
  const ballots =
    votes === undefined ? fromMessages(parseCached(msgs as string)) : fromVotes(parseCached(votes));
  if (ballots === undefined || promised.size === 0) return undefined;
  return {
    acceptors: [...promised.keys()],
    promised,
    ...ballots,
    chosen: marks.chosen && new Map(marks.chosen),
    safe: marks.safe,
  };
}

/** The name of an acceptor, from its TLA+ text. */
const nameOf = (text: string): string => plainText(parseCached(text));

type Ballots = Pick<BallotState, 'votes' | 'started' | 'proposed' | 'promiseMessages'>;

/** Paxos: derives the ballots from the set of sent messages. */
function fromMessages(sent: TlaValue): Ballots | undefined {
  const votes: Vote[] = [];
  const started = new Set<number>();
  const proposed = new Map<number, string>();
  const promiseMessages = new Set<string>();
  for (const message of elementsOf(sent)) {
    const { type, bal, val, acc } = fieldsOf(message) ?? {};
    if (typeof bal !== 'number') return undefined;
    if (type === '1a') started.add(bal);
    if (type === '1b' && acc !== undefined) promiseMessages.add(`${plainText(acc)} ${bal}`);
    if (type === '2a' && val !== undefined) proposed.set(bal, plainText(val));
    if (type === '2b' && acc !== undefined && val !== undefined)
      votes.push({ acceptor: plainText(acc), ballot: bal, value: plainText(val), tlaValue: val });
  }
  return { votes, started, proposed, promiseMessages };
}

/** Voting: derives the ballots from each acceptor's votes. */
function fromVotes(votesByAcceptor: TlaValue): Ballots | undefined {
  const votes: Vote[] = [];
  for (const [acceptor, acceptorVotes] of entriesOf(votesByAcceptor) ?? []) {
    for (const vote of elementsOf(acceptorVotes)) {
      const [ballot, value] = isTuple(vote) ? vote : [];
      if (typeof ballot !== 'number' || value === undefined) return undefined;
      votes.push({ acceptor: nameOf(acceptor), ballot, value: plainText(value), tlaValue: value });
    }
  }
  return {
    votes,
    started: new Set(votes.map(({ ballot }) => ballot)),
    proposed: new Map(),
    promiseMessages: new Set(),
  };
}

/** The state of a simulated cluster, which has no module to evaluate. Its quorums are taken to be the majorities. */
export function clusterBallotState(state: StateText): BallotState | undefined {
  const ballotState = toBallotState(state);
  return (
    ballotState && {
      ...ballotState,
      chosen: majorityBallots(ballotState.votes, ballotState.acceptors.length),
    }
  );
}

function majorityBallots(votes: readonly Vote[], acceptorCount: number): ReadonlyMap<number, string> {
  const isChosen = ({ ballot, value }: Vote): boolean =>
    2 * votes.filter((vote) => vote.ballot === ballot && vote.value === value).length > acceptorCount;
  return new Map(votes.filter(isChosen).map(({ ballot, value }) => [ballot, value]));
}

/**
 * Collects the values and the number of ballots over all states of a run, so that the ballot diagram keeps the same
 * colours and columns while the user steps through the run.
 */
export function diagramExtent(states: readonly StateText[]): {
  readonly values: readonly string[];
  readonly ballots: number;
} {
  const ballotStates = states.map((state) => toBallotState(state)).filter((state) => state !== undefined);
  const values = ballotStates.flatMap(({ proposed, votes }) => [
    ...proposed.values(),
    ...votes.map(({ value }) => value),
  ]);
  const ballotNumbers = ballotStates.flatMap(({ started, promised }) => [...started, ...promised.values()]);
  return { values: [...new Set(values)].toSorted(), ballots: Math.max(1, ...ballotNumbers) + 1 };
}
