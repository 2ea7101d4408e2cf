// Encodes what the solver is asked about one specification and its proved properties.

import type { Formula } from '@synod/compiler';
import { builtin } from '@synod/compiler/internal';
import { Evaluator, type Scope, type State, scopeOf } from '../encode/evaluate.js';
import { shapesOf } from '../encode/shape.js';
import { symbolic } from '../encode/symbolic.js';
import { mapFields, type Shape, type Value } from '../encode/value.js';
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
  /** The same, if every constant and constant definition could have any value. */
  readonly opaqueActions: readonly Probe[];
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
    opaqueActions: actionProbes(opaqueEvaluator(background), system.next, scopeOf(now)),
  };
}

/** Keeps only the type of each named constant value, because `F == 0` is a switch just as `ASSUME F = 0` is. */
function opaqueEvaluator({ evaluator, constants }: Background): Evaluator {
  const { encoding, theory } = evaluator;
  const nameOf = (formula: Formula): string | undefined => {
    // A literal that WITH substitutes is inlined, under the name that it replaces.
    if (formula.op === 'constant') return /^[a-z_]\w*$/i.exec(formula.span.text)?.[0];
    if (formula.op !== 'call' || !isConstantLevel(theory, formula)) return undefined;
    const isPredicate = formula.arguments.length > 0 && theory.analysis.isBoolean(formula);
    return isPredicate ? undefined : `#${formula.definition.id}`;
  };
  const unknown = (): never => encoding.unsupported('an unknown value');
  // A shape can give a value away: it knows strings, domains, and whether a set is empty.
  const typeOf = (shape: Shape): Shape => {
    if (shape.kind === 'scalar') return { kind: 'scalar', sort: shape.sort };
    if (shape.kind === 'record') return { ...shape, fields: mapFields(shape.fields, typeOf) };
    if (shape.kind !== 'set' || shape.elements.length === 0) return unknown();
    return { kind: 'set', elements: shape.elements.map(typeOf) };
  };
  class Opaque extends Evaluator {
    override expand(formula: Formula, scope: Scope): ReturnType<Evaluator['expand']> {
      return nameOf(formula) === undefined ? super.expand(formula, scope) : undefined;
    }
    override value(formula: Formula, scope: Scope): Value {
      const name = nameOf(formula);
      if (name === undefined) return super.value(formula, scope);
      // One symbol cannot stand for calls with different arguments or bound names.
      if (formula.op === 'call' && (formula.definition.inner || formula.arguments.length > 0))
        return unknown();
      const shapes = shapesOf(encoding, evaluator.value(formula, scope));
      return symbolic(encoding, shapes.map(typeOf), `opaque ${name}`);
    }
  }
  return new Opaque(encoding, theory, (position) => constants[position] as Value);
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
