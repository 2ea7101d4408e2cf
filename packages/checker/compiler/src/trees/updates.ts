import { EvaluationError } from '@synod/tla';
import type { Span } from '../parse/syntax.js';
import { compare } from '../values/compare.js';
import { domainOf, positionIn, shapeOn, tupleShape } from '../values/intern-table.js';
import { concrete, equal, setOf } from '../values/primitives.js';
import {
  type ConcreteValue,
  countOf,
  type InternedValue,
  isEnumerated,
  isFunction,
  type Tree,
  type Value,
} from '../values/types.js';
import { diffSets } from './diff.js';
import { fromSlice, fromTree, treeOf } from './store.js';
import { concatTrees, searchTree, sliceTree, spliceTree, treeItem } from './tree.js';

// Operations that change a small part of a tree. Those that can return undefined do so if they do not apply, or if they
// fail. The caller then takes the general path, which decides what the error is.

export function unlessFailing<Result>(compute: () => Result): Result | undefined {
  try {
    return compute();
  } catch (error) {
    if (error instanceof EvaluationError) return undefined;
    throw error;
  }
}

/** Beyond this many changes, building a new tree is faster. */
export function maxChanges({ size }: Tree): number {
  return 8 + size / 16;
}

function isSmallChange(large: InternedValue, small: InternedValue): boolean {
  return large.tree !== undefined && countOf(small) <= maxChanges(large.tree);
}

/** @param changes whether each of some values is to be an element */
export function withChanges(
  set: InternedValue,
  changes: ReadonlyMap<ConcreteValue, boolean>,
  span: Span,
): InternedValue {
  if (changes.size === 0) return set;
  let { tree } = set;
  if (tree === undefined || changes.size > maxChanges(tree)) {
    const elements = set.items.filter((element) => !changes.has(element));
    for (const [element, isMember] of changes) if (isMember) elements.push(element);
    return setOf(elements, span);
  }
  for (const [element, isMember] of changes) {
    const position = searchTree(tree, element, compare, span);
    if (isMember && position < 0) tree = spliceTree(tree, -1 - position, 0, element);
    if (!isMember && position >= 0) tree = spliceTree(tree, position, 1);
  }
  return fromTree(tree);
}

/** Rebuilds a subset from the nodes of its superset, if it lacks few elements, as in `s' = {x \in s : x.id # id}`. */
export function shareNodes(subset: InternedValue, set: InternedValue): void {
  let tree = set.tree as Tree;
  if (subset === set || subset.tree === undefined || tree.size - subset.tree.size > 16) return;
  diffSets(set, subset, (_element, _isAdded, position) => {
    tree = spliceTree(tree, position, 1);
    return true;
  });
  fromSlice(tree, subset.shape);
}

/** `left \cup right`, if one set adds few elements to the other. */
export function treeUnion(left: InternedValue, right: InternedValue, span: Span): InternedValue | undefined {
  const [large, small] = countOf(left) >= countOf(right) ? [left, right] : [right, left];
  let tree = large.tree as Tree;
  let budget = maxChanges(tree);
  const add = (element: ConcreteValue): boolean => {
    const position = searchTree(tree, element, compare, span);
    if (position < 0) tree = spliceTree(tree, -1 - position, 0, element);
    return true;
  };
  const isDone = unlessFailing(() =>
    isSmallChange(large, small)
      ? small.items.every(add)
      : diffSets(large, small, (element, isAdded) => --budget >= 0 && (!isAdded || add(element))),
  );
  return isDone === true ? fromTree(tree) : undefined;
}

/** `set \ removed`, if `removed` is small. */
export function treeDifference(
  set: InternedValue,
  removed: InternedValue,
  span: Span,
): InternedValue | undefined {
  if (!isSmallChange(set, removed)) return undefined;
  return unlessFailing(() =>
    withChanges(set, new Map(removed.items.map((element) => [element, false])), span),
  );
}

