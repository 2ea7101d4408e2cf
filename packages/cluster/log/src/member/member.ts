import type { ReplicaStatus } from '@synod/replica';
import type { NodeId } from '@synod/roles';
import type { LogStanding, MemberStatus } from '../log-status.js';
import { timingOf } from '../log-timing.js';
import type { Settle } from './gate.js';
import type { OuterEffect } from './member-host.js';
import type { MemberOptions } from './member-options.js';
import { begin, hasState, type Parts, partsOf } from './member-parts.js';
import type { OtherMembers, PeerMessage } from './member-wire.js';

export interface Member {
  /** Proposes a command, or asks for a barrier if there is none. @param ends whether the log is to end with the command */
  ask(command: Uint8Array | undefined, settle: Settle, ends?: true): void;
  /** Begins a ballot at once: nobody has led yet. */
  lead(): void;
  /** Has another member lead, or the given one, if this one does. @returns whether there is one that could */
  handOver(to?: NodeId): boolean;
  /** Says that those who go on have chosen something. */
  tellGoneOn(): void;
  /** Whether it has a snapshot, so that it needs nothing of the log before. */
  readonly hasSnapshot: boolean;
  /** Whether clients wait for answers. */
  readonly isBusy: boolean;
  readonly replica: ReplicaStatus;
  readonly versions: Pick<OtherMembers, 'versionsOf'>;
  /** Takes what another member has sent. */
  hear(from: NodeId, bytes: Uint8Array): void;
  readonly status: MemberStatus;
  readonly standing: LogStanding | undefined;
  /** Resolves when everything that has begun is done and durable. */
  idle(): Promise<void>;
  /** Ends everything, and answers everybody who waits. @param failure the reason, if the member has failed */
  end(failure?: { readonly error: unknown }): Promise<void>;
}

/** After so many ticks, a member looks whether its disk has room. */
const lookAtDisk = 20;

/** After so many ticks, a member without a state asks for it again. */
const askAgain = 10;

/** Puts the parts of a member together, from what its disk has, and starts it. */
export function startMember(given: MemberOptions): Member {
  const [parts, start] = partsOf(given, (effect): void => performIn(given, parts, effect));
  begin(given, parts, start);
  const { recorder, core, clients, door, versions } = parts;
  const { transfers } = parts.snapshots;
  const { id } = given.options;
  const { tickMs, reachableTicks } = timingOf(given.options);
  const others = given.cluster.acceptors.filter((other) => other !== id);
  let now = 0;
  // After a pause of the process there is one tick, and not one for each that was missed.
  const ticking = setInterval(() => {
    door.tick();
    transfers.tick();
    versions.tick(parts.room.isFull);
    now += 1;
    if (now % lookAtDisk === 0) void parts.room.look();
    if (parts.room.isAside && parts.replica.status.role === 'leading') handOver(parts, reachableTicks);
    if (!hasState(parts) && transfers.coming === undefined && now % askAgain === 1) {
      const asked = others[Math.floor(now / askAgain) % others.length];
      if (asked !== undefined) parts.peers.send(asked, { type: 'want' });
    }
  }, tickMs);
  return {
    ask(command, settle, ends) {
      const request = clients.add(settle);
      if (command === undefined) door.give({ type: 'barrier', id: request });
      else door.give({ type: 'propose', id: request, command, ...(ends && { ends }) });
    },
    lead: () => door.give({ type: 'lead' }),
    handOver: (to) => handOver(parts, reachableTicks, to),
    tellGoneOn() {
      for (const other of others) parts.peers.send(other, { type: 'gone-on' });
    },
    get hasSnapshot() {
      return parts.snapshots.hasOne;
    },
    get isBusy() {
      return clients.isBusy;
    },
    get replica() {
      return parts.replica.status;
    },
    versions,
    hear(from, bytes) {
      const message = parts.peers.read(from, bytes);
      if (message !== undefined) hear(given, parts, from, message);
    },
    get status() {
      return statusOf(given, parts);
    },
    get standing() {
      return standingOf(given, parts);
    },
    idle: () => core.flush(),
    async end(failure) {
      clearInterval(ticking);
      core.end();
      clients.giveUp();
      await parts.snapshots.end();
      if (failure === undefined) recorder.close();
    },
  };
}

