import { itemOf } from '../builtins/functions.js';
import { diffFunctions, diffSets } from '../trees/diff.js';
import { positionIn } from '../values/intern-table.js';
import {
  type ConcreteValue,
  countOf,
  type InternedValue,
  isEnumerated,
  isFunction,
  type Value,
} from '../values/types.js';
import { CommonType } from './common-type.js';
import type { JoinIndex } from './join-index.js';
import type { Affected, KeyWatchers, ThresholdWatchers } from './watch-lists.js';

/** Computes a property of a value, such as its length. Undefined if the value has none. */
export type Projection = (value: Value) => Value | undefined;

/** A value that the body of a loop reads, with the elements that depend on each aspect of it. */
export class Input {
  value: Value;
  /** The elements that depend on the whole value. */
  readonly readers: ConcreteValue[] = [];
  /** If this is a part of another input: all the elements that have used it. */
  readonly users: ConcreteValue[] = [];
  /** `value[key]` */
  entries: KeyWatchers | undefined;
  /** `key \in value` */
  members: KeyWatchers | undefined;
  /** `key = value` */
  equals: KeyWatchers | undefined;
  /** `key <= value` and its relatives. The thresholds of `falling` are negated. */
  order: { readonly rising: ThresholdWatchers; readonly falling: ThresholdWatchers } | undefined;
  /** Set if the value is the index of a nested loop. */
  join: JoinIndex | undefined;
  /** The entries and properties that are inputs in their own right. */
  readonly parts: Map<ConcreteValue, Input> = new Map();
  readonly projections: Map<Projection, Input> = new Map();
  readonly valueType: CommonType = new CommonType();
  readonly memberType: CommonType = new CommonType();

  constructor(value: Value) {
    this.value = value;
  }

  /** Finds the elements that a new value affects. False if they are too many, or if its type differs, which may affect all. */
  change(next: Value | undefined, affected: Affected): boolean {
    if (next === this.value) return true;
    if (next === undefined || !affected.take(this.readers)) return false;
    if (
      !this.#changeComparisons(next, affected) ||
      !this.#changeMembers(next, affected) ||
      !this.#changeEntries(next, affected)
    )
      return false;
    if (this.join?.change(this.value as InternedValue, next as InternedValue, affected) === false)
      return false;
    for (const project of this.projections.keys())
      if (!changePart(this.projections, project, project(next), affected)) return false;
    if (!affected.isDryRun) this.value = next;
    return true;
  }

  #changeComparisons(next: Value, affected: Affected): boolean {
    const { equals, order, value } = this;
    if (equals !== undefined) {
      if (!this.valueType.admits(next)) return false;
      if (!equals.wake(value as ConcreteValue, affected) || !equals.wake(next, affected)) return false;
    }
    if (order === undefined) return true;
    return (
      typeof next === 'number' && order.rising.wake(next, affected) && order.falling.wake(0 - next, affected)
    );
  }

  #changeMembers(next: Value, affected: Affected): boolean {
    const { members, memberType } = this;
    if (members === undefined) return true;
    // A value that is absent from a small set is compared with its first element.
    if (!isEnumerated(next) || (countOf(next) > 0 && !memberType.admits(itemOf(next, 0)))) return false;
    return diffSets(
      this.value as InternedValue,
      next,
      (key) => memberType.admits(key) && members.wake(key, affected),
    );
  }

  #changeEntries(next: Value, affected: Affected): boolean {
    const { entries, parts } = this;
    if (entries === undefined) return true;
    if (!isFunction(next)) return false;
    return diffFunctions(this.value as InternedValue, next, (key) => {
      if (!entries.wake(key, affected)) return false;
      if (!parts.has(key)) return true;
      const position = positionIn(next.shape, key);
      return changePart(parts, key, position < 0 ? undefined : itemOf(next, position), affected);
    });
  }
}

function changePart<Key>(
  parts: Map<Key, Input>,
  key: Key,
  next: Value | undefined,
  affected: Affected,
): boolean {
  const part = parts.get(key) as Input;
  if (part.change(next, affected)) return true;
  if (!affected.isDryRun) parts.delete(key);
  return affected.take(part.users);
}