/** The elements of `set \cap other`, if `other` is small. */
export function treeIntersection(
  set: InternedValue,
  other: InternedValue,
  span: Span,
): readonly ConcreteValue[] | undefined {
  if (!isSmallChange(set, other)) return undefined;
  return unlessFailing(() =>
    other.items.filter((element) => searchTree(set.tree as Tree, element, compare, span) >= 0),
  );
}

/** `left @@ right`, if one function is small. */
export function treeMerge(left: InternedValue, right: InternedValue, span: Span): InternedValue | undefined {
  const [large, small] = countOf(left) >= countOf(right) ? [left, right] : [right, left];
  if (!isSmallChange(large, small)) return undefined;
  return unlessFailing(() => {
    let domain = domainOf(large.shape).tree as Tree;
    let values = large.tree as Tree;
    for (const [index, argument] of small.shape.domain.entries()) {
      const position = searchTree(domain, argument, compare, span);
      if (position < 0) {
        domain = spliceTree(domain, -1 - position, 0, argument);
        values = spliceTree(values, -1 - position, 0, small.items[index]);
      } else if (small === left) values = spliceTree(values, position, 1, small.items[index]);
    }
    return fromTree(values, shapeOn(fromTree(domain)));
  });
}

export function treeAppend(tree: Tree, last: ConcreteValue): InternedValue {
  return fromTree(spliceTree(tree, tree.size, 0, last), tupleShape(tree.size + 1));
}

export function treeConcat(left: InternedValue, right: InternedValue): InternedValue {
  const tree = concatTrees(treeOf(left), treeOf(right));
  return fromTree(tree, tupleShape(tree.size));
}

export function treeSubsequence(tree: Tree, start: number, end: number): InternedValue {
  return fromSlice(sliceTree(tree, start, end), tupleShape(end - start));
}

/** A function `f`, and the arguments at which a constructor may differ from it: single values, and sets of them. */
type Patch = readonly [f: Value, points: readonly Value[], sets: readonly Value[]];

/** `[x \in set |-> compute(x)]`, given that `compute(x)` is `f[x]` for all x in the domain of f, with few exceptions. */
export function patchedFunction(
  set: Value,
  compute: (argument: ConcreteValue) => ConcreteValue,
  patch: () => Patch,
  span: Span,
): InternedValue | undefined {
  return unlessFailing(() => {
    const domain = concrete(set, span);
    if (!isEnumerated(domain) || domain.tree === undefined) return undefined;
    const [f, points, sets] = patch();
    if (!isFunction(f) || f.tree === undefined) return undefined;
    const exceptions = exceptionsOf(domain, points, sets, span);
    if (exceptions === undefined) return undefined;
    let { tree } = f;
    let budget = maxChanges(tree);
    const isDone = diffSets(domainOf(f.shape), domain, (argument, isAdded, position) => {
      tree = isAdded ? spliceTree(tree, position, 0, compute(argument)) : spliceTree(tree, position, 1);
      exceptions.delete(argument);
      return --budget >= 0;
    });
    if (!isDone) return undefined;
    const shape = shapeOn(domain);
    for (const argument of exceptions) {
      const position = positionIn(shape, argument);
      if (position >= 0) tree = spliceTree(tree, position, 1, compute(argument));
    }
    return fromTree(tree, shape);
  });
}

/** Undefined if there are too many. @throws EvaluationError if one cannot be compared with the domain's elements */
function exceptionsOf(
  domain: InternedValue,
  points: readonly Value[],
  sets: readonly Value[],
  span: Span,
): Set<ConcreteValue> | undefined {
  const tree = domain.tree as Tree;
  const exceptions = new Set(points.map((point) => concrete(point, span)));
  for (const set of sets) {
    if (!isEnumerated(set) || !isSmallChange(domain, set)) return undefined;
    for (const element of set.items) exceptions.add(element);
  }
  for (const exception of exceptions) {
    searchTree(tree, exception, compare, span);
    for (const end of [0, tree.size - 1]) equal(treeItem(tree, end), exception, span);
  }
  return exceptions;
}
