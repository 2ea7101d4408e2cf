import { toClauses } from '../smt/clauses.js';
import { scriptOf } from '../smt/script.js';
import type { Solver } from '../smt/solver.js';
import { exists, freeIn, type Term } from '../smt/term.js';
import type { Background } from './constants.js';
import type { Problem } from './obligation.js';
import { findSmallModel, largerSizes, smallSizes } from './small-models.js';

/** Why proofs are vacuous: contradictory `assumptions` or an unsatisfiable `init`. `none` if they are not vacuous. */
export type Vacuity = 'none' | 'assumptions' | 'init' | 'unknown';

/** Checks whether proofs are vacuous because the assumptions are contradictory or there is no initial state. */
export async function checkVacuity(
  { background, hasInitialState = true }: Problem,
  solver: Solver,
): Promise<Vacuity> {
  const assumptions = background.assumptions.map(({ term }) => term);
  const init = exists(freeIn(hasInitialState), hasInitialState);
  const status = await satisfiability(background, [...assumptions, init], solver);
  if (status !== 'unsat') return status === 'sat' ? 'none' : 'unknown';
  return (await satisfiability(background, assumptions, solver)) === 'unsat' ? 'assumptions' : 'init';
}

async function satisfiability(
  background: Background,
  facts: readonly Term[],
  solver: Solver,
): Promise<'sat' | 'unsat' | 'unknown'> {
  const terms = [...background.evaluator.encoding.axiomsFor(facts), ...facts];
  for (const form of [terms, toClauses(terms)]) {
    const { status } = await solver.check({ text: scriptOf(form).text(), rlimitMillions: 0.5 });
    if (status !== 'unknown') return status;
  }
  for (const size of [...smallSizes, ...largerSizes])
    if (await findSmallModel(background, facts, size, solver)) return 'sat';
  return 'unknown';
}
