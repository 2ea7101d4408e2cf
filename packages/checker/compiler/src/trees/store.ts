import { isStressTest } from '../platform.js';
import { totalOrder } from '../values/compare.js';
import {
  integersFrom,
  internFunction,
  internTable,
  type LargeValues,
  noShape,
  sortedSet,
} from '../values/intern-table.js';
import {
  type ConcreteValue,
  FUNCTION,
  InternedValue,
  isString,
  SET,
  type Shape,
  type Tree,
} from '../values/types.js';
import {
  buildTree,
  commonLength,
  concatTrees,
  flatten,
  intervalStart,
  searchTree,
  sliceTree,
  treeItem,
} from './tree.js';

/** In a table that has trees, a set or function is a tree if and only if it has more items than this. */
export const maxFlatSize: number = isStressTest ? 1 : 64;

/** Stress tests keep few bits of each hash, so that unequal values collide. */
const bucketMask = isStressTest ? 0x3ff : 0x3fffffff;

/** The object, and its entries in the table. */
const bytesPerObject = 160;
const bytesPerPosition = 40;
const maxFlattenedValues = 16;

/** An operation without a case for trees reads `items`, which flattens the tree: slow, but with the same result. */
class TreeValue extends InternedValue {
  declare tree: Tree;
  flattened: readonly ConcreteValue[] | undefined = undefined;
  readonly store: TreeStore;
  readonly nextInBucket: TreeValue | undefined;

  constructor(store: TreeStore, tree: Tree, shape: Shape, nextInBucket: TreeValue | undefined) {
    super(shape === noShape ? SET : FUNCTION, internTable.values.length, tree.hash, noShape.domain, shape);
    this.tree = tree;
    this.store = store;
    this.nextInBucket = nextInBucket;
  }
}

// TypeScript does not let an accessor override a field. The setter absorbs the assignment in the base constructor.
Object.defineProperty(TreeValue.prototype, 'items', {
  get(this: TreeValue) {
    return this.flattened ?? this.store.flatten(this);
  },
  set() {},
});

/** The shape of a function that is a tree. Creating it takes no pass over the domain. */
class TreeShape implements Shape {
  readonly kind: Shape['kind'];
  readonly size: number;
  readonly low: number;
  readonly positions: Shape['positions'];
  readonly positionsById: Int16Array = noShape.positionsById;
  /** The domain of a sequence is rarely needed, so it is interned on demand. */
  #set: InternedValue | undefined;
  #index: ReadonlyMap<ConcreteValue, number> | undefined;
  #searches = 0;

  /** @param low undefined unless the domain is an interval */
  constructor(kind: Shape['kind'], size: number, low: number | undefined, set?: InternedValue) {
    this.kind = kind;
    this.size = size;
    this.low = low ?? 0;
    this.positions = low === undefined ? [] : undefined;
    this.#set = set;
    internTable.bytes += bytesPerObject;
  }

  get set(): InternedValue {
    return (this.#set ??= currentStore().interval(1, this.size));
  }

  get id(): number {
    return this.set.id;
  }

  get domain(): readonly ConcreteValue[] {
    return this.set.items;
  }

  /** A domain gets a hash index once searching it has cost about as much as building one. */
  search(argument: ConcreteValue): number {
    if (this.#index !== undefined) return this.#index.get(argument) ?? -1;
    if (++this.#searches > 8 + this.size / 8) {
      const index = new Map<ConcreteValue, number>();
      for (const element of this.domain) index.set(element, index.size);
      this.#index = index;
      internTable.bytes += bytesPerPosition * this.size;
    }
    return Math.max(-1, searchTree(this.set.tree as Tree, argument, totalOrder, undefined));
  }
}

/** Interns the large values of one table. */
export class TreeStore implements LargeValues {
  readonly maxFlatSize: number = maxFlatSize;
  readonly #buckets = new Map<number, TreeValue>();
  readonly #tupleShapes = new Map<number, Shape>();
  readonly #flattened: TreeValue[] = [];
  /** The integers from 0 up. Intervals are slices of it, so that they share nodes. */
  #naturals: Tree | undefined;

  intern(items: readonly ConcreteValue[], shape: Shape): InternedValue {
    return this.internTree(buildTree(items), shape);
  }

  internTree(tree: Tree, shape: Shape): InternedValue {
    // Functions with different domains often have the same values.
    const domainId = shape.kind === 'tuple' ? 0 : shape.id;
    const bucket = (tree.hash & bucketMask) ^ domainId;
    const first = this.#buckets.get(bucket);
    for (let other = first; other !== undefined; other = other.nextInBucket) {
      if (other.shape !== shape || other.tree.size !== tree.size) continue;
      if (commonLength(other.tree, 0, tree, 0, tree.size) === tree.size) return other;
    }
    const value = new TreeValue(this, tree, shape, first);
    internTable.values.push(value);
    internTable.bytes += bytesPerObject;
    this.#buckets.set(bucket, value);
    return value;
  }

  shapeOn(domain: InternedValue): Shape {
    const tree = domain.tree as Tree;
    const low = intervalStart(tree);
    if (low === 1) return this.tupleShape(tree.size);
    // The elements are sorted by kind first, so the two ends speak for all.
    const kind =
      isString(treeItem(tree, 0)) && isString(treeItem(tree, tree.size - 1)) ? 'record' : 'general';
    return internTable.shapes.getOrInsertComputed(
      domain.id,
      () => new TreeShape(kind, tree.size, low, domain),
    );
  }

  tupleShape(size: number): Shape {
    return this.#tupleShapes.getOrInsertComputed(size, () => new TreeShape('tuple', size, 1));
  }

  interval(low: number, size: number): InternedValue {
    const end = low + size;
    let naturals = this.#naturals ?? buildTree([]);
    const missing = end - naturals.size;
    if (low < 0 || missing > 16 * size) return sortedSet(integersFrom(low, size));
    if (missing > 0)
      naturals = concatTrees(naturals, buildTree(integersFrom(naturals.size, missing + (end >> 3))));
    this.#naturals = naturals;
    return fromSlice(sliceTree(naturals, low, end), noShape);
  }

  /** Only the latest few values keep their arrays. */
  flatten(value: TreeValue): readonly ConcreteValue[] {
    if (this.#flattened.push(value) > maxFlattenedValues)
      (this.#flattened.shift() as TreeValue).flattened = undefined;
    return (value.flattened = flatten(value.tree));
  }
}

function currentStore(): TreeStore {
  return internTable.large as TreeStore;
}

/** Interns the items of a tree as a function with this shape or, by default, as a set. */
export function fromTree(tree: Tree, shape: Shape = noShape): InternedValue {
  if (tree.size > maxFlatSize) return currentStore().internTree(tree, shape);
  return shape === noShape ? sortedSet(flatten(tree)) : internFunction(shape, flatten(tree));
}

/**
 * Like {@link fromTree}, but an equal value that exists already adopts the tree. Otherwise a log that was built separately
 * would be compared in full with each new prefix of another.
 */
export function fromSlice(tree: Tree, shape: Shape): InternedValue {
  const value = fromTree(tree, shape);
  if (value instanceof TreeValue) value.tree = tree;
  return value;
}

export function treeOf(value: InternedValue): Tree {
  return value.tree ?? buildTree(value.items);
}
