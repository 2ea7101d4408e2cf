import { type Batch, bytesOf, isSameBatch, type LogMessage, type NodeId, type Outcome } from './message.js';
import { type Core, type Leading, type Member, type Request, send } from './replica-state.js';

/** Answers a client of this node, or the node that has passed a request on. */
export function respond(core: Core, { id, origin }: Request, outcome: Outcome): void {
  if (origin === undefined) answer(core, id, outcome);
  else core.answers.push({ to: origin.node, message: { type: 'answer', life: origin.life, id, outcome } });
}

/**
 * Sends the answers of this step to the nodes that have passed requests on. Such a node executes what its client was
 * told of at once, since it hears before the answer that it is chosen; a request for votes in the same step says so, too.
 */
export function sendAnswers(core: Core): void {
  const { role, executed: chosen } = core.state;
  for (const { to, message } of core.answers) {
    const member = role.type === 'leading' ? role.members.get(to) : undefined;
    if (role.type === 'leading' && member !== undefined && member.told < chosen)
      tell(core, [[to, member]], { type: 'heartbeat', bal: role.bal, chosen, round: 0 });
    send(core, to, message);
  }
  core.answers = [];
}

/** Answers a client of this node. */
export function answer(core: Core, id: number, outcome: Outcome): void {
  core.atOnce.push({ type: 'answer', id, outcome });
}

/** The answer where nobody here knows more. A question for a barrier has no effect: it can be asked again. */
export function noOutcome(isBarrier: boolean): Outcome {
  return { type: isBarrier ? 'not-executed' : 'unknown' };
}

/**
 * Answers the clients whose commands this member has named for a slot that is executed now.
 *
 * @param index the place of the batch's first command
 */
export function settle(core: Core, slot: number, batch: Batch, index: number): void {
  const named = core.state.named.get(slot);
  if (named === undefined) return;
  core.state.named.delete(slot);
  // A batch is only ever named for its own slot. If another one was chosen there, it never will be.
  const isIn = isSameBatch(batch, named.batch);
  for (const [at, request] of named.requests.entries()) {
    respond(core, request, isIn ? { type: 'executed', index: index + at } : { type: 'not-executed' });
  }
}

/** Answers the clients whose commands this member has named for a slot: nobody will tell it their outcome. */
export function forsake(core: Core, slot: number): void {
  const named = core.state.named.get(slot);
  if (named === undefined) return;
  core.state.named.delete(slot);
  for (const request of named.requests) respond(core, request, { type: 'unknown' });
}

/** Tells clients that have waited too long that the outcome is unknown, or that nothing was begun. */
export function giveUp(core: Core): void {
  const { state, timing } = core;
  const isLate = ({ since }: { readonly since: number }): boolean => state.now - since >= timing.outcome;
  // All four are in the order in which they came.
  const late = takeWhile(state.waiting, isLate);
  for (const { request } of late) {
    state.waitingBytes -= weight(request);
    respond(core, request, { type: 'not-executed' });
  }
  if (state.role.type === 'leading')
    for (const { request } of takeWhile(state.role.barriers, isLate))
      respond(core, request, { type: 'not-executed' });
  for (const [slot, named] of state.named) {
    if (!isLate(named)) break;
    forsake(core, slot);
  }
  for (const [id, passed] of state.passedOn) {
    if (!isLate(passed)) break;
    state.passedOn.delete(id);
    answer(core, id, noOutcome(passed.isBarrier));
  }
}

/** Takes away the first elements, as long as they pass a test. */
export function takeWhile<T>(from: T[], passes: (one: T) => boolean): readonly T[] {
  const end = from.findIndex((one) => !passes(one));
  return from.splice(0, end === -1 ? from.length : end);
}

export function weight({ command }: Request): number {
  return command?.length ?? 0;
}

/** A leader's way to another member. */
export type To = readonly [id: NodeId, member: Member];

/** Sends members a message that says what is chosen. Each gets the chosen batches before it that it lacks. */
export function tell(
  core: Core,
  members: Iterable<To>,
  message: LogMessage & { type: '2a' | 'heartbeat' },
): void {
  for (const [id, member] of members) {
    bring(core, id, member);
    member.told = message.chosen;
    if (message.type === '2a') member.sent = Math.max(member.sent, message.slot);
    send(core, id, message);
  }
}

/**
 * Sends a member the chosen batches for which it was not asked to vote. Otherwise it would ask for them, as one does that
 * was away for a while.
 */
function bring(core: Core, to: NodeId, member: Member): void {
  const { state, timing } = core;
  const from = Math.max(member.sent, member.executed) + 1;
  member.sent = Math.max(member.sent, state.executed);
  if (from > state.executed || member.silence >= timing.patience.least) return;
  const batches = chosenFrom(core, from);
  if (batches.length > 0) send(core, to, { type: 'chosen', from, batches });
}

/** The chosen batches from a slot on that are still here, as many as fit into one message. */
export function chosenFrom({ state, limits }: Core, from: number): readonly Batch[] {
  const batches: Batch[] = [];
  let bytes = 0;
  for (let slot = from; slot <= state.executed && bytes < limits.batchBytes; slot += 1) {
    const batch = state.decided.get(slot);
    if (batch === undefined) break;
    batches.push(batch);
    bytes += bytesOf(batch);
  }
  return batches;
}

/**
 * The members whose votes and confirmations a leader asks for: those that answered first when it asked all. Each that is
 * asked has to wake up and to write to its disk, and a quorum is enough. The others hear at the next tick what was chosen.
 *
 * As long as nobody has answered, and after an answer was late, it asks all.
 *
 * @param spare how many more are asked, so that one slow disk delays nobody
 */
export function asked(core: Core, { members, near }: Leading, spare = 0): readonly To[] {
  if (near === undefined) return [...members];
  const others = [...members].filter(([id]) => !near.has(id));
  // If all are asked, nobody is left to ask when an answer is late.
  if (others.length > spare) remind(core);
  return [...[...members].filter(([id]) => near.has(id)), ...others.slice(0, spare)];
}

/** Remembers a quorum that has answered, if all were asked. */
export function prefer(role: Leading, quorum: ReadonlySet<NodeId>): void {
  role.near ??= new Set(quorum);
}

/** Has the host tell when an answer could be late. One reminder is under way at a time, unless it was lost. */
export function remind({ state, atOnce }: Core): void {
  const { role, now } = state;
  if (role.type !== 'leading' || now - role.remindedAt < 2) return;
  role.remindedAt = now;
  atOnce.push({ type: 'remind' });
}
