import type { Formula } from '@synod/compiler';
import type { Condition } from '../encode/encoding.js';
import type { Scope } from '../encode/evaluate.js';
import { allOf, conjuncts, keyOf, type Term } from '../smt/term.js';
import type { Conjunct } from './conjuncts.js';
import type { Background, Fact } from './constants.js';
import type { Path } from './paths.js';

/** A symbolic state or step, with its assumptions and hypotheses. */
export interface Scenario {
  /** `state` is an arbitrary state that satisfies the hypotheses, and `step` is a step from such a state. */
  readonly kind: 'constants' | 'initial' | 'state' | 'step';
  /** The symbolic execution path: its path condition (`guards`), and the current and next states. */
  readonly path: Path;
  readonly assumptions: readonly Term[];
  readonly hypotheses: readonly Term[];
  /** The formulas that the hypotheses and guards were translated from. A counterexample must satisfy them. */
  readonly premises: readonly Formula[];
}

/** A first-order formula to prove. */
export interface Obligation {
  /**
   * `holds`: `subject` is true. `defined`: `subject` is well defined. `shape`: a variable without a type invariant
   * keeps its inferred type.
   */
  readonly kind: 'holds' | 'defined' | 'shape';
  readonly scenario: Scenario;
  /** The conjunct to prove. In a counterexample, it is FALSE or cannot be evaluated. */
  readonly subject: Conjunct;
  readonly goal: Term;
  /** For `defined`, the well-definedness conditions that make up the goal. */
  readonly conditions?: readonly Condition[];
  /** The subject's well-definedness conditions, which have their own obligation. Only some proof strategies assume them. */
  readonly definedness?: readonly Term[];
  /** Further hypotheses. */
  readonly extraHypotheses?: readonly Term[];
  /** For a step, the hypothesis that is to be preserved. */
  readonly inductionHypothesis?: Term | undefined;
  /** Conjuncts that were already proved for the next state. Only some proof strategies assume them. */
  readonly earlier?: readonly Term[];
  /** Instances of earlier theorems. Only some proof strategies assume them. */
  readonly lemmas?: readonly Lemma[];
  /** Instances of proved action properties. Only some proof strategies assume them. */
  readonly actionLemmas?: readonly Lemma[];
}

/** An instance of a proved formula. It can be used once `condition`, its well-definedness obligation, is proved. */
export interface Lemma {
  readonly name: string;
  readonly term: Term;
  readonly condition: Obligation | undefined;
}

/** The obligations of one proof. */
export interface Problem {
  readonly background: Background;
  readonly obligations: readonly Obligation[];
  /** Whether definitions are hidden. A model of the symbols need not be a state then, so no counterexample is sought. */
  readonly isAbstract?: boolean;
  /** Holds if there is an initial state. Undefined if the claim has no initial predicate. */
  readonly hasInitialState?: Term;
}

/** Translates conjuncts to facts: SMT terms with their well-definedness conditions. */
export function translate(
  { evaluator }: Background,
  parts: readonly Conjunct[],
  scope: Scope,
): readonly Fact[] {
  return parts.map((conjunct) => {
    const [term, conditions] = evaluator.encoding.collect(() => evaluator.predicate(conjunct.formula, scope));
    return { ...conjunct, term, conditions };
  });
}

export const keysOf = (terms: readonly Term[]): ReadonlySet<string> =>
  new Set(terms.flatMap(conjuncts).map(keyOf));

const knownKeys = new WeakMap<Scenario, ReadonlySet<string>>();

/** The conjuncts of a term that are not syntactically among a scenario's assumptions, hypotheses or guards. */
export function newConjuncts(scenario: Scenario, term: Term): readonly Term[] {
  const known =
    knownKeys.get(scenario) ??
    keysOf([...scenario.assumptions, ...scenario.hypotheses, ...scenario.path.guards]);
  knownKeys.set(scenario, known);
  return conjuncts(term).filter((part) => part !== true && !known.has(keyOf(part)));
}

/** The obligation that a fact holds, unless it trivially does. */
export function validityObligations(
  scenario: Scenario,
  fact: Fact,
  overrides: Partial<Obligation> = {},
): readonly Obligation[] {
  const goal = allOf(newConjuncts(scenario, fact.term));
  const definedness = fact.conditions.map(({ term }) => term);
  return goal === true ? [] : [{ kind: 'holds', scenario, subject: fact, goal, definedness, ...overrides }];
}

/** The obligation that a fact is well defined. @param known the keys of conditions that are known to hold */
export function definednessObligations(
  scenario: Scenario,
  fact: Conjunct & Pick<Fact, 'conditions'>,
  extraHypotheses: readonly Term[] = [],
  known: ReadonlySet<string> = new Set(),
): readonly Obligation[] {
  const byKey = new Map(fact.conditions.map((condition) => [keyOf(condition.term), condition]));
  const conditions = [...byKey].flatMap(([key, condition]) =>
    known.has(key) || known.has(keyOf(condition.bare)) ? [] : [condition],
  );
  if (conditions.length === 0) return [];
  return [
    {
      kind: 'defined',
      scenario,
      subject: fact,
      goal: allOf(conditions.map(({ term }) => term)),
      conditions,
      extraHypotheses,
    },
  ];
}

/** Each assumption must be well defined, given the ones before it. */
export function assumptionObligations({ assumptions }: Background, path: Path): readonly Obligation[] {
  return assumptions.flatMap((fact, index) => {
    const earlier = assumptions.slice(0, index);
    const premises = earlier.map(({ formula }) => formula);
    return definednessObligations(
      { kind: 'constants', path, assumptions: earlier.map(({ term }) => term), hypotheses: [], premises },
      fact,
    );
  });
}
