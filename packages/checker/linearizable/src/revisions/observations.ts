import type { Operation } from '../history.js';
import type { Observation, ObservedState } from '../model.js';
import { isSame } from '../values.js';

/** Two operations whose revisions contradict each other. */
export interface Conflict {
  readonly earlier: Operation;
  readonly later: Operation;
}

/**
 * The observed state of one key (`part`) at a revision, and the operation that returned it. In `observed`, `created` is
 * the key's create revision and `changed` is its mod revision.
 */
export interface SourcedObservation extends Observation {
  readonly operation: Operation;
}

/**
 * Checks that all results agree on the state at each revision, even if the operation that created the revision is
 * unknown. A result that reports a key's mod revision also determines the key's state from that revision on.
 *
 * @returns the first two operations that contradict each other, or the same one twice if it contradicts itself
 */
export function findContradiction(all: readonly SourcedObservation[]): Conflict | undefined {
  const latest = new Map<string, SourcedObservation>();
  for (const next of all.toSorted((a, b) => a.revision - b.revision)) {
    if (!isSelfConsistent(next)) return { earlier: next.operation, later: next.operation };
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

/** Whether an observation is self-consistent, given that each write has its own revision and increments the version. */
function isSelfConsistent({ revision, observed }: Observation): boolean {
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

/** Whether one or more writes can take a key from the earlier observation to the state `after`. */
function canBecome({ observed: before, revision }: Observation, after: ObservedState | undefined): boolean {
  // The key was deleted or recreated, or its create revision is unknown.
  if (after?.created === undefined || after.created > revision) return true;
  if (before === undefined) return false;
  const isSameGeneration = before.created === undefined || before.created === after.created;
  const isLater =
    before.version === undefined || after.version === undefined || before.version < after.version;
  return isSameGeneration && (isLater || after.changed === undefined);
}
