// Finds the parts of the state that a normalized formula reads, and those that an assignment changes.

import type { PartialValue } from '@synod/tla/internal';
import {
  builtin,
  constant,
  type Formula,
  type FormulaBound,
  isSamePath,
  type Local,
  localUse,
} from '../ir/formula.js';
import { subformulas } from '../ir/traverse.js';
import { someRecord } from './evaluate.js';
import { conjunctsOf, negation, operandsOf } from './normalize.js';

/** A direction in the order of integers, of sets by inclusion, or from FALSE to TRUE. 0 is no direction. */
type Trend = number;

/** A variable, or a part of it. */
interface Location<Key> {
  readonly variable: number;
  /** Arguments of functions. The last may be an element of a set. */
  readonly keys: readonly (Key | undefined)[];
  /** An aspect of a sequence. Those of a queue change independently. */
  readonly aspect?: 'front' | 'back' | 'length' | undefined;
}

/** A read or a write. */
export interface Access<Value = PartialValue> extends Location<Value> {
  /**
   * A `guard` only decides whether a step is enabled, while a `read` may affect its result. An `element` is added or
   * removed, and an `offset` is added to an integer.
   */
  readonly type: 'guard' | 'read' | 'assign' | 'element' | 'offset';
  /** The direction of a write or, for a read, the direction of the changes that cannot make it FALSE. */
  readonly trend: Trend;
  /** Set if a read only tests whether its last key is in a set, or in the domain of a function. */
  readonly tests?: 'element' | 'argument' | undefined;
  /** The subformula that has the result of a read. */
  readonly formula?: Formula | undefined;
  /** The assigned value, or the offset. */
  readonly value?: Value | undefined;
  /** Set if an assignment extends or restricts a function: whether its last key is in the domain afterwards. */
  readonly isPresent?: boolean | undefined;
  /** Whether a write may not happen. */
  readonly isConditional?: boolean | undefined;
  /** In an assignment, the variable that gets the value. */
  readonly feeds?: number | undefined;
}

type Place = Location<Formula>;
type Accesses = readonly Access<Formula>[];

/** For a monotonic operator, the direction in which it follows each operand. */
const monotonic = new Map<string, readonly Trend[]>(
  Object.entries({
    '~': [-1],
    '<': [-1, 1],
    '+': [1, 1],
    '-': [1, -1],
    '\\cup': [1, 1],
    '\\cap': [1, 1],
    '\\': [1, -1],
    '\\subseteq': [-1, 1],
    Cardinality: [1],
    IsFiniteSet: [-1],
  }),
);

/** What each `@` stands for, in the updates of a variable. */
const oldValues = new WeakMap<Local, Place>();

function placeOf(formula: Formula | undefined): Place | undefined {
  if (formula?.op === 'variable') return { variable: formula.index, keys: [] };
  if (formula?.op === 'local') return oldValues.get(formula.local);
  if (formula?.op !== 'apply') return undefined;
  const outer = placeOf(formula.function);
  return outer && within(outer, formula.argument);
}

function within({ variable, keys }: Place, ...inner: Place['keys']): Place {
  return { variable, keys: [...keys, ...inner] };
}

function readAt(place: Place, trend: Trend, details: Partial<Access<Formula>>): Accesses {
  return [{ ...place, type: 'read', trend, ...details }, ...readsOfAll(place.keys)];
}

function readsOfAll(formulas: Place['keys']): Accesses {
  return formulas.flatMap((formula) => (formula === undefined ? [] : readsOf(formula, 0)));
}

/** @param trend the direction in which the formula may change without harm */
export function readsOf(formula: Formula, trend: Trend): Accesses {
  const place = placeOf(formula);
  if (place !== undefined) return readAt(place, trend, { formula });
  switch (formula.op) {
    case 'and':
    case 'or':
      return formula.items.flatMap((item) => readsOf(item, trend));
    case 'forall':
      return loopReads(formula.bounds, negation(formula.body), -trend);
    case 'exists':
      return loopReads(formula.bounds, formula.body, trend);
    case 'filter':
    case 'choose':
      return loopReads([formula.bound], formula.body, formula.op === 'filter' ? trend : 0);
    case 'builtin':
      return operatorReads(formula, trend);
    default:
      return readsOfAll(subformulas(formula));
  }
}

/** Only the elements that may satisfy the condition matter. */
function loopReads(bounds: readonly FormulaBound[], condition: Formula, trend: Trend): Accesses {
  const ranges = bounds.flatMap(({ locals, tuple, set }) =>
    locals.flatMap((local) => memberReads(tuple ? undefined : solve(local, [condition]), set, trend)),
  );
  return [...ranges, ...readsOf(condition, trend)];
}

