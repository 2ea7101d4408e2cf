import type { Formula } from '@synod/compiler';
import { type State, scopeOf } from '../encode/evaluate.js';
import { fitsShapes } from '../encode/fits-shapes.js';
import type { Hidden } from '../encode/hide.js';
import type { Value } from '../encode/value.js';
import { allOf, anyOf, keyOf, not, type Term } from '../smt/term.js';
import { hasQuantifierAlternation } from '../smt/witnesses.js';
import { actionOf } from './action-lemmas.js';
import type { System } from './claim.js';
import { actionName, type Conjunct, distinctConjuncts, primed } from './conjuncts.js';
import type { Background, Fact } from './constants.js';
import { instantiateLemmas, type ProvedFormula } from './lemmas.js';
import {
  assumptionObligations,
  definednessObligations,
  type Lemma,
  newConjuncts,
  type Obligation,
  type Problem,
  type Scenario,
  translate,
  validityObligations,
} from './obligation.js';
import { type Path, startPath } from './paths.js';
import { encodeSystem, type TransitionSystem } from './transition-system.js';
import { isTypeFact } from './typing.js';

/** What to prove about a system. */
export interface SafetyGoals {
  /** Invariants that have already been proved. */
  readonly provedInvariants: readonly Formula[];
  readonly lemmas: readonly ProvedFormula[];
  /** Actions that have been proved for every step that changes the state. */
  readonly actionLemmas: readonly ProvedFormula[];
  /** Operators whose definitions are hidden, except in the initial states. */
  readonly hidden: Hidden;
  /** Invariants to prove by mutual induction. */
  readonly inductive?: readonly Formula[];
  /** Invariants to derive from the others, without induction. */
  readonly implied?: readonly Formula[];
  /** Predicates that every initial state must satisfy. */
  readonly initial?: readonly Formula[];
  /** Action properties that every step must satisfy. */
  readonly steps?: readonly Formula[];
}

interface Context {
  readonly background: Background;
  readonly system: System;
  readonly goals: SafetyGoals;
  readonly encoded: TransitionSystem;
  /** The already proved conjuncts, followed by those that are proved by induction. */
  readonly invariant: readonly Conjunct[];
  readonly provedCount: number;
  /** The invariant in the state before a step. */
  readonly before: readonly Fact[];
  /** The keys of the invariant's well-definedness conditions, which `hypothesisObligations` covers. */
  readonly knownConditions: ReadonlySet<string>;
  /** An arbitrary state that satisfies the invariant. */
  readonly state: Scenario;
  /** The lemmas, instantiated in `state`. */
  readonly lemmas: readonly Lemma[];
}

const asConjunct = (name: string, formula: Formula): Conjunct => ({ name, formula, span: formula.span });

const conditionsOf = (facts: readonly Fact[]): readonly Term[] =>
  facts.flatMap(({ conditions }) => conditions.map(({ term }) => term));

const conditionKeys = (facts: readonly Fact[]): readonly string[] => conditionsOf(facts).map(keyOf);

