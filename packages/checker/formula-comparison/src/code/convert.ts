// Reads a value as a set, as the steps of an action, or as an operand of `===`. Each is right only for some forms.
import { applied } from '../formula/selection.js';
import { forms, isOnly, mayBe } from '../formula/shape.js';
import { bare, bind, type Origin, operands, type Term, term } from '../formula/term.js';
import { observer } from './observer.js';
import { type Each, expectKind, itemsOf, toTerm, type Value } from './value.js';

/**
 * Reports JavaScript that means its namesake for values of some forms, but not for those of others. A value of any
 * other form gives the TLA+ no meaning either.
 */
export function relyOn(
  { shape }: Term,
  [right, wrong]: readonly [number, number],
  text: string,
  at: Origin,
): void {
  if (mayBe(shape, wrong)) observer().caveat({ text, at, isWrong: !mayBe(shape, right) });
}

export function equality(left: Term, right: Term, what: string, at: Origin): Term {
  const shapes = [left.shape, right.shape];
  if (!shapes.some((shape) => isOnly(shape, forms.scalar))) {
    const text = `${what} does not compare the contents of sets, arrays and objects; write equal(a, b)`;
    observer().caveat({ text, at, isWrong: shapes.some((shape) => !mayBe(shape, forms.scalar)) });
  }
  return term('=', [left, right], at);
}

export const isSequence = ({ shape }: Term): boolean => mayBe(shape, forms.array) && !mayBe(shape, forms.set);

/** The set of the values over which a loop or a quantifier ranges. */
export function toDomain(value: Value | undefined, at: Origin): Term {
  if (value?.kind === 'elements') return value.set;
  if (value?.kind === 'array') return term('set', itemsOf(value, at), value.at);
  const t = toTerm(value, at);
  if (isSequence(t))
    relyOn(
      t,
      [forms.array, forms.function | forms.object],
      'only an array has its values as elements; write DOMAIN(f)',
      at,
    );
  return isSequence(t) ? bind('map', term('DOMAIN', [t], at), (index) => applied(t, index, at), at) : t;
}

/** What a generator yields, or an array or a set that stands in its place holds. */
export function toEach(value: Value | undefined, at: Origin): Each {
  const t = value?.kind === 'term' ? bare(value) : undefined;
  const items = value?.kind === 'array' ? value.items : t?.op === 'tuple' ? t.args : undefined;
  if (items !== undefined) return (test) => term('\\/', items.map(test), at);
  if (value?.kind === 'elements' || (t !== undefined && t.shape.forms === forms.set))
    return (test) => bind('\\E', toDomain(value, at), test, at);
  if (t?.op !== 'if') return expectKind('states', value, at).each;
  const [condition, ...branches] = operands(t);
  return (test) => term('if', [condition, ...branches.map((branch) => toEach(branch, at)(test))], t.at);
}

export function choice(test: Term, yes: Value, no: Value, at: Origin): Value {
  if (yes.kind !== 'states' && no.kind !== 'states')
    return term('if', [test, toTerm(yes, at), toTerm(no, at)], at);
  return {
    kind: 'states',
    each: (holds) => term('if', [test, toEach(yes, at)(holds), toEach(no, at)(holds)], at),
  };
}

/** The formula "this yields the step". */
export function toAction(value: Value, at: Origin): Term {
  return toEach(
    value,
    at,
  )((yielded) => {
    const step = toTerm(yielded, at);
    return term('step', [step], step.at);
  });
}