/** What conditions such as `m.type = "1a"` say about a bound name. */
export function solve(local: Local, conditions: readonly Formula[]): Formula | undefined {
  const isLocal = (formula: Formula): boolean => formula.op === 'local' && formula.local === local;
  const equations = conditions.flatMap(conjunctsOf).flatMap((conjunct) => {
    const sides = operandsOf(conjunct, '=');
    return sides === undefined ? [] : [sides, [sides[1], sides[0]] as const];
  });
  const fields = equations.flatMap(([side, value]) => {
    const isField = side.op === 'apply' && isLocal(side.function) && side.argument.op === 'constant';
    const name = isField ? side.argument.value : undefined;
    return typeof name === 'string' ? [{ name, value }] : [];
  });
  const span = fields[0]?.value.span;
  const record = span && builtin(someRecord, [{ op: 'record', fields, span }], span);
  return equations.find(([side]) => isLocal(side))?.[1] ?? record;
}

function memberReads(element: Formula | undefined, set: Formula, trend: Trend, formula?: Formula): Accesses {
  const place = placeOf(set);
  if (place !== undefined) return readAt(within(place, element), trend, { tests: 'element', formula });
  const f = placeOf(operandsOf(set, 'DOMAIN')?.[0]);
  if (f !== undefined) return readAt(within(f, element), 0, { tests: 'argument', formula });
  if (set.op !== 'builtin' || !['\\cup', '\\cap', '\\'].includes(set.name))
    return [...readsOfAll([element]), ...readsOf(set, trend)];
  return set.arguments.flatMap((part, i) => memberReads(element, part, trend * directionOf(set, i)));
}

function directionOf({ name }: Formula<'builtin'>, operand: number): Trend {
  return monotonic.get(name)?.[operand] ?? 0;
}

export function isEmpty(formula: Formula | undefined, op: 'set' | 'tuple'): boolean {
  return formula?.op === op && subformulas(formula).length === 0;
}

/** `SUBSET S` or `[T -> SUBSET S]`, in which a value stays if its sets shrink. */
function hasSubsets(set: Formula): boolean {
  return set.op === 'functionSet' ? hasSubsets(set.range) : operandsOf(set, 'SUBSET') !== undefined;
}

function operatorReads(formula: Formula<'builtin'>, trend: Trend): Accesses {
  const { name, arguments: operands } = formula;
  const [left, right] = operands as [Formula, Formula];
  const place = placeOf(left);
  if (name === '\\in' && hasSubsets(right)) return [...readsOf(left, -trend), ...readsOf(right, 0)];
  if (name === '\\in') return memberReads(left, right, trend, formula);
  if (name === '=' && isEmpty(right, 'set')) return readsOf(left, -trend);
  if (place && name === '=' && isEmpty(right, 'tuple')) return readAt(place, -trend, { aspect: 'length' });
  if (place && name === 'Len') return readAt(place, trend, { aspect: 'length' });
  // Appending cannot change a head, because an empty sequence has none.
  if (place && name === 'Head') return readAt(place, 0, { aspect: 'front' });
  return operands.flatMap((operand, i) => readsOf(operand, trend * directionOf(formula, i)));
}

/** The writes that give a place this value, and the reads that they need. */
export function writesOf(place: Place, value: Formula): Accesses {
  return updatesOf(place, value) ?? assignment(place, value);
}

function assignment(place: Place, value: Formula | undefined, details?: Partial<Access<Formula>>): Accesses {
  return [{ ...place, type: 'assign', trend: 0, value, ...details }, ...readsOfAll([...place.keys, value])];
}

function conditional(accesses: Accesses): Accesses {
  return accesses.map((access) => ({ ...access, isConditional: true }));
}

function isAt(place: Place, formula: Formula | undefined): boolean {
  return isSamePlace(place, placeOf(formula));
}

export function isSamePlace(place: Place, other: Place | undefined): boolean {
  if (other?.variable !== place.variable || other.keys.length !== place.keys.length) return false;
  return place.keys.every(
    (key, i) => key !== undefined && other.keys[i] !== undefined && isSameKey(key, other.keys[i]),
  );
}

/** Two reads that look alike may differ, because their primes are dropped. */
function isSameKey(a: Formula, b: Formula): boolean {
  return a === b || (isSamePath(a, b) && readsOf(a, 0).length === 0);
}

/** Undefined unless the value is a known modification of the one at the place. */
function updatesOf(place: Place, value: Formula): Accesses | undefined {
  if (isAt(place, value)) return [];
  switch (value.op) {
    case 'if': {
      const branches = [value.consequent, value.alternative].flatMap((branch) => writesOf(place, branch));
      return [...readsOf(value.condition, 0), ...conditional(branches)];
    }
    case 'except':
      return isAt(place, value.function) ? exceptUpdates(place, value) : undefined;
    case 'function':
      return domainUpdate(place, value);
    case 'builtin':
      return value.name === '@@' ? extension(place, value) : operatorUpdates(place, value);
    default:
      return undefined;
  }
}

