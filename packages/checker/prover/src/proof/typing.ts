import type { Formula } from '@synod/compiler';
import { UnsupportedError } from '../encode/encoding.js';
import { type Evaluator, type Scope, UnassignedError } from '../encode/evaluate.js';
import { ifClosed, joinShapes, shapesOf } from '../encode/shape.js';
import { symbolic } from '../encode/symbolic.js';
import type { Shape, Value } from '../encode/value.js';
import { type Conjunct, isBuiltin, unfold } from './conjuncts.js';

const isEquation = ({ formula }: Conjunct): number => Number(isBuiltin(formula, '='));

/**
 * The shapes that facts give to a variable or a constant: `x \in S`, `x \subseteq S`, `\A y \in x : …` with such a fact
 * about y, or `x = e`. Every value that satisfies the facts has one of them.
 */
export function shapesFromFacts(
  evaluator: Evaluator,
  facts: readonly Conjunct[],
  index: number,
  scope: Scope,
): readonly Shape[] | undefined {
  const isSubject = (formula: Formula): boolean => formula.op === 'variable' && formula.index === index;
  for (const { formula } of facts.toSorted((a, b) => isEquation(a) - isEquation(b))) {
    try {
      const shapes = evaluator.encoding.unchecked(() => shapesFromFact(evaluator, formula, isSubject, scope));
      if (shapes !== undefined && shapes.length > 0) return shapes;
    } catch (error) {
      if (!(error instanceof UnassignedError || error instanceof UnsupportedError)) throw error;
    }
  }
  return undefined;
}

function shapesFromFact(
  evaluator: Evaluator,
  fact: Formula,
  isSubject: (formula: Formula) => boolean,
  scope: Scope,
): readonly Shape[] | undefined {
  const { encoding } = evaluator;
  if (fact.op === 'let') return shapesFromFact(evaluator, fact.body, isSubject, scope);
  if (fact.op === 'forall') {
    const includesSubject = (set: Formula): boolean =>
      isSubject(set) || (isBuiltin(set, '\\cup') && set.arguments.map(unfold).some(includesSubject));
    const [bound, second] = fact.bounds;
    if (bound === undefined || second !== undefined || bound.tuple || !includesSubject(unfold(bound.set)))
      return undefined;
    const isElement = (formula: Formula): boolean =>
      formula.op === 'local' && formula.local === bound.locals[0];
    const elements = shapesFromFact(evaluator, fact.body, isElement, scope);
    return elements && [{ kind: 'set', elements }];
  }
  if (fact.op !== 'builtin' || !['\\in', '\\subseteq', '='].includes(fact.name)) return undefined;
  const [left, right] = fact.arguments as [Formula, Formula];
  if (!isSubject(unfold(left))) return undefined;
  if (fact.name === '=') return shapesOf(encoding, evaluator.value(right, scope));
  const set = evaluator.set(right, scope);
  const elements = joinShapes(encoding, set.shapes());
  return fact.name === '\\in' ? elements : [{ kind: 'set', elements, superset: ifClosed(encoding, set) }];
}

/** Gives an arbitrary value to each unassigned variable that the facts type. A type may mention other variables. */
export function typeVariables(
  evaluator: Evaluator,
  facts: readonly Conjunct[],
  scope: Scope,
): (Value | undefined)[] {
  const { variables } = evaluator.theory;
  const now = variables.map((_, index) => scope.now[index]);
  for (let hasChanged = true; hasChanged; ) {
    hasChanged = false;
    for (const [index, name] of variables.entries()) {
      const shapes =
        now[index] === undefined ? shapesFromFacts(evaluator, facts, index, { ...scope, now }) : undefined;
      if (shapes === undefined) continue;
      now[index] = symbolic(evaluator.encoding, shapes, name);
      hasChanged = true;
    }
  }
  return now;
}
