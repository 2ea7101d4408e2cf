import { confirm, promise, vote } from './acceptor.js';
import { answer, giveUp, noOutcome, respond, sendAnswers, weight } from './answers.js';
import { beginAtOnce, consent, countConsent, countPromise, rejected, tickElection } from './election.js';
import { install, learn, serve, snapshotTaken } from './execution.js';
import { passOn } from './following.js';
import {
  askForBarrier,
  askForReaders,
  countAlive,
  countVote,
  flush,
  handOver,
  look,
  tickLeader,
} from './leader.js';
import type { LogMessage, NodeId } from './message.js';
import type { Recovered, ReplicaOptions } from './replica-options.js';
import {
  type Core,
  isDiskBehind,
  isThrottled,
  newCore,
  type ReplicaState,
  type Request,
  sendDurably,
} from './replica-state.js';
import { checkpoint, restore } from './restore.js';
import type { LogInput, LogRecord, LogStep } from './step.js';

/** One member of a replicated log: leader or follower, acceptor, and executor. */
export interface Replica {
  /**
   * Takes inputs. The host must do what comes of them, in the order that `LogStep` says. Commands that are given
   * together go into one batch, so a host gives everything together that it has read in one turn.
   */
  step(...inputs: readonly LogInput[]): LogStep;
  /** The records that make all earlier ones superfluous. */
  checkpoint(): readonly LogRecord[];
  readonly status: ReplicaStatus;
}

/** How far a member is. */
export interface ReplicaStatus {
  readonly role: 'follower' | 'asking' | 'preparing' | 'leading';
  readonly leader: NodeId | undefined;
  readonly ballot: number;
  /** Whether it leads, and could answer reads if a quorum confirmed now that it still does. */
  readonly isCurrent: boolean;
  /** Whether the log has ended: others go on. */
  readonly hasEnded: boolean;
  /** The number of executed slots and commands, and of slots that are only in the snapshot. */
  readonly slot: number;
  readonly index: number;
  readonly base: number;
  /** Commands that wait for a slot or a leader, and slots that wait for votes. */
  readonly waiting: number;
  readonly inFlight: number;
  /** The member that is asked for chosen commands that are missing here. */
  readonly fetchingFrom: NodeId | undefined;
  /** The bytes that the disk has not confirmed, as of the last tick. If they only grow, the disk hangs. */
  readonly unsyncedBytes: number;
  /** The number of the latest heartbeat that it has sent, if it leads. */
  readonly round?: number;
  /** The other members, as their leader has heard them: the slots they have executed, and the ticks since then. */
  readonly members: readonly {
    readonly id: NodeId;
    readonly executed: number;
    readonly silence: number;
    /** The latest `round` that the member has acknowledged. */
    readonly confirmed?: number;
  }[];
}

/**
 * Makes a member from what it had on disk, if anything.
 *
 * @returns the member, and what its host must do first
 */
export function openReplica(
  options: ReplicaOptions,
  recovered: Recovered = { records: [] },
): { readonly replica: Replica; readonly start: LogStep } {
  const core = newCore(options);
  restore(core, recovered);
  const start = collected(core);
  const replica: Replica = {
    step(...inputs) {
      for (const input of inputs) react(core, input);
      flush(core);
      // Waiting for the next tick would throttle a disk that has kept up.
      if (core.state.written - core.state.synced > core.limits.behindBytes / 2) probeDisk(core);
      askForReaders(core);
      sendAnswers(core);
      return collected(core);
    },
    checkpoint: () => checkpoint(core),
    get status() {
      return statusOf(core.state);
    },
  };
  return { replica, start };
}

function statusOf(state: ReplicaState): ReplicaStatus {
  const { role, leader, maxBal, executed, index, base, waiting, fetching, written, synced } = state;
  const isLeading = role.type === 'leading';
  return {
    role: role.type,
    leader: leader?.id,
    ballot: maxBal,
    isCurrent: isLeading && executed >= role.ready && !role.isEnding,
    hasEnded: state.hasEnded,
    slot: executed,
    index,
    base,
    waiting: waiting.length,
    inFlight: isLeading ? role.flights.size : 0,
    fetchingFrom: fetching?.from,
    unsyncedBytes: written - synced,
    round: isLeading ? role.round : 0,
    members: isLeading
      ? Array.from(role.members, ([id, { executed: of, silence, confirmed }]) => ({
          id,
          executed: of,
          silence,
          confirmed,
        }))
      : [],
  };
}

function collected(core: Core): LogStep {
  const { atOnce, records, afterSync } = core;
  core.atOnce = [];
  core.records = [];
  core.afterSync = [];
  return { atOnce, records, afterSync };
}

