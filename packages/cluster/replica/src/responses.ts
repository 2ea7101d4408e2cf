import { type Batch, isSameBatch, type Outcome } from './message.js';
import { sendToFollowers } from './replication.js';
import { type Core, type Request, send } from './state.js';

/** Responds to a local client, or to the member that forwarded the request (`life` is that member's incarnation). */
export function respond(core: Core, { id, origin }: Request, outcome: Outcome): void {
  if (origin === undefined) respondLocally(core, id, outcome);
  else
    core.responses.push({
      to: origin.node,
      message: { type: 'answer', life: origin.incarnation, id, outcome },
    });
}

/**
 * Sends this step's responses to the members that forwarded requests. Each member first learns the commit
 * index, so it has executed a command by the time its client sees the result. A 2a sent in the same step already
 * carries that commit index.
 */
export function flushResponses(core: Core): void {
  const { role, executed: chosen } = core.state;
  for (const { to, message } of core.responses) {
    const progress = role.type === 'leading' ? role.progress.get(to) : undefined;
    if (role.type === 'leading' && progress !== undefined && progress.sentChosen < chosen)
      sendToFollowers(core, [[to, progress]], { type: 'heartbeat', bal: role.bal, chosen, round: 0 });
    send(core, to, message);
  }
  core.responses = [];
}

export function respondLocally(core: Core, id: number, outcome: Outcome): void {
  core.immediate.push({ type: 'answer', id, outcome });
}

/** The outcome of a request whose response is lost. A read has no effect, so it is always safe to retry. */
export function lostResponseOutcome(isRead: boolean): Outcome {
  return { type: isRead ? 'not-executed' : 'unknown' };
}

/**
 * Responds to the clients whose commands this member proposed for a slot that has just been executed.
 *
 * @param index the log index of the batch's first command
 */
export function completeProposal(core: Core, slot: number, batch: Batch, index: number): void {
  const proposal = core.state.proposals.get(slot);
  if (proposal === undefined) return;
  core.state.proposals.delete(slot);
  // A batch is only ever proposed for one slot. If another batch was chosen there, this member's batch will never be
  // executed.
  const isChosen = isSameBatch(batch, proposal.batch);
  for (const [offset, request] of proposal.requests.entries()) {
    respond(core, request, isChosen ? { type: 'executed', index: index + offset } : { type: 'not-executed' });
  }
}

/** Gives up on this member's proposal for a slot, and reports its outcome as unknown. */
export function abandonProposal(core: Core, slot: number): void {
  const proposal = core.state.proposals.get(slot);
  if (proposal === undefined) return;
  core.state.proposals.delete(slot);
  for (const request of proposal.requests) respond(core, request, { type: 'unknown' });
}

/** Times out requests: as `not-executed` if they were never proposed, otherwise as `unknown`. */
export function expireRequests(core: Core): void {
  const { state, timing } = core;
  const isExpired = ({ since }: { readonly since: number }): boolean =>
    state.now - since >= timing.requestTimeout;
  // Queued requests, pending reads, proposals and forwarded requests are each in arrival order.
  const expired = shiftWhile(state.queue, isExpired);
  for (const { request } of expired) {
    state.queuedBytes -= requestBytes(request);
    respond(core, request, { type: 'not-executed' });
  }
  if (state.role.type === 'leading')
    for (const { request } of shiftWhile(state.role.pendingReads, isExpired))
      respond(core, request, { type: 'not-executed' });
  for (const [slot, proposal] of state.proposals) {
    if (!isExpired(proposal)) break;
    abandonProposal(core, slot);
  }
  for (const [id, forwarded] of state.forwarded) {
    if (!isExpired(forwarded)) break;
    state.forwarded.delete(id);
    respondLocally(core, id, lostResponseOutcome(forwarded.isRead));
  }
}

/** Removes and returns the leading items that satisfy the predicate. */
export function shiftWhile<T>(items: T[], predicate: (item: T) => boolean): readonly T[] {
  const end = items.findIndex((item) => !predicate(item));
  return items.splice(0, end === -1 ? items.length : end);
}

export function requestBytes({ command }: Request): number {
  return command?.length ?? 0;
}
