import { expect, test } from 'vitest';
import { createDeadline } from '../dist/deadline.js';
import { formulaObligations } from '../dist/proof/formula-obligations.js';
import { abstractStrategies, queryText } from '../dist/proof/strategies.js';
import { Session } from '../dist/session.js';
import { createSolver, type Solver } from '../dist/smt/solver.js';
import { misusedLemmas, stagedDeclarations, witnessTemplates } from './generate-rules.js';
import { createPicker, moduleFile, proveFiles, runs, sourceOf, theoremOf } from './support.js';

/** Applies the strategies directly. In a whole proof, a counterexample would be found before an unsound rule is tried. */
async function isProvedByRules(solver: Solver, text: string, rlimitMillions: number): Promise<boolean> {
  const source = await sourceOf(moduleFile('M', 'CONSTANTS C, S\nASSUME S \\subseteq Int'));
  const formula = await source.theory.parse(text);
  const options = {
    solver,
    rounds: 1,
    hints: new Map(),
    recorded: new Map(),
    onProgress: () => {},
    onProved: () => {},
  };
  const { background, obligations } = new Session(source, options).encode([], (encoded) =>
    formulaObligations(encoded, 'T', formula, []),
  );
  for (const obligation of obligations) {
    let isProved = false;
    for (const strategy of abstractStrategies) {
      const query = queryText(background.evaluator.encoding, obligation, obligation.goal, strategy);
      isProved ||= (await solver.check({ text: query, rlimitMillions })).status === 'unsat';
    }
    if (!isProved) return false;
  }
  return true;
}

test('the rules for witnesses prove exactly the true generated formulas', async () => {
  const [pick, solver] = [await createPicker(), createSolver(createDeadline({}))];
  const formulas = new Map(
    witnessTemplates
      .flatMap((template) => Array.from({ length: runs(4) }, () => template(pick)))
      .map(({ text, isTrue }) => [text, isTrue]),
  );
  try {
    for (const [text, isTrue] of formulas)
      expect.soft(await isProvedByRules(solver, text, isTrue ? 1.5 : 0.03), text).toBe(isTrue);
  } finally {
    await solver.close();
  }
});

test('a proved action property does not prove a false theorem', async () => {
  const theorems = misusedLemmas.flatMap(([lemma, theorem], index) => [
    `THEOREM True${index} == ${lemma}`,
    `THEOREM False${index} == ${theorem}`,
  ]);
  const result = await proveFiles(moduleFile('M', [stagedDeclarations, ...theorems].join('\n')));
  for (const { name, outcome } of result.theorems)
    expect.soft(outcome, name).toBe(name.startsWith('False') ? 'failed' : 'proved');
});

test('an action property that failed is not a lemma', async () => {
  const theorem = "Spec => [][Down' = Down]_vars";
  const body = `${stagedDeclarations}\nTHEOREM First == ${theorem}\nTHEOREM Second == ${theorem}`;
  expect(theoremOf(await proveFiles(moduleFile('M', body)), 'Second').outcome).toBe('failed');
});
