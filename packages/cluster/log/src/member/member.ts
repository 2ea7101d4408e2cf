import type { ReplicaStatus } from '@synod/replica';
import type { NodeId } from '@synod/roles';
import { onDisconnect } from '@synod/runtime/internal';
import type { BallotPosition, MemberStatus } from '../status.js';
import { purged } from '../storage/purge.js';
import { timingOf } from '../timing.js';
import { type Components, createComponents, hasState, resume } from './components.js';
import { FinalSnapshot } from './final-snapshot.js';
import type { ExternalEffect } from './host.js';
import type { MemberOptions } from './options.js';
import { isQuarantined } from './quarantine.js';
import type { OutcomeCallback } from './requests.js';
import type { VersionTracker } from './versions.js';
import type { PeerMessage } from './wire.js';

export interface Member {
  /**
   * Proposes a command, or requests a read barrier if `command` is undefined.
   *
   * @param isStop whether this is a stop command, which seals the log for a membership change
   */
  submit(command: Uint8Array | undefined, settle: OutcomeCallback, isStop?: true): void;
  /** Starts an election immediately, in a log that has never had a leader. */
  campaign(): void;
  /**
   * If this member is the leader, transfers leadership to the given member, or by default to the best candidate.
   *
   * @returns whether there was a candidate
   */
  transferLeadership(to?: NodeId): boolean;
  /** Notifies the peers that the next configuration has committed its first slot. */
  announceSuccessorActive(): void;
  /** Whether this member has a snapshot, and so no longer needs the log from before the last membership change. */
  readonly hasSnapshot: boolean;
  /** Whether any client request is pending. */
  readonly isBusy: boolean;
  readonly replica: ReplicaStatus;
  readonly versions: Pick<VersionTracker, 'versionsOf'>;
  /** Handles a message from a peer. */
  receive(from: NodeId, bytes: Uint8Array): void;
  readonly status: MemberStatus;
  readonly ballotPosition: BallotPosition | undefined;
  /** Resolves when all work in progress is finished and durable. */
  idle(): Promise<void>;
  /** Resolves when the snapshot in progress has ended, and the files that it replaces are gone. */
  reclaimed(): Promise<void>;
  /** Withdraws from the protocol and takes a snapshot, if `snapshotOnStop` asks for one. Only `stop` may follow. */
  takeFinalSnapshot(): Promise<void>;
  /**
   * Stops the member and completes all pending requests.
   *
   * @param failure the error, if the member has failed
   */
  stop(failure?: { readonly error: unknown }): Promise<void>;
}

/** How often a member measures its free disk space. */
const diskCheckTicks = 20;

/** How often a newly added member requests its initial snapshot. */
const snapshotRequestTicks = 10;

/**
 * How often a member tells its peers that it cannot write its trace. Without their record of it, a trace that has stopped
 * would look like an early copy.
 */
const traceGapTicks = 20;

function createTraceTicker(
  { options }: MemberOptions,
  { recorder, peers }: Components,
  peerIds: readonly NodeId[],
): () => void {
  let droppingTicks = 0;
  return () => {
    if (options.rotatingTrace === undefined) return;
    recorder.flush();
    if (recorder.isDropping !== true) droppingTicks = 0;
    else if (droppingTicks++ % traceGapTicks === 0)
      for (const peer of peerIds) peers.send(peer, { type: 'trace-gap' });
  };
}

function startTicker(
  context: MemberOptions,
  components: Components,
  finalSnapshot: FinalSnapshot,
  peerIds: readonly NodeId[],
): NodeJS.Timeout {
  const { replica, filter, versions } = components;
  const { transfers } = components.snapshots;
  const { id } = context.options;
  const updateEligibility = trackEligibility(context, components);
  const tickTrace = createTraceTicker(context, components, peerIds);
  // The channel of a user's transport may be sealed.
  Reflect.set(context.channel, onDisconnect, (peer: NodeId) => versions.onDisconnect(peer));
  // The peers send no entries until they have this announcement.
  versions.tick(false);
  void components.diskSpace.check();
  let now = 0;
  // When a suspended process resumes, only one tick fires, not one for each missed interval.
  return setInterval(() => {
    if (finalSnapshot.isDetached) return;
    updateEligibility();
    filter.tick();
    tickTrace();
    transfers.tick();
    versions.tick(components.diskSpace.isFull);
    now += 1;
    components.format.report();
    if (now % diskCheckTicks === 0) void requestSnapshots(context, components, peerIds);
    const shouldNotLead = components.diskSpace.isPausedForSpace || isQuarantined(context, id);
    if (shouldNotLead && replica.status.role === 'leading') transferLeadership(context, components);
    requestInitialSnapshot(components, peerIds, now);
  }, timingOf(context.options).tickMs);
}

