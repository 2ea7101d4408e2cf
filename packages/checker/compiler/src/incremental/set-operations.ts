import { setOperations } from '../builtins/sets.js';
import type { Span } from '../parse/syntax.js';
import { diffSets } from '../trees/diff.js';
import { maxChanges, unlessFailing, withChanges } from '../trees/updates.js';
import { isIn } from '../values/primitives.js';
import {
  type ConcreteValue,
  countOf,
  type InternedValue,
  isEnumerated,
  type Tree,
  type Value,
} from '../values/types.js';
import { IncrementalLoop } from './loop.js';
import { member } from './reads.js';

type Binary = (left: Value, right: Value, span: Span) => Value;

/** Returns undefined to leave the operands to the general operator. */
type OnTrees = (left: InternedValue, right: InternedValue) => Value | undefined;

/** One occurrence of `\cup`, `\cap`, `\` or `\subseteq`. If both sets are large, it updates its previous result. */
export function incrementalSetOperation(name: string, span: Span): (left: Value, right: Value) => Value {
  const general = setOperations[name]?.run as Binary;
  const onTrees = name === '\\cup' ? updatedUnion(general, span) : asFilter(name, span);
  return (left, right) =>
    (isTree(left) && isTree(right) ? onTrees(left, right) : undefined) ?? general(left, right, span);
}

function isTree(set: Value): set is InternedValue {
  return isEnumerated(set) && set.tree !== undefined;
}

function asFilter(name: string, span: Span): OnTrees {
  const keepsMembers = name === '\\cap';
  const loop = new IncrementalLoop(
    'filter',
    (run, element) => member(run, element, run.input(0), 0, span) === keepsMembers,
    span,
  );
  return (left, right) => {
    // Removing a batch directly keeps the nodes that the result shares with `left`.
    if (name === '\\' && countOf(right) <= maxChanges(left.tree as Tree)) return undefined;
    const result = loop.result(left, [() => right]);
    return name === '\\subseteq' ? result && countOf(result) === 0 : result;
  };
}

function updatedUnion(general: Binary, span: Span): OnTrees {
  let last: readonly [left: InternedValue, right: InternedValue, union: InternedValue] | undefined;
  const update = (left: InternedValue, right: InternedValue): InternedValue | undefined => {
    if (last === undefined) return undefined;
    const changes = new Map<ConcreteValue, boolean>();
    const limit = maxChanges((countOf(left) < countOf(right) ? left : right).tree as Tree);
    const visit = (element: ConcreteValue, isAdded: boolean): boolean =>
      changes.set(element, isAdded || isIn(element, left, span) || isIn(element, right, span)).size <= limit;
    return diffSets(last[0], left, visit) && diffSets(last[1], right, visit)
      ? withChanges(last[2], changes, span)
      : undefined;
  };
  return (left, right) => {
    const union = unlessFailing(() => update(left, right)) ?? (general(left, right, span) as InternedValue);
    last = [left, right, union];
    return union;
  };
}
