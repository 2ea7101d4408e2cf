import type { DivergenceRecord, Onset } from './divergence-record.js';
import { hasMismatch, majorityDigest, type Witness } from './witnesses.js';

/**
 * The state of a clear majority. A quarantined member can be part of one, or the first member of a deployment that
 * changes the snapshot format would be missing when the second one arrives. It cannot prevent one.
 */
export function majorityState(record: DivergenceRecord, states: readonly Witness[]): number | undefined {
  return majorityDigest(states) ?? majorityDigest(record.trusted(states));
}

/**
 * Starts and ends quarantines and disputes, according to the members' states at a checkpoint.
 *
 * @returns the replicas that it has quarantined
 */
export function updateQuarantines(
  record: DivergenceRecord,
  checkpoint: number,
  states: readonly Witness[],
): readonly number[] {
  const majority = majorityState(record, states);
  const reported = states.filter(({ digest }) => digest !== undefined);
  // A report can arrive after those of a later checkpoint.
  const current = reported.filter(({ replica }) => checkpoint >= (record.lastComparedAt.get(replica) ?? 0));
  const blamed: number[] = [];
  if (majority !== undefined) {
    for (const { replica, digest } of current) {
      if (digest === majority) record.release(replica, checkpoint);
      else if (!record.quarantined.has(replica)) {
        record.quarantine(replica, onsetOf(record, checkpoint, [replica]));
        blamed.push(replica);
      }
      record.lastComparedAt.set(replica, checkpoint);
    }
  } else if (hasMismatch(record.trusted(current))) {
    const replicas = record.trusted(current).map(({ replica }) => replica);
    record.addDispute(replicas, onsetOf(record, checkpoint, replicas));
  }
  const trusted = record.trusted(states);
  const isUnanimous = trusted.every(({ digest }) => digest !== undefined) && !hasMismatch(trusted);
  if (isUnanimous && checkpoint > (record.dispute?.onset.index ?? Infinity)) record.dispute = undefined;
  return blamed;
}

/** A different result tells more exactly when a divergence began, unless the states have agreed since. */
function onsetOf(
  { resultDifference: difference, lastComparedAt }: DivergenceRecord,
  checkpoint: number,
  replicas: readonly number[],
): Onset {
  const inState = { in: 'state', index: checkpoint, isFirst: false } as const;
  if (difference === undefined || difference.onset.index > checkpoint) return inState;
  const isExplained = replicas.some(
    (replica) =>
      difference.replicas.includes(replica) && difference.onset.index > (lastComparedAt.get(replica) ?? 0),
  );
  return isExplained ? difference.onset : inState;
}
