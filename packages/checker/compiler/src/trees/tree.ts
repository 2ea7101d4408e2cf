import { isStressTest } from '../platform.js';
import { internTable, wordOf } from '../values/intern-table.js';
import type { ConcreteValue, Tree } from '../values/types.js';

// Persistent B-trees, indexed by position. Nodes may be underfull: only a split adds a level, so the height is
// logarithmic in the number of insertions all the same.

type Child = ConcreteValue | Tree;

const maxChildren = isStressTest ? 3 : 24;
const initialChildren = isStressTest ? 2 : 16;

/** The object, and the header of its array. */
const bytesPerNode = 120;
const hashBase = 0x1e3779b3;
const hashMask = 0x3fffffff;

function itemHash(item: ConcreteValue): number {
  const product = Math.imul(wordOf(item) ^ 0x632be5ab, 0x21f0aaad);
  const mixed = Math.imul(product ^ (product >>> 15), 0x735a2d97);
  return mixed ^ (mixed >>> 15);
}

export function newNode(height: number, children: readonly Child[]): Tree {
  let size = 0;
  let hash = 0;
  let scale = 1;
  for (let i = 0; i < children.length; i++) {
    const child = children[i];
    const childHash = height === 0 ? itemHash(child as ConcreteValue) : (child as Tree).hash;
    hash = (hash + Math.imul(scale, childHash)) & hashMask;
    scale = Math.imul(scale, height === 0 ? hashBase : (child as Tree).scale) & hashMask;
    size += height === 0 ? 1 : (child as Tree).size;
  }
  internTable.bytes += bytesPerNode + 8 * children.length;
  return { height, size, hash, scale, children, supersets: undefined };
}

function subtree(tree: Tree, index: number): Tree {
  return tree.children[index] as Tree;
}

export function buildTree(children: readonly Child[], height: number = 0): Tree {
  if (children.length <= maxChildren) return newNode(height, children.slice());
  const parents: Tree[] = [];
  for (let i = 0; i < children.length; i += initialChildren)
    parents.push(newNode(height, children.slice(i, i + initialChildren)));
  return buildTree(parents, height + 1);
}

export function flatten(tree: Tree, items: ConcreteValue[] = []): readonly ConcreteValue[] {
  for (const child of tree.children) {
    if (tree.height === 0) items.push(child as ConcreteValue);
    else flatten(child as Tree, items);
  }
  return items;
}

export function treeItem(tree: Tree, position: number): ConcreteValue {
  let node = tree;
  let offset = position;
  while (node.height > 0) {
    let i = 0;
    while (offset >= subtree(node, i).size) offset -= subtree(node, i++).size;
    node = subtree(node, i);
  }
  return node.children[offset] as ConcreteValue;
}

/**
 * The position of a value in a sorted tree, or `-1 - p` if it is absent and belongs at p. It makes the same comparisons as
 * a binary search of an array, so an incomparable value causes the same error.
 */
export function searchTree<Context>(
  tree: Tree,
  value: ConcreteValue,
  compare: (item: ConcreteValue, value: ConcreteValue, context: Context) => number,
  context: Context,
): number {
  let low = 0;
  let high = tree.size;
  // The smallest node that spans low..high, its position, and the index and position of the child that contains `low`.
  let node = tree;
  let nodeStart = 0;
  let child = 0;
  let childStart = 0;
  while (low < high) {
    while (node.height > 0) {
      while (childStart + subtree(node, child).size <= low) childStart += subtree(node, child++).size;
      if (childStart + subtree(node, child).size < high) break;
      node = subtree(node, child);
      nodeStart = childStart;
      child = 0;
    }
    const middle = (low + high) >> 1;
    const order = compare(treeItem(node, middle - nodeStart), value, context);
    if (order === 0) return middle;
    if (order < 0) low = middle + 1;
    else high = middle;
  }
  return -1 - low;
}

/** The first item of a sorted tree, if its items are consecutive integers. */
export function intervalStart(tree: Tree): number | undefined {
  const first = treeItem(tree, 0);
  return typeof first === 'number' && treeItem(tree, tree.size - 1) === first + tree.size - 1
    ? first
    : undefined;
}

/** Puts children into at most two nodes. */
function pack(height: number, children: readonly Child[]): readonly Tree[] {
  if (children.length <= maxChildren) return children.length === 0 ? [] : [newNode(height, children)];
  const half = (children.length + 1) >> 1;
  return [newNode(height, children.slice(0, half)), newNode(height, children.slice(half))];
}

