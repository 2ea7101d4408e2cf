import { asked, forsake, prefer, remind, respond, takeWhile, tell, weight } from './answers.js';
import { execute, fetch, resendFactor } from './execution.js';
import { accept, stopLeading } from './following.js';
import { type Batch, batchName, bytesOf, type LogMessage, type NodeId, noop, type Vote } from './message.js';
import {
  type Core,
  isDiskBehind,
  isThrottled,
  type Leading,
  type Member,
  maxAheadBytes,
  type Request,
  send,
  sendDurably,
  setVote,
  write,
} from './replica-state.js';

/**
 * Begins to lead, after a quorum has answered phase 1: names again what its votes constrain, and the no-op
 * where a slot in front of them is free. If a member has forgotten slots that this one has not executed, it
 * must fetch them first.
 */
export function lead(
  core: Core,
  bal: number,
  promises: ReadonlyMap<NodeId, LogMessage & { type: '1b' }>,
): void {
  const { id, state, others, timing } = core;
  // Who has not answered yet may be gone.
  const silenceOf = (member: NodeId): number => (promises.has(member) ? 0 : timing.patience.least);
  for (const [member, { base }] of promises) if (base > state.executed) return fetch(core, member);
  const constrained = new Map<number, Vote>();
  let ready = state.executed;
  for (const { votes } of promises.values()) {
    for (const { slot, bal: voted, batch } of votes) {
      if (slot <= state.executed) continue;
      ready = Math.max(ready, slot);
      if (voted > (constrained.get(slot)?.bal ?? -1)) constrained.set(slot, { bal: voted, batch });
    }
  }
  const role: Leading = {
    type: 'leading',
    bal,
    ready,
    next: ready + 1,
    flights: new Map(),
    members: new Map(
      others.map((member) => [
        member,
        { silence: silenceOf(member), confirmed: 0, executed: 0, told: 0, sent: ready },
      ]),
    ),
    near: undefined,
    looks: 0,
    remindedAt: -Infinity,
    untold: 0,
    round: 0,
    roundLooks: 0,
    barriers: [],
    isEnding: [...constrained.values()].some(({ batch }) => batch.ends),
    handedAt: -Infinity,
    taken: new Map(),
  };
  state.role = role;
  accept(core, { id, bal });
  for (let slot = state.executed + 1; slot <= ready; slot += 1) {
    name(core, role, slot, constrained.get(slot)?.batch ?? noop);
  }
  if (core.isLater && role.next === 1) {
    // Once something is chosen here, members that were left out may go.
    role.next = 2;
    name(core, role, 1, { bal, slot: 1, commands: [] });
  }
  if (role.flights.size === 0) sayAlive(core, role);
}

/** Phase 2a: asks others to vote for a batch, while this member's own vote goes to its disk. */
function name(core: Core, role: Leading, slot: number, batch: Batch): void {
  const { id, state } = core;
  const { bal, flights } = role;
  const v = batchName(batch);
  flights.set(slot, { batch, voters: new Set(), age: 0, looks: role.looks });
  core.atOnce.push({ type: 'action', action: 'Phase2a', params: { b: bal, s: slot, v } });
  tell(core, asked(core, role, core.limits.spare), { type: '2a', bal, slot, batch, chosen: state.executed });
  setVote(state, slot, { bal, batch });
  write(core, { type: 'vote', bal, slot, batch, chosen: state.executed });
  core.afterSync.push({ type: 'action', action: 'Phase2b', params: { a: id, b: bal, s: slot, v } });
  sendDurably(core, id, { type: '2b', bal, slot });
}

