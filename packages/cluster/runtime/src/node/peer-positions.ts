import type {
  Acquaintance,
  AcquaintanceEffect,
  AcquaintanceRecord,
  AcquaintanceState,
  NodeId,
} from '@synod/roles';
import type { LedgerOrigin } from '../storage/ledger.js';

/**
 * Buffers the peers' ledger positions, which every message carries. The handshake state gets them only when a step
 * needs them.
 */
export interface PeerPositions {
  update(from: NodeId, position: number): void;
  /** The positions that the state does not have yet. */
  readonly buffered: ReadonlyMap<NodeId, number>;
  /** Returns the state with the buffered positions. */
  applyTo(state: AcquaintanceState): AcquaintanceState;
  /** Whether it is time to persist the positions. */
  isDue(state: AcquaintanceState): boolean;
  /** Queues the positions for the ledger's next sync. */
  persist(state: AcquaintanceState): AcquaintanceState;
}

/** The interval between writes of the positions. Those of short ledgers are written more often. */
const persistIntervalMs = 1000;

export function createPeerPositions(
  machine: Acquaintance,
  origin: Pick<LedgerOrigin, 'remember'>,
): PeerPositions {
  const buffered = new Map<NodeId, number>();
  let lastPersistedAt = Number.NEGATIVE_INFINITY;
  const positions: PeerPositions = {
    update(from, position) {
      if (position > (buffered.get(from) ?? 0)) buffered.set(from, position);
    },
    buffered,
    applyTo(state) {
      let added = state;
      for (const [from, position] of buffered)
        added = machine.step(added, { type: 'progress', from, position }).state;
      buffered.clear();
      return added;
    },
    isDue(state) {
      if (hasGrown(state, buffered)) return true;
      const now = performance.now();
      if (now - lastPersistedAt < persistIntervalMs) return false;
      lastPersistedAt = now;
      return true;
    },
    persist(state) {
      const { state: after, effects } = machine.step(positions.applyTo(state), { type: 'note' });
      for (const record of recordsOf(effects)) origin.remember(record);
      return after;
    },
  };
  return positions;
}

/** Whether a known peer's ledger has grown by an eighth since its position was last persisted. */
function hasGrown(
  { known, heard, noted }: AcquaintanceState,
  buffered: ReadonlyMap<NodeId, number>,
): boolean {
  for (const ledgers of [heard, buffered])
    for (const [node, position] of ledgers)
      if (known.has(node) && position > (noted.get(node) ?? 0) * 1.125) return true;
  return false;
}

export function recordsOf(effects: readonly AcquaintanceEffect[]): readonly AcquaintanceRecord[] {
  return effects.flatMap((effect) => (effect.type === 'persist' ? [effect.record] : []));
}
