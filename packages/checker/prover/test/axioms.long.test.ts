// CHOOSE, cardinalities and boxes (first-order handles for sets and functions) have no exact translation, so
// `interpret` cannot evaluate them. Instead, this test checks that Z3 cannot derive a wrong value from their axioms.
import { key } from '@synod/tla';
import { expect, test } from 'vitest';
import { createDeadline } from '../dist/deadline.js';
import type { Model } from '../dist/smt/finite-model.js';
import { scriptOf } from '../dist/smt/script.js';
import { createSolver } from '../dist/smt/solver.js';
import {
  allOf,
  and,
  anyOf,
  apply,
  equals,
  forall,
  iff,
  is,
  newVariable,
  not,
  type SmtSymbol,
  type Term,
  walk,
} from '../dist/smt/term.js';
import { createTranslator } from './expressions.js';
import { modelOf } from './finite-state.js';
import { axiomatized, generate, generateState, integers } from './generate.js';
import { createPicker, runs } from './support.js';

/** Returns SMT assertions that fix the state symbols to their interpretation in a finite model. */
function describeModel({ cells }: Model, terms: readonly Term[]): readonly Term[] {
  const relations = new Set<SmtSymbol>();
  walk(terms, (term) => {
    if (is('apply', term) && /^(?:s|t|msgs|constant \d Node)\{\d\}$/.test(term.symbol.name))
      relations.add(term.symbol);
  });
  const closed = [...relations].map((symbol) => {
    const columns = symbol.parameters.map((sort) => newVariable('x', sort));
    const rows = [...cells.values()].flatMap(({ term }) =>
      is('apply', term) && term.symbol === symbol ? [term.args] : [],
    );
    const isRow = anyOf(
      rows.map((row) => allOf(columns.map((column, index) => equals(column, row[index] as Term)))),
    );
    return forall(columns, iff(apply(symbol, columns), isRow));
  });
  return [...closed, ...[...cells.values()].map(({ term, value }) => equals(term, value))];
}

test('the axioms never imply a wrong value for a generated formula', async () => {
  const [translate, pick] = [await createTranslator(), await createPicker()];
  const solver = createSolver(createDeadline({}));
  let decided = 0;
  try {
    for (let run = 0; run < runs(40); run++) {
      const text = generate(axiomatized, 'bool', pick([2, 2, 3]), pick);
      const { encoding, state, term, isDefined, completions } = await translate(text);
      const values = generateState(pick);
      const facts = [...encoding.axiomsFor([term, isDefined])];
      facts.push(...describeModel(modelOf(state, values, integers), [...facts, term, isDefined]));
      const proves = async (value: boolean): Promise<boolean> => {
        const goal = and(isDefined, value ? term : not(term));
        return (
          (await solver.check({ text: scriptOf([...facts, not(goal)]).text(), rlimitMillions: 0.1 }))
            .status === 'unsat'
        );
      };
      const possible = new Set(completions(values) as boolean[]);
      for (const value of possible) expect(await proves(!value), `${text} in ${key(values)}`).toBe(false);
      // This shows that the facts are strong enough for a wrong value to be noticed.
      if (run % 4 === 0 && (await proves(possible.has(true)))) decided += 1;
    }
  } finally {
    await solver.close();
  }
  expect(decided).toBeGreaterThan(runs(3));
});
