import type { AcceptorCheckpoint, LogConstants, LogEvent, Problem, Proposal, WindowLimits } from './event.js';
import { acceptorOf } from './guards.js';
import {
  type Acceptor,
  findProposal,
  initialState,
  isProposed,
  type UnrecordedBounds,
  type WindowState,
} from './state.js';
import { possibleQuorums } from './unrecorded.js';
import {
  addVote,
  apply,
  applyIfValid,
  checkAgreement,
  defaultLimits,
  markChosen,
  type Window,
} from './validator.js';

/**
 * A sliding-window validator for traces that start from checkpoints or have gaps. A checkpoint records an acceptor's
 * state, and so gives upper bounds on the ballots and slots of the steps missing from the trace. An event that the
 * recorded steps do not enable is rejected, unless missing steps within these bounds could have enabled it. No vote is
 * missing in the slots above `trustedThrough`.
 */
export interface CheckpointWindow extends Window {
  /** Checks that an acceptor has not lost a recorded promise, vote or snapshot. */
  checkDurability(a: string, checkpoint: AcceptorCheckpoint): Problem | undefined;
  /** The steps that lead from an acceptor's recorded state to a checkpoint, such as votes that a crash left unrecorded. */
  stepsTo(a: string, checkpoint: AcceptorCheckpoint): readonly LogEvent[];
  /** The acceptor's recorded promise (`maxBal`), snapshot slot (`base`) and number of executed slots (`done`). */
  stateOf(a: string): Pick<AcceptorCheckpoint, 'maxBal' | 'base' | 'done'>;
  /** Rolls an acceptor back to its snapshot after a restart. It then re-executes the later slots. */
  rewind(a: string): void;
  /** Assumes that a checkpoint after a trace gap is valid. Returns a problem if its votes conflict with recorded ones. */
  trust(a: string, checkpoint: AcceptorCheckpoint): Problem | undefined;
  /** Replaces an acceptor's state with a trusted checkpoint. */
  restore(a: string, checkpoint: AcceptorCheckpoint): void;
  /** While an acceptor is absent (its trace is unavailable), it may have taken any step. */
  setAbsent(a: string, isAbsent: boolean): void;
  /** `Leads(b)` and `CaughtUp(b)` of Reads.tla, for a leader that has executed `done` slots. */
  leaderStatus(b: number, done: number): 'not-leading' | 'behind' | 'caught-up' | 'unknown';
  /** Whether `v` is chosen for slot `s` even if `votes` are not counted. */
  isChosenWithout(
    s: number,
    v: string,
    votes: readonly { readonly a: string; readonly b: number }[],
  ): boolean;
  /** Applies an event that cannot be checked. */
  force(event: LogEvent): void;
  /** The number of accepted events that only missing steps could have enabled. */
  readonly assumedCount: number;
  /** The last slot in which a step may be missing; Infinity while an acceptor is absent. */
  readonly trustedThrough: number;
  /** The first slot that is still in the window. */
  readonly firstSlot: number;
}

const unbounded: UnrecordedBounds = { ballot: Infinity, slot: Infinity, done: Infinity, base: Infinity };

/** @throws InputError if the constants violate an assumption of the TLA+ module */
export function newCheckpointWindow(
  constants: LogConstants,
  limits: Partial<WindowLimits> = {},
): CheckpointWindow {
  const state = initialState(constants, { ...defaultLimits, ...limits });
  /** For each absent acceptor, its bounds from before it became absent. */
  const absent = new Map<string, UnrecordedBounds>();
  let assumedCount = 0;
  return {
    take(event) {
      state.assumesUnrecordedSteps = false;
      const problem = applyIfValid(state, event);
      if (problem === undefined && (state.assumesUnrecordedSteps as boolean)) assumedCount += 1;
      return problem;
    },
    checkDurability: (a, checkpoint) => checkDurability(state, acceptorOf(state, a), checkpoint),
    stepsTo: (a, checkpoint) => stepsTo(state, acceptorOf(state, a), checkpoint),
    stateOf: (a) => acceptorOf(state, a),
    rewind(a) {
      const acceptor = acceptorOf(state, a);
      acceptor.done = acceptor.base;
    },
    trust(a, checkpoint) {
      const previousBounds = absent.get(a);
      if (previousBounds === undefined)
        setUnrecorded(state, a, widen(acceptorOf(state, a).unrecorded, checkpoint));
      else absent.set(a, widen(previousBounds, checkpoint));
      return addVotes(state, a, checkpoint.votes);
    },
    restore(a, { maxBal, base, done }) {
      Object.assign(acceptorOf(state, a), { maxBal, base, done });
      markChosen(state, done);
    },
    setAbsent(a, isAbsent) {
      const previousBounds = absent.get(a) ?? acceptorOf(state, a).unrecorded;
      if (isAbsent) absent.set(a, previousBounds);
      else absent.delete(a);
      setUnrecorded(state, a, isAbsent ? unbounded : previousBounds);
    },
    leaderStatus: (b, done) => leaderStatus(state, b, done),
    isChosenWithout: (s, v, votes) => isChosenWithout(state, s, v, votes),
    force: (event) => apply(state, event),
    get assumedCount() {
      return assumedCount;
    },
    get trustedThrough() {
      return state.unrecorded.slot;
    },
    get firstSlot() {
      return state.firstSlot;
    },
    get size() {
      return state.slots.size;
    },
  };
}

