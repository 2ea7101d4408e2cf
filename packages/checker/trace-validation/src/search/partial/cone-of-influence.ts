// Only races on what has stopped a path need both orders. Dropping the other guards can only add behaviours, so if no
// path of a search ends at one of them, its maximal cuts are those of the specification.
import type { Access } from '@synod/compiler/internal';
import { key } from '@synod/tla';
import { forEachScalar, isExact } from '@synod/tla/internal';
import { inStoredOrder } from '../../order.js';
import type { Attempt } from '../search.js';
import type { AccessIndex } from './access-index.js';
import { isWrite, mayEnable, mayInterfere, mayOverlap } from './event-footprints.js';
import { resultIn } from './never-enabled.js';
import type { PartiallyOrderedEvents } from './partial-order-successors.js';
import type { Dependence } from './stubborn-sets.js';

const maxPlaces = 100;
const maxRounds = 5;

/**
 * Repeats a search until the cone has every guard that it found false, and all that those depend on.
 *
 * @returns undefined if the search gives up, or the cone keeps growing
 */
export function searchInCone(
  { matcher, order, kinds }: PartiallyOrderedEvents,
  accesses: AccessIndex,
  search: (dependence: Dependence) => Attempt,
): Attempt | undefined {
  const cone = new Map<string, Access>();
  const missing = new Map<string, Access>();
  const writers = kinds.map(() => new Set<number>());
  const isInCone = (access: Access): boolean => [...cone.values()].some((place) => mayOverlap(place, access));
  const require = (access: Access): void => {
    if (!cone.has(nameOf(access))) missing.set(nameOf(access), { ...access, aspect: undefined });
  };
  const dependence: Dependence = (cut, process, disabledIn, visit) => {
    const index = cut[process] as number;
    if (disabledIn === undefined && writers[process]?.has(index) !== true) return;
    const footprint = accesses.footprintOf(kinds[process]?.[index] as number);
    let relevant = footprint.accesses.filter(isInCone);
    if (disabledIn !== undefined) {
      const reads = footprint.accesses.filter((access) => !isWrite(access));
      const isCause = (cause: Access): boolean =>
        footprint.isRefuted((read) => {
          const result =
            nameOf(read) === nameOf(cause) ? resultIn(disabledIn()[read.variable], read, 0) : undefined;
          return isExact(result) ? [result] : undefined;
        });
      const cause = reads.find(isCause);
      relevant = reads.filter((read) => cause === undefined || nameOf(read) === nameOf(cause));
      relevant.forEach(require);
    }
    for (const access of relevant)
      accesses.relatedToAccess(access, disabledIn ? mayEnable : mayInterfere, cut, visit);
  };
  const start = kinds.map(() => 0);
  for (let round = 0; round < maxRounds; round++) {
    const result = search(dependence);
    if (!result.isDecided) return undefined;
    if (result.end !== undefined || missing.size === 0) return result;
    for (const [name, place] of missing) {
      // An instance of a check stands for all that it reads.
      const isCheck = place.variable >= matcher.space.variables.length;
      if (cone.set(name, place).size > maxPlaces) return undefined;
      for (const { process, index } of inStoredOrder(order, accesses.writersOf(place, start, order.counts))) {
        writers[process]?.add(index);
        // The place of an item in a queue depends on all of the queue.
        const isSource = (access: Access): boolean =>
          access.type === 'read' || (access.aspect !== undefined && (isCheck || mayOverlap(access, place)));
        accesses
          .footprintOf(kinds[process]?.[index] as number)
          .accesses.filter(isSource)
          .forEach(require);
        if (missing.size > maxPlaces) return undefined;
      }
    }
    missing.clear();
  }
  return undefined;
}

function nameOf({ variable, keys }: Access): string {
  const texts = keys.map((part) => (isExact(part) ? key(part) : ''));
  keys.forEach((part, depth) => forEachScalar(part, String(depth), (path, text) => texts.push(path, text)));
  return JSON.stringify([variable, texts]);
}
