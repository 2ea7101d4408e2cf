import type { TlaValue } from '@synod/tla';
import type { EventOrder } from '../../order.js';
import type { AccessIndex } from './access-index.js';
import { mayEnable, mayInterfere } from './event-footprints.js';

/** Decodes the state of a search. */
type State = () => readonly TlaValue[];

/**
 * Visits, for each process, at least the first event after a cut whose order with the next event of `process` matters: it
 * may interfere with that event if that is enabled, and enable it otherwise.
 */
export type Dependence = (
  cut: ArrayLike<number>,
  process: number,
  disabledIn: State | undefined,
  visit: (other: number, index: number) => false,
) => void;

export function footprintDependence(accesses: AccessIndex): Dependence {
  return (cut, process, disabledIn, visit) =>
    accesses.relatedToEvent(
      process,
      cut[process] as number,
      disabledIn ? mayEnable : mayInterfere,
      cut,
      visit,
    );
}

/** The processes with a dependent event that may precede the next event of a process, each with that event's index. */
export function racesOf(
  order: EventOrder,
  dependence: Dependence,
  cut: ArrayLike<number>,
  process: number,
  disabledIn?: State,
): ReadonlyMap<number, number> {
  const races = new Map<number, number>();
  dependence(cut, process, disabledIn, (other, index) => {
    const isNew = other !== process && !races.has(other);
    if (isNew && (order.needs(other, index)[process] as number) <= (cut[process] as number))
      races.set(other, index);
    return false;
  });
  return races;
}

/**
 * Partial-order reduction with stubborn sets (Valmari 1989), which preserves every maximal cut. With an event, a stubborn
 * set contains the processes that race with it or, if it is not ready, one that it waits for.
 *
 * @param ready the processes whose next event has all its predecessors in the cut, the preferred one first
 * @returns the enabled part of the smallest set
 */
export function stubbornSet(
  order: EventOrder,
  dependence: Dependence,
  cut: ArrayLike<number>,
  ready: readonly number[],
  isEnabled: (process: number) => boolean,
  state: State,
): readonly number[] {
  const edges: (readonly number[] | undefined)[] = [];
  const edgesOf = (process: number): readonly number[] =>
    ready.includes(process)
      ? [...racesOf(order, dependence, cut, process, isEnabled(process) ? undefined : state).keys()]
      : [
          order
            .needs(process, cut[process] as number)
            .findIndex((count, other) => count > (cut[other] as number)),
        ];
  let best: readonly number[] | undefined;
  for (const seed of ready) {
    if (!isEnabled(seed)) continue;
    const chosen = new Set([seed]);
    for (const process of chosen)
      for (const other of (edges[process] ??= edgesOf(process))) chosen.add(other);
    const enabled = ready.filter((process) => chosen.has(process) && isEnabled(process));
    if (enabled.length === 1) return enabled;
    if (best === undefined || enabled.length < best.length) best = enabled;
  }
  // A cone of influence must learn what ends a path.
  if (best === undefined) ready.forEach(edgesOf);
  return best ?? [];
}
