import type { Formula } from '@synod/compiler';
import { type State, scopeOf } from '../encode/evaluate.js';
import type { Safety, System } from '../proof/claim.js';
import { distinctConjuncts } from '../proof/conjuncts.js';
import type { Background } from '../proof/constants.js';
import { encodeSystem } from '../proof/transition-system.js';
import { scriptOf } from '../smt/script.js';
import type { Solver } from '../smt/solver.js';
import { anyOf, implies, keyOf, newVariable, not, type Term } from '../smt/term.js';

/** A candidate conjunct of the inductive invariant, encoded in the pre-state and in the post-state of each branch. */
interface Candidate {
  readonly before: Term;
  readonly after: readonly Term[];
}

export interface HoudiniProblem {
  readonly background: Background;
  readonly provedInvariants: readonly Term[];
  /** The disjuncts of Init and Next. */
  readonly branches: readonly { readonly isInitial: boolean; readonly guards: readonly Term[] }[];
  /** The first `goalCount` candidates are the goals, that is, the properties to prove. */
  readonly candidates: readonly Candidate[];
  readonly goalCount: number;
}

/**
 * Encodes a system and its candidate invariants for the Houdini algorithm. Well-definedness conditions are omitted,
 * because the inferred invariant is later proved from scratch.
 */
export function encodeHoudini(
  background: Background,
  system: System,
  provedInvariants: readonly Formula[],
  { always: goals, steps }: Safety,
  candidates: readonly Formula[],
): HoudiniProblem {
  const { evaluator } = background;
  const { now, init, next } = encodeSystem(
    background,
    system,
    distinctConjuncts([...provedInvariants, ...goals], ''),
  );
  const predicate = (formula: Formula, state: State, after?: State): Term =>
    evaluator.encoding.unchecked(() => evaluator.predicate(formula, scopeOf(state, after)));
  const invariant = (formula: Formula): Candidate => ({
    before: predicate(formula, now),
    after: endStates.map((state) => predicate(formula, state)),
  });
  const stepGoal = (formula: Formula): Candidate => ({
    before: true,
    after: endStates.map((state, index) => index < init.paths.length || predicate(formula, now, state)),
  });
  const endStates = [...init.paths.map((path) => path.now), ...next.paths.map((path) => path.next)];
  return {
    background,
    provedInvariants: provedInvariants.map((formula) => predicate(formula, now)),
    branches: [...init.paths, ...next.paths].map(({ guards }, index) => ({
      guards,
      isInitial: index < init.paths.length,
    })),
    candidates: [...steps.map(stepGoal), ...[...goals, ...candidates].map(invariant)],
    goalCount: steps.length + goals.length,
  };
}

/** The indices of a small set of candidates that makes the goals inductive. Undefined if no such set is found. */
export async function houdini(
  problem: HoudiniProblem,
  solver: Solver,
): Promise<readonly number[] | undefined> {
  const { goalCount, candidates } = problem;
  let survivors = await maximalInductiveSubset(
    problem,
    candidates.map((_, index) => index),
    solver,
  );
  if (survivors === undefined) return undefined;
  // Delta debugging: drop ever smaller chunks, starting with the longest clauses, until no single clause can be dropped.
  for (
    let chunk = Math.ceil(survivors.length / 4);
    chunk >= 1;
    chunk = chunk === 1 ? 0 : Math.ceil(chunk / 4)
  ) {
    const order: readonly number[] = survivors.slice(goalCount).toReversed();
    for (let start = 0; start < order.length; start += chunk) {
      const dropped = new Set(order.slice(start, start + chunk));
      const rest: readonly number[] = survivors.filter((index) => !dropped.has(index));
      if (rest.length < survivors.length)
        survivors = (await maximalInductiveSubset(problem, rest, solver)) ?? survivors;
    }
  }
  return survivors.slice(goalCount).map((index) => index - goalCount);
}

/** Removes candidates that some step violates, until a fixpoint is reached. Undefined if a goal would be removed. */
async function maximalInductiveSubset(
  problem: HoudiniProblem,
  start: readonly number[],
  solver: Solver,
): Promise<readonly number[] | undefined> {
  let survivors = start;
  for (let branch = 0, unchangedCount = 0; unchangedCount < problem.branches.length;) {
    const violated = await violatedBy(problem, branch, survivors, solver);
    if (violated === undefined || violated.some((index) => index < problem.goalCount)) return undefined;
    survivors = survivors.filter((index) => !violated.includes(index));
    unchangedCount = violated.length === 0 ? unchangedCount + 1 : 0;
    if (violated.length === 0) branch = (branch + 1) % problem.branches.length;
  }
  return survivors;
}

/**
 * The candidates that are violated in one counterexample for a branch. Empty if the branch preserves all candidates, and
 * undefined if the solver cannot decide.
 */
async function violatedBy(
  { background, provedInvariants, branches, candidates }: HoudiniProblem,
  branch: number,
  survivors: readonly number[],
  solver: Solver,
): Promise<readonly number[] | undefined> {
  const { isInitial, guards } = branches[branch] as HoudiniProblem['branches'][number];
  const activeCandidates = survivors.map((index) => ({
    index,
    ...(candidates[index] as Candidate),
    isViolated: newVariable('violated', 'Bool'),
  }));
  const changed = activeCandidates.filter(
    ({ before, after }) => isInitial || keyOf(before) !== keyOf(after[branch] as Term),
  );
  if (changed.length === 0) return [];
  const terms = [
    ...background.assumptions.map(({ term }) => term),
    ...(isInitial ? [] : [...provedInvariants, ...activeCandidates.map(({ before }) => before)]),
    ...guards,
    ...changed.map(({ isViolated, after }) => implies(isViolated, not(after[branch] as Term))),
    anyOf(changed.map(({ isViolated }) => isViolated)),
  ];
  const script = scriptOf([...background.evaluator.encoding.axiomsFor(terms), ...terms]);
  const values = changed.map(({ isViolated }) => script.print(isViolated));
  const result = await solver.check({ text: script.text(), rlimitMillions: 10, values });
  if (result.status === 'unsat') return [];
  const violated = changed
    .filter((_, position) => result.values[position] === 'true')
    .map(({ index }) => index);
  return violated.length > 0 ? violated : undefined;
}