/** Puts the waiting commands into batches, as long as slots may be in flight. */
export function flush(core: Core): void {
  const { state, limits } = core;
  const { role } = state;
  if (role.type !== 'leading') return;
  while (state.waiting.length > 0 && role.flights.size < limits.inFlight && !role.isEnding) {
    if (isThrottled(core) || (role.flights.size > 0 && state.aheadBytes > maxAheadBytes.leader)) return;
    const requests: Request[] = [];
    const commands: Uint8Array[] = [];
    let bytes = 0;
    let taken = 0;
    for (const { request } of state.waiting) {
      const heavy = weight(request);
      if (taken > 0 && bytes + heavy > limits.batchBytes) break;
      // It has a batch of its own.
      if (request.ends && commands.length > 0) break;
      taken += 1;
      bytes += heavy;
      if (request.command === undefined) {
        askForBarrier(core, role, request);
        continue;
      }
      requests.push(request);
      commands.push(request.command);
      if (request.ends) {
        role.isEnding = true;
        break;
      }
    }
    state.waiting.splice(0, taken);
    state.waitingBytes -= bytes;
    if (commands.length === 0) continue;
    const slot = role.next;
    const batch: Batch = { bal: role.bal, slot, commands, ...(role.isEnding && { ends: true }) };
    role.next += 1;
    // A batch that this member named there in an earlier ballot has no vote in the quorum that it heard.
    forsake(core, slot);
    state.named.set(slot, { batch, requests, since: state.now });
    name(core, role, slot, batch);
  }
}

/** Counts a vote. A batch is chosen when a quorum has it on disk. */
export function countVote(core: Core, from: NodeId, { bal, slot }: LogMessage & { type: '2b' }): void {
  const { state, quorums } = core;
  const { role } = state;
  if (role.type !== 'leading' || role.bal !== bal) return;
  hearOf(role, from);
  const flight = role.flights.get(slot);
  if (flight === undefined) return;
  flight.voters.add(from);
  if (!quorums.isQuorum(flight.voters)) return;
  prefer(role, flight.voters);
  role.flights.delete(slot);
  state.decided.set(slot, flight.batch);
  const isNew = state.executed < role.ready;
  execute(core);
  answerBarriers(core, role);
  role.untold += bytesOf(flight.batch);
  if (state.role !== role) return;
  // Clients of the leader before wait for what it had named. And members that were not asked must not fall far behind.
  const isReady = isNew && state.executed >= role.ready;
  if (isReady || role.untold > core.limits.batchBytes / 4) sayAlive(core, role);
}

function hearOf({ members }: Leading, from: NodeId): Member | undefined {
  const member = members.get(from);
  if (member !== undefined) member.silence = 0;
  return member;
}

/** A member takes part in no higher ballot: it confirms that this one leads. */
export function countAlive(core: Core, from: NodeId, message: LogMessage & { type: 'alive' }): void {
  const { state } = core;
  const { role } = state;
  const { bal, round, executed } = message;
  if (executed > state.executed) fetch(core, from);
  if (role.type !== 'leading' || role.bal !== bal) return;
  const member = hearOf(role, from);
  if (member === undefined) return;
  member.confirmed = Math.max(member.confirmed, round);
  member.executed = Math.max(member.executed, executed);
  // Votes tell more than this: they need the disk, too.
  if (role.near === undefined && role.flights.size === 0) preferConfirmed(core, role);
  answerBarriers(core, role);
}

/**
 * A read is current once a quorum has confirmed, after the read arrived, that this member leads. It waits for the answer
 * to the next question.
 */
export function askForBarrier(core: Core, role: Leading, request: Request): void {
  role.barriers.push({ request, round: role.round + 1, since: core.state.now });
}

/**
 * Asks whether this member still leads, if readers wait and no question of theirs is under way. So all of one step share a
 * question, and those that come meanwhile share the next.
 */
export function askForReaders(core: Core): void {
  const { role, executed: chosen } = core.state;
  if (role.type !== 'leading' || role.barriers.length === 0) return;
  if ((role.barriers[0]?.round ?? 0) <= role.round) return;
  role.round += 1;
  role.roundLooks = role.looks;
  const { bal, round } = role;
  tell(core, asked(core, role), { type: 'heartbeat', bal, chosen, round });
  answerBarriers(core, role);
}

/** Prefers the members that have answered the last question, if they are enough. */
function preferConfirmed(core: Core, role: Leading): void {
  const by = new Set([core.id]);
  for (const [member, { confirmed }] of role.members) if (confirmed === role.round) by.add(member);
  if (core.quorums.isQuorum(by)) prefer(role, by);
}