export function safetyObligations(background: Background, system: System, goals: SafetyGoals): Problem {
  const { theory } = background.evaluator;
  const provedCount = distinctConjuncts(goals.provedInvariants, 'the invariant').length;
  const original = distinctConjuncts(
    [...goals.provedInvariants, ...(goals.inductive ?? [])],
    'the invariant',
  );
  const invariant = [original.slice(0, provedCount), original.slice(provedCount)].flatMap((parts) =>
    parts.toSorted((a, b) => Number(isTypeFact(theory, b)) - Number(isTypeFact(theory, a))),
  );
  background.evaluator.hidden = goals.hidden;
  const encoded = encodeSystem(background, system, invariant);
  const { now, init, next } = encoded;
  const before = translate(background, invariant, scopeOf(now));
  const assumptions = background.assumptions.map(({ term }) => term);
  const state: Scenario = {
    kind: 'state',
    path: startPath('Next', now, true),
    assumptions,
    hypotheses: [...encoded.shapeHypotheses, ...before.map(({ term }) => term)].filter(
      (term) => term !== true,
    ),
    premises: [...background.formulas, ...invariant.map(({ formula }) => formula)],
  };
  const context: Context = {
    background,
    system,
    goals,
    encoded,
    invariant,
    before,
    state,
    provedCount,
    knownConditions: new Set(conditionKeys(before)),
    lemmas: instantiateLemmas(background, goals.lemmas, state, scopeOf(now), state.hypotheses),
  };
  const constants: Scenario = {
    kind: 'constants',
    path: startPath('Init', [], true),
    assumptions,
    hypotheses: [],
    premises: background.formulas,
  };
  const initFormula: Formula = {
    op: 'and',
    items: system.init,
    span: system.init[0]?.span ?? system.next.span,
  };
  const usesSteps = goals.inductive !== undefined || goals.steps !== undefined || encoded.inferred.size > 0;
  const obligations = [
    ...assumptionObligations(background, constants.path),
    ...definednessObligations(constants, { ...asConjunct('Init', initFormula), conditions: init.conditions }),
    ...init.paths.flatMap((path) => initialObligations(context, path)),
    ...hypothesisObligations(context),
    ...impliedObligations(context),
    ...(usesSteps
      ? definednessObligations(
          state,
          { ...asConjunct('Next', system.next), conditions: next.conditions },
          [],
          context.knownConditions,
        )
      : []),
    ...(usesSteps ? next.paths : []).flatMap((path) => stepObligations(context, path)),
    ...stutteringObligations(context),
  ];
  const hasInitialState = anyOf(init.paths.map(({ guards }) => allOf(guards)));
  return { background, obligations, hasInitialState, isAbstract: goals.hidden.size > 0 };
}

/** Each variable that has no type in the invariant must have its inferred type (shape) in `state`. */
function shapeObligations(
  { background, system, encoded, knownConditions }: Context,
  scenario: Scenario,
  state: State,
): readonly Obligation[] {
  const { encoding, theory } = background.evaluator;
  const { span } = system.next;
  const isStep = scenario.kind === 'step';
  const formula: Formula = isStep ? system.next : { op: 'and', items: system.init, span };
  return [...encoded.inferred].flatMap(([index, shapes]) => {
    // An unchanged variable has its type by the induction hypothesis.
    if (isStep && state[index] === encoded.now[index]) return [];
    const [term, conditions] = encoding.collect(() => fitsShapes(encoding, state[index] as Value, shapes));
    const fact = { name: `the inferred type of ${theory.variables[index]}`, formula, span, term, conditions };
    return [
      ...definednessObligations(scenario, fact, [], isStep ? knownConditions : undefined),
      ...validityObligations(scenario, fact, { kind: 'shape' }),
    ];
  });
}

function initialObligations(context: Context, path: Path): readonly Obligation[] {
  const { background, system, goals, invariant, provedCount, state } = context;
  const premises = [...background.formulas, ...system.init];
  const scenario: Scenario = {
    kind: 'initial',
    path,
    assumptions: state.assumptions,
    hypotheses: [],
    premises,
  };
  const parts = [...invariant.slice(provedCount), ...distinctConjuncts(goals.initial ?? [], 'Init')];
  // No lemma describes the initial states, so nothing is hidden in them.
  background.evaluator.hidden = new Map();
  const facts = translate(background, parts, scopeOf(path.now));
  background.evaluator.hidden = goals.hidden;
  return [
    ...shapeObligations(context, scenario, path.now),
    ...facts.flatMap((fact, index) => [
      ...definednessObligations(
        scenario,
        fact,
        facts.slice(0, index).map(({ term }) => term),
      ),
      ...validityObligations(scenario, fact),
    ]),
  ];
}

/**
 * Each conjunct of the invariant must be well defined in every state that satisfies the preceding conjuncts.
 * Checking only the next state is not enough, because every operation on an untyped value counts as defined in it.
 */
function hypothesisObligations({ background, encoded, before, state }: Context): readonly Obligation[] {
  const { theory } = background.evaluator;
  const types = before.filter((fact) => isTypeFact(theory, fact));
  const scenarioAssuming = (facts: readonly Fact[]): Scenario => ({
    ...state,
    hypotheses: [...encoded.shapeHypotheses, ...facts.map(({ term }) => term)],
    premises: [...background.formulas, ...facts.map(({ formula }) => formula)],
  });
  const [untyped, typed] = [scenarioAssuming([]), scenarioAssuming(types)];
  return before.flatMap((fact, index) =>
    types.includes(fact)
      ? definednessObligations(untyped, fact)
      : definednessObligations(
          typed,
          fact,
          before.slice(0, index).map(({ term }) => term),
        ),
  );
}

