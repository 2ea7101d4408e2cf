import { fromTree } from '../trees/store.js';
import { newNode } from '../trees/tree.js';
import {
  type InternTable,
  internFunction,
  internModelValue,
  internString,
  internTable,
  noShape,
  shapeOn,
  sortedSet,
  tupleShape,
} from './intern-table.js';
import {
  type ConcreteValue,
  type InternedValue,
  MODEL,
  SET,
  type Shape,
  STRING,
  type Tree,
} from './types.js';

/** A linked list is nested as deeply as it is long, which would overflow the stack. */
const maxDepth = 200;

/** Abandons a copy, so that it can be repeated once a deep part has been copied. */
class DeepPart extends Error {
  readonly part: InternedValue;

  constructor(part: InternedValue) {
    super('a value is too deep to be copied at once');
    this.part = part;
  }
}

/** Returns a function that copies values from another intern table of the same specification to the current one. */
export function copierFrom(source: InternTable): (value: ConcreteValue) => ConcreteValue {
  const copies = new Map<InternedValue, InternedValue>();
  // Versions of a collection share nodes, and so do their copies.
  const nodes = new Map<Tree, Tree>();
  const copyTree = (node: Tree): Tree =>
    nodes.getOrInsertComputed(node, () => {
      const { height, children } = node;
      return newNode(
        height,
        children.map((child) => (height === 0 ? copy(child as ConcreteValue) : copyTree(child as Tree))),
      );
    });
  const copyShape = (shape: Shape): Shape =>
    shape.kind === 'tuple'
      ? tupleShape(shape.size)
      : shapeOn(copy(source.values[shape.id] as InternedValue) as InternedValue);
  const build = (value: InternedValue): InternedValue => {
    const { kind, id, tree } = value;
    if (kind === STRING) return internString(source.texts[id] as string);
    if (kind === MODEL) return internModelValue(source.texts[id] as string);
    const shape = kind === SET ? noShape : copyShape(value.shape);
    if (tree !== undefined && internTable.large !== undefined) return fromTree(copyTree(tree), shape);
    return kind === SET ? sortedSet(value.items.map(copy)) : internFunction(shape, value.items.map(copy));
  };
  let depth = 0;
  const copy = (value: ConcreteValue): ConcreteValue => {
    if (typeof value !== 'object') return value;
    let result = copies.get(value);
    if (result !== undefined) return result;
    if (++depth > maxDepth) throw new DeepPart(value);
    copies.set(value, (result = build(value)));
    depth -= 1;
    return result;
  };
  return (value) => {
    const pending = [value];
    for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
      try {
        depth = 0;
        copy(next);
      } catch (error) {
        if (!(error instanceof DeepPart)) throw error;
        pending.push(next, error.part);
      }
    }
    return copy(value);
  };
}