function react(core: Core, input: LogInput): void {
  switch (input.type) {
    case 'message':
      return hear(core, input.from, input.message);
    case 'tick':
      return tick(core, input.chance);
    case 'reminded':
      return look(core);
    case 'propose':
      return take(core, { id: input.id, command: input.command, ends: input.ends });
    case 'barrier':
      return take(core, { id: input.id, command: undefined });
    case 'snapshot':
      return snapshotTaken(core, input.slot);
    case 'install':
      return install(core, input.slot, input.index);
    case 'throttle':
      core.state.throttledAt = input.isOn ? core.state.now : undefined;
      return;
    case 'hand-over':
      return handOver(core, input.to);
    case 'lead':
      return beginAtOnce(core);
  }
}

function tick(core: Core, chance: number): void {
  const { state, timing } = core;
  state.now += 1;
  if (state.fetching !== undefined) {
    state.fetching.waited += 1;
    if (state.fetching.waited >= timing.resend) state.fetching = undefined;
  }
  if (state.role.type === 'leading') tickLeader(core, state.role);
  else tickElection(core, chance);
  probeDisk(core);
  giveUp(core);
}

/** Sends itself a message that waits for the disk: its arrival tells how many of the written bytes are durable. */
function probeDisk(core: Core): void {
  const { id, state } = core;
  if (state.written === state.asked || state.asked !== state.synced) return;
  state.asked = state.written;
  state.askedAt = state.now;
  sendDurably(core, id, { type: 'alive', bal: 0, round: state.asked, executed: state.executed });
}

function hear(core: Core, from: NodeId, message: LogMessage): void {
  // What it doesn't hear can't be said to have been promised. The sender asks again.
  if (message.type === '1a' && isDiskBehind(core)) return;
  if ((message.type === '2a' || message.type === 'chosen') && isThrottled(core)) return;
  switch (message.type) {
    case '1a':
      return promise(core, from, message);
    case '1b':
      return countPromise(core, from, message);
    case '2a':
      return vote(core, from, message);
    case '2b':
      return countVote(core, from, message);
    case 'rejected':
      return rejected(core, from, message);
    case 'heartbeat':
      return confirm(core, from, message);
    case 'alive':
      if (from === core.id) core.state.synced = message.round;
      else countAlive(core, from, message);
      return;
    case 'ask':
      return consent(core, from);
    case 'consent':
      return countConsent(core, from, message);
    case 'fetch':
      return serve(core, from, message);
    case 'chosen':
      return learn(core, from, message);
    case 'request':
      return takeFrom(core, from, message);
    case 'answer':
      return answered(core, message);
    case 'lead':
      return beginAtOnce(core, { id: from, bal: message.bal });
  }
}

/**
 * Whether an input could make a member promise, vote or lead, or confirm a leader: one that has forgotten its
 * promise would confirm a leader that is none any more, and reads would be old. A node whose ledger the others
 * do not know yet keeps such inputs from its member (see `acquaintance` in `@synod/roles`).
 */
export function asksToTakePartInLog(input: LogInput): boolean {
  if (input.type === 'message') return ['1a', '2a', 'heartbeat', 'lead'].includes(input.message.type);
  return ['tick', 'propose', 'barrier', 'lead'].includes(input.type);
}

/** Takes a request of a client: for a slot if this member leads, and otherwise for the leader. */
function take(core: Core, request: Request): void {
  const { role, leader, hasEnded } = core.state;
  // Who changes the members must know how the others are.
  if (hasEnded || (request.ends && role.type !== 'leading')) respond(core, request, { type: 'not-executed' });
  else if (role.type !== 'leading' && leader !== undefined) passOn(core, request);
  else enqueue(core, request);
}

/** Lets a request wait for a slot, or for a leader. */
function enqueue(core: Core, request: Request): void {
  const { state, limits } = core;
  if (state.role.type === 'leading' && request.command === undefined)
    return askForBarrier(core, state.role, request);
  const bytes = weight(request);
  if (state.waitingBytes + bytes > limits.waitingBytes)
    return respond(core, request, { type: 'not-executed' });
  state.waiting.push({ request, since: state.now });
  state.waitingBytes += bytes;
}

/** Takes a request that another node has passed on, unless it has come before. */
function takeFrom(core: Core, from: NodeId, message: LogMessage & { type: 'request' }): void {
  const { role } = core.state;
  const { bal, life, id, command } = message;
  const request = { id, command, origin: { node: from, life } };
  if (role.type !== 'leading' || role.bal !== bal) {
    // It may have come before, while this member led in that ballot, or in an earlier life.
    respond(core, request, noOutcome(command === undefined));
    return;
  }
  let lives = role.taken.get(from);
  if (lives === undefined) {
    lives = new Map();
    role.taken.set(from, lives);
  }
  // One that a later request has overtaken is not told from a repeated one: its client waits in vain.
  if (id <= (lives.get(life) ?? -1)) return;
  lives.set(life, id);
  if (core.state.hasEnded) respond(core, request, { type: 'not-executed' });
  else enqueue(core, request);
}

/** Hands the leader's answer to the client. */
function answered(core: Core, { life, id, outcome }: LogMessage & { type: 'answer' }): void {
  if (life === core.life && core.state.passedOn.delete(id)) answer(core, id, outcome);
}
