import { answer, noOutcome, respond } from './answers.js';
import type { NodeId } from './message.js';
import { type Core, type ReplicaState, type Request, send } from './replica-state.js';

/** Follows a leader that works: hands it everything that waits for one. */
export function follow(core: Core, leader: NodeId, bal: number): void {
  const { state } = core;
  yieldTo(core, leader, bal);
  if (state.leader?.bal === bal) return;
  accept(core, { id: leader, bal });
  const waiting = state.waiting.splice(0);
  state.waitingBytes = 0;
  for (const { request } of waiting) passOn(core, request);
}

/** Gives way to a member that leads, or wants to. */
export function yieldTo(core: Core, to: NodeId, bal: number): void {
  const { state } = core;
  stopLeading(core);
  if (state.heard?.bal !== bal) state.heard = { id: to, bal };
  state.quiet = 0;
  state.patience = undefined;
}

/** A leader works: this member itself, or another one. */
export function accept(core: Core, leader: { readonly id: NodeId; readonly bal: number }): void {
  const { state } = core;
  state.attempts = 0;
  setLeader(core, leader);
  for (const [id, { to, isBarrier }] of state.passedOn) {
    if (to === leader.id) continue;
    // The leader before may have proposed it, or not.
    state.passedOn.delete(id);
    answer(core, id, noOutcome(isBarrier));
  }
}

/** Remembers the leader, and tells the host if it is another one. */
export function setLeader(core: Core, leader: ReplicaState['leader']): void {
  const { state } = core;
  if (state.leader?.bal === leader?.bal) return;
  state.leader = leader;
  core.atOnce.push({ type: 'leader', leader: leader?.id, bal: leader?.bal ?? state.maxBal });
}

/**
 * Leads no more, and collects no promises. What it has named may still be chosen; everything that waited for a
 * slot still waits.
 */
export function stopLeading(core: Core): void {
  const { state, timing } = core;
  const { role } = state;
  if (role.type === 'follower') return;
  state.role = { type: 'follower' };
  if (role.type !== 'leading') return;
  // It knows that nobody leads: whoever wants to, may.
  state.quiet = timing.patience.least;
  for (const { request } of role.barriers) respond(core, request, { type: 'not-executed' });
  setLeader(core, undefined);
}

/** Hands a request to the leader. A request that came from another node is not passed on again. */
export function passOn(core: Core, request: Request): void {
  const { state, life } = core;
  const { leader } = state;
  if (leader === undefined || request.origin !== undefined)
    return respond(core, request, { type: 'not-executed' });
  const { id, command } = request;
  const { id: to, bal } = leader;
  state.passedOn.set(id, { to, isBarrier: command === undefined, since: state.now });
  send(core, to, { type: 'request', bal, life, id, ...(command === undefined ? {} : { command }) });
}
