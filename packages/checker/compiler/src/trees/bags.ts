import type { Span } from '../parse/syntax.js';
import { domainOf, positionIn } from '../values/intern-table.js';
import {
  type ConcreteValue,
  type InternedValue,
  infiniteSet,
  isFunction,
  type Value,
} from '../values/types.js';
import { allItemsIn } from './membership.js';
import { treeItem } from './tree.js';
import { maxChanges, patchedFunction, unlessFailing, withChanges } from './updates.js';

const isCount = (value: Value): boolean => typeof value === 'number' && value > 0;
const counts = infiniteSet(
  () => 'Nat \\ {0}',
  () => true,
  isCount,
);

/** A bag maps each of its elements to a positive count. */
export function isBag(f: InternedValue, span: Span): boolean {
  return f.tree === undefined ? f.items.every(isCount) : allItemsIn(f.tree, counts, span);
}

function copiesIn(element: ConcreteValue, bag: InternedValue): number {
  const position = positionIn(bag.shape, element);
  if (position < 0) return 0;
  return (bag.tree === undefined ? bag.items[position] : treeItem(bag.tree, position)) as number;
}

/** `left (+) right` or `left (-) right`, if a small bag changes a large one. Otherwise, undefined. */
export function treeWithCopies(
  left: Value,
  getRight: () => Value,
  sign: 1 | -1,
  span: Span,
): Value | undefined {
  // The definition of (-) does not evaluate its right operand if the left one is empty.
  if (!isFunction(left) || (sign < 0 && left.tree === undefined)) return undefined;
  const right = getRight();
  if (!isFunction(right)) return undefined;
  const [large, small] = sign > 0 && right.shape.size > left.shape.size ? [right, left] : [left, right];
  if (large.tree === undefined || small.shape.size > maxChanges(large.tree)) return undefined;
  if (!isBag(large, span) || !isBag(small, span)) return undefined;
  return unlessFailing(() => {
    const sum = (element: ConcreteValue): number =>
      copiesIn(element, large) + sign * copiesIn(element, small);
    const changed = small.shape.domain;
    if (changed.some((element) => sum(element) > 0x7fffffff)) return undefined;
    const stays = new Map(changed.map((element) => [element, sum(element) > 0]));
    const domain = withChanges(domainOf(large.shape), stays, span);
    return patchedFunction(domain, sum, () => [large, changed, []], span);
  });
}
