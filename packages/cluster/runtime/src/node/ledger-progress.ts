import type {
  Acquaintance,
  AcquaintanceEffect,
  AcquaintanceRecord,
  AcquaintanceState,
  NodeId,
} from '@synod/roles';
import type { LedgerOrigin } from '../storage/ledger-records.js';

/** Keeps the lengths of other nodes' ledgers, which each message has. The state gets them only when a step needs them. */
export interface Progress {
  hear(from: NodeId, position: number): void;
  /** Everything that the state does not have yet. */
  readonly later: ReadonlyMap<NodeId, number>;
  /** The state with all of that. */
  addedTo(state: AcquaintanceState): AcquaintanceState;
  /** Whether it is time to write it down. */
  isDue(state: AcquaintanceState): boolean;
  /** Has the ledger write it down with its next sync. */
  noted(state: AcquaintanceState): AcquaintanceState;
}

/** The time between notes, in milliseconds. Short ledgers are noted more often. */
const noteEvery = 1000;

export function progressOf(machine: Acquaintance, origin: Pick<LedgerOrigin, 'remember'>): Progress {
  const later = new Map<NodeId, number>();
  let last = Number.NEGATIVE_INFINITY;
  const progress: Progress = {
    hear(from, position) {
      if (position > (later.get(from) ?? 0)) later.set(from, position);
    },
    later,
    addedTo(state) {
      let added = state;
      for (const [from, position] of later)
        added = machine.step(added, { type: 'progress', from, position }).state;
      later.clear();
      return added;
    },
    isDue(state) {
      if (hasGrown(state, later)) return true;
      const now = performance.now();
      if (now - last < noteEvery) return false;
      last = now;
      return true;
    },
    noted(state) {
      const { state: after, effects } = machine.step(progress.addedTo(state), { type: 'note' });
      for (const record of recordsOf(effects)) origin.remember(record);
      return after;
    },
  };
  return progress;
}

/** Whether another ledger that this node knows has grown by an eighth since its last note. */
function hasGrown({ known, heard, noted }: AcquaintanceState, later: ReadonlyMap<NodeId, number>): boolean {
  for (const ledgers of [heard, later])
    for (const [node, position] of ledgers)
      if (known.has(node) && position > (noted.get(node) ?? 0) * 1.125) return true;
  return false;
}

export function recordsOf(effects: readonly AcquaintanceEffect[]): readonly AcquaintanceRecord[] {
  return effects.flatMap((effect) => (effect.type === 'persist' ? [effect.record] : []));
}
