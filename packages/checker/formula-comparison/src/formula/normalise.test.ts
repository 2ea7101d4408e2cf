import { expect, it } from 'vitest';
import { isSameFormula } from './normalise.js';
import { integer, setOf } from './shape.js';
import { bind, bounded, leaf, type Term, term } from './term.js';

const [a, b] = ['a', 'b'].map((name) => leaf('constant', name, integer)) as [Term, Term];
const numbers = leaf('constant', 'S', setOf(integer));
const make = (op: string, ...operands: Term[]): Term => term(op, operands, undefined);
const over = (op: string, body: (x: Term) => Term): Term => bind(op, numbers, body, undefined);

it.each([
  ['a reversed comparison', make('<', a, b), make('>', b, a), make('>', a, b)],
  ['a negated comparison', make('<=', a, b), make('~', make('<', b, a)), make('~', make('<=', b, a))],
  [
    'a negated quantifier',
    over('\\A', (x) => make('<', x, a)),
    make(
      '~',
      over('\\E', (y) => make('>=', y, a)),
    ),
    over('\\E', (y) => make('<', y, a)),
  ],
])('%s is the same formula, and its near miss is not', (_, original, same, different) => {
  expect(bounded(() => [isSameFormula(original, same), isSameFormula(original, different)])).toEqual([
    true,
    false,
  ]);
});
