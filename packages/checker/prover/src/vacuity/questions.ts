// Encodes what the solver is asked about one specification and its proved properties.

import type { Formula } from '@synod/compiler';
import { builtin } from '@synod/compiler/internal';
import { type State, scopeOf } from '../encode/evaluate.js';
import { actionOf } from '../proof/action-lemmas.js';
import type { System } from '../proof/claim.js';
import { type Conjunct, distinctConjuncts, isBuiltin, isConstantLevel } from '../proof/conjuncts.js';
import type { Background } from '../proof/constants.js';
import { type Path, PathFinder } from '../proof/paths.js';
import { encodeSystem } from '../proof/transition-system.js';
import { assignSymbolicValues } from '../proof/typing.js';
import type { Invariant, SafetyClaim } from '../session.js';
import { allOf, anyOf, conjuncts, type Term } from '../smt/term.js';
import { hasQuantifierAlternation } from '../smt/witnesses.js';
import { typeInvariantName } from '../tactics.js';
import { ifTranslatable } from './conditions.js';
import { actionProbes, type Probe, premiseProbes } from './probes.js';

export interface Questions {
  readonly background: Background;
  /** The types of the constants and variables. Other ASSUMEs, such as `MaxCrashes = 0`, may switch things off on purpose. */
  readonly types: readonly Term[];
  /** The types, and those proved invariants that are cheap to assume. */
  readonly invariant: readonly Term[];
  /** Some step changes an initial state. */
  readonly firstStep: Term;
  readonly actions: readonly Probe[];
  /** One list for each property. */
  readonly premises: readonly (readonly Probe[])[];
}

export function questionsOf(
  background: Background,
  system: System,
  invariants: readonly Invariant[],
  claims: readonly SafetyClaim[],
): Questions {
  const { evaluator, assumptions } = background;
  const proved = invariants.map(({ formulas }) => distinctConjuncts(formulas, ''));
  const typeFacts = typeInvariant(background, proved);
  const others = [...new Set(proved.flat())].filter((fact) => !typeFacts.includes(fact));
  // The invariant `errors = {}` must not become the type of its variable.
  const typing = [...typeFacts, ...others.filter(({ formula }) => !isBuiltin(formula, '='))];
  const { now, init, shapeHypotheses } = encodeSystem(background, system, typing);
  // The guards of an abstract specification are conclusions, so a refinement has no premises.
  const steps = claims.flatMap(({ safety, refinedInstances }) =>
    refinedInstances.length + safety.initial.length > 0 ? [] : safety.steps,
  );
  const next = steps.length > 0 ? assignSymbolicValues(evaluator, typeFacts, scopeOf([])) : [];
  const termsIn = (state: State, facts: readonly Conjunct[]): readonly Term[] =>
    facts.flatMap(({ formula }) =>
      conjuncts(ifTranslatable(() => evaluator.predicate(formula, scopeOf(state))) ?? true),
    );
  const types = [
    ...assumptions.filter(({ formula }) => isMembership(background, formula)).map(({ term }) => term),
    ...shapeHypotheses,
    ...termsIn(now, typeFacts),
    ...termsIn(next, typeFacts),
  ];
  const properties = [
    ...claims.flatMap(({ safety }) => safety.always),
    ...steps.map((step) => actionOf(evaluator.theory, step)),
  ];
  return {
    background,
    types,
    invariant: [...types, ...termsIn(now, others).filter((term) => !hasQuantifierAlternation(term))],
    firstStep: ifTranslatable(() => firstStep(background, system.next, init.paths)) ?? true,
    actions: actionProbes(evaluator, system.next, scopeOf(now)),
    premises: properties.map((property) => premiseProbes(evaluator, property, scopeOf(now, next))),
  };
}

function isMembership(background: Background, formula: Formula): boolean {
  if (formula.op === 'forall') return isMembership(background, formula.body);
  if (formula.op !== 'builtin' || !['\\in', '\\notin', '\\subseteq'].includes(formula.name)) return false;
  return isConstantLevel(background.evaluator.theory, formula.arguments[1] as Formula);
}

/** A membership that is proved on its own, such as `pc \in {"idle", "busy"}`, is a type only if its name says so. */
function typeInvariant(
  background: Background,
  invariants: readonly (readonly Conjunct[])[],
): readonly Conjunct[] {
  const isType = ({ formula }: Conjunct): boolean => isMembership(background, formula);
  const named = invariants.flat().filter(({ name }) => typeInvariantName.test(name.replace(/\..*/, '')));
  const candidates = named.length > 0 ? named : invariants.filter((facts) => !facts.every(isType)).flat();
  return [...new Set(candidates)].filter(isType);
}

function firstStep({ evaluator }: Background, next: Formula, initial: readonly Path[]): Term {
  const { span } = next;
  const elements = evaluator.theory.variables.map((_, index): Formula => ({ op: 'variable', index, span }));
  const changes = builtin('~', [{ op: 'unchanged', of: { op: 'tuple', elements, span }, span }], span);
  const paths = new PathFinder(evaluator).extend(initial, { op: 'and', items: [next, changes], span });
  return anyOf(paths.map(({ guards }) => allOf(guards)));
}