function answerBarriers(core: Core, role: Leading): void {
  const { state } = core;
  // What phase 1 reported may have been acknowledged by an earlier leader.
  if (state.role !== role || role.barriers.length === 0 || state.executed < role.ready) return;
  if (role.isEnding) return;
  const last = confirmedRound(core, role);
  const current = takeWhile(role.barriers, ({ round }) => round <= last);
  for (const { request } of current) respond(core, request, { type: 'executed', index: state.index });
}

/** The last question that a quorum has answered, this member included. */
function confirmedRound({ id, quorums }: Core, { members, round }: Leading): number {
  const by = new Set([id]);
  if (quorums.isQuorum(by)) return round;
  const latestFirst = [...members].toSorted(([, one], [, other]) => other.confirmed - one.confirmed);
  for (const [member, { confirmed }] of latestFirst) {
    by.add(member);
    if (quorums.isQuorum(by)) return confirmed;
  }
  return 0;
}

/** Has another member begin a ballot. This one leads until it takes part there: so nobody waits while that one writes its promise. */
export function handOver(core: Core, to: NodeId): void {
  const { role, now } = core.state;
  if (role.type !== 'leading') return;
  role.handedAt = now;
  send(core, to, { type: 'lead', bal: role.bal });
}

function sayAlive(core: Core, role: Leading): void {
  role.round += 1;
  role.untold = 0;
  const { bal, round } = role;
  tell(core, role.members, { type: 'heartbeat', bal, chosen: core.state.executed, round });
  answerBarriers(core, role);
}

/** Some milliseconds have gone by. What was open at the last look, too, is late: the members that were not asked are asked now. */
export function look(core: Core): void {
  const { role } = core.state;
  if (role.type !== 'leading') return;
  role.looks += 1;
  role.remindedAt = -Infinity;
  const isLate = (looks: number): boolean => role.looks - looks > 1;
  const asksReaders = (role.barriers[0]?.round ?? Infinity) <= role.round;
  if (
    [...role.flights.values()].some(({ looks }) => isLate(looks)) ||
    (asksReaders && isLate(role.roundLooks))
  )
    askOthers(core, role);
  else if (role.near !== undefined && (role.flights.size > 0 || asksReaders)) remind(core);
}

/** Asks also those that were left out so far. */
function askOthers(core: Core, role: Leading): void {
  const { near, bal, round, members, flights } = role;
  if (near === undefined) return;
  role.near = undefined;
  const left = [...members].filter(([member]) => !near.has(member));
  const { executed: chosen } = core.state;
  tell(core, left, { type: 'heartbeat', bal, chosen, round });
  for (const [slot, { batch }] of flights) tell(core, left, { type: '2a', bal, slot, batch, chosen });
}

/** A tick of the leader: it says that it is there, and asks again for votes that are missing. */
export function tickLeader(core: Core, role: Leading): void {
  const { id, state, timing, quorums } = core;
  const near = new Set([id]);
  for (const [other, member] of role.members) {
    if (member.silence < timing.patience.most) near.add(other);
    member.silence += 1;
  }
  // The others may have another leader by now, and clients should not wait for this one. And the log goes on
  // without the disk of its leader, but not for ever: everything that waits for the disk is in memory.
  if (!quorums.isQuorum(near) || isDiskBehind(core)) return stopLeading(core);
  // Followers learn of commits from heartbeats, and their watches should not wait for a long interval.
  if (state.now % timing.heartbeat === 0 || role.untold > 0) sayAlive(core, role);
  // Another member may be the fastest by now.
  if (state.now % timing.outcome === 0) role.near = undefined;
  const resend = timing.resend * resendFactor(Array.from(role.flights.values(), ({ batch }) => batch));
  for (const [slot, flight] of role.flights) {
    flight.age += 1;
    if (flight.age > 1) askOthers(core, role);
    if (flight.age % resend !== 0) continue;
    const { bal } = role;
    const message = { type: '2a', bal, slot, batch: flight.batch, chosen: state.executed } as const;
    tell(
      core,
      [...role.members].filter(([member]) => !flight.voters.has(member)),
      message,
    );
  }
}
