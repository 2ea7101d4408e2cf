import { chosenFrom, forsake, respond, settle, tell } from './answers.js';
import { stopLeading } from './following.js';
import { type Batch, batchName, bytesOf, isSameBatch, type LogMessage, type NodeId } from './message.js';
import { type Core, isThrottled, send, write } from './replica-state.js';

/**
 * A leader says that all slots up to `chosen` are chosen. Where this member has voted in the leader's ballot,
 * it knows the batch; the others it fetches.
 */
export function heardChosen(core: Core, from: NodeId, bal: number, chosen: number): void {
  const { state } = core;
  for (let slot = state.executed + 1; slot <= chosen; slot += 1) {
    if (state.decided.has(slot)) continue;
    const vote = state.votes.get(slot);
    if (vote?.bal !== bal) break;
    state.decided.set(slot, vote.batch);
  }
  execute(core);
  if (state.executed < chosen) fetch(core, from);
}

/** Executes all slots that are chosen, up to the first gap. */
export function execute(core: Core): void {
  const { id, state } = core;
  while (!state.hasEnded) {
    const slot = state.executed + 1;
    const batch = state.decided.get(slot);
    if (batch === undefined) return;
    const vote = state.votes.get(slot);
    // The end is written in any case: then a member that starts again knows that all before it is chosen.
    if (batch.ends || !isSameBatch(batch, vote?.batch)) write(core, { type: 'learned', slot, batch });
    if (vote !== undefined) state.aheadBytes -= bytesOf(vote.batch);
    if (slot > state.traced) {
      state.traced = slot;
      const params = { a: id, s: slot, v: batchName(batch) };
      core.atOnce.push({ type: 'action', action: 'Execute', params });
    }
    state.executed = slot;
    if (batch.ends) return end(core, slot, batch);
    const index = state.index + 1;
    core.atOnce.push({ type: 'execute', slot, index, batch });
    state.index += batch.commands.length;
    settle(core, slot, batch, index);
    land(core, slot, batch);
  }
}

/** The log is over. Whatever waits, or is named behind this slot, will never be executed here: others go on. */
function end(core: Core, slot: number, batch: Batch): void {
  const { state } = core;
  state.hasEnded = true;
  core.atOnce.push({ type: 'end', slot, index: state.index, next: batch.commands[0] as Uint8Array });
  settle(core, slot, batch, state.index);
  land(core, slot, batch);
  const { role, named } = state;
  const rest = [...named.values()].flatMap(({ requests }) => requests);
  named.clear();
  rest.push(...state.waiting.splice(0).map(({ request }) => request));
  state.waitingBytes = 0;
  if (role.type === 'leading') {
    rest.push(...role.barriers.splice(0).map(({ request }) => request));
    tell(core, role.members, { type: 'heartbeat', bal: role.bal, chosen: slot, round: 0 });
  }
  for (const request of rest) respond(core, request, { type: 'not-executed' });
}

/**
 * A leader collects no more votes for a slot that it has executed. If it has learned of another batch there
 * than its own, somebody leads in a higher ballot. It must stop: whoever has voted for its batch would take
 * that for chosen.
 */
function land(core: Core, slot: number, batch: Batch): void {
  const { role } = core.state;
  if (role.type !== 'leading') return;
  const flight = role.flights.get(slot);
  role.flights.delete(slot);
  const isOther = flight !== undefined && !isSameBatch(batch, flight.batch);
  if (isOther || slot >= role.next) stopLeading(core);
}

/** Asks a node that is further for what is missing here. One question is under way at a time. */
export function fetch(core: Core, from: NodeId): void {
  const { state } = core;
  if (state.fetching !== undefined || from === core.id || isThrottled(core)) return;
  const first = state.executed + 1;
  state.fetching = { from, first, waited: 0 };
  send(core, from, { type: 'fetch', from: first });
}

