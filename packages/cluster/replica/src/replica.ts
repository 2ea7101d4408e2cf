import { handleHeartbeat, promise, vote } from './acceptor.js';
import { isDiskStalled, isThrottled, probeDisk } from './backpressure.js';
import { handleChosen, handleFetch } from './catch-up.js';
import { type DrainStatus, drainStatus, tickDrain } from './drain.js';
import {
  campaignWithoutPreVote,
  handlePreVote,
  handlePreVoteResponse,
  handlePromise,
  handleRejection,
  setIneligible,
  tickElection,
} from './election.js';
import {
  handleHeartbeatResponse,
  handleVote,
  proposeQueued,
  tickLeader,
  transferLeadership,
} from './leader.js';
import type { LogMessage, NodeId } from './message.js';
import type { RecoveredState, ReplicaOptions } from './options.js';
import { confirmLeadership } from './read-index.js';
import { checkpoint, recover } from './recovery.js';
import { handleClientRequest, handleForwardedRequest, handleForwardedResponse } from './requests.js';
import { expireRequests, flushResponses } from './responses.js';
import { compact, installSnapshot } from './snapshots.js';
import { type Core, createCore } from './state.js';
import type { LogInput, LogRecord, LogStep } from './step.js';
import { onSlowPeerTimer } from './thrifty-quorum.js';

/** One member of a replicated log, as a deterministic state machine: leader or follower, acceptor, and executor. */
export interface Replica {
  /**
   * Processes inputs. The host must perform the returned effects in the order that `LogStep` defines. Commands passed
   * in one call go into one batch, so pass everything that was read in one turn of the event loop together.
   */
  step(...inputs: readonly LogInput[]): LogStep;
  /** Returns records that supersede all earlier ones, to start a new WAL segment with. */
  checkpoint(): readonly LogRecord[];
  readonly status: ReplicaStatus;
}

/** A member's role and progress. The role `asking` is a pre-candidate, and `preparing` is a candidate in phase 1. */
export interface ReplicaStatus {
  readonly role: 'follower' | 'asking' | 'preparing' | 'leading';
  readonly leader: NodeId | undefined;
  readonly ballot: number;
  /** Whether this member is the leader and could serve linearizable reads once a quorum confirms its leadership. */
  readonly isCurrent: boolean;
  /** Whether the stop command, which seals this configuration's log for a reconfiguration, has been executed. */
  readonly hasEnded: boolean;
  /** The last executed slot, the number of executed commands, and the last slot covered by the snapshot. */
  readonly slot: number;
  readonly index: number;
  readonly base: number;
  /** The number of requests waiting for a slot or a leader, and of slots waiting for votes. */
  readonly waiting: number;
  readonly inFlight: number;
  /** The member from which missing batches are being fetched. */
  readonly fetchingFrom: NodeId | undefined;
  /** The bytes not known to be durable, as of the last tick. If this keeps growing, the disk has stalled. */
  readonly unsyncedBytes: number;
  /** Set after the input `drain`. */
  readonly drain?: DrainStatus | undefined;
  /** On the leader, the latest heartbeat round. */
  readonly round?: number;
  /** On the leader, each follower's last executed slot and the ticks since the last contact (`silence`). */
  readonly members: readonly {
    readonly id: NodeId;
    readonly executed: number;
    readonly silence: number;
    /** The latest `round` that the member has acknowledged. */
    readonly confirmed?: number;
  }[];
}

/**
 * Creates a member from its recovered state, if any.
 *
 * @returns the member, and a first step for the host to carry out
 */
export function openReplica(
  options: ReplicaOptions,
  recovered: RecoveredState = { records: [] },
): { readonly replica: Replica; readonly start: LogStep } {
  const core = createCore(options);
  recover(core, recovered);
  const start = takeOutput(core);
  const replica: Replica = {
    step(...inputs) {
      for (const input of inputs) handleInput(core, input);
      proposeQueued(core);
      // Probe early: waiting for the next tick could throttle the member even though its disk has kept up.
      if (core.state.writtenBytes - core.state.syncedBytes > core.limits.behindBytes / 2) probeDisk(core);
      confirmLeadership(core);
      flushResponses(core);
      return takeOutput(core);
    },
    checkpoint: () => checkpoint(core),
    get status() {
      return statusOf(core);
    },
  };
  return { replica, start };
}

