import { isFar } from '../ballot.js';
import type { Cluster } from '../paxos-cluster.js';
import type { Message, Message2b, NodeId } from '../paxos-message.js';
import { type QuorumSystem, quorumSystem } from '../quorum/quorums.js';
import { type Effect, type Input, type Role, type Step, sendTo, waiting } from '../role.js';

/** The acceptors that are known to have voted for a value in one ballot. */
export interface Votes {
  readonly val: string;
  readonly voters: ReadonlySet<NodeId>;
}

export interface LearnerState {
  /** The votes by ballot. Emptied once a chosen value is known. */
  readonly votes: ReadonlyMap<number, Votes>;
  readonly chosen: { readonly bal: number; readonly val: string } | undefined;
  /** The number of times that the learner has asked since somebody wanted to know. */
  readonly asked: number;
  /** The number of the timer that the learner waits for, if `waiting`. */
  readonly timer: number;
  readonly waiting: boolean;
  /**
   * Whether the learner's own node proposes a value. Then it waits for votes even if nobody has voted yet.
   */
  readonly proposing: boolean;
}

export const newLearner: LearnerState = {
  votes: new Map(),
  chosen: undefined,
  asked: 0,
  timer: 0,
  waiting: false,
  proposing: false,
};

interface LearnerContext {
  readonly id: NodeId;
  readonly cluster: Cluster;
  readonly quorums: QuorumSystem;
}

/**
 * The role of a learner: it finds out which value is chosen (Voting!chosen). It needs no ledger, since it can
 * ask again.
 */
export function learner(id: NodeId, cluster: Cluster): Role<LearnerState> {
  const context: LearnerContext = { id, cluster, quorums: quorumSystem(cluster.quorums, cluster.acceptors) };
  return {
    initial: newLearner,
    step: (state, input) => step(context, state, input),
    restore: (state) => state,
  };
}

function step(context: LearnerContext, state: LearnerState, input: Input): Step<LearnerState> {
  switch (input.type) {
    case 'message':
      return receive(context, state, input.from, input.message);
    case 'query':
      return inquire(context, state);
    case 'timeout':
      return state.waiting && input.timer.of === 'learner' && input.timer.id === state.timer
        ? ask(context, state, input.chance)
        : { state, effects: [] };
    case 'propose':
      // The client of this node will want to know the value, even if votes go to other learners and their
      // answer is lost.
      return state.chosen === undefined
        ? waitForMore(context, { ...state, proposing: true })
        : { state, effects: [] };
    case 'decided':
      return { state, effects: [] };
  }
}

function receive(
  context: LearnerContext,
  state: LearnerState,
  from: NodeId,
  message: Message,
): Step<LearnerState> {
  if (message.type === 'ask' || message.type === 'finish') {
    if (state.chosen === undefined || from === context.id) return { state, effects: [] };
    return { state, effects: [{ type: 'send', to: from, message: { type: 'chosen', ...state.chosen } }] };
  }
  if (state.chosen !== undefined) return { state, effects: [] };
  if (message.type === '2b') return countVote(context, state, message);
  if (message.type === 'chosen') return learn(context, state, message.bal, message.val, false);
  if (message.type === 'nothing') return undecided(state, message.bal);
  return { state, effects: [] };
}

/**
 * Counts a vote, once for each acceptor, with the others of the same ballot.
 *
 * @spec Voting!ChosenAt
 */
function countVote(
  context: LearnerContext,
  state: LearnerState,
  { acc, bal, val }: Message2b,
): Step<LearnerState> {
  const voters = new Set(state.votes.get(bal)?.voters).add(acc);
  if (context.quorums.isQuorum(voters)) return learn(context, state, bal, val, true);
  const counted = { ...state, votes: new Map(state.votes).set(bal, { val, voters }) };
  return waitForMore(context, counted);
}

/**
 * Remembers the chosen value and reports it.
 *
 * @param counted whether the learner has counted the votes itself; then it tells the learners that do not
 */
function learn(
  { id, cluster: { learners, learning } }: LearnerContext,
  state: LearnerState,
  bal: number,
  val: string,
  counted: boolean,
): Step<LearnerState> {
  const others = counted && learning.type !== 'all' ? learners.filter((other) => other !== id) : [];
  const message = { type: 'chosen', bal, val } as const;
  return {
    state: { ...state, votes: new Map(), chosen: { bal, val }, waiting: false },
    effects: [{ type: 'learned', bal, val }, ...sendTo(others, message)],
  };
}

/**
 * Ends a question: no value was chosen below a ballot, and none will be. The learner goes on asking only if
 * its own node proposes, or if it has seen votes in that ballot or above. A vote far above does not count: it
 * is a mistake, and the learner would ask for ever.
 */
function undecided(state: LearnerState, bal: number): Step<LearnerState> {
  // The learner has had its answer, or has not asked since it started.
  if (!state.waiting) return { state, effects: [] };
  const more =
    state.proposing || [...state.votes.keys()].some((ballot) => ballot >= bal && !isFar(ballot, bal));
  return { state: { ...state, waiting: more, asked: 0 }, effects: [{ type: 'undecided', bal }] };
}

/** Starts to wait: somebody has voted or proposes, so votes should come soon. */
function waitForMore(context: LearnerContext, state: LearnerState): Step<LearnerState> {
  return state.waiting ? { state, effects: [] } : rest(context, { ...state, asked: 0 }, []);
}

/** Asks everybody at once because a client wants to know, unless that has been done. */
function inquire(context: LearnerContext, state: LearnerState): Step<LearnerState> {
  const asking = state.waiting && state.asked > 0;
  if (state.chosen !== undefined || asking) return { state, effects: [] };
  return rest(context, { ...state, asked: 1 }, everybody(context));
}

/**
 * Asks everybody again because time is up. After some attempts in vain, it also asks a proposer, by chance,
 * to have a value proposed again.
 */
function ask(context: LearnerContext, state: LearnerState, chance: number): Step<LearnerState> {
  const asking = { ...state, asked: state.asked + 1 };
  const to = helperOf(context.cluster, asking, chance);
  const finish: readonly Effect[] =
    to === undefined ? [] : [{ type: 'send', to, message: { type: 'finish' } }];
  return rest(context, asking, [...everybody(context), ...finish]);
}

/**
 * The proposer that a learner asks to finish, if any. A learner asks none
 * - before it has asked everybody `tries` times;
 * - while it has heard of no vote: then nothing was chosen, and a mere question begins no ballot;
 * - while its own node proposes: another proposer would only interrupt that, again and again.
 *
 * The last two do not hold if ballots come to an end: another proposer may have one left.
 */
export function helperOf(
  { proposers, timing, lastBallot }: Cluster,
  { asked, proposing, votes }: LearnerState,
  chance: number,
): NodeId | undefined {
  if (asked <= timing.tries) return undefined;
  if (lastBallot === undefined && (proposing || votes.size === 0)) return undefined;
  return proposers[Math.floor(chance * proposers.length)];
}

function everybody({ id, cluster: { acceptors, learners } }: LearnerContext): readonly Effect[] {
  const all = new Set([...acceptors, ...learners.filter((other) => other !== id)]);
  return sendTo(all, { type: 'ask' });
}

function rest(
  { cluster: { timing } }: LearnerContext,
  state: LearnerState,
  effects: readonly Effect[],
): Step<LearnerState> {
  return waiting('learner', { ...state, waiting: true }, effects, timing.retry);
}
