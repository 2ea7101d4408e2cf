import { execute } from './execution.js';
import { type Batch, isSameBatch } from './message.js';
import type { RecoveredState } from './options.js';
import { traceSnapshot } from './snapshots.js';
import { type Core, setVote } from './state.js';
import type { LogRecord } from './step.js';

/**
 * Rebuilds a member's state from its snapshot and WAL, and executes the slots that it knows to be chosen. The WAL
 * may not show that the latest slots were chosen; the member learns those again from the leader.
 */
export function recover(core: Core, recovered: RecoveredState): void {
  const { state } = core;
  const { snapshot, records, traced = 0, tracedBase = 0, before: priorCommands = 0 } = recovered;
  state.index = priorCommands;
  // The state of the previous configuration is missing, so nothing can be executed until a snapshot is installed.
  if (core.hasPredecessor && snapshot === undefined && recovered.before === undefined) state.executed = -1;
  state.traced = traced;
  state.tracedBase = tracedBase;
  if (snapshot !== undefined) {
    const { slot, index } = snapshot;
    traceSnapshot(core, slot);
    core.immediate.push({ type: 'restore', slot, index });
    state.base = slot;
    state.compactedThrough = slot;
    state.executed = slot;
    state.index = index;
  }
  const learned = new Map<number, Batch>();
  let chosenThrough = state.base;
  let maxChosen = 0;
  /** Marks the slots up to `chosen`, the commit index at the time a record was written, as chosen. */
  const markChosen = (chosen: number): void => {
    maxChosen = Math.max(maxChosen, chosen);
    for (; chosenThrough < chosen; chosenThrough += 1) {
      const batch = learned.get(chosenThrough + 1) ?? state.votes.get(chosenThrough + 1)?.batch;
      if (batch === undefined) return;
      state.decided.set(chosenThrough + 1, batch);
    }
  };
  for (const record of records) {
    if (record.type === 'learned') {
      learned.set(record.slot, record.batch);
      markChosen(record.slot);
    } else if (record.type === 'vote') {
      markChosen(record.chosen);
      if (record.slot > state.base) setVote(state, record.slot, { bal: record.bal, batch: record.batch });
      else state.maxBal = Math.max(state.maxBal, record.bal);
    } else if (record.bal > state.maxBal) {
      state.maxBal = record.bal;
      state.promised = record.bal;
    }
  }
  // A checkpoint lists votes in any order, and a vote's `chosen` can cover batches that are replayed after it.
  markChosen(maxChosen);
  execute(core);
  // These records are already in the WAL.
  core.records = [];
  state.writtenBytes = 0;
}

/**
 * Returns records for all state that must survive a crash. Written at the start of a new WAL segment, they supersede
 * the older segments.
 */
export function checkpoint({ state }: Core): readonly LogRecord[] {
  const { base, executed, votes, decided, maxBal } = state;
  const records: LogRecord[] = [];
  for (let slot = base + 1; slot <= executed; slot += 1) {
    const batch = decided.get(slot);
    // Learned batches come first, because a vote for the same slot may be for a batch that was not chosen.
    if (batch !== undefined && !isSameBatch(batch, votes.get(slot)?.batch))
      records.push({ type: 'learned', slot, batch });
  }
  for (const [slot, { bal, batch }] of votes)
    records.push({ type: 'vote', bal, slot, batch, chosen: executed });
  if (maxBal >= 0) records.push({ type: 'promise', bal: maxBal });
  return records;
}
