// For events whose footprints are unknown or too coarse, in a model with few states.
import type { Matcher } from '../matcher.js';
import type { PartiallyOrderedEvents } from './partial-order-successors.js';
import type { Dependence } from './stubborn-sets.js';

/** The budget, in (event kind, state) lookups, for enumerating the states in which commutativity is checked. */
const maxReachabilityLookups = 5_000_000;

/** After this many (kind, state) lookups, the remaining pairs of kinds are assumed to be dependent. */
const maxLookups = 50_000_000;

/** Whether two kinds of events are known to commute. Events of one kind place the same conditions on a step. */
type Commute = (a: number, b: number) => boolean;

/**
 * Computes which kinds of events commute: neither enables or disables the other, and both orders lead to the same
 * states. This is checked in every state that the events can reach in any order, so it holds after any prefix.
 *
 * @returns undefined if there are too many such states
 */
export function commutativity(
  matcher: Matcher,
  starts: readonly number[],
  kinds: readonly number[],
  budget: number = maxReachabilityLookups,
): Commute | undefined {
  const reachable = new Set(starts);
  for (const state of reachable) {
    for (const kind of kinds) for (const next of matcher.after(kind, state)) reachable.add(next);
    if (reachable.size > Math.ceil(budget / kinds.length)) return undefined;
  }
  const states = [...reachable];
  const width = kinds.reduce((max, kind) => Math.max(max, kind), 0) + 1;
  const cache = new Map<number, boolean>();
  let lookups = 0;
  /** The states after both events. Undefined if the first event disables the second. */
  const afterBoth = (
    afterFirst: readonly number[],
    second: number,
    wasEnabled: boolean,
  ): Set<number> | undefined => {
    const reached = new Set<number>();
    for (const next of afterFirst) {
      const successors = matcher.after(second, next);
      if (wasEnabled && successors.length === 0) return undefined;
      for (const last of successors) reached.add(last);
    }
    return reached;
  };
  const commuteIn = (state: number, a: number, b: number): boolean => {
    const [afterA, afterB] = [matcher.after(a, state), matcher.after(b, state)];
    lookups += 2 + afterA.length + afterB.length;
    if (afterA.length === 0 && afterB.length === 0) return true;
    const aThenB = afterBoth(afterA, b, afterB.length > 0);
    const bThenA = aThenB && afterBoth(afterB, a, afterA.length > 0);
    if (bThenA === undefined || aThenB?.size !== bThenA.size) return false;
    for (const last of aThenB) if (!bThenA.has(last)) return false;
    return true;
  };
  return (a, b) => {
    const pair = a < b ? a * width + b : b * width + a;
    let result = cache.get(pair);
    if (result !== undefined) return result;
    if (lookups >= maxLookups) return false;
    result = states.every((state) => lookups < maxLookups && commuteIn(state, a, b));
    cache.set(pair, result);
    return result;
  };
}

/** The maximum number of entries in the dependency index: 100 MB. */
const maxIndexEntries = 25_000_000;

export function enumeratedDependence({ kinds }: PartiallyOrderedEvents, commute: Commute): Dependence {
  /** For a kind and a process, maps each index to the next index whose event does not commute with the kind. */
  const dependents = new Map<number, Int32Array>();
  let indexEntries = 0;
  /** Returns undefined once the index is full. Every event is then treated as dependent. */
  const dependentsOf = (kind: number, process: number): Int32Array | undefined => {
    const indexKey = kind * kinds.length + process;
    const cached = dependents.get(indexKey);
    if (cached !== undefined) return cached;
    const processKinds = kinds[process] as readonly number[];
    if (indexEntries + processKinds.length > maxIndexEntries) return undefined;
    indexEntries += processKinds.length + 1;
    const next = new Int32Array(processKinds.length + 1).fill(processKinds.length);
    for (let i = processKinds.length - 1; i >= 0; i--) {
      next[i] = commute(kind, processKinds[i] as number) ? (next[i + 1] as number) : i;
    }
    dependents.set(indexKey, next);
    return next;
  };
  return (cut, process, _, visit) => {
    const kind = kinds[process]?.[cut[process] as number] as number;
    for (const [other, { length }] of kinds.entries()) {
      const from = cut[other] as number;
      const index = other === process ? length : (dependentsOf(kind, other)?.[from] ?? from);
      if (index < length) visit(other, index);
    }
  };
}