/** Answers `fetch`: with chosen batches, or with a snapshot if they are gone. */
export function serve(core: Core, to: NodeId, { from }: LogMessage & { readonly type: 'fetch' }): void {
  const { state, timing } = core;
  if (from <= state.gone) return void core.atOnce.push({ type: 'send-snapshot', to });
  // The asker repeats its request without knowing how large the answer is.
  const last = state.largeAnswers.get(to);
  if (last?.from === from && state.now < last.until) return;
  const batches = chosenFrom(core, from);
  const factor = resendFactor(batches);
  if (factor > 1) state.largeAnswers.set(to, { from, until: state.now + factor * timing.resend });
  send(core, to, { type: 'chosen', from, batches });
}

const mebibyte = 1_048_576;

/** A throttled follower drops batches, and they must be retransmitted well before their clients time out. */
const maxResendFactor = 8;

/**
 * The number of resend intervals to wait for these batches: one for each MiB of those with 2 MiB or more. Retransmitting a
 * large batch while it is still in transit would delay it further.
 */
export function resendFactor(batches: readonly Batch[]): number {
  const sizes = batches.map((batch) => Math.floor(bytesOf(batch) / mebibyte)).filter((size) => size >= 2);
  const total = sizes.reduce((sum, size) => sum + size, 0);
  return Math.min(Math.max(1, total), maxResendFactor);
}

/** Takes in chosen batches, and asks for more if it has asked for these: then the sender may have some. */
export function learn(core: Core, by: NodeId, message: LogMessage & { readonly type: 'chosen' }): void {
  const { state } = core;
  const isAnswer = state.fetching?.from === by && state.fetching.first === message.from;
  if (isAnswer) state.fetching = undefined;
  // What it can't execute yet would only fill its memory.
  if (message.from > state.executed + 1) return fetch(core, by);
  const before = state.executed;
  for (const [at, batch] of message.batches.entries()) {
    const slot = message.from + at;
    if (slot > state.executed) state.decided.set(slot, batch);
  }
  execute(core);
  if (isAnswer && state.executed > before) fetch(core, by);
}

/**
 * This node has a durable snapshot of the first slots: it forgets its votes for them, and old batches.
 */
export function snapshotTaken(core: Core, slot: number): void {
  const { state, limits } = core;
  if (slot <= state.base || slot > state.executed) return;
  traceSnapshot(core, slot);
  forgetVotes(core, slot);
  let bytes = 0;
  let last = slot;
  for (; last > state.gone && slot - last < limits.kept; last -= 1) {
    const batch = state.decided.get(last);
    bytes += batch === undefined ? 0 : bytesOf(batch);
    if (bytes > limits.keptBytes) break;
  }
  forgetBatches(core, last);
}

/** The step by which this member comes to have a snapshot, unless the trace has it from before a crash. */
export function traceSnapshot({ id, state, atOnce }: Core, slot: number): void {
  if (slot <= state.tracedBase) return;
  // After a crash, the member may have executed more than it knows of.
  const action = slot > state.traced ? 'Install' : 'Snapshot';
  atOnce.push({ type: 'action', action, params: { a: id, s: slot } });
  state.tracedBase = slot;
  state.traced = Math.max(state.traced, slot);
}

/** This node has received a snapshot, which is durable. If it is further than the node, it takes it over. */
export function install(core: Core, slot: number, index: number): void {
  const { state } = core;
  state.fetching = undefined;
  if (slot <= state.executed) return snapshotTaken(core, slot);
  traceSnapshot(core, slot);
  core.atOnce.push({ type: 'restore', slot, index });
  // The snapshot doesn't tell which commands are in it, nor in which ballots they were chosen.
  stopLeading(core);
  for (const at of state.named.keys()) if (at <= slot) forsake(core, at);
  for (const [at, { batch }] of state.votes)
    if (at > state.executed && at <= slot) state.aheadBytes -= bytesOf(batch);
  state.executed = slot;
  state.index = index;
  forgetVotes(core, slot);
  forgetBatches(core, slot);
  return execute(core);
}

function forgetVotes({ state }: Core, last: number): void {
  for (const slot of state.votes.keys()) if (slot <= last) state.votes.delete(slot);
  state.base = last;
}

function forgetBatches({ state }: Core, last: number): void {
  for (const slot of state.decided.keys()) if (slot <= last) state.decided.delete(slot);
  state.gone = Math.max(state.gone, last);
}