function impliedObligations({
  background,
  goals,
  state,
  knownConditions,
  lemmas,
}: Context): readonly Obligation[] {
  if (goals.implied === undefined) return [];
  const facts = translate(
    background,
    distinctConjuncts(goals.implied, 'the invariant'),
    scopeOf(state.path.now),
  );
  return facts.flatMap((fact, index) => [
    ...definednessObligations(
      state,
      fact,
      facts.slice(0, index).map(({ term }) => term),
      knownConditions,
    ),
    ...validityObligations(state, fact, { lemmas }),
  ]);
}

function stepObligations(context: Context, path: Path): readonly Obligation[] {
  const { background, system, goals, invariant, provedCount, before, knownConditions, state } = context;
  const scenario: Scenario = { ...state, kind: 'step', path, premises: [...state.premises, system.next] };
  const after = translate(background, invariant, scopeOf(path.next)).map((fact) => ({
    ...fact,
    formula: primed(fact.formula),
  }));
  const changed = after.map(({ term }) => newConjuncts(scenario, term));
  const step = scopeOf(path.now, path.next);
  // Lemmas may rely only on the conjuncts that are already proved, whose conditions have obligations in `induction`.
  const known = new Set([...knownConditions, ...conditionKeys(after.slice(0, provedCount))]);
  const proved = changed.slice(0, provedCount).flat();
  const actionLemmas = instantiateLemmas(background, goals.actionLemmas, scenario, step, proved, known);
  const induction = after.flatMap((fact, index) => {
    // The preceding conjuncts may be assumed in the next state: each is already proved or has its own obligation.
    const earlier = changed.slice(0, index).flat();
    if (index < provedCount) return definednessObligations(scenario, fact, earlier, knownConditions);
    const extraFacts = {
      inductionHypothesis: before[index]?.term,
      earlier: earlier.filter((term) => hasQuantifierAlternation(not(term))),
      lemmas: context.lemmas,
      actionLemmas,
    };
    return [
      ...definednessObligations(scenario, fact, earlier, knownConditions),
      ...validityObligations(scenario, fact, extraFacts),
    ];
  });
  // `UNCHANGED vars` would bring back the variables that the hidden operators stand for.
  const { theory, hidden } = background.evaluator;
  const actions = stepGoals(goals).map((goal) =>
    hidden.size > 0 ? { ...goal, formula: actionOf(theory, goal.formula) } : goal,
  );
  const steps = translate(background, actions, step);
  const lemmas =
    steps.length === 0
      ? []
      : instantiateLemmas(
          background,
          goals.lemmas,
          scenario,
          scopeOf(path.next),
          after.map(({ term }) => term),
        );
  const refinement = steps.flatMap((fact) => [
    ...definednessObligations(scenario, fact, changed.flat(), known),
    ...validityObligations(scenario, fact, {
      lemmas,
      actionLemmas,
      earlier: changed.flat(),
      definedness: conditionsOf([...before, ...after, fact]),
    }),
  ]);
  return [...shapeObligations(context, scenario, path.next), ...induction, ...refinement];
}

function stepGoals({ steps = [] }: SafetyGoals): readonly Conjunct[] {
  return steps.map((formula) => ({
    name: actionName(formula),
    formula,
    span: formula.span,
  }));
}

/** Each action property must also allow the system's stuttering steps. */
function stutteringObligations({
  background,
  goals,
  state,
  knownConditions,
}: Context): readonly Obligation[] {
  const { now } = state.path;
  const scenario: Scenario = {
    ...state,
    kind: 'step',
    path: { ...state.path, label: 'stuttering', next: now },
  };
  // `[A]_v` is reordered to `UNCHANGED v \/ A`, so that `A` usually need not be evaluated.
  const reversed = stepGoals(goals).map((goal) =>
    goal.formula.op === 'or'
      ? { ...goal, formula: { ...goal.formula, items: goal.formula.items.toReversed() } }
      : goal,
  );
  return translate(background, reversed, scopeOf(now, now)).flatMap((fact) => [
    ...definednessObligations(scenario, fact, [], knownConditions),
    ...validityObligations(scenario, fact),
  ]);
}
