import { execute, traceSnapshot } from './execution.js';
import { type Batch, isSameBatch } from './message.js';
import type { Recovered } from './replica-options.js';
import { type Core, setVote } from './replica-state.js';
import type { LogRecord } from './step.js';

/**
 * Puts a member into the state that its disk tells of, and gives its program the commands that it knows to be
 * chosen. Those that it learned last it hears of again.
 */
export function restore(core: Core, recovered: Recovered): void {
  const { state } = core;
  const { snapshot, records, traced = 0, tracedBase = 0, before = 0 } = recovered;
  state.index = before;
  if (core.isLater && snapshot === undefined && recovered.before === undefined) state.executed = -1;
  state.traced = traced;
  state.tracedBase = tracedBase;
  if (snapshot !== undefined) {
    const { slot, index } = snapshot;
    traceSnapshot(core, slot);
    core.atOnce.push({ type: 'restore', slot, index });
    state.base = slot;
    state.gone = slot;
    state.executed = slot;
    state.index = index;
  }
  const learned = new Map<number, Batch>();
  let known = state.base;
  let highest = 0;
  /** It knew that all slots up to this one were chosen, when it wrote a record. */
  const knew = (chosen: number): void => {
    highest = Math.max(highest, chosen);
    for (; known < chosen; known += 1) {
      const batch = learned.get(known + 1) ?? state.votes.get(known + 1)?.batch;
      if (batch === undefined) return;
      state.decided.set(known + 1, batch);
    }
  };
  for (const record of records) {
    if (record.type === 'learned') {
      learned.set(record.slot, record.batch);
      knew(record.slot);
    } else if (record.type === 'vote') {
      knew(record.chosen);
      if (record.slot > state.base) setVote(state, record.slot, { bal: record.bal, batch: record.batch });
      else state.maxBal = Math.max(state.maxBal, record.bal);
    } else if (record.bal > state.maxBal) {
      state.maxBal = record.bal;
      state.promised = record.bal;
    }
  }
  // A checkpoint has votes in any order, and each of them says this before its own batch is read.
  knew(highest);
  execute(core);
  // They are in the ledger already.
  core.records = [];
  state.written = 0;
}

/**
 * The records that stand for everything a member must not forget now. Written at the beginning of a new piece
 * of the ledger, they make the older pieces superfluous.
 */
export function checkpoint({ state }: Core): readonly LogRecord[] {
  const { base, executed, votes, decided, maxBal } = state;
  const records: LogRecord[] = [];
  for (let slot = base + 1; slot <= executed; slot += 1) {
    const batch = decided.get(slot);
    // They come first: a vote may be for another batch than the chosen one.
    if (batch !== undefined && !isSameBatch(batch, votes.get(slot)?.batch))
      records.push({ type: 'learned', slot, batch });
  }
  for (const [slot, { bal, batch }] of votes)
    records.push({ type: 'vote', bal, slot, batch, chosen: executed });
  if (maxBal >= 0) records.push({ type: 'promise', bal: maxBal });
  return records;
}
