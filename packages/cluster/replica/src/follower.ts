import { announcedThrough } from './drain.js';
import type { NodeId } from './message.js';
import { lostResponseOutcome, respond, respondLocally } from './responses.js';
import { type Core, type ReplicaState, type Request, send } from './state.js';

/** Follows an active leader, and forwards the requests that were queued while no leader was known. */
export function follow(core: Core, leader: NodeId, bal: number): void {
  const { state } = core;
  becomeFollower(core, leader, bal);
  if (state.leader?.bal === bal) return;
  onLeaderKnown(core, { id: leader, bal });
  const waiting = state.queue.splice(0);
  state.queuedBytes = 0;
  for (const { request } of waiting) forwardToLeader(core, request);
}

/** Yields to a leader or candidate, and resets the election timer. */
export function becomeFollower(core: Core, to: NodeId, bal: number): void {
  const { state } = core;
  stepDown(core);
  if (state.contender?.bal !== bal) state.contender = { id: to, bal };
  state.electionElapsed = 0;
  state.electionTimeout = undefined;
}

/** Records an established leader, which may be this member. */
export function onLeaderKnown(core: Core, leader: { readonly id: NodeId; readonly bal: number }): void {
  const { state } = core;
  state.failedElections = 0;
  setLeader(core, leader);
  for (const [id, { to, isRead }] of state.forwarded) {
    if (to === leader.id) continue;
    // The previous leader may or may not have proposed the forwarded request.
    state.forwarded.delete(id);
    respondLocally(core, id, lostResponseOutcome(isRead));
  }
}

/** Records the leader, and notifies the host if it changed. */
export function setLeader(core: Core, leader: ReplicaState['leader']): void {
  const { state } = core;
  if (state.leader?.bal === leader?.bal) return;
  state.leader = leader;
  core.immediate.push({ type: 'leader', leader: leader?.id, bal: leader?.bal ?? state.maxBal });
}

/** Stops leading or campaigning. Batches already proposed may still be chosen, and queued commands stay queued. */
export function stepDown(core: Core): void {
  const { state, timing } = core;
  const { role } = state;
  if (role.type === 'follower') return;
  state.announced = announcedThrough(core);
  state.role = { type: 'follower' };
  if (role.type !== 'leading') return;
  // There is no leader now, so grant pre-votes immediately.
  state.electionElapsed = timing.electionTimeout.min;
  for (const { request } of role.pendingReads) respond(core, request, { type: 'not-executed' });
  setLeader(core, undefined);
}

/** Forwards a request to the leader. A request is forwarded at most once. */
export function forwardToLeader(core: Core, request: Request): void {
  const { state, incarnation } = core;
  const { leader } = state;
  if (leader === undefined || request.origin !== undefined)
    return respond(core, request, { type: 'not-executed' });
  const { id, command } = request;
  const { id: to, bal } = leader;
  state.forwarded.set(id, { to, isRead: command === undefined, since: state.now });
  send(core, to, {
    type: 'request',
    bal,
    life: incarnation,
    id,
    ...(command === undefined ? {} : { command }),
  });
}