function handOver({ replica, versions, core }: Parts, reachableTicks: number, to?: NodeId): boolean {
  const { disks } = versions;
  const able = replica.status.members.filter(
    ({ id, silence }) =>
      silence < reachableTicks && versions.versionsOf(id).wire > 1 && disks.get(id) !== true,
  );
  const next = able
    .toSorted((one, other) => one.silence - other.silence || other.executed - one.executed)
    .find(({ id }) => id === (to ?? id));
  if (next !== undefined) core.take({ type: 'hand-over', to: next.id });
  return next !== undefined;
}

function hear(given: MemberOptions, parts: Parts, from: NodeId, message: PeerMessage): void {
  const { door, snapshots: kept, versions } = parts;
  switch (message.type) {
    case 'log':
      return door.give({ type: 'message', from, message: message.message });
    case 'versions':
      return versions.hear(from, message);
    case 'want':
      if (!hasState(parts)) return;
      kept.offer(from);
      if (!kept.hasOne) given.program.takeSnapshot();
      return;
    case 'gone-on':
      return given.goneOn();
    case 'offer':
    case 'pull':
    case 'piece':
      if (!door.isPaused) kept.transfers.hear(from, message);
  }
}

function performIn(
  { options, log, program, ended }: MemberOptions,
  { recorder, peers: to, clients, source, snapshots: kept }: Parts,
  effect: OuterEffect,
): void {
  switch (effect.type) {
    case 'send':
      return to.send(effect.to, { type: 'log', message: effect.message });
    case 'execute':
      kept.onExecute(effect.batch);
      return program.execute(effect, source);
    case 'restore':
      return program.restore(effect, source);
    case 'send-snapshot':
      return kept.transfers.offer(effect.to);
    case 'answer':
      recorder.flush();
      clients.answer(effect.id, effect.outcome);
      return;
    case 'end':
      return ended(effect.index, effect.next);
    case 'leader': {
      const { leader = 'nobody', bal: ballot } = effect;
      log({ level: 'info', event: 'leader', fields: { leader, ballot } });
      options.onLeader?.(effect.leader);
    }
  }
}

function standingOf(
  { cluster, configuration, program, others }: MemberOptions,
  parts: Parts,
): LogStanding | undefined {
  const { ballot, index, isCurrent } = parts.replica.status;
  // One whose ledger the others do not know may have forgotten a promise.
  if (!others.takesPart || !hasState(parts) || ballot < 0) return undefined;
  // Of more than three members, two are no majority.
  const isPairEnough = cluster.acceptors.length <= 3;
  return { configuration, ballot, isCurrent: isCurrent && isPairEnough && program.index >= index };
}

function statusOf(
  { options, cluster, configuration, program, others }: MemberOptions,
  parts: Parts,
): MemberStatus {
  const { role, leader, ballot, slot, index, base, members } = parts.replica.status;
  const { coming } = parts.snapshots.transfers;
  const { heartbeatIntervalMs, electionTimeoutMs, reachableTicks } = timingOf(options);
  return {
    member: options.id,
    cluster: cluster.name,
    configuration,
    role,
    leader,
    ballot,
    index,
    applied: program.index,
    slot: Math.max(slot, 0),
    snapshot: base,
    heartbeatIntervalMs,
    electionTimeoutMs,
    ...others.status,
    ...(parts.door.isPaused ? { paused: true as const } : {}),
    ...(parts.room.isFull ? { full: true as const } : {}),
    ...(parts.room.isShort ? { short: true as const } : {}),
    ledger: parts.versions.ledgerOfAll(
      members.map((member) => ({ id: member.id, isNear: member.silence < reachableTicks })),
      configuration,
    ),
    ...(hasState(parts) ? {} : { joining: coming ?? {} }),
  };
}
