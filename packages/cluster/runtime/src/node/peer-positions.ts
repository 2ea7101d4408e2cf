import type {
  HandshakeEffect,
  HandshakeRecord,
  HandshakeState,
  IdentityHandshake,
  NodeId,
} from '@synod/roles';
import type { LedgerOrigin } from '../storage/ledger.js';

/**
 * Buffers each peer's WAL position (the number of entries ever made durable), which every message carries. The
 * positions are applied to the identity handshake's state only when a step needs them.
 */
export interface PeerPositions {
  update(from: NodeId, position: number): void;
  /** The positions that have not been applied to the handshake state yet. */
  readonly buffered: ReadonlyMap<NodeId, number>;
  /** Returns the state with the buffered positions applied, and clears the buffer. */
  applyTo(state: HandshakeState): HandshakeState;
  /** Whether it is time to persist the positions. */
  isDue(state: HandshakeState): boolean;
  /** Queues the positions for the next WAL sync. */
  persist(state: HandshakeState): HandshakeState;
}

/** The interval at which positions are persisted. A position that has grown by an eighth is persisted sooner. */
const persistIntervalMs = 1000;

export function createPeerPositions(
  handshake: IdentityHandshake,
  wal: Pick<LedgerOrigin, 'remember'>,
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
        updated = handshake.step(updated, { type: 'progress', from, position }).state;
      buffered.clear();
      return updated;
    },
    isDue(state) {
      if (hasGrownSincePersisted(state, buffered)) return true;
      const now = performance.now();
      if (now - lastPersistedAt < persistIntervalMs) return false;
      lastPersistedAt = now;
      return true;
    },
    persist(state) {
      // The `note` input makes the handshake emit position records, and `remember` queues them for the next sync.
      const { state: next, effects } = handshake.step(positions.applyTo(state), { type: 'note' });
      for (const record of recordsOf(effects)) wal.remember(record);
      return next;
    },
  };
  return positions;
}

/** Whether a known peer's WAL has grown by an eighth since its position was last persisted. */
function hasGrownSincePersisted(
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