function exceptUpdates(place: Place, { updates }: Formula<'except'>): Accesses {
  const accesses = updates.flatMap(({ path, old, value }) => {
    const entry = within(place, ...path);
    oldValues.set(old, entry);
    return [...readsOfAll(path), ...writesOf(entry, value)];
  });
  // If two keys are equal, an update that starts from `f[b]` instead of `@` undoes the earlier one.
  const mayUndo = updates
    .slice(1)
    .some(({ old, value }) => hasPart(value, (part) => isOtherRoot(part, place, old)));
  if (!mayUndo) return accesses;
  return conditional(accesses).map((access) =>
    access.type === 'assign' ? { ...access, value: undefined } : access,
  );
}

function isOtherRoot(formula: Formula, { variable }: Place, old: Local): boolean {
  const isOld = formula.op === 'local' && formula.local === old;
  return formula.op !== 'apply' && !isOld && placeOf(formula)?.variable === variable;
}

export function hasPart(formula: Formula, test: (part: Formula) => boolean): boolean {
  return test(formula) || subformulas(formula).some((part) => hasPart(part, test));
}

/** `(k :> v) @@ f`, or `f @@ (k :> v)`, which keeps an existing entry. */
function extension(place: Place, { arguments: [left, right] }: Formula<'builtin'>): Accesses | undefined {
  const keepsOld = isAt(place, left);
  const entry = operandsOf((keepsOld ? right : left) as Formula, ':>');
  if (entry === undefined || !(keepsOld || isAt(place, right))) return undefined;
  return assignment(within(place, entry[0]), entry[1], { isPresent: true, isConditional: keepsOld });
}

/** `[x \in DOMAIN f \ {k} |-> f[x]]`, or `[x \in DOMAIN f \cup {k} |-> IF x = k THEN v ELSE f[x]]`. */
function domainUpdate(place: Place, { bounds, body, self, span }: Formula<'function'>): Accesses | undefined {
  const { locals, tuple, set } = bounds[0] as FormulaBound;
  if (bounds.length > 1 || locals.length > 1 || tuple || self !== undefined) return undefined;
  const removal = operandsOf(set, '\\');
  const [domain, keys] = removal ?? operandsOf(set, '\\cup') ?? [];
  const key = keys?.op === 'set' && keys.elements.length === 1 ? keys.elements[0] : undefined;
  if (key === undefined || !isAt(place, domain && operandsOf(domain, 'DOMAIN')?.[0])) return undefined;
  const argument = localUse(locals[0] as Local, span);
  const isKept = (value: Formula): boolean => isAt(within(place, argument), value);
  if (removal)
    return isKept(body) ? assignment(within(place, key), undefined, { isPresent: false }) : undefined;
  if (body.op !== 'if' || !isKept(body.alternative)) return undefined;
  const test = operandsOf(body.condition, '=');
  if (test === undefined || !isSamePath(test[0], argument) || !isSameKey(test[1], key)) return undefined;
  return assignment(within(place, key), body.consequent, { isPresent: true });
}

function operatorUpdates(
  place: Place,
  { name, arguments: operands, span }: Formula<'builtin'>,
): Accesses | undefined {
  if (!['+', '-', '\\cup', '\\', 'Append', 'Tail'].includes(name)) return undefined;
  const isSwapped = (name === '+' || name === '\\cup') && isAt(place, operands[1]);
  const [base, operand] = (isSwapped ? operands.toReversed() : operands) as [Formula, Formula];
  const earlier = updatesOf(place, base)?.concat(readsOfAll([operand]));
  if (earlier === undefined) return undefined;
  const trend = ['+', '\\cup', 'Append'].includes(name) ? 1 : -1;
  if (name === '+' || name === '-') {
    const value = builtin(name, [constant(0, span), operand], span);
    return [...earlier, { ...place, type: 'offset', trend: 0, value }];
  }
  const end = { ...place, aspect: trend > 0 ? 'back' : 'front', trend: 0 } as const;
  if (name === 'Append' || name === 'Tail')
    return [
      ...earlier,
      { ...end, type: 'assign' },
      // Items move, so a condition on one of them in the next state may depend on any other.
      { ...end, type: 'guard' },
      { ...place, aspect: 'length', type: 'offset', trend },
    ];
  const change = (element?: Formula): Access<Formula> => ({
    ...within(place, element),
    type: 'element',
    trend,
  });
  if (operand.op === 'set') return [...earlier, ...operand.elements.map(change)];
  return [...earlier, ...conditional([change(operand.op === 'map' ? operand.body : undefined)])];
}
