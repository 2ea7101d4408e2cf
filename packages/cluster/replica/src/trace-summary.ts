import type { Cluster } from '@synod/roles';
import { batchId, type NodeId } from './message.js';
import type { LogAction, LogRecord } from './step.js';

/**
 * A summary of a member's trace: the state that the recorded actions imply, and that other members may have observed.
 */
export interface ReplicaTraceSummary {
  /** The last executed slot. */
  executed: number;
  /** The last compacted slot. */
  base: number;
  /** The highest ballot that the member has promised or voted in. */
  maxBal: number;
  /** The member's last vote for each slot above `base`. */
  readonly votes: Map<number, { readonly bal: number; readonly v: string }>;
}

export function createTraceSummary(): ReplicaTraceSummary {
  return { executed: 0, base: 0, maxBal: -1, votes: new Map() };
}

/** Updates the summary with the next action of the trace. */
export function updateTraceSummary(summary: ReplicaTraceSummary, step: LogAction): void {
  switch (step.action) {
    case 'Phase1b':
      summary.maxBal = step.params.b;
      return;
    case 'Phase2b': {
      const { b: bal, s, v } = step.params;
      summary.maxBal = bal;
      summary.votes.set(s, { bal, v });
      return;
    }
    case 'Execute':
      summary.executed = step.params.s;
      return;
    case 'Snapshot':
    case 'Install': {
      const { s } = step.params;
      summary.base = s;
      summary.executed = Math.max(summary.executed, s);
      for (const slot of summary.votes.keys()) if (slot <= s) summary.votes.delete(slot);
      return;
    }
    case 'Phase1a':
    case 'Phase2a':
  }
}

/**
 * Returns the actions that are in the WAL but not in the trace, because the process crashed between the two writes.
 * Append them to the trace before the member restarts.
 *
 * @param records the WAL records, in order
 */
export function untracedActions(
  summary: ReplicaTraceSummary,
  records: readonly LogRecord[],
  id: NodeId,
  cluster: Cluster,
): readonly LogAction[] {
  const current = { ...summary, votes: new Map(summary.votes) };
  return records.flatMap((record) => {
    if (record.type === 'learned' || !isUntraced(current, record)) return [];
    const steps = actionsOf(record, id, cluster);
    for (const step of steps) updateTraceSummary(current, step);
    return steps;
  });
}

function isUntraced(
  { maxBal, base, votes }: ReplicaTraceSummary,
  record: LogRecord & { type: 'promise' | 'vote' },
): boolean {
  const { bal } = record;
  if (record.type === 'promise') return bal > maxBal;
  return bal >= maxBal && record.slot > base && bal > (votes.get(record.slot)?.bal ?? -1);
}

/** The actions of the specification that a record represents. */
export function actionsOf(record: LogRecord, a: NodeId, { proposers }: Cluster): readonly LogAction[] {
  if (record.type === 'learned') return [];
  const { bal: b } = record;
  if (record.type === 'vote')
    return [{ action: 'Phase2b', params: { a, b, s: record.slot, v: batchId(record.batch) } }];
  const ownsBallot = proposers[b % proposers.length] === a;
  return [
    ...(ownsBallot ? [{ action: 'Phase1a', params: { b } } as const] : []),
    { action: 'Phase1b', params: { a, b } },
  ];
}
