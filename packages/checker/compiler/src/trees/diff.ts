import { totalOrder } from '../values/compare.js';
import { domainOf } from '../values/intern-table.js';
import type { ConcreteValue, InternedValue, Tree } from '../values/types.js';
import { commonLength, treeItem } from './tree.js';

// The differences between two versions of a collection, in ascending order. The cost is proportional to the nodes that they
// do not share. A visitor returns false to stop, and then the function returns false too.

/** A flat value is read as a single leaf, which needs no hash. */
function readable(value: InternedValue): Tree {
  if (value.tree !== undefined) return value.tree;
  return {
    height: 0,
    size: value.items.length,
    hash: 0,
    scale: 0,
    children: value.items,
    supersets: undefined,
  };
}

/**
 * @param visit receives each element of only one set, and the position at which to insert or remove it once the earlier
 * changes have been applied to `before`
 * @param visitCommon receives the positions and the length of each run of common elements
 */
export function diffSets(
  before: InternedValue,
  after: InternedValue,
  visit: (element: ConcreteValue, isAdded: boolean, position: number) => boolean,
  visitCommon?: (beforeStart: number, afterStart: number, length: number) => boolean,
): boolean {
  const a = readable(before);
  const b = readable(after);
  for (let i = 0, j = 0; ;) {
    const length = commonLength(a, i, b, j, a.size);
    if (length > 0 && visitCommon?.(i, j, length) === false) return false;
    i += length;
    j += length;
    if (i === a.size && j === b.size) return true;
    const isAdded = i === a.size || (j < b.size && totalOrder(treeItem(a, i), treeItem(b, j)) > 0);
    if (!visit(isAdded ? treeItem(b, j) : treeItem(a, i), isAdded, j)) return false;
    if (isAdded) j++;
    else i++;
  }
}

/** @param visit receives each argument at which the functions differ, or only one is defined */
export function diffFunctions(
  before: InternedValue,
  after: InternedValue,
  visit: (argument: ConcreteValue) => boolean,
): boolean {
  const a = readable(before);
  const b = readable(after);
  const domain = after.shape.kind === 'tuple' ? undefined : readable(domainOf(after.shape));
  const visitValues = (i: number, j: number, length: number): boolean => {
    for (let offset = 0; ; offset++) {
      offset += commonLength(a, i + offset, b, j + offset, length - offset);
      if (offset === length) return true;
      if (!visit(domain === undefined ? j + offset + 1 : treeItem(domain, j + offset))) return false;
    }
  };
  if (domain !== undefined || before.shape.kind !== 'tuple')
    return diffSets(domainOf(before.shape), domainOf(after.shape), visit, visitValues);
  const shorter = Math.min(a.size, b.size);
  if (!visitValues(0, 0, shorter)) return false;
  for (let index = shorter + 1; index <= Math.max(a.size, b.size); index++) if (!visit(index)) return false;
  return true;
}