/** Creates a member from its recovered state and starts it. */
export function startMember(context: MemberOptions): Member {
  const [components, start] = createComponents(context, (effect): void =>
    runEffect(context, components, effect),
  );
  resume(context, components, start);
  const { recorder, host, requests, filter, versions } = components;
  const { id } = context.options;
  const peerIds = context.cluster.acceptors.filter((other) => other !== id);
  const finalSnapshot = new FinalSnapshot(context, components);
  const ticker = startTicker(context, components, finalSnapshot, peerIds);
  return {
    submit(command, settle, isStop) {
      const request = requests.add(settle);
      if (command === undefined) filter.step({ type: 'barrier', id: request });
      else filter.step({ type: 'propose', id: request, command, ...(isStop && { ends: isStop }) });
    },
    campaign: () => filter.step({ type: 'lead' }),
    transferLeadership: (to) => transferLeadership(context, components, to),
    announceSuccessorActive: () => announceSuccessorActive(components, peerIds),
    get hasSnapshot() {
      return components.snapshots.hasSnapshot;
    },
    get isBusy() {
      return requests.isBusy;
    },
    get replica() {
      return components.replica.status;
    },
    versions,
    receive(from, bytes) {
      const message = components.peers.read(from, bytes);
      if (message !== undefined && (!finalSnapshot.isDetached || message.type === 'versions'))
        handlePeerMessage(context, components, from, message);
    },
    get status() {
      return statusOf(context, components);
    },
    get ballotPosition() {
      return finalSnapshot.isDetached ? undefined : ballotPositionOf(context, components);
    },
    idle: () => host.flush(),
    reclaimed: () => untilReclaimed(components),
    takeFinalSnapshot: () => finalSnapshot.take(),
    async stop(failure) {
      clearInterval(ticker);
      components.format.report();
      host.stop();
      requests.abandonAll();
      await components.snapshots.stop();
      if (failure === undefined || context.options.rotatingTrace !== undefined) recorder.close();
    },
  };
}

function announceSuccessorActive({ peers }: Components, peerIds: readonly NodeId[]): void {
  for (const other of peerIds) peers.send(other, { type: 'gone-on' });
}

async function untilReclaimed({ snapshots, host }: Components): Promise<void> {
  await snapshots.idle();
  // The old segments become obsolete when the checkpoint is durable.
  await host.flush();
  await purged();
}

/** Measures the disk, and requests the snapshots that depend on its space. */
async function requestSnapshots(
  { applyStream, options }: MemberOptions,
  { diskSpace, snapshots, peers, host, format }: Components,
  peerIds: readonly NodeId[],
): Promise<void> {
  await diskSpace.check();
  const isWanted = format.wantsSnapshot && !diskSpace.isFull && snapshots.isIdle;
  if (isWanted || (await snapshots.shouldRetry())) applyStream.takeSnapshot();
  // A paused member applies no deletions, so only a peer's smaller snapshot can free its data. But that would end a
  // recovery point, which a doubt may need.
  const hasDoubt = options.recoveryPoint?.notes.doubt !== undefined;
  if (diskSpace.isPausedForSpace && !hasDoubt && !host.isStopped)
    for (const peer of peerIds) peers.send(peer, { type: 'want' });
}

/** Asks the peers in turn, for as long as this member has no state. */
function requestInitialSnapshot(components: Components, peerIds: readonly NodeId[], now: number): void {
  const { snapshots, peers } = components;
  if (hasState(components) || snapshots.transfers.incoming !== undefined || now % snapshotRequestTicks !== 1)
    return;
  const peer = peerIds[Math.floor(now / snapshotRequestTicks) % peerIds.length];
  if (peer !== undefined) peers.send(peer, { type: 'want' });
}

/** Returns a function that bars the replica from leadership while this member is quarantined. */
function trackEligibility(context: MemberOptions, { host }: Components): () => void {
  let isOn = false;
  const update = (): void => {
    if (isOn === isQuarantined(context, context.options.id)) return;
    isOn = !isOn;
    host.step({ type: 'ineligible', isOn });
  };
  update();
  return update;
}

function transferLeadership(
  context: MemberOptions,
  { replica, versions, host }: Components,
  to?: NodeId,
): boolean {
  const { reachableTicks } = timingOf(context.options);
  const { diskFullByPeer } = versions;
  // A candidate must be reachable, have free disk space, and support leadership transfer (wire version 2 or later).
  const candidates = replica.status.members.filter(
    ({ id, silence: ticksSinceContact }) =>
      ticksSinceContact < reachableTicks &&
      versions.versionsOf(id).wire > 1 &&
      diskFullByPeer.get(id) !== true &&
      !isQuarantined(context, id),
  );
  const next = candidates
    .toSorted((a, b) => a.silence - b.silence || b.executed - a.executed)
    .find(({ id }) => id === (to ?? id));
  if (next !== undefined) host.step({ type: 'hand-over', to: next.id });
  return next !== undefined;
}

