import { key } from '@synod/tla';
import { expect, test } from 'vitest';
import { interpret } from '../dist/smt/finite-model.js';
import { createTranslator } from './expressions.js';
import { modelOf } from './finite-state.js';
import { exact, generate, generateState, integers } from './generate.js';
import { createPicker, runs } from './support.js';

test('the SMT encoding agrees with the explicit evaluator on well-defined generated formulas', async () => {
  const [translate, pick] = [await createTranslator(), await createPicker()];
  const seen = { true: 0, false: 0, undefined: 0, stricter: 0 };
  for (let run = 0; run < runs(250); run++) {
    const text = generate(exact, 'bool', pick([2, 3, 3, 4]), pick);
    const { state, term, isDefined, explicit, completions } = await translate(text);
    for (const values of Array.from({ length: 4 }, () => generateState(pick))) {
      const model = modelOf(state, values, integers);
      const expected = explicit(values);
      if (interpret(isDefined, model) === false) {
        // The evaluator short-circuits quantifiers, but the well-definedness conditions cover all elements.
        seen[expected === undefined ? 'undefined' : 'stricter'] += 1;
        continue;
      }
      const value = interpret(term, model);
      // Conversely, the evaluator also fails on parts of a set or a function that do not affect the result.
      for (const other of expected === undefined ? completions(values) : [expected])
        expect(value, `${text} in ${key(values)}`).toBe(other);
      seen[value === true ? 'true' : 'false'] += 1;
    }
  }
  expect(Math.min(seen.true, seen.false)).toBeGreaterThan(runs(250));
  expect(seen.undefined).toBeGreaterThan(runs(25));
  expect(seen.stricter).toBeLessThan(seen.undefined);
});
