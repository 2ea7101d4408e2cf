import type { Conjunct } from '@synod/conformance/internal';
import type { BallotState } from '../state/ballot-state.js';
import { fieldsOf, parseCached, plainText } from '../state/values.js';

/** What a false guard of Paxos or Voting means. */
export type GuardFailure =
  | { readonly kind: 'no-message' | 'no-quorum' | 'other-vote-reported' }
  | { readonly kind: 'promised'; readonly ballot: string; readonly promised: string }
  | { readonly kind: 'already-proposed'; readonly value: string }
  | { readonly kind: 'already-voted' }
  | { readonly kind: 'other-value-in-ballot'; readonly acceptor: string };

/**
 * Interprets the first false conjunct of an action. Returns undefined unless it has the text of a bundled conjunct, so
 * that an edited or unknown one is shown as TLA+. Where the meaning also depends on the lines around the conjunct, which
 * may have been edited, the state must confirm it.
 */
export function guardFailure(
  action: string,
  conjuncts: readonly Conjunct[],
  state: BallotState,
): GuardFailure | undefined {
  const [first] = conjuncts;
  if (first === undefined) return undefined;
  const [left = '', right = ''] = first.sides?.map(({ value }) => value) ?? [];
  const bound = (name: string): string => plainText(parseCached(first.bindings?.[name] ?? '""'));
  const [acceptor, ballot] = [bound('a'), Number(bound('b'))];
  switch (`${action}: ${first.text}`) {
    case 'Phase1b: \\E m \\in msgs':
    case 'Phase1b: m.type = "1a"':
      return state.started.size === 0 ? { kind: 'no-message' } : undefined;
    case 'Phase2b: \\E m \\in msgs':
    case 'Phase2b: m.type = "2a"':
      return state.proposed.size === 0 ? { kind: 'no-message' } : undefined;
    case 'Phase1b: m.bal > maxBal[a]':
    case 'Phase2b: m.bal >= maxBal[a]':
    case 'IncreaseMaxBal: b > maxBal[a]':
      return { kind: 'promised', ballot: left, promised: right };
    case 'VoteFor: maxBal[a] <= b':
      return { kind: 'promised', ballot: right, promised: left };
    case 'Phase2a: ~ \\E m \\in msgs : m.type = "2a" /\\ m.bal = b': {
      const value = state.proposed.get(ballot);
      return value === undefined ? undefined : { kind: 'already-proposed', value };
    }
    case 'Phase2a: \\E m \\in Q1b':
    case 'Phase2a: m.acc = a':
      return state.promiseMessages.has(`${acceptor} ${ballot}`) ? undefined : { kind: 'no-quorum' };
    case 'Phase2a: Q1bv = {}':
      return conjuncts.slice(1).some((other) => reportsOtherVote(other, bound('v')))
        ? { kind: 'other-vote-reported' }
        : undefined;
    case 'VoteFor: vt[1] # b':
      return state.votes.some((vote) => vote.acceptor === acceptor && vote.ballot === ballot)
        ? { kind: 'already-voted' }
        : undefined;
    case 'VoteFor: (vt[1] = b) => (vt[2] = v)':
      return { kind: 'other-value-in-ballot', acceptor: bound('c') };
    case 'VoteFor: maxBal[a] >= b':
      return first.bindings?.['Q'] === undefined ? undefined : { kind: 'no-quorum' };
    default:
      return undefined;
  }
}

function reportsOtherVote({ text, bindings }: Conjunct, value: string): boolean {
  const name = text === 'm.mval = v' ? 'm' : text === 'm.mbal >= mm.mbal' ? 'mm' : '';
  const { mbal, mval } = fieldsOf(parseCached(bindings?.[name] ?? '""')) ?? {};
  return typeof mbal === 'number' && mbal >= 0 && mval !== undefined && plainText(mval) !== value;
}
