import { EvaluationError, key, type Place } from '@synod/tla';
import { placeOf, type Span, unsupportedAt } from '../parse/syntax.js';
import { sequence } from './functions.js';
import {
  acts,
  actsAndSays,
  gives,
  Item,
  isEnumerated,
  isString,
  LazySet,
  type Operations,
  type Stored,
  says,
  type Value,
} from './item.js';
import { concrete, elementsOf, fromTla, functionOf, setOf, toTla } from './set.js';
import { fail, needText, show, surroundings, warn, wholeText } from './show.js';
import { internFunction, modelItem, shapeOn, sortedSet, stringItem, textOf, tupleOf } from './store.js';

/** An Assert that is FALSE: the specification says that this is wrong, and no rule of TLA+ is broken. */
export class FailedAssertion extends EvaluationError {
  readonly assertion: string;

  constructor(message: string, place: Place) {
    super(`Assert: ${message}`, place);
    this.assertion = message;
  }
}

/** The values that `TLCSet` has put somewhere. */
function registered(name: Value, span: Span): Value | undefined {
  const known = surroundings.registers.get(key(toTla(name, span)));
  return known === undefined ? undefined : fromTla(known, span);
}

/** `TLCGet("all")`: maps each numbered register to the sequence of its values in all workers, of which there is one. */
function allRegisters(span: Span): Value {
  const numbered = [...surroundings.registers].filter(([name]) => /^\d+$/.test(name));
  return functionOf(new Map(numbered.map(([name, value]) => [Number(name), fromTla([value], span)])), span);
}

/** The whole text of a value. An interval that is known as one is written so; of sets in variables nobody knows what they were. */
function written(value: Value, span: Span): string {
  const isInterval = value instanceof LazySet && /^-?\d+\.\.-?\d+$/.test(value.known.name());
  return wholeText(isInterval ? value : concrete(value, span));
}

function hasInterval(value: Stored): boolean {
  if (typeof value !== 'object') return false;
  const isInterval = isEnumerated(value) && value.items.length > 0 && !Number.isNaN(shapeOn(value).low);
  return isInterval || value.items.some(hasInterval);
}

/** The operators of TLC, and of its extensions. */
export const tlcOperations: Operations = {
  // Whatever has a meaning for TLC, and none here.
  unsupported: gives.one((what, span) => {
    throw unsupportedAt(isString(what) ? textOf(what) : show(what), span);
  }),
  // An evaluation error that the compiler inserts.
  fail: gives.one((message, span) => fail(span, needText('fail', message, span))),
  Assert: says.two((value, message, span) => {
    if (value === true) return true;
    if (value !== false) fail(span, `Assert needs TRUE or FALSE, not ${show(value)}`);
    throw new FailedAssertion(isString(message) ? textOf(message) : show(message), placeOf(span));
  }),
  // Each time that it is evaluated, as TLC does.
  PrintT: actsAndSays.one((value, span) => {
    surroundings.print?.(written(value, span));
    return true;
  }),
  Print: acts.two((shown, value, span) => {
    surroundings.print?.(`${written(shown, span)}  ${written(value, span)}`);
    return value;
  }),
  TLCGet: acts.one((name, span) => {
    const known = registered(name, span);
    if (known !== undefined) return known;
    if (!isString(name)) return fail(span, `TLCGet(${show(name)}): nothing was put there by TLCSet`);
    const figure = surroundings.figure?.(textOf(name));
    if (typeof figure === 'number' && textOf(name) === 'level' && surroundings.isPrimed === true)
      return figure + 1;
    if (figure !== undefined) return fromTla(figure, span);
    if (textOf(name) === 'all' && surroundings.figure !== undefined) return allRegisters(span);
    // Specifications with `A \cdot B` ask whether TLC was started with what it needs for that.
    if (textOf(name) === '-Dtlc2.tool.impl.Tool.cdot') return stringItem('true');
    throw unsupportedAt(`\`TLCGet(${show(name)})\` in this place`, span);
  }),
  TLCGetOrDefault: acts.two((name, value, span) => registered(name, span) ?? value),
  TLCSet: actsAndSays.two((name, value, span) => {
    surroundings.registers.set(key(toTla(name, span)), toTla(value, span));
    return true;
  }),
  TLCEval: gives.one(concrete),
  TLCModelValue: gives.one((name, span) => modelItem(needText('TLCModelValue', name, span))),
  JavaTime: acts.none(() => Math.floor(Date.now() / 1000) % 0x80000000),
  // The one-to-one functions from a set onto itself.
  Permutations: gives.one((set, span) => {
    const elements = elementsOf(set, span);
    if (elements.length > 9) fail(span, `${show(set)} has too many permutations`);
    let orders: Stored[][] = [[]];
    for (const last of elements)
      orders = orders.flatMap((order) => [last, ...order].map((_, index) => order.toSpliced(index, 0, last)));
    const shape = shapeOn(sortedSet(elements));
    const functions = orders.map((order) => internFunction(shape, order));
    return setOf(functions, span);
  }),
  // As TLC sorts, by insertion.
  SortSeq: {
    run: (value: Value, before: (a: Value, b: Value) => boolean, span: Span) => {
      const sorted: Stored[] = [];
      for (const element of sequence('SortSeq', value, span))
        sorted.splice(sorted.findLastIndex((other) => !before(element, other)) + 1, 0, element);
      return tupleOf(sorted);
    },
    takes: [0, 2],
    tests: true,
  },
  ToString: gives.one((value, span) => {
    if (value instanceof Item && hasInterval(value))
      warn(span, () => `TLC may write the integers in ${show(value)} as an interval, a..b`);
    return stringItem(written(value, span));
  }),
  atoi: gives.one((text, span) => {
    const number = isString(text) && /^[+-]?\d+$/.test(textOf(text)) ? Number(textOf(text)) : Number.NaN;
    if (number === (number | 0)) return number;
    return fail(span, `atoi needs the text of an integer, not ${show(text)}`);
  }),
  // Where the n-th of m points is on a circle.
  NodeOfRingNetwork: {
    run: (cx: Value, cy: Value, r: Value, n: Value, m: Value) => {
      const angle = (2 * Math.PI * Number(n)) / Number(m);
      const x = Math.trunc(Number(cx) + Number(r) * Math.cos(angle));
      return fromTla({ x, y: Math.trunc(Number(cy) + Number(r) * Math.sin(angle)) });
    },
    takes: [0, 0, 0, 0, 0],
  },
};
