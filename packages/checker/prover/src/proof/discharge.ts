import type { ProvedQuery } from '../smt/script.js';
import type { Solver, SolverResult } from '../smt/solver.js';
import { allOf, keyOf, not, type Term } from '../smt/term.js';
import { hasQuantifierAlternation } from '../smt/witnesses.js';
import { findRefutation, type Refutation } from './counterexample.js';
import type { Lemma, Obligation, Problem } from './obligation.js';
import { largerSizes, type ModelSize, smallSizes } from './small-models.js';
import {
  abstractStrategies,
  queryText,
  quickStrategy,
  relatedStrategy,
  type Strategy,
  splitGoal,
  strategiesFor,
} from './strategies.js';

export type Outcome =
  | { readonly kind: 'proved' }
  | { readonly kind: 'refuted'; readonly refutation: Refutation }
  | { readonly kind: 'open'; readonly obligation: Obligation };

/** The strategy and the round that proved a goal, by the goal's name. Hints only change the order of attempts. */
export type Hints = Map<string, string>;

export interface DischargeOptions {
  readonly solver: Solver;
  /** The name of the proof, which prefixes the goal names in hints. */
  readonly name: string;
  /** The number of rounds through the strategies. Each round has a new seed and a higher resource limit. */
  readonly rounds: number;
  readonly hints: ReadonlyMap<string, string>;
  /** Receives the hints for this proof, if it succeeds. */
  readonly recorded: Hints;
  readonly onProgress: (done: number, total: number) => void;
  /** Receives the queries on which this proof rests, if it succeeds. */
  readonly onProved: (queries: readonly ProvedQuery[]) => void;
}

/** One part of an obligation's goal. */
interface Goal {
  readonly name: string;
  readonly obligation: Obligation;
  readonly term: Term;
  /** The queries that were satisfiable, and need not be repeated with a higher resource limit. */
  readonly satisfiableQueries: Set<string>;
}

/** The solver's resource limit in a round, in millions of Z3 `rlimit` units. */
const resourceLimitOf = (round: number): number => 1.5 * 4 ** round;

/**
 * Proves all obligations, or stops at the first that is refuted or cannot be proved. Cheap attempts on every obligation come
 * first, so that a counterexample is found before time is spent on hard proofs.
 */
export async function discharge(problem: Problem, options: DischargeOptions): Promise<Outcome> {
  const prover = new GoalProver(problem, options);
  const goals = goalsOf(options.name, await prover.dischargeEasy(problem.obligations));
  const total = goals.length;
  let done = 0;
  const filterUnproved = async (
    list: readonly Goal[],
    prove: (goal: Goal) => Promise<boolean>,
  ): Promise<readonly Goal[]> => {
    const open: Goal[] = [];
    for (const goal of list) {
      options.onProgress(done, total);
      if (await prove(goal)) done += 1;
      else open.push(goal);
    }
    return open;
  };
  const refute = async (list: readonly Goal[], sizes: readonly ModelSize[]): Promise<Outcome | undefined> => {
    for (const { obligation, term } of problem.isAbstract ? [] : list) {
      const refutation = await findRefutation(
        problem.background,
        { ...obligation, goal: term },
        sizes,
        options.solver,
      );
      if (refutation !== undefined) return { kind: 'refuted', refutation };
    }
    return undefined;
  };
  let refuted: Outcome | undefined;
  const hard = await filterUnproved(goals, async (goal) => {
    if (refuted !== undefined) return false;
    if ((await prover.attemptHinted(goal)) || (await prover.attempt(goal, prover.firstStrategy, 0)))
      return true;
    refuted = await refute([goal], smallSizes);
    return false;
  });
  if (refuted !== undefined) return refuted;
  for (const goal of hard) {
    let isProved = false;
    // A step that leaves a variable unconstrained is almost always a bug, so further rounds would be wasted.
    const { kind, path } = goal.obligation.scenario;
    const rounds = kind === 'step' && path.unassigned.length > 0 ? 1 : options.rounds;
    for (let round = 0; round < rounds && !isProved; round++) {
      isProved = (await filterUnproved([goal], (item) => prover.attemptAll(item, round))).length === 0;
      refuted = isProved || round > 0 ? undefined : await refute([goal], largerSizes);
      if (refuted !== undefined) return refuted;
    }
    if (!isProved) return { kind: 'open', obligation: goal.obligation };
  }
  for (const [name, hint] of prover.hints) options.recorded.set(name, hint);
  options.onProved(prover.queries);
  return { kind: 'proved' };
}

const goalName = (proof: string, { kind, scenario, subject }: Obligation): string =>
  `${proof}: ${scenario.path.label}: ${subject.name}${kind === 'holds' ? '' : ` ${kind}`}`;

function goalsOf(proof: string, obligations: readonly Obligation[]): readonly Goal[] {
  const counts = new Map<string, number>();
  return obligations.flatMap((obligation) =>
    splitGoal(obligation.goal).map((term) => {
      const name = goalName(proof, obligation);
      const count = (counts.get(name) ?? 0) + 1;
      counts.set(name, count);
      return {
        name: count === 1 ? name : `${name} (${count})`,
        obligation,
        term,
        satisfiableQueries: new Set(),
      };
    }),
  );
}

