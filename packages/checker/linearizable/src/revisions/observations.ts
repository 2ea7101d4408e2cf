import type { Operation } from '../history.js';
import type { Observation, ObservedState } from '../model.js';
import { isSame } from '../values.js';

/** Two operations whose revisions contradict each other. */
export interface Conflict {
  readonly earlier: Operation;
  readonly later: Operation;
}

/** An observation, and the operation whose result it comes from. */
export interface SourcedObservation extends Observation {
  readonly operation: Operation;
}

/**
 * A revision has one state, so all results must agree on it, even if the operation that created it is unknown. A result
 * that reports when a part was last changed also determines its state since then.
 *
 * @returns the first two operations that contradict each other, or the same one twice if it contradicts itself
 */
export function findContradiction(all: readonly SourcedObservation[]): Conflict | undefined {
  const latest = new Map<string, SourcedObservation>();
  for (const next of all.toSorted((a, b) => a.revision - b.revision)) {
    if (!isPossible(next)) return { earlier: next.operation, later: next.operation };
    const before = latest.get(next.part);
    latest.set(next.part, next);
    if (before === undefined) continue;
    const isUnchanged =
      next.revision === before.revision ||
      (next.observed?.changed !== undefined && next.observed.changed <= before.revision);
    if (isUnchanged) {
      const merged = mergeObserved(before.observed, next.observed);
      if (merged === 'contradiction') return inOrder(before.operation, next.operation);
      latest.set(next.part, { ...next, observed: merged });
    } else if (!canBecome(before, next.observed)) return inOrder(before.operation, next.operation);
  }
  return undefined;
}

function inOrder(a: Operation, b: Operation): Conflict {
  return a.returned < b.returned ? { earlier: a, later: b } : { earlier: b, later: a };
}

/** Each change has a distinct revision, and increments the version. */
function isPossible({ revision, observed }: Observation): boolean {
  if (observed === undefined) return true;
  const { created = 1, changed = revision, version } = observed;
  if (created > changed || changed > revision) return false;
  if (version === undefined || observed.created === undefined || observed.changed === undefined) return true;
  return version === 1 ? created === changed : version > 1 && version <= changed - created + 1;
}

/** Combines what two results report about the same state. */
function mergeObserved(
  a: ObservedState | undefined,
  b: ObservedState | undefined,
): ObservedState | undefined | 'contradiction' {
  if (a === undefined || b === undefined) return a === b ? undefined : 'contradiction';
  const all: Record<string, unknown> = { ...a };
  for (const [name, value] of Object.entries(b)) {
    if (value === undefined) continue;
    if (all[name] !== undefined && !isSame(all[name], value)) return 'contradiction';
    all[name] = value;
  }
  return all;
}

/** Whether a part can reach this state by at least one change. */
function canBecome({ observed: before, revision }: Observation, after: ObservedState | undefined): boolean {
  // It was recreated, or its create revision is unknown.
  if (after?.created === undefined || after.created > revision) return true;
  if (before === undefined) return false;
  const isSameKey = before.created === undefined || before.created === after.created;
  const isLater =
    before.version === undefined || after.version === undefined || before.version < after.version;
  return isSameKey && (isLater || after.changed === undefined);
}
