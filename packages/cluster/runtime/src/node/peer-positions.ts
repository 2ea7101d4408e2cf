import type {
  HandshakeEffect,
  HandshakeRecord,
  HandshakeState,
  IdentityHandshake,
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
  applyTo(state: HandshakeState): HandshakeState;
  /** Whether it is time to persist the positions. */
  isDue(state: HandshakeState): boolean;
  /** Queues the positions for the ledger's next sync. */
  persist(state: HandshakeState): HandshakeState;
}

/** The interval between writes of the positions. The positions of short ledgers are written more often. */
const persistIntervalMs = 1000;

export function createPeerPositions(
  machine: IdentityHandshake,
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
      let updated = state;
      for (const [from, position] of buffered)
        updated = machine.step(updated, { type: 'progress', from, position }).state;
      buffered.clear();
      return updated;
    },
    isDue(state) {
      if (hasGrown(state, buffered)) return true;
      const now = performance.now();
      if (now - lastPersistedAt < persistIntervalMs) return false;
      lastPersistedAt = now;
      return true;
    },
    persist(state) {
      const { state: next, effects } = machine.step(positions.applyTo(state), { type: 'note' });
      for (const record of recordsOf(effects)) origin.remember(record);
      return next;
    },
  };
  return positions;
}

/** Whether a known peer's ledger has grown by an eighth since its position was last persisted. */
function hasGrown(
  { known: identities, heard: observed, noted: persisted }: HandshakeState,
  buffered: ReadonlyMap<NodeId, number>,
): boolean {
  for (const positions of [observed, buffered])
    for (const [node, position] of positions)
      if (identities.has(node) && position > (persisted.get(node) ?? 0) * 1.125) return true;
  return false;
}

export function recordsOf(effects: readonly HandshakeEffect[]): readonly HandshakeRecord[] {
  return effects.flatMap((effect) => (effect.type === 'persist' ? [effect.record] : []));
}
