import { add, equals, freeIn, is, subtract, type Term, type Variable } from './term.js';

/** `a = b`. If `unknown` occurs once, and only under `+` and `-`, the equation is rearranged to `unknown = …`. */
export function linearEquation(a: Term, b: Term, unknown: Variable | undefined): Term {
  const has = (term: Term): boolean => unknown !== undefined && freeIn(term).includes(unknown);
  if (has(a) === has(b)) return equals(a, b);
  if (has(b)) return linearEquation(b, a, unknown);
  if (!is('+', a) && !is('-', a)) return equals(a, b);
  const [x = 0, y = 0] = a.args;
  if (has(x) && has(y)) return equals(a, b);
  if (has(x)) return linearEquation(x, a.op === '+' ? subtract(b, y) : add(b, y), unknown);
  return linearEquation(y, a.op === '+' ? subtract(b, x) : subtract(x, b), unknown);
}
