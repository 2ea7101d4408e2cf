import { EvaluationError, key, type Place, TlaSet, type TlaValue } from '@synod/tla';
import { withLimit } from '@synod/tla/internal';
import { effectful, effectfulPredicate, type Operations, predicate, pure } from '../builtins/operation.js';
import { unsupportedAt } from '../parse/errors.js';
import { placeOf, type Span } from '../parse/syntax.js';
import { currentRegisters, evaluationContext, warn } from '../values/context.js';
import { fromTla, toTla } from '../values/convert.js';
import { fail, failAtLimit, rejectValues, requireString, unknownSpan } from '../values/errors.js';
import { formatValue, show } from '../values/format.js';
import {
  internFunction,
  internModelValue,
  internString,
  shapeOn,
  sortedSet,
  textOf,
  tupleOf,
} from '../values/intern-table.js';
import { concrete, elementsOf, functionOf, setOf } from '../values/primitives.js';
import {
  type ConcreteValue,
  InternedValue,
  isEnumerated,
  isString,
  LazySet,
  type Value,
} from '../values/types.js';
import { requireSequence } from './functions.js';

/** A failed Assert. It is a violation that the specification itself reports, and not an ordinary evaluation error. */
export class FailedAssertion extends EvaluationError {
  readonly assertion: string;

  constructor(message: string, place: Place) {
    super(`Assert: ${message}`, place);
    this.assertion = message;
  }
}

/** The value of a `TLCSet` register, if it has been set. */
function readRegister(name: Value, span: Span): Value | undefined {
  const register = currentRegisters().get(key(toTla(name, span)));
  return register === undefined ? undefined : fromTla(register, span);
}

/**
 * `TLCGet("all")`: maps each numbered register to a sequence with one value per worker. There is only one worker here.
 */
function allRegisters(span: Span): Value {
  const numbered = [...currentRegisters()].filter(([name]) => /^\d+$/.test(name));
  return functionOf(new Map(numbered.map(([name, value]) => [Number(name), fromTla([value], span)])), span);
}

/**
 * The untruncated text of a value. A lazy interval is printed as `a..b`. An enumerated interval is printed as a plain
 * set, because it does not record that it was built as an interval.
 */
function printedText(value: Value, span: Span): string {
  const isInterval = value instanceof LazySet && /^-?\d+\.\.-?\d+$/.test(value.description.name());
  return formatValue(isInterval ? value : concrete(value, span));
}

function hasInterval(value: ConcreteValue): boolean {
  if (typeof value !== 'object') return false;
  const isInterval = isEnumerated(value) && value.items.length > 0 && shapeOn(value).positions === undefined;
  return isInterval || value.items.some(hasInterval);
}

