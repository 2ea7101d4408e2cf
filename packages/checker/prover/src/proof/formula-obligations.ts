import type { Formula } from '@synod/compiler';
import { splitBounds } from '@synod/compiler/internal';
import { type Locals, scopeOf } from '../encode/evaluate.js';
import {
  type Conjunct,
  distinctConjuncts,
  isBuiltin,
  isConstantLevel,
  splitConjuncts,
  unfold,
} from './conjuncts.js';
import type { Background } from './constants.js';
import { instantiateLemmas, type ProvedFormula } from './lemmas.js';
import {
  assumptionObligations,
  definednessObligations,
  type Obligation,
  type Problem,
  type Scenario,
  translate,
  validityObligations,
} from './obligation.js';
import { type Path, PathFinder, startPath } from './paths.js';
import { assignSymbolicValues } from './typing.js';

/**
 * The obligations for a formula without temporal operators, which must hold in every state or pair of states. A variable
 * whose type is not given by a premise has an arbitrary value.
 */
export function formulaObligations(
  background: Background,
  name: string,
  theorem: Formula,
  lemmas: readonly ProvedFormula[],
): Problem {
  const start = startPath(name, [], true);
  const context = {
    background,
    lemmas,
    theorem: { name: name.startsWith('line ') ? 'the formula' : name, formula: theorem, span: theorem.span },
  };
  return {
    background,
    obligations: [...assumptionObligations(background, start), ...visit(context, theorem, start, new Map())],
  };
}

interface Context {
  readonly background: Background;
  readonly theorem: Conjunct;
  readonly lemmas: readonly ProvedFormula[];
}

/** The symbolic state or step at the end of a symbolic execution path. Unassigned variables have arbitrary values. */
function scenarioOf({ background, theorem }: Context, path: Path): Scenario {
  const { evaluator, assumptions, formulas } = background;
  const finder = new PathFinder(evaluator);
  const { analysis, variables } = evaluator.theory;
  const { now, next } = analysis.reads(theorem.formula);
  const isAction = next.size > 0;
  const isRead = (name: string): boolean =>
    (name.endsWith("'") ? next : now).has(variables.indexOf(name.replace("'", '')));
  const state = finder.complete(path, false);
  const complete = isAction ? finder.complete(state, true) : state;
  return {
    kind: isAction ? 'step' : 'state',
    path: { ...complete, guards: [], unassigned: complete.unassigned.filter(isRead) },
    assumptions: assumptions.map(({ term }) => term),
    hypotheses: path.guards,
    premises: formulas,
  };
}

/** Turns outer quantifiers and premises into hypotheses, because a premise may give a variable its type or value. */
function visit(context: Context, original: Formula, path: Path, locals: Locals): readonly Obligation[] {
  const { background, theorem } = context;
  const { evaluator } = background;
  const { encoding, theory } = evaluator;
  const formula = unfold(original);
  if (formula.op === 'let') return visit(context, formula.body, path, locals);
  const scope = scopeOf(path.now, path.next, locals);
  const [bound, ...bounds] =
    formula.op === 'forall' && hasPremise(formula) ? splitBounds(formula.bounds) : [];
  if (formula.op === 'forall' && bound && isConstantLevel(theory, bound.set)) {
    const [generators, conditions] = encoding.collect(() =>
      evaluator
        .set(bound.set, scope)
        .generators()
        .map(({ guard, value }) => ({
          guard,
          inner: encoding.withGuard([], guard, () => evaluator.bind(scope, bound, value)).locals,
        })),
    );
    const rest = bounds.length === 0 ? formula.body : { ...formula, bounds };
    return [
      ...definednessObligations(scenarioOf(context, path), { ...theorem, conditions }),
      ...generators.flatMap(({ guard, inner }) =>
        visit(context, rest, { ...path, guards: [...path.guards, guard] }, inner),
      ),
    ];
  }
  if (!isBuiltin(formula, '=>'))
    return conclusionObligations(context, original, scenarioOf(context, path), locals);
  const [premise, conclusion] = formula.arguments;
  const facts = distinctConjuncts([premise], theorem.name);
  const typed = { ...path, now: assignSymbolicValues(evaluator, facts, scope) };
  const finder = new PathFinder(evaluator);
  const paths = facts.reduce<readonly Path[]>(
    (extended, fact) => finder.extend(extended, fact.formula, locals),
    [typed],
  );
  return [
    ...definednessObligations(scenarioOf(context, typed), { ...theorem, conditions: finder.conditions }),
    ...paths.flatMap((inner) => visit(context, conclusion, inner, locals)),
  ];
}

function conclusionObligations(
  { background, theorem, lemmas }: Context,
  conclusion: Formula,
  scenario: Scenario,
  locals: Locals,
): readonly Obligation[] {
  const { now, next } = scenario.path;
  const instances = instantiateLemmas(background, lemmas, scenario, scopeOf(now), scenario.hypotheses);
  const facts = translate(background, splitPrimed(conclusion, theorem.name), scopeOf(now, next, locals));
  return facts.flatMap((part, index) => {
    const fact = { ...part, formula: theorem.formula };
    const earlier = facts.slice(0, index).map(({ term }) => term);
    return [
      ...definednessObligations(scenario, fact, earlier),
      ...validityObligations(scenario, fact, { lemmas: instances }),
    ];
  });
}

function hasPremise(original: Formula): boolean {
  const formula = unfold(original);
  return formula.op === 'forall' || formula.op === 'let'
    ? hasPremise(formula.body)
    : isBuiltin(formula, '=>');
}

/** Splits a formula into conjuncts, and distributes primes over conjunctions. */
function splitPrimed(formula: Formula, name: string): readonly Conjunct[] {
  return splitConjuncts(formula, name).flatMap((conjunct) => {
    const { formula: part } = conjunct;
    if (part.op !== 'prime') return [conjunct];
    return splitConjuncts(part.of, conjunct.name).map((inner) => ({
      ...inner,
      formula: { ...part, of: inner.formula },
    }));
  });
}