function handlePeerMessage(
  context: MemberOptions,
  components: Components,
  from: NodeId,
  message: PeerMessage,
): void {
  const { filter, snapshots, versions } = components;
  switch (message.type) {
    case 'log':
      return filter.step({ type: 'message', from, message: message.message });
    case 'versions':
      return versions.receive(from, message);
    case 'want': // The sender is new, or is paused for lack of space.
      if (!hasState(components)) return;
      snapshots.offer(from);
      if (!snapshots.hasSnapshot && snapshots.isIdle) context.applyStream.takeSnapshot();
      return;
    case 'gone-on': // The next configuration has committed its first slot.
      return context.onSuccessorActive();
    case 'trace-gap':
      return components.recorder.receive(from, undefined);
    case 'offer': // Snapshot transfer.
    case 'pull':
    case 'piece':
      if (!context.applyStream.isBehind) snapshots.transfers.receive(from, message);
  }
}

function runEffect(
  { options, log, applyStream, onStopExecuted }: MemberOptions,
  { recorder, peers, requests, source, snapshots }: Components,
  effect: ExternalEffect,
): void {
  switch (effect.type) {
    case 'send':
      return peers.send(effect.to, { type: 'log', message: effect.message });
    case 'execute':
      snapshots.onExecute(effect.batch, effect.slot);
      return applyStream.execute(effect, source);
    case 'restore':
      return applyStream.restore(effect, source);
    case 'send-snapshot':
      return snapshots.transfers.offer(effect.to);
    case 'answer':
      recorder.flush();
      requests.complete(effect.id, effect.outcome);
      return;
    case 'end':
      return onStopExecuted(effect.index, effect.next);
    case 'leader': {
      // The log event's `leader` field is `nobody` if no leader is known. The value is kept for compatibility.
      const { leader = 'nobody', bal: ballot } = effect;
      log({ level: 'info', event: 'leader', fields: { leader, ballot } });
      options.onLeader?.(effect.leader);
    }
  }
}

function ballotPositionOf(
  { cluster, configuration, applyStream, handshake }: MemberOptions,
  components: Components,
): BallotPosition | undefined {
  const { ballot, index, isCurrent } = components.replica.status;
  // Until its peers confirm the identity of its data directory, this member cannot rule out that it lost a promise.
  if (!handshake.isParticipating || !hasState(components) || ballot < 0) return undefined;
  // The leader and one other member form a majority only in a cluster of up to three members.
  const isPairQuorum = cluster.acceptors.length <= 3;
  return { configuration, ballot, isCurrent: isCurrent && isPairQuorum && applyStream.index >= index };
}

function statusOf(
  { options, cluster, configuration, applyStream, handshake }: MemberOptions,
  components: Components,
): MemberStatus {
  const { role, leader, ballot, slot, index, base, members } = components.replica.status;
  const { incoming } = components.snapshots.transfers;
  const { heartbeatIntervalMs, electionTimeoutMs, reachableTicks } = timingOf(options);
  const { diskFullByPeer } = components.versions;
  const fullPeers = cluster.acceptors.filter((peer) => diskFullByPeer.get(peer));
  const tooOld = cluster.acceptors.filter((peer) => components.peers.isTooOld(peer));
  return {
    member: options.id,
    cluster: cluster.name,
    configuration,
    role,
    leader,
    ballot,
    index,
    applied: applyStream.index,
    slot: Math.max(slot, 0),
    snapshot: base,
    heartbeatIntervalMs,
    electionTimeoutMs,
    ...handshake.status,
    ...(components.filter.isPaused ? { paused: true as const } : {}),
    ...(components.diskSpace.isFull ? { full: true as const } : {}),
    ...(components.diskSpace.isQuorumLowOnSpace ? { short: true as const } : {}),
    ...(fullPeers.length > 0 && { fullPeers }),
    formatVersion: components.format.version,
    oldestRelease: components.format.oldestRelease,
    ...(tooOld.length > 0 && { tooOld }),
    // The highest WAL format version that the members have in common.
    ledger: components.versions.commonRecordVersion(
      members.map((member) => ({ id: member.id, isReachable: member.silence < reachableTicks })),
      configuration,
    ),
    ...(hasState(components) ? {} : { joining: incoming ?? {} }),
  };
}
