// Reads and updates a part of a function. Code does that to an object literal at once, so both sides must.
import { isSameFormula } from './normalise.js';
import { bare, literalOf, type Origin, operands, type Term, term } from './term.js';

/** The position of an argument among the operands of a record or a tuple that is written out, or -1. */
function positionIn({ op, args }: Term, argument: Term): number {
  const name = literalOf(argument);
  if (op === 'record') return args.findIndex((field) => field.name === name);
  return op === 'tuple' && typeof name === 'number' && name <= args.length ? name - 1 : -1;
}

const areDistinct = (a: Term, b: Term): boolean =>
  literalOf(a) !== undefined && literalOf(b) !== undefined && literalOf(a) !== literalOf(b);

/** `f[argument]` */
export function applied(f: Term, argument: Term, at: Origin | undefined): Term {
  const whole = bare(f);
  const part = whole.args[positionIn(whole, argument)];
  if (part !== undefined) return whole.op === 'record' ? operands(part)[0] : part;
  if (whole.op === 'except') {
    const [base, other, value] = operands(whole);
    if (areDistinct(other, argument)) return applied(base, argument, at);
    if (isSameFormula(other, argument)) return value;
  }
  return term('apply', [f, argument], at);
}

/** `[f EXCEPT ![argument] = value]`. Updates of distinct literals are sorted. */
export function updated(f: Term, argument: Term, value: Term, at: Origin | undefined): Term {
  const whole = bare(f);
  const position = positionIn(whole, argument);
  if (position >= 0) {
    const part = whole.op === 'record' ? term('field', [value], value.at, literalOf(argument)) : value;
    return term(whole.op, whole.args.with(position, part), whole.at);
  }
  if (whole.op === 'except') {
    const [base, other, old] = operands(whole);
    if (isSameFormula(other, argument)) return updated(base, argument, value, at);
    if (areDistinct(other, argument) && String(literalOf(other)) > String(literalOf(argument)))
      return term('except', [updated(base, argument, value, at), other, old], whole.at);
  }
  return term('except', [f, argument, value], at);
}
