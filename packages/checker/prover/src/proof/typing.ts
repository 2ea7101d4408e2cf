import type { Formula } from '@synod/compiler';
import { splitBounds, type Theory } from '@synod/compiler/internal';
import { UnsupportedError } from '../encode/encoding.js';
import { type Evaluator, type Scope, UnassignedError } from '../encode/evaluate.js';
import { product } from '../encode/sets.js';
import { ifNoFreeVariables, joinShapes, shapesOf } from '../encode/shape.js';
import { symbolic } from '../encode/symbolic.js';
import type { Shape, Value } from '../encode/value.js';
import { type Conjunct, isBuiltin, isConstantLevel, unfold } from './conjuncts.js';

const isEquation = ({ formula }: Conjunct): number => Number(isBuiltin(formula, '='));

/**
 * Infers the shapes (types) of a variable or constant x from facts of the form `x \in S`, `x \subseteq S`, `x = e`, or
 * `\A y \in x : …` with such a fact about y. Every value that satisfies the facts has one of the returned shapes.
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
    const signature = operatorShapes(evaluator, fact, isSubject, scope);
    if (signature !== undefined) return signature;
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
  return fact.name === '\\in'
    ? elements
    : [{ kind: 'set', elements, superset: ifNoFreeVariables(encoding, set) }];
}

/** `\A a \in S, b \in T : F(a, b) \in R` makes the constant operator F a function on `S \X T`. */
function operatorShapes(
  evaluator: Evaluator,
  fact: Formula<'forall' | 'exists'>,
  isSubject: (formula: Formula) => boolean,
  scope: Scope,
): readonly Shape[] | undefined {
  const { encoding } = evaluator;
  const bounds = splitBounds(fact.bounds);
  if (!isBuiltin(fact.body, '\\in')) return undefined;
  const [use, range] = fact.body.arguments;
  if (use.op !== 'call' || use.arguments.length !== bounds.length) return undefined;
  const { body } = use.definition;
  const operator =
    body.op === 'apply' && body.function.op === 'variable' && isSubject(body.function)
      ? body.function
      : undefined;
  const isOperator =
    operator !== undefined &&
    (evaluator.theory.constants[operator.index - evaluator.theory.variables.length]?.arity ?? 0) > 0;
  const usesBounds = use.arguments.every(
    (argument, index) =>
      argument.op === 'local' && bounds[index]?.tuple === false && argument.local === bounds[index].locals[0],
  );
  if (!isOperator || !usesBounds) return undefined;
  const domain = product(
    encoding,
    bounds.map(({ set }) => evaluator.set(set, scope)),
  );
  const results = joinShapes(encoding, evaluator.set(range, scope).shapes());
  return [{ kind: 'function', domain, keys: joinShapes(encoding, domain.shapes()), range: results }];
}

/** Assigns a symbolic value to each unassigned variable whose type follows from the facts. A type may mention other variables. */
export function assignSymbolicValues(
  evaluator: Evaluator,
  facts: readonly Conjunct[],
  scope: Scope,
): (Value | undefined)[] {
  const { variables } = evaluator.theory;
  const now = variables.map((_, index) => scope.now[index]);
  for (let hasChanged = true; hasChanged;) {
    hasChanged = false;
    for (const [index, name] of variables.entries()) {
      const shapes =
        now[index] === undefined ? shapesFromFacts(evaluator, facts, index, { ...scope, now }) : undefined;
      if (shapes === undefined) continue;
      now[index] = symbolic(evaluator.encoding, shapes, evaluator.encoding.allocateSymbolPrefix(name).name);
      hasChanged = true;
    }
  }
  return now;
}

/** Whether a conjunct is `x \in S` or `x \subseteq S` for a variable x and a constant S. */
export function isTypeFact(theory: Theory, { formula }: Conjunct): boolean {
  if (formula.op !== 'builtin' || (formula.name !== '\\in' && formula.name !== '\\subseteq')) return false;
  const [left, right] = formula.arguments as [Formula, Formula];
  return unfold(left).op === 'variable' && isConstantLevel(theory, right);
}
