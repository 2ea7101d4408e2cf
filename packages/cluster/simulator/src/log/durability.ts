import type { LogAction, LogRecord } from '@synod/replica';
import { actionsOf, batchId } from '@synod/replica/internal';
import type { Cluster, NodeId } from '@synod/roles';

/** A node's promises and votes according to its trace. Other nodes may rely on them. */
interface TracedVotes {
  maxBal: number;
  /** The last slot that its snapshot covers. */
  base: number;
  readonly votes: Map<number, { readonly bal: number; readonly v: string }>;
}

export function newTracedVotes(): TracedVotes {
  return { maxBal: -1, base: 0, votes: new Map() };
}

/** Updates `traced` with an action that the node has traced. */
export function recordAction(traced: TracedVotes, action: LogAction): void {
  switch (action.action) {
    case 'Phase1b':
      traced.maxBal = action.params.b;
      return;
    case 'Phase2b': {
      const { b: bal, s, v } = action.params;
      traced.maxBal = bal;
      traced.votes.set(s, { bal, v });
      return;
    }
    case 'Snapshot':
    case 'Install':
      traced.base = action.params.s;
      for (const slot of traced.votes.keys()) if (slot <= traced.base) traced.votes.delete(slot);
      return;
    case 'Phase1a':
    case 'Phase2a':
    case 'Execute':
  }
}

/** The actions that reached the WAL but not the trace before a crash, in a valid order. */
export function untracedActions(
  traced: TracedVotes,
  records: readonly LogRecord[],
  id: NodeId,
  cluster: Cluster,
): readonly LogAction[] {
  const current = { ...traced, votes: new Map(traced.votes) };
  return records.flatMap((record) => {
    if (record.type === 'learned') return [];
    const { bal } = record;
    const isNew =
      record.type === 'promise'
        ? bal > current.maxBal
        : bal >= current.maxBal &&
          record.slot > current.base &&
          bal > (current.votes.get(record.slot)?.bal ?? -1);
    if (!isNew) return [];
    const actions = actionsOf(record, id, cluster);
    for (const action of actions) recordAction(current, action);
    return actions;
  });
}

/**
 * Checks that a restarted node has kept its promises and votes. Returns a message if it has not.
 *
 * @param records the node's recovered state, as WAL records
 * @param base the last slot that its snapshot covers
 */
export function checkDurability(
  id: NodeId,
  traced: TracedVotes,
  records: readonly LogRecord[],
  base: number,
): string | undefined {
  const votes = new Map<number, { readonly bal: number; readonly v: string }>();
  let maxBal = -1;
  for (const record of records) {
    if (record.type === 'learned') continue;
    maxBal = Math.max(maxBal, record.bal);
    if (record.type === 'vote') votes.set(record.slot, { bal: record.bal, v: batchId(record.batch) });
  }
  if (maxBal < traced.maxBal) {
    return `${id} had promised ballot ${traced.maxBal}, but restarted with maxBal ${maxBal}.`;
  }
  if (base < traced.base) {
    return `${id} had discarded its votes up to slot ${traced.base}, but restarted with a snapshot at slot ${base}.`;
  }
  for (const [slot, { bal, v }] of traced.votes) {
    const recovered = votes.get(slot);
    if (slot <= base) continue;
    if (recovered !== undefined && (recovered.bal > bal || (recovered.bal === bal && recovered.v === v)))
      continue;
    const recoveredText =
      recovered === undefined ? 'no vote' : `a vote for ${recovered.v} in ballot ${recovered.bal}`;
    return `${id} had voted for ${v} in slot ${slot}, ballot ${bal}, but restarted with ${recoveredText} for that slot.`;
  }
  return undefined;
}
