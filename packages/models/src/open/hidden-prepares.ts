// A hidden Phase1a may send any subset of the prepares, and a promise may answer any of them. Most of these behaviours
// match no more of a trace than some other does.
import type { EventPayload, Trace } from '@synod/conformance/internal';
import type { Specification, TransitionSystem } from '@synod/spec';
import { set, type TlaRecord, type TlaSet } from '@synod/tla';
import { namesItsBallot } from './logged-ballots.js';
import { baseName } from './ranked-space.js';

const voteOperators = new Set(['chosen', 'votes', 'Chosen', 'VotesIn', 'log']);

const seesOnlyVotes = ({ state, derived }: EventPayload): boolean =>
  !state.has('msgs') && [...derived.keys()].every((operator) => voteOperators.has(baseName(operator)));

/** Whether Phase1a is hidden, and no event can tell which prepares and promises were sent. */
export function hidesPrepares({ header, log, events }: Trace, { name }: Specification): boolean {
  const isPaxos = name === 'Paxos' || name === 'MultiPaxos';
  return isPaxos && header.hidden.includes('Phase1a') && (log?.said ?? events).every(seesOnlyVotes);
}

/** Whether no event needs a proposal in an unnamed ballot. A promise in such a ballot then only raises `maxBal`. */
export function namesProposals({ header, log, events }: Trace, specification: Specification): boolean {
  const actions = header.hidden.includes('Phase2a') ? ['Phase2a', 'Phase2b'] : ['Phase2a'];
  const isNamed = (event: EventPayload): boolean =>
    event.action === undefined
      ? event.step === false
      : !actions.includes(event.action) || namesItsBallot(event, specification);
  return actions.some((action) => !header.hidden.includes(action)) && (log?.said ?? events).every(isNamed);
}

/** A prepare is always enabled and disables nothing, so all can be sent first, in ascending order. */
export function withPreparesFirst(system: TransitionSystem): TransitionSystem {
  const ballots = system.actions.find(({ name }) => name === 'Phase1a')?.formals[0]?.domain.length ?? 0;
  const perform: TransitionSystem['perform'] = (state, action, parameters) => {
    const sent = (system.decode(state)[system.variables.indexOf('msgs')] as TlaSet).size;
    const isDue = action === 'Phase1a' ? (parameters[0] as number) <= sent : sent >= ballots;
    return isDue ? system.perform(state, action, parameters) : [];
  };
  return { ...system, perform };
}

/**
 * {@link withPreparesFirst} as an action constraint for TLC.
 *
 * @param proposals the ballots that may have one. Of the others, an acceptor need only promise the next.
 */
export function prepareConstraint(proposals: readonly number[]): string {
  const prepares = `[type |-> "1a", bal |-> b] \\in msgs' \\/ \\A m \\in msgs' : m.type = "1a" /\\ m.bal < b`;
  const promises = `maxBal'[a] <= maxBal[a] + 1 \\/ maxBal'[a] \\in {${proposals.join(', ')}}`;
  return `(((\\A b \\in Ballot : ${prepares}) /\\ (\\A a \\in Acceptor : ${promises})) = TRUE)`;
}

/**
 * Lets a promise stutter, in place of one in an unnamed ballot. With only the named ballots, the result then matches
 * all that the specification does with any. It may match more, so it must never decide that a trace conforms.
 */
export function withIdlePromises(system: TransitionSystem): TransitionSystem {
  const index = system.variables.indexOf('msgs');
  // Nothing reads the promises of a ballot of Paxos after its proposal, and states without them merge.
  const withoutSpentPromises = (state: unknown): unknown => {
    const values = system.decode(state);
    const msgs = (values[index] as TlaSet<TlaRecord>).elements;
    const proposed = new Set(msgs.flatMap(({ type, bal, slot }) => (type === '2a' && !slot ? [bal] : [])));
    const kept = msgs.filter(({ type, bal }) => type !== '1b' || !proposed.has(bal));
    return system.encode?.(values.with(index, set(kept))) ?? state;
  };
  const perform: TransitionSystem['perform'] = (state, action, parameters) => [
    ...(action === 'Phase1b' ? [state] : []),
    ...Array.from(system.perform(state, action, parameters), withoutSpentPromises),
  ];
  return { ...system, perform };
}
