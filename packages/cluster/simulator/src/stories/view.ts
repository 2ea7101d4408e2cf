import type { AcceptorState, Cluster, LedgerRecord, NodeId, NodeState } from '@synod/roles';
import type { Move } from '../paxos/run.js';
import { openWorld, type World, type WorldOptions } from '../paxos/world.js';
import type { Vote } from './event.js';

/** A read-only view of a node. */
export interface NodeView {
  readonly state: NodeState;
  readonly isDown: boolean;
  readonly isVoter: boolean;
  readonly durable: readonly LedgerRecord[];
  /** The records that are not durable yet. */
  readonly unsynced: readonly LedgerRecord[];
}

/** A simulated cluster that also tracks which records are durable, for narration. */
export interface View {
  readonly world: World;
  /** Applies a move. Returns false, and changes nothing, if the move is not enabled. */
  apply(move: Move): boolean;
  inspect(node: NodeId): NodeView;
}

/** Creates a simulated cluster for narration. */
export function createView(cluster: Cluster, options: WorldOptions = {}): View {
  const world = openWorld(cluster, options);
  // Cache each node's decoded WAL records until a move may have changed them.
  const recordCache = new Map<
    NodeId,
    { readonly length: number; readonly records: readonly LedgerRecord[] }
  >();
  const durableCounts = new Map<NodeId, number>();
  const recordsOf = (id: NodeId): readonly LedgerRecord[] => {
    const { disk } = world.node(id);
    const cached = recordCache.get(id);
    if (cached?.length === disk.length) return cached.records;
    const records = world.node(id).records();
    recordCache.set(id, { length: disk.length, records });
    return records;
  };
  return {
    world,
    apply(move) {
      if (!world.apply(move)) return false;
      const id = 'node' in move ? move.node : move.to;
      if (move.move === 'crash' || move.move === 'restart' || move.move === 'empty') recordCache.delete(id);
      const { disk } = world.node(id);
      // With no unsynced bytes, all records are durable.
      if (disk.durable === disk.length) durableCounts.set(id, recordsOf(id).length);
      return true;
    },
    inspect(id) {
      const { up, takesPart: isVoter, state } = world.node(id);
      const records = recordsOf(id);
      const durable = durableCounts.get(id) ?? 0;
      const [synced, unsynced] = [records.slice(0, durable), records.slice(durable)];
      return { state, isDown: !up, isVoter, durable: synced, unsynced };
    },
  };
}

/** An acceptor's last vote, if it has voted. */
export function lastVote({ maxVBal, maxVal }: AcceptorState): Vote | undefined {
  return maxVal === undefined ? undefined : { bal: maxVBal, val: maxVal };
}
