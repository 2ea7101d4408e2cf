import type { Cluster } from '@synod/roles';
import { batchName, type NodeId } from './message.js';
import type { LogAction, LogRecord } from './step.js';

/** Everything that the trace of a member tells of it. Others may know of it, too. */
export interface LogTrail {
  /** The slots that it has executed, and those that it has forgotten. */
  executed: number;
  base: number;
  /** Its ballot, and its last votes for slots above `base`. */
  maxBal: number;
  readonly votes: Map<number, { readonly bal: number; readonly v: string }>;
}

export function newLogTrail(): LogTrail {
  return { executed: 0, base: 0, maxBal: -1, votes: new Map() };
}

/** Takes in a step that the trace has. */
export function followLogTrail(trail: LogTrail, step: LogAction): void {
  switch (step.action) {
    case 'Phase1b':
      trail.maxBal = step.params.b;
      return;
    case 'Phase2b': {
      const { b: bal, s, v } = step.params;
      trail.maxBal = bal;
      trail.votes.set(s, { bal, v });
      return;
    }
    case 'Execute':
      trail.executed = step.params.s;
      return;
    case 'Snapshot':
    case 'Install': {
      const { s } = step.params;
      trail.base = s;
      trail.executed = Math.max(trail.executed, s);
      for (const slot of trail.votes.keys()) if (slot <= s) trail.votes.delete(slot);
      return;
    }
    case 'Phase1a':
    case 'Phase2a':
  }
}

/**
 * The steps that a ledger has and the trace lacks, because the process crashed in between. They go to the trace
 * before the member starts again.
 *
 * @param records the records of the ledger, in their order
 */
export function swallowedActions(
  trail: LogTrail,
  records: readonly LogRecord[],
  id: NodeId,
  cluster: Cluster,
): readonly LogAction[] {
  const now = { ...trail, votes: new Map(trail.votes) };
  return records.flatMap((record) => {
    if (record.type === 'learned' || !isNews(now, record)) return [];
    const steps = actionsOf(record, id, cluster);
    for (const step of steps) followLogTrail(now, step);
    return steps;
  });
}

function isNews(
  { maxBal, base, votes }: LogTrail,
  record: LogRecord & { type: 'promise' | 'vote' },
): boolean {
  const { bal } = record;
  if (record.type === 'promise') return bal > maxBal;
  return bal >= maxBal && record.slot > base && bal > (votes.get(record.slot)?.bal ?? -1);
}

/** The steps of the specification that a record stands for. */
export function actionsOf(record: LogRecord, a: NodeId, { proposers }: Cluster): readonly LogAction[] {
  if (record.type === 'learned') return [];
  const { bal: b } = record;
  if (record.type === 'vote')
    return [{ action: 'Phase2b', params: { a, b, s: record.slot, v: batchName(record.batch) } }];
  const begins = proposers[b % proposers.length] === a;
  return [
    ...(begins ? [{ action: 'Phase1a', params: { b } } as const] : []),
    { action: 'Phase1b', params: { a, b } },
  ];
}
