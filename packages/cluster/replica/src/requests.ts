import { forwardToLeader } from './follower.js';
import type { LogMessage, NodeId } from './message.js';
import { enqueueRead } from './read-index.js';
import { lostResponseOutcome, requestBytes, respond, respondLocally } from './responses.js';
import type { Core, Request } from './state.js';

/** Handles a local client's request: forwards it if another member is the leader, and otherwise queues it. */
export function handleClientRequest(core: Core, request: Request): void {
  const { role, leader, isSealed } = core.state;
  // Only the leader accepts a membership change, because only it knows the health of the other members.
  if (isSealed || (request.isStop && role.type !== 'leading'))
    respond(core, request, { type: 'not-executed' });
  else if (role.type !== 'leading' && leader !== undefined) forwardToLeader(core, request);
  else enqueue(core, request);
}

/** Queues a request until there is a slot or a leader for it. */
function enqueue(core: Core, request: Request): void {
  const { state, limits } = core;
  if (state.role.type === 'leading' && request.command === undefined)
    return enqueueRead(core, state.role, request);
  const bytes = requestBytes(request);
  if (state.queuedBytes + bytes > limits.waitingBytes)
    return respond(core, request, { type: 'not-executed' });
  state.queue.push({ request, since: state.now });
  state.queuedBytes += bytes;
}

/** Handles a request forwarded by another member, and drops duplicates. */
export function handleForwardedRequest(
  core: Core,
  from: NodeId,
  message: LogMessage & { type: 'request' },
): void {
  const { role } = core.state;
  const { bal, life: incarnation, id, command } = message;
  const request = { id, command, origin: { node: from, incarnation } };
  if (role.type !== 'leading' || role.bal !== bal) {
    // This may be a duplicate of a request that this member accepted while it led that ballot, possibly before a
    // restart.
    respond(core, request, lostResponseOutcome(command === undefined));
    return;
  }
  let lastIds = role.lastRequestIds.get(from);
  if (lastIds === undefined) {
    lastIds = new Map();
    role.lastRequestIds.set(from, lastIds);
  }
  // A reordered request is indistinguishable from a duplicate. It is dropped, and its client times out.
  if (id <= (lastIds.get(incarnation) ?? -1)) return;
  lastIds.set(incarnation, id);
  if (core.state.isSealed) respond(core, request, { type: 'not-executed' });
  else enqueue(core, request);
}

/** Relays the leader's response to the local client. */
export function handleForwardedResponse(
  core: Core,
  { life: incarnation, id, outcome }: LogMessage & { type: 'answer' },
): void {
  if (incarnation === core.incarnation && core.state.forwarded.delete(id)) respondLocally(core, id, outcome);
}
