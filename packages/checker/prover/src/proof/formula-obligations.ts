import type { Formula } from '@synod/compiler';
import { splitBounds } from '@synod/compiler/internal';
import { type Locals, scopeOf } from '../encode/evaluate.js';
import type { Term } from '../smt/term.js';
import { type Conjunct, distinctConjuncts, isBuiltin, splitConjuncts, unfold } from './conjuncts.js';
import type { Background } from './constants.js';
import { type ProvedFormula, prepareLemmas } from './lemmas.js';
import {
  assumptionObligations,
  defined,
  holds,
  type Obligation,
  type Problem,
  type Scenario,
  translate,
} from './obligation.js';
import { type Path, PathFinder, startPath } from './paths.js';
import { typeVariables } from './typing.js';

/**
 * The obligations for a formula without temporal operators, which must hold in every state or pair of states. A variable
 * that no premise types is an arbitrary value.
 */
export function formulaObligations(
  background: Background,
  name: string,
  theorem: Formula,
  lemmas: readonly ProvedFormula[],
): Problem {
  const { evaluator } = background;
  const { encoding, theory } = evaluator;
  const assumptions = background.assumptions.map(({ term }) => term);
  const start = startPath(name, [], true);
  const whole: Conjunct = { name, formula: theorem, span: theorem.span };
  const scenarioOf = (path: Path, hypotheses: readonly Term[]): Scenario => ({
    kind: isAction(theorem) ? 'step' : 'state',
    path,
    assumptions,
    hypotheses,
    premises: background.formulas,
  });
  const isAction = (formula: Formula): boolean => theory.facts.reads(formula).next.size > 0;

  /** Moves quantifiers and premises to the left, as long as a premise may assign a variable. */
  const visit = (written: Formula, path: Path, locals: Locals): readonly Obligation[] => {
    const formula = unfold(written);
    if (formula.op === 'let') return visit(formula.body, path, locals);
    const [bound, ...bounds] =
      formula.op === 'forall' && hasPremise(formula) ? splitBounds(formula.bounds) : [];
    if (formula.op === 'forall' && bound && readsOnlyConstants(bound.set)) {
      const scope = scopeOf(path.now, path.next, locals);
      const [generators, conditions] = encoding.collect(() =>
        evaluator
          .set(bound.set, scope)
          .generators()
          .map(({ guard, value }) => ({
            guard,
            inner: encoding.under([], guard, () => evaluator.bind(scope, bound, value)).locals,
          })),
      );
      const rest = bounds.length === 0 ? formula.body : { ...formula, bounds };
      return [
        ...defined(scenarioOf(path, []), { ...whole, conditions }),
        ...generators.flatMap(({ guard, inner }) =>
          visit(rest, { ...path, guards: [...path.guards, guard] }, inner),
        ),
      ];
    }
    if (!isBuiltin(formula, '=>')) return conclude(written, path, locals);
    const [premise, conclusion] = formula.arguments;
    const facts = distinctConjuncts([premise], name);
    const typed = { ...path, now: typeVariables(evaluator, facts, scopeOf(path.now, path.next, locals)) };
    const finder = new PathFinder(evaluator);
    const paths = facts.reduce<readonly Path[]>(
      (found, fact) => finder.extend(found, fact.formula, locals),
      [typed],
    );
    const { conditions } = finder;
    return [
      ...defined(scenarioOf(finder.complete(finder.complete(typed, false), true), []), {
        ...whole,
        conditions,
      }),
      ...paths.flatMap((inner) => visit(conclusion, inner, locals)),
    ];
  };

  const readsOnlyConstants = (formula: Formula): boolean =>
    !isAction(formula) &&
    [...theory.facts.reads(formula).now].every((index) => index >= theory.variables.length);

  const conclude = (conclusion: Formula, open: Path, locals: Locals): readonly Obligation[] => {
    const finder = new PathFinder(evaluator);
    const complete = isAction(theorem)
      ? finder.complete(finder.complete(open, false), true)
      : finder.complete(open, false);
    const scenario = scenarioOf({ ...complete, guards: [] }, complete.guards);
    const instances = prepareLemmas(background, lemmas, scenario)(complete.now, complete.guards);
    const facts = translate(
      background,
      splitPrimed(conclusion, name),
      scopeOf(complete.now, complete.next, locals),
    );
    return facts.flatMap((part, index) => {
      const fact = { ...part, formula: theorem };
      const earlier = facts.slice(0, index).map(({ term }) => term);
      return [...defined(scenario, fact, earlier), ...holds(scenario, fact, { lemmas: instances })];
    });
  };

  return {
    background,
    obligations: [...assumptionObligations(background, start), ...visit(theorem, start, new Map())],
  };
}

function hasPremise(written: Formula): boolean {
  const formula = unfold(written);
  return formula.op === 'forall' || formula.op === 'let'
    ? hasPremise(formula.body)
    : isBuiltin(formula, '=>');
}

/** The conjuncts of a formula, also under a prime. */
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
