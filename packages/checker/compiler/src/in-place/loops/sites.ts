// Decides how a loop or a set operation is evaluated when its sets are large.
import { attempt, budget, grant } from '../values/budget.js';
import { keyOf, listText } from '../values/canonical.js';
import { changes, isIn } from '../values/compare.js';
import { functionOn } from '../values/functions.js';
import { add, difference, filter, intersection, remove, union } from '../values/sets.js';
import {
  enumerated,
  isLarge,
  isLazy,
  type Operand,
  type SetValue,
  TableDomain,
  universe,
  type Value,
} from '../values/values.js';
import type { Key } from '../values/versions.js';
import { choose, each, exists, image, least } from './scans.js';
import { LoopView, type Output } from './view.js';
import type { Instance } from './watches.js';

/** What a site remembers for one binding of its free names. Any slot gives the right result, so keys may collide. */
interface Slot {
  /** The elements that scans have visited. A view is built once they have cost as much. */
  debt: number;
  view?: LoopView | undefined;
  last?: readonly [left: SetValue, right: SetValue, result: SetValue];
}

/** The slots of one run, by site. Runs that take turns would undo each other's updates if they shared them. */
export type Slots = Map<object, Map<Key, Slot>>;

/** Those of the current call. */
let slots: Slots;

export function withSlots<T>(next: Slots, work: () => T): T {
  const outer = slots;
  slots = next;
  try {
    return work();
  } finally {
    slots = outer;
  }
}

/** Each view follows every change, so many of them are slower than an index. */
const maxSlots = 64;
const scansAfterFailedView = 16;

function slotOf(site: object, locals: readonly Operand[]): Slot {
  const byKey = slots.getOrInsertComputed(site, () => new Map<Key, Slot>());
  const small = locals.filter((local) => typeof local !== 'function' && !isLarge(local)) as Value[];
  if (byKey.size > maxSlots) byKey.clear();
  return byKey.getOrInsertComputed(
    small.length > 1 ? listText('<', small) : keyOf(small[0] ?? 0),
    (): Slot => ({ debt: 0 }),
  );
}

export type Scan = (set: Operand, body: (element: Value) => never) => Operand;

export const outputs: ReadonlyMap<unknown, Output> = new Map<Scan, Output>([
  [each, 'selection'],
  [exists, 'selection'],
  [choose, 'selection'],
  [filter, 'selection'],
  [image, 'image'],
  [functionOn, 'function'],
]);

/** The parts of a loop that are compiled once its set is large. `scope` has the values of the body's free names. */
export interface LoopCode {
  /** The subset that an index leaves to be tried. */
  readonly candidates: (set: SetValue, ...scope: Operand[]) => SetValue;
  /** Undefined if the body has effects. */
  readonly tracked:
    | (() => {
        readonly inputs: (...scope: Operand[]) => (Operand | undefined)[];
        readonly body: (element: Value, instance: Instance) => Value;
      })
    | undefined;
}

/** Returns the evaluator of a loop. Its `locals` are the part of `scope` that is not state. */
export function loopSite(scan: Scan, code: () => LoopCode): (...operands: never[]) => Operand {
  let hasSlots = false;
  let hasRun = false;
  const fromView = (slot: Slot, set: SetValue, scope: Operand[]): Operand | undefined => {
    const { inputs, body } = (code().tracked as NonNullable<LoopCode['tracked']>)();
    const view = slot.view ?? new LoopView(body, outputs.get(scan) as Output);
    // A view evaluates instances that a scan may never reach. If one fails, scans take over for a while.
    slot.view = undefined;
    slot.debt = -scansAfterFailedView * set.size;
    const table = attempt(() => view.update(set, inputs(...scope)));
    if (table === undefined) return undefined;
    slot.view = view;
    if (scan === each || scan === exists) return table.size > 0;
    if (scan === choose) return least(new TableDomain(table));
    return scan === functionOn ? table : new TableDomain(table);
  };
  const run = (
    operand: Operand,
    body: (element: Value) => never,
    scope: Operand[],
    locals: Operand[],
  ): Operand => {
    if (scan === filter && isLazy(operand))
      return filter(operand, body, (set) => run(set, body, scope, locals) as SetValue);
    const set = enumerated(operand);
    if (!isLarge(set)) return scan(set, body);
    if (!hasRun) grant(set.size);
    hasRun = true;
    const slot = hasSlots ? slotOf(run, locals) : undefined;
    const known = slot && (slot.view || slot.debt >= set.size) ? fromView(slot, set, scope) : undefined;
    if (known !== undefined) return known;
    const candidates = code().candidates(set, ...scope);
    const { credit } = budget;
    const result = scan(candidates, body);
    const visited = Math.min(candidates.size, credit - budget.credit);
    if (visited <= universe.maxSmallSize || code().tracked === undefined) return result;
    hasSlots = true;
    (slot ?? slotOf(run, locals)).debt += visited;
    return result;
  };
  return run;
}

type SetOperator = (left: Operand, right: Operand) => Operand;

export const setOperators: ReadonlyMap<unknown, (isInLeft: boolean, isInRight: boolean) => boolean> = new Map(
  [
    [union, (a: boolean, b: boolean) => a || b],
    [intersection, (a, b) => a && b],
    [difference, (a, b) => a && !b],
  ],
);

/** Returns the evaluator of `\cup`, `\cap` or `\`, which updates its last result if both sets are large. */
export function setOperatorSite(operator: SetOperator): (...operands: never[]) => Operand {
  const keeps = setOperators.get(operator);
  const run = (left: Operand, right: Operand, locals: Operand[]): Operand => {
    if (!(left instanceof TableDomain && right instanceof TableDomain && isLarge(right)))
      return operator(left, right);
    const slot = slotOf(run, locals);
    const [oldLeft, oldRight, old] = slot.last ?? [left, right, operator(left, right) as SetValue];
    const updates = [...changes(oldLeft, left), ...changes(oldRight, right)].map(
      ({ argument }) =>
        [keeps?.(isIn(argument, left), isIn(argument, right)) ? add : remove, argument] as const,
    );
    slot.last = [left, right, updates.reduce((set, [update, element]) => update(set, element), old)];
    return slot.last[2];
  };
  return run;
}
