import type { Evaluator } from '@synod/compiler';
import { SynodError, type TlaValue } from '@synod/tla';
import { maxBallotColumns } from '../limits.js';
import { toBallotState } from '../state/ballot-state.js';
import { elementsOf, parseCached, plainText } from '../state/values.js';
import type { BallotMarks, StateText } from '../types.js';

/** Where Voting's operators are, seen from Voting, from Paxos, and from a module that instantiates Paxos. */
const prefixes = ['', 'V!', 'P!V!'];

/**
 * Evaluates the module's own `ChosenAt` and `SafeAt` for the ballots that the diagram can draw. A field is undefined if
 * the module has no such operator, or if it cannot be evaluated.
 *
 * @param values the set `Value`. Without it, safe values are not computed.
 */
export function ballotMarks(evaluator: Evaluator, text: StateText, values?: TlaValue): BallotMarks {
  const ballotState = toBallotState(text);
  if (ballotState === undefined) return {};
  const state = Object.fromEntries(Object.entries(text).map(([name, value]) => [name, parseCached(value)]));
  const used = [...new Set([...ballotState.started, ...ballotState.promised.values()])];
  // The run, and not this state, determines how many of the first ballots are drawn.
  const firstBallots = Array.from({ length: maxBallotColumns }, (_, ballot) => ballot);
  const ballots =
    Math.max(...used) < maxBallotColumns
      ? firstBallots
      : used.toSorted((a, b) => a - b).slice(-maxBallotColumns);
  const satisfying = (
    operator: string,
    candidates: (ballot: number) => readonly TlaValue[],
  ): BallotMarks['chosen'] => {
    for (const prefix of prefixes) {
      try {
        return ballots.flatMap((ballot) =>
          candidates(ballot)
            .filter((value) => evaluator.evaluate(prefix + operator, state, [ballot, value]) === true)
            .map((value) => [ballot, plainText(value)] as const),
        );
      } catch (error) {
        if (!(error instanceof SynodError)) throw error;
      }
    }
    return undefined;
  };
  const votedValues = (ballot: number): readonly TlaValue[] => [
    ...new Map(
      ballotState.votes.flatMap((vote) =>
        vote.ballot === ballot && vote.tlaValue !== undefined ? [[vote.value, vote.tlaValue] as const] : [],
      ),
    ).values(),
  ];
  return {
    chosen: satisfying('ChosenAt', votedValues),
    safe: values === undefined ? undefined : satisfying('SafeAt', () => elementsOf(values)),
  };
}
