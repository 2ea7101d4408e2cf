// An instantiated module has no cfg file, so its specification is recognized by its name or its form.
import { InputError } from '@synod/tla';
import type { Expression } from '../parse/syntax.js';
import type { Scope } from '../resolve/scope.js';

/** A definition of the form `Init /\ [][Next]_vars /\ …`. */
interface Candidate {
  readonly formula: string;
  readonly init: string | undefined;
  readonly next: string | undefined;
  readonly conjuncts: readonly string[];
}

interface Wanted {
  readonly module: string;
  readonly instance: string;
  readonly formula: string | undefined;
  readonly next: string | undefined;
  readonly preferred: readonly string[];
}

/**
 * Finds the specification of a module: the wanted or a preferred formula, or else `Spec`, or else `Init` with `Next`, or else the
 * specification to which all others only add conjuncts, such as fairness.
 *
 * @throws InputError `refinement` if there is none
 */
export function abstractSpecification(
  scope: Scope,
  { module, instance, formula, next, preferred }: Wanted,
): Candidate | { readonly formula?: undefined; readonly init: string; readonly next: string } {
  const candidates = [...scope.names.keys()]
    .flatMap((name) => asCandidate(name, scope) ?? [])
    .filter((candidate) => next === undefined || candidate.next === next);
  const names = formula === undefined ? [...preferred, 'Spec'] : [formula];
  const [named] = names.flatMap((name) => candidates.filter((candidate) => candidate.formula === name));
  if (named !== undefined) return named;
  const form = `Init /\\ [][${next ?? 'Next'}]_vars`;
  if (formula !== undefined) throw new InputError('refinement', `${instance} does not have the form ${form}`);
  if (bodyOf('Init', scope) && bodyOf(next ?? 'Next', scope)) return { init: 'Init', next: next ?? 'Next' };
  const weakest = candidates.find(({ conjuncts }) =>
    candidates.every((other) => conjuncts.every((text) => other.conjuncts.includes(text))),
  );
  if (weakest !== undefined) return weakest;
  const choices = candidates.map((candidate) => `${instance}!${candidate.formula}`).join(', ');
  const problem =
    choices === '' ? `no specification of the form ${form}` : `several specifications: ${choices}`;
  throw new InputError('refinement', `module ${module} has ${problem}`);
}

function asCandidate(formula: string, scope: Scope): Candidate | undefined {
  const body = bodyOf(formula, scope);
  const conjuncts = body === undefined ? [] : conjunctsOf(body, scope, new Set());
  const action = conjuncts.map(actionOf).find((found) => found !== undefined);
  const initial = conjuncts.find((conjunct) => actionOf(conjunct) === undefined);
  if (action === undefined || initial === undefined) return undefined;
  return {
    formula,
    init: nameOf(initial),
    next: nameOf(action),
    conjuncts: conjuncts.map(({ span }) => span.text),
  };
}

/** Splits a conjunction, and the definitions in it that have a next-state relation. */
function conjunctsOf(expression: Expression, scope: Scope, visited: Set<Expression>): readonly Expression[] {
  if (expression.type === 'conjunction')
    return expression.items.flatMap((item) => conjunctsOf(item, scope, visited));
  const body = bodyOf(nameOf(expression), scope);
  const inner = body === undefined || visited.has(body) ? [] : conjunctsOf(body, scope, visited.add(body));
  return inner.some((conjunct) => actionOf(conjunct) !== undefined) ? inner : [expression];
}

/** The A of `[][A]_v`. */
function actionOf(expression: Expression): Expression | undefined {
  const operand =
    expression.type === 'apply' && expression.name === '[]' ? expression.arguments[0] : undefined;
  return operand?.type === 'box' ? operand.action : undefined;
}

function nameOf(expression: Expression): string | undefined {
  const isName = expression.type === 'apply' && expression.path.length + expression.arguments.length === 0;
  return isName ? expression.name : undefined;
}

/** The body of a definition that has no parameters of its own. */
function bodyOf(name: string | undefined, { names }: Scope): Expression | undefined {
  const entity = name === undefined ? undefined : names.get(name);
  if (entity?.type !== 'definition' || entity.definition.parameters.length > entity.ofInstances)
    return undefined;
  return entity.definition.body;
}