function statusOf(core: Core): ReplicaStatus {
  const { state } = core;
  const { role, leader, maxBal, executed, index, base, queue, fetching, writtenBytes, syncedBytes } = state;
  const isLeading = role.type === 'leading';
  return {
    role: role.type,
    leader: leader?.id,
    ballot: maxBal,
    isCurrent: isLeading && executed >= role.recoveredThrough && !role.isStopProposed,
    hasEnded: state.isSealed,
    slot: executed,
    index,
    base,
    waiting: queue.length,
    inFlight: isLeading ? role.inflight.size : 0,
    fetchingFrom: fetching?.from,
    unsyncedBytes: writtenBytes - syncedBytes,
    drain: state.drain && drainStatus(core, state.drain),
    round: isLeading ? role.round : 0,
    members: isLeading
      ? Array.from(
          role.progress,
          ([id, { executed: followerExecuted, ticksSinceContact, confirmedRound }]) => ({
            id,
            executed: followerExecuted,
            silence: ticksSinceContact,
            confirmed: confirmedRound,
          }),
        )
      : [],
  };
}

function takeOutput(core: Core): LogStep {
  const { immediate, records, afterSync } = core;
  core.immediate = [];
  core.records = [];
  core.afterSync = [];
  return { atOnce: immediate, records, afterSync };
}

function handleInput(core: Core, input: LogInput): void {
  switch (input.type) {
    case 'message':
      return handleMessage(core, input.from, input.message);
    case 'tick':
      return tick(core, input.chance);
    case 'reminded':
      return onSlowPeerTimer(core);
    case 'propose':
      return handleClientRequest(core, { id: input.id, command: input.command, isStop: input.ends });
    case 'barrier':
      return handleClientRequest(core, { id: input.id, command: undefined });
    case 'snapshot':
      return compact(core, input.slot);
    case 'install':
      return installSnapshot(core, input.slot, input.index);
    case 'throttle':
      core.state.throttledAt = input.isOn ? core.state.now : undefined;
      return;
    case 'ineligible':
      return setIneligible(core, input.isOn);
    case 'drain':
      // These commands arrived before the stop.
      proposeQueued(core);
      core.state.drain ??= { reported: -1, silentTicks: 0, leadingTicks: 0 };
      return;
    case 'hand-over':
      return transferLeadership(core, input.to);
    case 'lead':
      return campaignWithoutPreVote(core);
  }
}

function tick(core: Core, random: number): void {
  const { state, timing } = core;
  state.now += 1;
  if (state.fetching !== undefined) {
    state.fetching.elapsed += 1;
    if (state.fetching.elapsed >= timing.resend) state.fetching = undefined;
  }
  if (state.role.type === 'leading') tickLeader(core, state.role);
  else tickElection(core, random);
  tickDrain(core);
  probeDisk(core);
  expireRequests(core);
}

function handleMessage(core: Core, from: NodeId, message: LogMessage): void {
  if (core.state.drain !== undefined && from !== core.id) core.state.drain.silentTicks = 0;
  // Dropping a message is always safe, and the sender retransmits it.
  if (message.type === '1a' && isDiskStalled(core)) return;
  if ((message.type === '2a' || message.type === 'chosen') && isThrottled(core)) return;
  switch (message.type) {
    case '1a':
      return promise(core, from, message);
    case '1b':
      return handlePromise(core, from, message);
    case '2a':
      return vote(core, from, message);
    case '2b':
      return handleVote(core, from, message);
    case 'rejected':
      return handleRejection(core, from, message);
    case 'heartbeat':
      return handleHeartbeat(core, from, message);
    case 'alive':
      // A heartbeat response. One from this member itself completes a disk probe, and carries the synced byte count.
      if (from === core.id) core.state.syncedBytes = message.round;
      else handleHeartbeatResponse(core, from, message);
      return;
    case 'ask':
      return handlePreVote(core, from);
    case 'consent':
      return handlePreVoteResponse(core, from, message);
    case 'fetch':
      return handleFetch(core, from, message);
    case 'chosen':
      return handleChosen(core, from, message);
    case 'request':
      return handleForwardedRequest(core, from, message);
    case 'answer':
      return handleForwardedResponse(core, message);
    case 'lead':
      return campaignWithoutPreVote(core, { id: from, bal: message.bal });
  }
}

/**
 * Whether an input requires a voting member: it could make the member promise, vote, lead or confirm a leader. A member
 * that has lost its promises could confirm a deposed leader, which would then serve stale reads. The host withholds
 * these inputs until the identity handshake (`identityHandshake` in `@synod/roles`) has admitted the node.
 */
export function requiresLogVoter(input: LogInput): boolean {
  if (input.type === 'message') return ['1a', '2a', 'heartbeat', 'lead'].includes(input.message.type);
  return ['tick', 'propose', 'barrier', 'lead'].includes(input.type);
}