function rootOf(nodes: readonly Tree[]): Tree {
  let root = nodes[0] ?? newNode(0, []);
  if (nodes.length > 1) return newNode(root.height + 1, nodes);
  while (root.height > 0 && root.children.length === 1) root = subtree(root, 0);
  return root;
}

/** Inserts, replaces or removes one item, like `toSpliced`. */
export function spliceTree(tree: Tree, position: number, removed: 0 | 1, item?: ConcreteValue): Tree {
  return rootOf(spliceNode(tree, position, removed, item === undefined ? [] : [item]));
}

function spliceNode(node: Tree, position: number, removed: number, items: readonly Child[]): readonly Tree[] {
  const { height, children } = node;
  if (height === 0) return pack(0, spliced(children, position, removed, items));
  let i = 0;
  let offset = position;
  while (i < children.length - 1 && offset >= subtree(node, i).size) offset -= subtree(node, i++).size;
  return pack(height, spliced(children, i, 1, spliceNode(subtree(node, i), offset, removed, items)));
}

/** Several times faster than `toSpliced`. */
function spliced(children: readonly Child[], at: number, removed: number, added: readonly Child[]): Child[] {
  const result = new Array<Child>(children.length - removed + added.length);
  let length = 0;
  for (let i = 0; i < at; i++) result[length++] = children[i] as Child;
  for (let i = 0; i < added.length; i++) result[length++] = added[i] as Child;
  for (let i = at + removed; i < children.length; i++) result[length++] = children[i] as Child;
  return result;
}

/** The items from `start` up to, but not including, `end`. */
export function sliceTree(tree: Tree, start: number, end: number): Tree {
  return rootOf(start < end ? [sliceNode(tree, start, end)] : []);
}

function sliceNode(node: Tree, start: number, end: number): Tree {
  if (start <= 0 && end >= node.size) return node;
  if (node.height === 0) return newNode(0, node.children.slice(Math.max(0, start), end));
  const kept: Tree[] = [];
  let offset = 0;
  for (const child of node.children as readonly Tree[]) {
    if (offset < end && offset + child.size > start)
      kept.push(sliceNode(child, start - offset, end - offset));
    offset += child.size;
  }
  return newNode(node.height, kept);
}

export function concatTrees(left: Tree, right: Tree): Tree {
  return rootOf(joinNodes(left, right));
}

/** Merges the nodes along the seam, so that repeated slicing and joining does not fragment a tree. */
function joinNodes(left: Tree, right: Tree): readonly Tree[] {
  const height = Math.max(left.height, right.height);
  if (height === 0) return pack(0, left.children.concat(right.children));
  const before = left.height === height ? left.children : [left];
  const after = right.height === height ? right.children : [right];
  const seam = joinNodes(before.at(-1) as Tree, after[0] as Tree);
  return pack(height, before.slice(0, -1).concat(seam, after.slice(1)));
}

/** The number of equal items from a position in each tree, up to `limit`. Shared subtrees are skipped. */
export function commonLength(a: Tree, aStart: number, b: Tree, bStart: number, limit: number): number {
  const max = Math.min(limit, a.size - aStart, b.size - bStart);
  if (a === b && aStart === bStart) return max;
  const height = Math.max(a.height, b.height);
  let length = 0;
  if (height === 0) {
    while (length < max && a.children[aStart + length] === b.children[bStart + length]) length++;
    return length;
  }
  // The lower node stands in for its own only child. The offsets are those of the starts within children i and j.
  for (let i = 0, j = 0, aOffset = aStart, bOffset = bStart; length < max;) {
    const left = a.height === height ? subtree(a, i) : a;
    const right = b.height === height ? subtree(b, j) : b;
    // Two versions of a tree share most children.
    if (left === right && aOffset === bOffset) {
      length = Math.min(max, Math.max(length, left.size - aOffset));
      aOffset -= left.size;
      bOffset = aOffset;
      i++;
      j++;
      continue;
    }
    const leftRest = left.size - aOffset - length;
    const rightRest = right.size - bOffset - length;
    if (leftRest > 0 && rightRest > 0) {
      const overlap = Math.min(leftRest, rightRest, max - length);
      const equal = commonLength(left, aOffset + length, right, bOffset + length, overlap);
      length += equal;
      if (equal < overlap) break;
    }
    if (leftRest <= 0) aOffset -= subtree(a, i++).size;
    if (rightRest <= 0) bOffset -= subtree(b, j++).size;
  }
  return length;
}
