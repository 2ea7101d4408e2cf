// Loops that have a quicker equivalent.
import { extreme } from '../loops/indexes.js';
import { choose, exists } from '../loops/scans.js';
import { equal, isIn } from '../values/compare.js';
import { functionOn, patch } from '../values/functions.js';
import { setOf } from '../values/sets.js';
import { apply } from '../values/tables.js';
import { domain } from '../values/values.js';
import { less, negate } from './logic.js';
import { call, literal, operands, type Term } from './terms.js';

/** Recognizes `CHOOSE x \in S : \A y \in S : y <= x`, and the same for the smallest element. */
export function chooseTerm(set: Term, test: Term): Term {
  const [body] = operands(test);
  const [loop] = operands(body);
  const inner = body.op === negate && loop.op === exists && loop.args[0] === set ? loop.args[1] : undefined;
  const [x, y] = [test.binds[0], inner?.binds[0]] as [Term, Term?];
  if (y && inner?.args[0] === call(less, x, y)) return call(extreme, set, literal(true));
  return y && inner?.args[0] === call(less, y, x)
    ? call(extreme, set, literal(false))
    : call(choose, set, test);
}

/** Recognizes a function that copies most of another, such as `[x \in S |-> IF x = k THEN v ELSE f[x]]`. */
export function functionTerm(set: Term, at: Term): Term {
  const [base, ...exceptions] = copiedFrom(operands(at)[0], at.binds[0] as Term) ?? [];
  return base === undefined
    ? call(functionOn, set, at)
    : call(patch, set, at, base, call('array', ...exceptions));
}

/** The function that a body copies, followed by the sets of arguments at which it may not. */
function copiedFrom(body: Term, x: Term): readonly [Term, ...Term[]] | undefined {
  const [first, second, third] = operands(body);
  if (body.op === apply && second === x && !first.free.has(x)) return [first];
  if (body.op !== 'if') return undefined;
  const [test, inside, outside] =
    first.op === negate ? [operands(first)[0], third, second] : [first, second, third];
  const [left, right] = test.op === equal && test.args[1] === x ? test.args.toReversed() : test.args;
  if ((test.op !== equal && test.op !== isIn) || left !== x || right?.free.has(x) !== false) return undefined;
  const kept = test.op === isIn ? copiedFrom(inside, x) : undefined;
  if (kept !== undefined && right === call(domain, kept[0])) return kept;
  const rest = copiedFrom(outside, x);
  return rest && [...rest, test.op === isIn ? right : call(setOf, call('array', right))];
}
