// Strategies for turning a proof obligation into an SMT query. A strategy only drops or instantiates hypotheses, or
// strengthens the goal, so `unsat` is always a proof.
import type { Encoding } from '../encode/encoding.js';
import { toClauses } from '../smt/clauses.js';
import { scriptOf } from '../smt/script.js';
import {
  allOf,
  anyOf,
  apply,
  cartesianProduct,
  conjuncts,
  disjuncts,
  freeIn,
  keyOf,
  newSymbol,
  not,
  substitute,
  type Term,
} from '../smt/term.js';
import { guessWitnesses, hasQuantifierAlternation, type WitnessSource } from '../smt/witnesses.js';
import { constructWitnesses } from './existentials.js';
import { keysOf, type Lemma, type Obligation } from './obligation.js';
import { relatedHypotheses } from './relevance.js';

export interface Strategy {
  /** Stored in `NAME.proof.json`, so it must not change. */
  readonly name: string;
  /**
   * Which hypotheses with `\A … \E` (quantifier alternation) are kept: none, the induction hypothesis, the
   * assumptions, or all. `earlier` keeps the induction hypothesis, the assumptions and the conjuncts already proved for
   * the next state. `related` keeps only the hypotheses about the goal's symbols, with or without alternation.
   */
  readonly keeps: 'none' | 'induction' | 'assumptions' | 'earlier' | 'related' | 'all';
  /** Whether the goal is rewritten with `constructWitnesses`, and the proved action properties are assumed. */
  readonly constructs?: boolean;
  /** Where to look for candidate terms with which to instantiate quantifiers. */
  readonly witnesses?: WitnessSource;
  /** Whether the query is converted to clausal form. */
  readonly usesClauses?: boolean;
  readonly lemma?: Lemma;
}

// The names are stored in NAME.proof.json. `flat` drops all hypotheses with quantifier alternation, and `own` also keeps the goal's
// own induction hypothesis.
export const quickStrategy: Strategy = { name: 'flat', keeps: 'none', witnesses: 'goal' };
const plainStrategy: Strategy = { name: 'all', keeps: 'all' };

/** The strategies for an obligation, the most promising first. */
export function strategiesFor({ lemmas = [], earlier = [] }: Obligation): readonly Strategy[] {
  const withEarlier: Strategy = { name: 'earlier', keeps: 'earlier', witnesses: 'goal', usesClauses: true };
  return [
    quickStrategy,
    ...lemmas.map(
      (lemma): Strategy => ({ name: `lemma ${lemma.name}`, keeps: 'none', witnesses: 'goal', lemma }),
    ),
    { name: 'own', keeps: 'induction', witnesses: 'goal and hypotheses' },
    { name: 'step witnesses', keeps: 'all', witnesses: 'step and hypotheses' },
    ...(earlier.length > 0 ? [withEarlier] : []),
    { name: 'all clauses', keeps: 'all', usesClauses: true },
    { name: 'assumptions', keeps: 'assumptions', witnesses: 'goal' },
    { name: 'goal witnesses clauses', keeps: 'all', witnesses: 'goal', usesClauses: true },
    { name: 'goal witnesses', keeps: 'all', witnesses: 'goal' },
    plainStrategy,
    ...constructiveStrategies,
  ];
}

export const relatedStrategy: Strategy = {
  name: 'related witnesses',
  keeps: 'related',
  constructs: true,
  witnesses: 'goal',
};

const constructiveStrategies: readonly Strategy[] = [
  relatedStrategy,
  { name: 'related', keeps: 'related', constructs: true },
  { name: 'related clauses', keeps: 'related', constructs: true, usesClauses: true },
  { name: 'constructed', keeps: 'all', constructs: true },
];

/** The strategies for a problem with hidden definitions. They are few, because a failure is followed by a full attempt. */
export const abstractStrategies: readonly Strategy[] = [...constructiveStrategies, quickStrategy];

const withoutAlternation = (terms: readonly Term[]): readonly Term[] =>
  terms.flatMap(conjuncts).filter((term) => !hasQuantifierAlternation(term));

const filterHypotheses = (terms: readonly Term[], isKept: boolean): readonly Term[] =>
  isKept ? terms : withoutAlternation(terms);

