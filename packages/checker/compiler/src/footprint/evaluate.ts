// Evaluates what an event's parameters determine, without a state. Anything else is unknown, and never an error.
import { isTuple, set, TlaSet, type TlaValue } from '@synod/tla';
import { entryOf, isElement, isExact, mayBeEqual, type PartialValue, partsOf } from '@synod/tla/internal';
import type { Formula, Local } from '../ir/formula.js';
import { subformulas } from '../ir/traverse.js';

/** The values of bound names, and of subformulas that read the state. */
export type Bindings = ReadonlyMap<Local | Formula, PartialValue>;

/** Not a TLA+ operator: a record that has at least the fields of its operand. */
export const someRecord = 'some record';

type Operation = (a: PartialValue, b: PartialValue) => PartialValue;

const not = (value: PartialValue): PartialValue => (typeof value === 'boolean' ? !value : undefined);

const onIntegers =
  (compute: (a: number, b: number) => PartialValue): Operation =>
  (a, b) =>
    typeof a === 'number' && typeof b === 'number' ? compute(a, b) : undefined;

const operations = new Map<string, Operation>([
  ['~', not],
  ['=', (a, b) => mayBeEqual(a, b) && (isExact(a) && isExact(b) ? true : undefined)],
  ['\\in', isElement],
  [
    '\\cup',
    (a, b) => (a instanceof TlaSet && b instanceof TlaSet ? set([...a.elements, ...b.elements]) : undefined),
  ],
  ['<', onIntegers((a, b) => a < b)],
  ['+', onIntegers((a, b) => a + b)],
  ['-', onIntegers((a, b) => a - b)],
  ['*', onIntegers((a, b) => (a * b) | 0)],
  ['%', onIntegers((a, b) => (b > 0 ? ((a % b) + b) % b : undefined))],
  ['Len', (a) => (isExact(a) && isTuple(a) ? a.length : undefined)],
  [someRecord, (record) => partsOf(record as object)],
]);

/** @param formula a result of `normalize` */
export function evaluate(formula: Formula, bindings: Bindings): PartialValue {
  if (formula.op === 'constant') return formula.value;
  if (formula.op === 'local') return bindings.get(formula.local);
  if (bindings.has(formula)) return bindings.get(formula);
  const of = (part: Formula | undefined): PartialValue => part && evaluate(part, bindings);
  switch (formula.op) {
    case 'builtin':
      return operations.get(formula.name)?.(of(formula.arguments[0]), of(formula.arguments[1]));
    case 'apply':
      return entryOf(of(formula.function), of(formula.argument));
    case 'and':
    case 'or': {
      const decisive = formula.op === 'or';
      const items = formula.items.map(of);
      if (items.includes(decisive)) return decisive;
      return items.every((item) => item === !decisive) ? !decisive : undefined;
    }
    case 'set':
    case 'tuple': {
      const items = subformulas(formula).map(of);
      if (formula.op === 'set') return items.every(isExact) ? set(items) : undefined;
      return items.every(isExact) ? items : partsOf(items);
    }
    case 'record': {
      const record = Object.fromEntries(formula.fields.map(({ name, value }) => [name, of(value)]));
      return Object.values(record).every(isExact) ? (record as TlaValue) : partsOf(record);
    }
    default:
      return undefined;
  }
}