/** The operators of the modules TLC and TLCExt, and a few related ones. */
export const tlcOperations: Operations = {
  // A construct that TLC supports and this checker does not.
  unsupported: pure.unary((construct, span) => {
    throw unsupportedAt(isString(construct) ? textOf(construct) : show(construct), span);
  }),
  unsupportedSet: pure.unary((construct, span) => {
    throw withLimit(unsupportedAt(requireString('unsupportedSet', construct, span), span), 'set-size');
  }),
  // An evaluation error that the compiler inserts.
  fail: pure.unary((message, span) => fail(span, requireString('fail', message, span))),
  Assert: predicate.binary((value, message, span) => {
    if (value === true) return true;
    if (value !== false) rejectValues(span, `Assert expects a Boolean, got ${show(value)}`, value);
    throw new FailedAssertion(isString(message) ? textOf(message) : show(message), placeOf(span));
  }),
  // Prints on every evaluation, as TLC does.
  PrintT: effectfulPredicate.unary((value, span) => {
    evaluationContext.print?.(printedText(value, span));
    return true;
  }),
  Print: effectful.binary((output, value, span) => {
    evaluationContext.print?.(`${printedText(output, span)}  ${printedText(value, span)}`);
    return value;
  }),
  TLCGet: effectful.unary((name, span) => {
    const register = readRegister(name, span);
    if (register !== undefined) return register;
    if (!isString(name)) return fail(span, `TLCGet(${show(name)}): the register has not been set by TLCSet`);
    const statistic = evaluationContext.tlcGet?.(textOf(name));
    if (typeof statistic === 'number' && textOf(name) === 'level' && evaluationContext.isPrimed === true)
      return statistic + 1;
    if (statistic !== undefined) return fromTla(statistic, span);
    if (textOf(name) === 'all' && evaluationContext.tlcGet !== undefined) return allRegisters(span);
    // Specifications that use `A \cdot B` check for the system property that enables it in TLC.
    if (textOf(name) === '-Dtlc2.tool.impl.Tool.cdot') return internString('true');
    throw unsupportedAt(`\`TLCGet(${show(name)})\` in this context`, span);
  }),
  TLCGetOrDefault: effectful.binary((name, value, span) => readRegister(name, span) ?? value),
  TLCSet: effectfulPredicate.binary((name, value, span) => {
    currentRegisters().set(key(toTla(name, span)), toTla(value, span));
    if (value === true && isString(name) && textOf(name) === 'exit') evaluationContext.onExit?.();
    return true;
  }),
  CounterExample: effectful.nullary(() => {
    const { counterexample } = evaluationContext;
    if (counterexample === undefined)
      return fail(unknownSpan, '`CounterExample` has a value only in a POSTCONDITION');
    return fromTla(counterexample());
  }),
  // The states of a `CounterExample`, in order.
  ToTrace: pure.unary((graph, span) => {
    const nodes: unknown = (toTla(graph, span) as { readonly state?: unknown }).state;
    const pairs = nodes instanceof TlaSet ? [...nodes] : [undefined];
    const states = new Map(pairs.filter((pair) => Array.isArray(pair)) as [TlaValue, TlaValue][]);
    const trace = pairs.map(
      (_, index) =>
        states.get(index + 1) ?? fail(span, `ToTrace expects a CounterExample, got ${show(graph)}`),
    );
    return fromTla(trace, span);
  }),
  TLCEval: pure.unary(concrete),
  TLCModelValue: pure.unary((name, span) => internModelValue(requireString('TLCModelValue', name, span))),
  JavaTime: effectful.nullary(() => Math.floor(Date.now() / 1000) % 0x80000000),
  // The bijections from a set onto itself.
  Permutations: pure.unary((set, span) => {
    const elements = elementsOf(set, span);
    if (elements.length > 9) failAtLimit(span, 'permutations', `${show(set)} has too many permutations`);
    let permutations: ConcreteValue[][] = [[]];
    for (const last of elements)
      permutations = permutations.flatMap((order) =>
        [last, ...order].map((_, index) => order.toSpliced(index, 0, last)),
      );
    const shape = shapeOn(sortedSet(elements));
    const functions = permutations.map((order) => internFunction(shape, order));
    return setOf(functions, span);
  }),
  // Insertion sort, as in TLC.
  SortSeq: {
    run: (value: Value, precedes: (a: Value, b: Value) => boolean, span: Span) => {
      const sorted: ConcreteValue[] = [];
      for (const element of requireSequence('SortSeq', value, span))
        sorted.splice(sorted.findLastIndex((other) => !precedes(element, other)) + 1, 0, element);
      return tupleOf(sorted);
    },
    arities: [0, 2],
    takesPredicates: true,
  },
  ToString: pure.unary((value, span) => {
    if (value instanceof InternedValue && hasInterval(value))
      warn(span, () => `TLC may print the integers in ${show(value)} as an interval, a..b`);
    return internString(printedText(value, span));
  }),
  atoi: pure.unary((text, span) => {
    const number = isString(text) && /^[+-]?\d+$/.test(textOf(text)) ? Number(textOf(text)) : Number.NaN;
    if (number === (number | 0)) return number;
    return rejectValues(span, `atoi expects a string that represents an integer, got ${show(text)}`, text);
  }),
  // The position of point n, out of m points evenly spaced on a circle.
  NodeOfRingNetwork: {
    run: (cx: Value, cy: Value, r: Value, n: Value, m: Value) => {
      const angle = (2 * Math.PI * Number(n)) / Number(m);
      const x = Math.trunc(Number(cx) + Number(r) * Math.cos(angle));
      return fromTla({ x, y: Math.trunc(Number(cy) + Number(r) * Math.sin(angle)) });
    },
    arities: [0, 0, 0, 0, 0],
  },
};