function selectHypotheses(
  obligation: Obligation,
  strategy: Strategy,
): readonly [hypotheses: readonly Term[], guards: readonly Term[]] {
  const { scenario, extraHypotheses = [], inductionHypothesis, earlier = [], actionLemmas = [] } = obligation;
  const { keeps, lemma, constructs } = strategy;
  const keepsInductionHypothesis = keeps === 'induction' || keeps === 'earlier';
  const hypotheses = [
    ...filterHypotheses(scenario.assumptions, keeps !== 'none' && keeps !== 'induction'),
    ...[...scenario.hypotheses, ...extraHypotheses].flatMap((term) =>
      filterHypotheses([term], keeps === 'all' || (keepsInductionHypothesis && term === inductionHypothesis)),
    ),
    ...(keeps === 'earlier' ? earlier : []),
    ...(lemma ? [lemma.term] : []),
    ...(constructs ? actionLemmas.map(({ term }) => term) : []),
  ];
  const dropsGuards = keeps === 'earlier' || (lemma !== undefined && inductionHypothesis === undefined);
  const guards = filterHypotheses(scenario.path.guards, !dropsGuards);
  return [hypotheses, guards];
}

/** The SMT-LIB text of a query that is unsatisfiable only if the goal follows. */
export function queryText(
  encoding: Encoding,
  obligation: Obligation,
  original: Term,
  strategy: Strategy,
): string {
  const goal = strategy.constructs ? constructWitnesses(original) : original;
  const [hypotheses, guards] =
    strategy.keeps === 'related'
      ? [relatedHypotheses(encoding, obligation, goal), []]
      : selectHypotheses(obligation, strategy);
  const axioms = encoding.axiomsFor([...hypotheses, ...guards, goal]);
  const facts = strategy.constructs
    ? applyModusPonens(axioms, hypotheses, obligation.definedness ?? [])
    : [...axioms, ...hypotheses];
  const ground = freeVariableGrounder([...hypotheses, ...guards, goal]);
  // Witnesses are sought in the guards. The related hypotheses are few enough to be searched too.
  const isRelated = strategy.keeps === 'related';
  const query = {
    hypotheses: (isRelated ? [] : facts).map(ground),
    guards: (isRelated ? facts : guards).map(ground),
    negatedGoal: ground(not(goal)),
  };
  const terms = strategy.witnesses
    ? guessWitnesses(query, strategy.witnesses)
    : [...query.hypotheses, ...query.guards, query.negatedGoal];
  return scriptOf(strategy.usesClauses ? toClauses(terms) : terms).text();
}

/**
 * The axioms without the premises that are known, and the hypotheses that did not serve as such a premise. The solver
 * does not recognise a premise with quantifiers, such as that of a CHOOSE, and would try to prove it again.
 */
function applyModusPonens(
  axioms: readonly Term[],
  hypotheses: readonly Term[],
  definedness: readonly Term[],
): readonly Term[] {
  const known = keysOf([...hypotheses, ...definedness]);
  const premises = keysOf(
    axioms
      .flatMap(disjuncts)
      .map(not)
      .filter((premise) => known.has(keyOf(premise))),
  );
  return [
    ...axioms.map((axiom) => anyOf(disjuncts(axiom).filter((part) => !premises.has(keyOf(not(part)))))),
    ...hypotheses.filter((hypothesis) => !premises.has(keyOf(hypothesis))),
  ];
}

/** Returns a function that replaces the free variables of `terms` with constants. */
function freeVariableGrounder(terms: readonly Term[]): (term: Term) => Term {
  const variables = [...new Set(terms.flatMap(freeIn))];
  const constants = new Map(
    variables.map((variable) => [variable, apply(newSymbol(variable.name, [], variable.sort))]),
  );
  return (term) => substitute(term, constants);
}

const maxSubgoals = 8;

const hasAlternationWhenNegated = (term: Term): boolean => hasQuantifierAlternation(not(term));

const distribute = (term: Term): readonly Term[] => {
  const choices = disjuncts(term).map(conjuncts);
  return choices.reduce((count, { length }) => count * length, 1) > maxSubgoals
    ? [term]
    : cartesianProduct(choices).map(anyOf);
};

/** Splits a goal into parts that are easier to prove. `(A /\ B) \/ C` becomes `A \/ C` and `B \/ C`. */
export function splitGoal(goal: Term): readonly Term[] {
  const parts = conjuncts(goal);
  return [
    allOf(parts.filter((part) => !hasAlternationWhenNegated(part))),
    ...parts.filter(hasAlternationWhenNegated).flatMap(distribute),
  ].filter((part) => part !== true);
}