class GoalProver {
  readonly hints: Hints = new Map();
  readonly queries: ProvedQuery[] = [];
  /** The strategy for a goal without a hint. */
  readonly firstStrategy: Strategy;
  readonly #problem: Problem;
  readonly #options: DischargeOptions;
  readonly #usableLemmas = new Map<Obligation, boolean>();

  constructor(problem: Problem, options: DischargeOptions) {
    this.firstStrategy = problem.isAbstract ? relatedStrategy : quickStrategy;
    this.#problem = problem;
    this.#options = options;
  }

  /** Proves the obligations without quantifier alternation in one query per scenario, and returns the others. */
  async dischargeEasy(obligations: readonly Obligation[]): Promise<readonly Obligation[]> {
    const proved = new Set<Obligation>();
    for (const scenario of new Set(obligations.map((obligation) => obligation.scenario))) {
      const easy = obligations.filter(
        (item) => item.scenario === scenario && !hasQuantifierAlternation(not(strongerGoal(item))),
      );
      const [first] = easy;
      if (first === undefined || (easy.length === 1 && first.kind !== 'defined')) continue;
      const goal = allOf(easy.map(strongerGoal));
      const name = [...new Set(easy.map(({ subject }) => subject.name))].join(', ');
      if (await this.#isProved({ kind: 'holds', scenario, subject: { ...first.subject, name }, goal }, goal))
        for (const item of easy) proved.add(item);
    }
    const open: Obligation[] = [];
    for (const obligation of obligations.filter((item) => !proved.has(item))) {
      if (obligation.kind !== 'defined' || !(await this.#isProved(obligation, strongerGoal(obligation))))
        open.push(obligation);
    }
    return open;
  }

  #queryText(obligation: Obligation, goal: Term, strategy: Strategy): string {
    const { encoding } = this.#problem.background.evaluator;
    return this.#options.solver.deadline.run(() => queryText(encoding, obligation, goal, strategy));
  }

  async #isProved(
    obligation: Obligation,
    goal: Term,
    strategy: Strategy = { name: 'easy', keeps: this.#problem.isAbstract ? 'related' : 'none' },
  ): Promise<boolean> {
    const text = this.#queryText(obligation, goal, strategy);
    // With hidden definitions, a query that does not succeed at once usually runs to the limit.
    const limit = this.#problem.isAbstract && strategy.name === 'easy' ? resourceLimitOf(-2) : undefined;
    return (
      (await this.#check({ goal: goalName(this.#options.name, obligation), text }, 0, limit)) === 'unsat'
    );
  }

  /** Every query of a proof must go through here, so that another solver can check it. */
  async #check(
    query: ProvedQuery,
    round: number,
    rlimitMillions = resourceLimitOf(round),
  ): Promise<SolverResult['status']> {
    const { status } = await this.#options.solver.check({
      text: query.text,
      rlimitMillions,
      seed: round,
    });
    if (status === 'unsat') this.queries.push(query);
    return status;
  }

  async attemptHinted(goal: Goal): Promise<boolean> {
    const [, name, round] = /^(.+), round ([1-5])$/.exec(this.#options.hints.get(goal.name) ?? '') ?? [];
    const strategy = strategiesFor(goal.obligation).find((candidate) => candidate.name === name);
    return strategy !== undefined && this.attempt(goal, strategy, Number(round) - 1);
  }

  async attemptAll(goal: Goal, round: number): Promise<boolean> {
    for (const strategy of this.#problem.isAbstract ? abstractStrategies : strategiesFor(goal.obligation))
      if (await this.attempt(goal, strategy, round)) return true;
    return false;
  }

  async attempt(goal: Goal, strategy: Strategy, round: number): Promise<boolean> {
    if (strategy.lemma !== undefined && !(await this.#isUsable(strategy.lemma))) return false;
    const actionLemmas: Lemma[] = [];
    for (const lemma of strategy.constructs ? (goal.obligation.actionLemmas ?? []) : [])
      if (await this.#isUsable(lemma)) actionLemmas.push(lemma);
    const text = this.#queryText({ ...goal.obligation, actionLemmas }, goal.term, strategy);
    if (goal.satisfiableQueries.has(text)) return false;
    const status = await this.#check({ goal: goal.name, text }, round);
    if (status === 'sat') goal.satisfiableQueries.add(text);
    if (status === 'unsat' && (strategy !== this.firstStrategy || round > 0))
      this.hints.set(goal.name, `${strategy.name}, round ${round + 1}`);
    return status === 'unsat';
  }

  async #isUsable({ condition }: Lemma): Promise<boolean> {
    if (condition === undefined) return true;
    const isUsable =
      this.#usableLemmas.get(condition) ??
      ((await this.#isProved(condition, strongerGoal(condition))) ||
        (await this.#isProved(condition, condition.goal, this.firstStrategy)));
    this.#usableLemmas.set(condition, isUsable);
    return isUsable;
  }
}

/** A smaller formula that implies the obligation's goal. */
function strongerGoal({ goal, conditions }: Obligation): Term {
  return conditions
    ? allOf([...new Map(conditions.map(({ stronger }) => [keyOf(stronger), stronger])).values()])
    : goal;
}
