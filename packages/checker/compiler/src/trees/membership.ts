import type { Span } from '../parse/syntax.js';
import { internTable } from '../values/intern-table.js';
import { isIn } from '../values/primitives.js';
import { recordScan } from '../values/scans.js';
import { type ConcreteValue, LazySet, type Tree, type Value } from '../values/types.js';

/** A collection may occur in several type invariants. */
const maxSupersets = 4;

/** Whether all items of a tree are in a set. Nodes remember a success, so a type invariant visits only the new ones. */
export function allItemsIn(tree: Tree, set: Value, span: Span): boolean {
  const onlyThis = [set];
  let visited = 0;
  const visit = (node: Tree): boolean => {
    const { height, children, supersets } = node;
    if (supersets !== undefined) for (const known of supersets) if (isEvidentSubset(known, set)) return true;
    for (const child of children)
      if (!(height === 0 ? isIn(child as ConcreteValue, set, span) : visit(child as Tree))) return false;
    if (height === 0) visited += children.length;
    if (internTable.cachesMembership)
      node.supersets = supersets === undefined ? onlyThis : [...supersets.slice(0, maxSupersets - 1), set];
    return true;
  };
  const holds = visit(tree);
  recordScan(span, visited);
  return holds;
}

/** Recognizes a type that grows with a counter, such as `0..clock` or `[id : 1..next]`. */
function isEvidentSubset(left: Value, right: Value | undefined): boolean {
  if (left === right) return true;
  if (!(left instanceof LazySet && right instanceof LazySet)) return false;
  const [a, b] = [left.description, right.description];
  if (a.bounds !== undefined && b.bounds !== undefined)
    return a.bounds.low >= b.bounds.low && a.bounds.high <= b.bounds.high;
  if (a.fields === undefined || a.fields.size !== b.fields?.size) return false;
  for (const [name, set] of a.fields) if (!isEvidentSubset(set, b.fields.get(name))) return false;
  return true;
}
