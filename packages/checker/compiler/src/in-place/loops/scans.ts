// Loops as they are written. A loop stops early only if it has the ordinary engine's order, so it skips no error.
import { charge, giveUp } from '../values/budget.js';
import { sorted } from '../values/canonical.js';
import { setOf } from '../values/sets.js';
import {
  elements,
  type Operand,
  type SetValue,
  TableDomain,
  universe,
  type Value,
} from '../values/values.js';

type Test = (element: Value) => boolean;

/** Like `exists`, but evaluates the test for every element, as an action does. */
export function each(set: Operand, test: Test): boolean {
  if (universe.sortsSteps) sorted(set);
  const items = elements(set);
  let isFound = false;
  for (let i = 0; i < items.length; i++) if (test(items[i] as Value)) isFound = true;
  return isFound;
}

function first(set: Operand, test: Test): Value | undefined {
  const items = sorted(set);
  let count = 0;
  while (count < items.length && !test(items[count] as Value)) count++;
  charge(count);
  return count < items.length ? items[count] : undefined;
}

export const exists = (set: Operand, test: Test): boolean =>
  set instanceof TableDomain && set.sorted === undefined ? each(set, test) : first(set, test) !== undefined;

export const choose = (set: Operand, test: Test): Value => first(set, test) ?? giveUp('nothing to choose');

export const least = (set: Operand): Value => choose(set, () => true);

export const image = (set: Operand, at: (element: Value) => Value): SetValue =>
  setOf(elements(set).map((element) => at(element)));
