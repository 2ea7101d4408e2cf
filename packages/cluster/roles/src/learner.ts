import { exceedsMaxJump } from './ballot.js';
import type { Cluster } from './cluster.js';
import type { Message, Message2b, NodeId } from './message.js';
import { type QuorumSystem, quorumSystem } from './quorums.js';
import { type Effect, type Input, type Role, type Step, sendTo, withTimer } from './role.js';

/** The acceptors that are known to have voted for a value in one ballot. */
export interface Votes {
  readonly val: string;
  readonly voters: ReadonlySet<NodeId>;
}

export interface LearnerState {
  /** The votes by ballot. Cleared once the chosen value is known. */
  readonly votes: ReadonlyMap<number, Votes>;
  readonly chosen: { readonly bal: number; readonly val: string } | undefined;
  /** The number of queries broadcast since the learner started waiting. */
  readonly asked: number;
  /** The ID of the active timer, if `waiting`. */
  readonly timer: number;
  readonly waiting: boolean;
  /** Whether the learner's own node is proposing. If so, the learner keeps waiting even if it has seen no vote. */
  readonly proposing: boolean;
}

const newLearner: LearnerState = {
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
 * The learner role: it finds out which value is chosen (Voting!chosen). It persists nothing, as it can query again.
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
      return startQuery(context, state);
    case 'timeout':
      return state.waiting && input.timer.of === 'learner' && input.timer.id === state.timer
        ? retryQuery(context, state, input.chance)
        : { state, effects: [] };
    case 'propose':
      // This node's client needs the result, even if the votes go to other learners and their `chosen` messages are lost.
      return state.chosen === undefined
        ? waitForVotes(context, { ...state, proposing: true })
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
  if (message.type === 'nothing') return handleNothingChosen(state, message.bal);
  return { state, effects: [] };
}

/**
 * Counts a vote towards its ballot, once per acceptor.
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
  return waitForVotes(context, counted);
}

/**
 * Records and reports the chosen value.
 *
 * @param hasCounted whether this learner counted the votes itself; if so, it notifies the other learners, unless
 * acceptors send their votes to all learners
 */
function learn(
  { id, cluster: { learners, learning } }: LearnerContext,
  state: LearnerState,
  bal: number,
  val: string,
  hasCounted: boolean,
): Step<LearnerState> {
  const recipients = hasCounted && learning.type !== 'all' ? learners.filter((other) => other !== id) : [];
  const message = { type: 'chosen', bal, val } as const;
  return {
    state: { ...state, votes: new Map(), chosen: { bal, val }, waiting: false },
    effects: [{ type: 'learned', bal, val }, ...sendTo(recipients, message)],
  };
}

/**
 * Ends a query: no value was or will be chosen below `bal`. The learner keeps querying only if its own node is
 * proposing, or if it has seen votes in that ballot or a higher one. A vote in an implausibly high ballot is ignored,
 * or the learner would query forever.
 */
function handleNothingChosen(state: LearnerState, bal: number): Step<LearnerState> {
  // No query is pending.
  if (!state.waiting) return { state, effects: [] };
  const keepsWaiting =
    state.proposing ||
    [...state.votes.keys()].some((ballot) => ballot >= bal && !exceedsMaxJump(ballot, bal));
  return { state: { ...state, waiting: keepsWaiting, asked: 0 }, effects: [{ type: 'undecided', bal }] };
}

/** Starts waiting: a vote or a local proposal means that more votes should follow soon. */
function waitForVotes(context: LearnerContext, state: LearnerState): Step<LearnerState> {
  return state.waiting ? { state, effects: [] } : withRetryTimer(context, { ...state, asked: 0 }, []);
}

/** Immediately broadcasts a query on behalf of a client, unless a query is already in progress. */
function startQuery(context: LearnerContext, state: LearnerState): Step<LearnerState> {
  const isQuerying = state.waiting && state.asked > 0;
  if (state.chosen !== undefined || isQuerying) return { state, effects: [] };
  return withRetryTimer(context, { ...state, asked: 1 }, broadcastQuery(context));
}

/** Repeats the query after a timeout. After several attempts, it also asks a random proposer to run a ballot. */
function retryQuery(context: LearnerContext, state: LearnerState, random: number): Step<LearnerState> {
  const next = { ...state, asked: state.asked + 1 };
  const to = selectRecoveryProposer(context.cluster, next, random);
  const finish: readonly Effect[] =
    to === undefined ? [] : [{ type: 'send', to, message: { type: 'finish' } }];
  return withRetryTimer(context, next, [...broadcastQuery(context), ...finish]);
}

/**
 * The proposer that a learner asks to run a ballot, if any. The learner asks none:
 * - before it has broadcast its query `timing.tries` times;
 * - while it has seen no vote, because nothing then suggests that a value was chosen, and a query alone starts no ballot;
 * - while its own node is proposing, because the two proposers would keep preempting each other.
 *
 * The second and third conditions do not apply if the ballots are bounded by `lastBallot`, because another proposer may
 * still have an unused ballot.
 */
export function selectRecoveryProposer(
  { proposers, timing, lastBallot }: Cluster,
  { asked: queryCount, proposing, votes }: LearnerState,
  random: number,
): NodeId | undefined {
  if (queryCount <= timing.tries) return undefined;
  if (lastBallot === undefined && (proposing || votes.size === 0)) return undefined;
  return proposers[Math.floor(random * proposers.length)];
}

function broadcastQuery({ id, cluster: { acceptors, learners } }: LearnerContext): readonly Effect[] {
  const recipients = new Set([...acceptors, ...learners.filter((other) => other !== id)]);
  return sendTo(recipients, { type: 'ask' });
}

function withRetryTimer(
  { cluster: { timing } }: LearnerContext,
  state: LearnerState,
  effects: readonly Effect[],
): Step<LearnerState> {
  return withTimer('learner', { ...state, waiting: true }, effects, timing.retry);
}
