import { giveUp } from './budget.js';
import { certain, isIn, valuesIn } from './compare.js';
import { asTable, extend } from './functions.js';
import { counts } from './lazy-sets.js';
import { apply, put } from './tables.js';
import {
  asFunction,
  domain,
  elements,
  type FunctionValue,
  int32,
  integer,
  type Operand,
  type Value,
} from './values.js';

export const isBag = (f: Operand): boolean => certain(valuesIn(asFunction(f), counts));

const copiesIn = (element: Value, bag: Operand): number =>
  isIn(element, domain(bag)) ? integer(apply(bag, element)) : 0;

/** `left (+) right` or `left (-) right`. It visits only the smaller operand. */
export function withCopies(left: Operand, right: Operand, sign: 1 | -1): FunctionValue {
  const [small, large] = asFunction(left).size < asFunction(right).size ? [left, right] : [right, left];
  const [bag, other] = sign > 0 ? [large, small] : [left, right];
  return withElements(bag, domain(small), sign, other);
}

/** Adds or removes copies of each element of a set: one, or as many as `other` has. */
export function withElements(bag: Operand, set: Operand, sign: 1 | -1, other?: Operand): FunctionValue {
  // The definitions also check or drop the counts that do not change.
  if (!isBag(bag)) giveUp('not a bag');
  let result = bag as FunctionValue;
  for (const element of elements(set)) {
    const before = copiesIn(element, result);
    const after = int32(before + sign * (other === undefined ? 1 : copiesIn(element, other)));
    if (sign < 0 && before === 0) continue;
    const isRemoved = sign < 0 && after <= 0;
    result = isRemoved ? put(asTable(result), element, undefined) : extend(result, element, after, true);
  }
  return result;
}
