import { isFar, longestLeap, nextBallot, quorumAmong } from '@synod/roles';
import { promiseOf } from './acceptor.js';
import { fetch } from './execution.js';
import { setLeader, stopLeading, yieldTo } from './following.js';
import { lead } from './leader.js';
import type { LogMessage, NodeId } from './message.js';
import type { ReplicaTiming } from './replica-options.js';
import { type Core, isDiskBehind, send, sendDurably, write } from './replica-state.js';

/** A tick of a member that does not lead. */
export function tickElection(core: Core, chance: number): void {
  const { state, timing } = core;
  const { role } = state;
  const { least, most } = electionTimeout(core);
  state.patience ??= state.quiet + (least + Math.floor(chance * (most - least + 1))) * slowness(core);
  state.quiet += 1;
  // Those who have not heard of the end ask somebody who has.
  if (state.hasEnded) return;
  switch (role.type) {
    case 'follower':
      if (state.quiet >= state.patience && !isDiskBehind(core)) ask(core, state.maxBal);
      break;
    case 'asking':
      role.waited += 1;
      if (role.waited >= timing.patience.least) wait(core);
      else askForConsent(core);
      break;
    case 'preparing':
      role.waited += 1;
      if (role.waited >= most * slowness(core)) wait(core);
      else if (role.waited % timing.resend === 0) askForPromises(core, role.bal);
      tryToLead(core);
      break;
    case 'leading':
  }
}

function electionTimeout({ state, timing: { patience, startup } }: Core): ReplicaTiming['patience'] {
  return startup === undefined || state.heard !== undefined
    ? patience
    : { least: startup, most: 2 * startup };
}

/**
 * Grows with each ballot that comes to nothing: where disks or links are slow, phase 1 takes longer than the
 * patience of the members, and each of them would interrupt the one before for ever.
 */
function slowness({ state }: Core): number {
  return 2 ** Math.min(Math.max(state.attempts - 1, 0), 5);
}

/** Waits for a time by chance, so that two members do not begin together for ever. */
function wait(core: Core): void {
  stopLeading(core);
  core.state.patience = undefined;
}

/**
 * Asks whether others hear of a leader, before it begins a ballot: a ballot would end the work of one that
 * only this member does not hear.
 */
function ask(core: Core, highest: number): void {
  const { id, state } = core;
  stopLeading(core);
  setLeader(core, undefined);
  state.role = { type: 'asking', consents: new Map([[id, 0]]), highest, waited: 0 };
  askForConsent(core);
}

function askForConsent(core: Core): void {
  for (const member of core.others) send(core, member, { type: 'ask' });
  prepare(core);
}

/**
 * Answers a pre-vote. It is refused while another leader or candidate is active, including this member: a candidate
 * that granted it would invite the ballot that preempts its own. A stuck candidate times out, and then grants it.
 */
export function consent(core: Core, from: NodeId): void {
  const { state } = core;
  const { type } = state.role;
  const hears = type === 'leading' || type === 'preparing' || state.quiet < electionTimeout(core).least;
  const yes = !hears || state.heard?.id === from;
  const { maxBal, executed } = state;
  send(core, from, { type: 'consent', yes, maxBal, executed });
}

export function countConsent(core: Core, from: NodeId, message: LogMessage & { type: 'consent' }): void {
  const { state } = core;
  const { role } = state;
  const { yes, maxBal, executed } = message;
  if (executed > state.executed) fetch(core, from);
  if (role.type !== 'asking') return;
  if (yes) role.consents.set(from, executed);
  else role.consents.delete(from);
  if (!isFar(maxBal, state.maxBal)) role.highest = Math.max(role.highest, maxBal);
  prepare(core);
}

/**
 * Phase 1a, for all slots at once, as soon as a quorum would take part. Its own promise is on disk before
 * anybody else hears of the ballot.
 *
 * Those who have executed more than this member don't count: it catches up first. So promises report few
 * votes, however long the log is.
 */
function prepare(core: Core): void {
  const { state, quorums } = core;
  const { role } = state;
  if (role.type !== 'asking') return;
  const willing = [...role.consents].flatMap(([member, executed]) =>
    executed <= state.executed ? [member] : [],
  );
  if (!quorums.isQuorum(new Set(willing))) return;
  begin(core, role.highest);
}