function leaderStatus(
  state: WindowState,
  b: number,
  done: number,
): ReturnType<CheckpointWindow['leaderStatus']> {
  const quorums = possibleQuorums(state, b);
  if (quorums.length === 0) return 'not-leading';
  const caughtUp = quorums.filter(({ lastVotedSlot }) => lastVotedSlot <= done);
  if (caughtUp.length === 0) return 'behind';
  return caughtUp.some(({ unknownThrough = 0 }) => unknownThrough <= done) ? 'caught-up' : 'unknown';
}

function isChosenWithout(
  state: WindowState,
  s: number,
  v: string,
  votes: Parameters<CheckpointWindow['isChosenWithout']>[2],
): boolean {
  return (state.slots.get(s)?.proposals ?? []).some(({ bal, val, voters }) => {
    let remainingVoters = voters;
    for (const { a, b } of votes) if (b === bal) remainingVoters &= ~acceptorOf(state, a).bit;
    return val === v && state.quorums.some((quorum) => (remainingVoters & quorum) === quorum);
  });
}

function setUnrecorded(state: WindowState, a: string, unrecorded: UnrecordedBounds): void {
  acceptorOf(state, a).unrecorded = unrecorded;
  const all = Array.from(state.acceptors.values(), (acceptor) => acceptor.unrecorded);
  state.unrecorded = {
    ballot: Math.max(...all.map(({ ballot }) => ballot)),
    slot: Math.max(...all.map(({ slot }) => slot)),
  };
}

function widen(
  unrecorded: UnrecordedBounds,
  { maxBal, base, done, votes, proposed }: AcceptorCheckpoint,
): UnrecordedBounds {
  const lastSlot = votes.reduce((last, { s }) => Math.max(last, s), Math.max(done, proposed?.slot ?? 0));
  return {
    ballot: Math.max(unrecorded.ballot, maxBal),
    slot: Math.max(unrecorded.slot, lastSlot),
    done: Math.max(unrecorded.done, done),
    base: Math.max(unrecorded.base, base),
    checkpointLeaderBallot: proposed?.bal,
  };
}

function addVotes(state: WindowState, a: string, votes: readonly Proposal[]): Problem | undefined {
  for (const { b, s, v } of votes) {
    const known = findProposal(state, b, s)?.val ?? v;
    if (known !== v)
      return violated('OneCommandPerBallot', `ballot ${b} has both ${known} and ${v} for slot ${s}`);
    const problem = checkAgreement(state, { a, b, s, v });
    if (problem !== undefined) return problem;
    addVote(state, { a, b, s, v });
  }
  return undefined;
}

/** An acceptor's recorded vote with the highest ballot in a slot. */
function lastVoteOf({ slots }: WindowState, { bit }: Acceptor, s: number): Proposal | undefined {
  let last: Proposal | undefined;
  for (const { bal, val, voters } of slots.get(s)?.proposals ?? [])
    if ((voters & bit) !== 0 && bal > (last?.b ?? -1)) last = { b: bal, s, v: val };
  return last;
}

function checkDurability(
  state: WindowState,
  acceptor: Acceptor,
  checkpoint: AcceptorCheckpoint,
): Problem | undefined {
  const { name, maxBal, base } = acceptor;
  if (checkpoint.maxBal < maxBal) {
    const because = `${name} has lost a promise: maxBal[${name}] was ${maxBal}, and is now ${checkpoint.maxBal}`;
    return { type: 'refused', guards: [{ guard: 'b > maxBal[a]', because }] };
  }
  if (checkpoint.base < base)
    return violated(
      'VotesKept',
      `${name} has lost a snapshot: base[${name}] was ${base}, and is now ${checkpoint.base}`,
    );
  const checkpointVotes = new Map(checkpoint.votes.map((vote) => [vote.s, vote]));
  for (const s of state.slots.keys()) {
    const recordedVote = s > checkpoint.done ? lastVoteOf(state, acceptor, s) : undefined;
    if (recordedVote === undefined) continue;
    const { b = -1, v } = checkpointVotes.get(s) ?? {};
    if (b < recordedVote.b || (b === recordedVote.b && v !== recordedVote.v))
      return violated(
        'VotesKept',
        `${name} has lost its vote for ${recordedVote.v} in slot ${s} and ballot ${recordedVote.b}`,
      );
  }
  return undefined;
}

function stepsTo(
  state: WindowState,
  acceptor: Acceptor,
  checkpoint: AcceptorCheckpoint,
): readonly LogEvent[] {
  const { name: a } = acceptor;
  const { maxBal, base } = checkpoint;
  const isLeaderOf = (b: number): boolean => state.leaderOf?.(b) === a;
  const steps: LogEvent[] = [];
  if (base > acceptor.base)
    steps.push({ action: base > acceptor.done ? 'Install' : 'Snapshot', params: { a, s: base } });
  const votes = checkpoint.votes
    .filter(
      ({ b, s }) =>
        s >= state.firstSlot && s > acceptor.unrecorded.done && b > (lastVoteOf(state, acceptor, s)?.b ?? -1),
    )
    .toSorted((one, other) => one.b - other.b || one.s - other.s);
  for (const vote of votes) {
    if (isLeaderOf(vote.b) && !isProposed(state, vote.b, vote.s) && vote.s > acceptor.unrecorded.slot)
      steps.push({ action: 'Phase2a', params: vote });
    steps.push({ action: 'Phase2b', params: { a, ...vote } });
  }
  if (maxBal <= Math.max(acceptor.maxBal, votes.at(-1)?.b ?? -1)) return steps;
  if (isLeaderOf(maxBal)) steps.push({ action: 'Phase1a', params: { b: maxBal } });
  return [...steps, { action: 'Phase1b', params: { a, b: maxBal } }];
}

function violated(invariant: string, because: string): Problem {
  return { type: 'violated', invariant, because };
}
