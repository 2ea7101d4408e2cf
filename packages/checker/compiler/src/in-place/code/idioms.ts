// Loops that have a quicker equivalent.
import type { LibraryOperator } from '../../ir/library-operators.js';
import { extreme } from '../loops/indexes.js';
import { choose, exists, image, least } from '../loops/scans.js';
import { withCopies, withElements } from '../values/bags.js';
import { equal, isIn } from '../values/compare.js';
import { functionOn, patch } from '../values/functions.js';
import { difference, setOf } from '../values/sets.js';
import { apply } from '../values/tables.js';
import { domain } from '../values/values.js';
import { and, asValue, defined, less, negate, not } from './logic.js';
import { bind, call, literal, operands, rewriter, share, type Term, term } from './terms.js';

export const libraryTerms: Readonly<Partial<Record<LibraryOperator, (...args: Term[]) => Term>>> =
  Object.freeze({
    Max: (set) => call(extreme, set, literal(true)),
    Min: (set) => call(extreme, set, literal(false)),
    addCopies: (left, right) => (isOfSet(left) ? copiesTerm(right, left, 1) : copiesTerm(left, right, 1)),
    removeCopies: (left, right) => copiesTerm(left, right, -1),
  });

/** Recognizes `SetToBag(S)`. Its table would cost more than the update that it describes. */
const isOfSet = ({ op, args }: Term): boolean => op === functionOn && args[1]?.args[0] === literal(1);

function copiesTerm(bag: Term, other: Term, sign: 1 | -1): Term {
  return isOfSet(other)
    ? call(withElements, bag, operands(other)[0], literal(sign))
    : call(withCopies, bag, other, literal(sign));
}

/** Recognizes `\E x \in S \ {a} : P`, so that an index on S serves. */
export function existsTerm(set: Term, test: Term): Term {
  const [from, removed] = operands(set);
  const [only, second] = set.op === difference && removed.op === setOf ? operands(removed)[0].args : [];
  if (only === undefined || second !== undefined) return call(exists, set, test);
  const body = and(not(call(equal, ...test.binds, share(only))), ...test.args);
  return and(defined(call(isIn, only, share(from))), call(exists, from, term('lambda', [body], test.binds)));
}

/** Recognizes `CHOOSE x \in S : \A y \in S : t(y) <= t(x)`, and the same for the smallest. */
export function chooseTerm(set: Term, test: Term): Term {
  const [body] = operands(test);
  if (body === literal(true)) return call(least, set);
  const [loop] = operands(body);
  const inner = body.op === negate && loop.op === exists && loop.args[0] === set ? loop.args[1] : undefined;
  if (inner?.args[0]?.op !== less) return call(choose, set, test);
  const [x, y] = [test.binds[0], inner.binds[0]] as [Term, Term];
  const [low, high] = operands(inner.args[0]);
  const [own, other] = low.free.has(x) ? [low, high] : [high, low];
  if (own.free.has(y) || rewriter((part) => (part === x ? y : undefined))(own) !== other)
    return call(choose, set, test);
  if (own === x) return call(extreme, set, literal(own === low));
  const best = call(
    extreme,
    call(image, share(set), term('lambda', [asValue(other)], [y])),
    literal(own === low),
  );
  return bind(best, (rank) => call(choose, set, term('lambda', [call(equal, own, rank)], [x])));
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