/**
 * Begins a ballot without the consent of others: the leader has said that it goes, or nobody has led yet.
 *
 * @param from the leader that has said so, and its ballot
 */
export function beginAtOnce(core: Core, from?: { readonly id: NodeId; readonly bal: number }): void {
  const { state } = core;
  const { leader } = state;
  if (state.hasEnded || isDiskBehind(core) || leader?.id !== from?.id || leader?.bal !== from?.bal) return;
  stopLeading(core);
  setLeader(core, undefined);
  begin(core, state.maxBal, from?.id);
}

function begin(core: Core, highest: number, before?: NodeId): void {
  const { id, state, cluster } = core;
  const bal = nextBallot(cluster, id, Math.max(highest, state.maxBal, state.heard?.bal ?? -1));
  if (bal === undefined) return;
  state.role = { type: 'preparing', bal, answers: new Map(), waited: 0, before };
  state.heard = { id, bal };
  state.maxBal = bal;
  state.promised = bal;
  state.attempts += 1;
  write(core, { type: 'promise', bal });
  core.afterSync.push({ type: 'action', action: 'Phase1a', params: { b: bal } });
  core.afterSync.push({ type: 'action', action: 'Phase1b', params: { a: id, b: bal } });
  askForPromises(core, bal);
  sendDurably(core, id, promiseOf(core, bal, state.executed + 1));
}

function askForPromises(core: Core, bal: number): void {
  const { state, others } = core;
  const answers = state.role.type === 'preparing' ? state.role.answers : undefined;
  for (const member of others) {
    if (answers?.has(member)) continue;
    sendDurably(core, member, { type: '1a', bal, from: state.executed + 1 });
  }
}

export function countPromise(core: Core, from: NodeId, message: LogMessage & { type: '1b' }): void {
  const { role } = core.state;
  if (role.type !== 'preparing' || role.bal !== message.bal) return;
  role.answers.set(from, message);
  tryToLead(core);
}

/**
 * Only the answers of one quorum count, as in the specification. A leader that has handed over should be among them:
 * what it has named last, maybe nobody else has voted for, and its clients would wait until somebody needs that slot.
 */
function tryToLead(core: Core): void {
  const { state, quorums, timing } = core;
  const { role } = state;
  if (role.type !== 'preparing') return;
  const { before, answers, waited } = role;
  const isHeard = before !== undefined && answers.has(before);
  if (before !== undefined && !isHeard && waited < timing.patience.least) return;
  const others = [...answers.keys()].filter((member) => member !== before);
  // Of more answers than are needed, the last ones are kept.
  const quorum = quorumAmong(quorums, isHeard ? [...others, before] : others);
  if (quorum === undefined) return;
  lead(core, role.bal, new Map([...role.answers].filter(([member]) => quorum.has(member))));
}

/**
 * A member takes part in a higher ballot. A candidate backs off for an election timeout, because two candidates
 * that retry immediately can preempt each other indefinitely. A leader runs a pre-vote immediately: the member may
 * only have missed its election, and clients are waiting.
 *
 * Or the own ballot is too far above that of the member to be believed: ballots in between bring it up.
 */
export function rejected(core: Core, from: NodeId, message: LogMessage & { type: 'rejected' }): void {
  const { id, state, cluster, timing } = core;
  const { role } = state;
  if ((role.type !== 'leading' && role.type !== 'preparing') || role.bal !== message.bal) return;
  if (message.maxBal > role.bal) {
    // The member that is to lead has begun its ballot. To ask who leads would take that from it again.
    if (role.type === 'leading' && state.now - role.handedAt < 2 * timing.patience.most) return;
    // One that is too far above to be believed must not stop this member.
    if (isFar(message.maxBal, role.bal)) return;
    if (role.type === 'leading') return ask(core, message.maxBal);
    const rival = cluster.proposers[message.maxBal % cluster.proposers.length] ?? from;
    yieldTo(core, rival, message.maxBal);
    return;
  }
  const above = Math.max(message.maxBal, 0) + longestLeap - cluster.proposers.length;
  const between = nextBallot(cluster, id, above);
  if (between === undefined || between >= role.bal) return;
  core.atOnce.push({ type: 'action', action: 'Phase1a', params: { b: between } });
  send(core, from, { type: '1a', bal: between, from: state.executed + 1 });
}
