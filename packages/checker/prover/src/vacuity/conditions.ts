// Pushes negations inwards, so that `P => Q`, `~(P /\ ~Q)` and `~P \/ Q` have the same parts.

import type { Formula } from '@synod/compiler';
import { builtin, type FormulaBound, splitBounds } from '@synod/compiler/internal';
import { UnsupportedError } from '../encode/encoding.js';
import { type Evaluator, type Scope, UnassignedError } from '../encode/evaluate.js';
import { isBuiltin } from '../proof/conjuncts.js';
import { allOf, anyOf, not, type Term } from '../smt/term.js';

/** What it takes for a formula to have a truth value. */
export interface Condition {
  readonly formula: Formula;
  readonly value: boolean;
  readonly scope: Scope;
  /** It needs `all` or `any` of its parts. Those of `some` and `every` are instances, and each starts with a `bound`. */
  readonly kind: 'all' | 'any' | 'some' | 'every' | 'bound' | 'atom';
  readonly parts: readonly Condition[];
  /** Follows from the condition, for some values of the free variables. What cannot be translated counts as true. */
  readonly term: Term;
  /** The same, without whatever depends on the state. */
  readonly constantTerm: Term;
  readonly readsState: boolean;
}

interface Context {
  readonly evaluator: Evaluator;
  readonly scope: Scope;
  /** Lacks the variables and the names that range over them, so only constant formulas can be evaluated in it. */
  readonly constants: Scope;
}

/** The result of a translation, or undefined if it is unsupported or reads a variable without a value. */
export function ifTranslatable<Result>(translate: () => Result): Result | undefined {
  try {
    return translate();
  } catch (error) {
    if (error instanceof UnassignedError || error instanceof UnsupportedError) return undefined;
    throw error;
  }
}

export function conditionOf(evaluator: Evaluator, formula: Formula, value: boolean, scope: Scope): Condition {
  return split({ evaluator, scope, constants: { ...scope, now: [], next: [] } }, formula, value);
}

function split(context: Context, formula: Formula, value: boolean): Condition {
  const part = (inner: Formula, wanted: boolean = value): Condition => split(context, inner, wanted);
  const own = { formula, value, scope: context.scope };
  const expanded = expand(context, formula);
  if (expanded !== undefined) return join(own, 'all', [split(...expanded, value)]);
  if (isBuiltin(formula, '~')) return join(own, 'all', [part(formula.arguments[0], !value)]);
  if (isBuiltin(formula, '=>'))
    return join(own, value ? 'any' : 'all', [part(formula.arguments[0], !value), part(formula.arguments[1])]);
  switch (formula.op) {
    case 'and':
    case 'or': {
      const parts = formula.items.map((item) => part(item));
      return join(own, (formula.op === 'and') === value || parts.length === 1 ? 'all' : 'any', parts);
    }
    case 'if':
    case 'case': {
      const branches = branchesOf(formula).map(([guard, body]) =>
        join({ ...own, formula: body }, 'all', [part(guard, true), part(body)]),
      );
      return join(own, 'any', branches);
    }
    case 'forall':
    case 'exists': {
      const parts = instances(context, splitBounds(formula.bounds), formula, value);
      if ((formula.op === 'exists') === value) return join(own, 'some', parts);
      return { ...atom(context, formula, value), kind: 'every', parts };
    }
    default:
      return { ...atom(context, formula, value), parts: filtersIn(context, formula) };
  }
}

function expand({ evaluator, scope, constants }: Context, formula: Formula): [Context, Formula] | undefined {
  const [full, constant] = [scope, constants].map((outer) =>
    ifTranslatable(() => evaluator.expand(formula, outer)),
  );
  return full && constant && [{ evaluator, scope: full[1], constants: constant[1] }, full[0]];
}

function branchesOf(formula: Formula<'if' | 'case'>): readonly (readonly [guard: Formula, body: Formula])[] {
  const { span } = formula;
  if (formula.op === 'if')
    return [
      [formula.condition, formula.consequent],
      [builtin('~', [formula.condition], formula.condition.span), formula.alternative],
    ];
  const arms = formula.arms.map(({ condition, value }) => [condition, value] as const);
  // OTHER is often meant to be unreachable, so it gets no guard to doubt.
  return formula.other ? [...arms, [{ op: 'constant', value: true, span }, formula.other]] : arms;
}

function join(
  own: Pick<Condition, 'formula' | 'value' | 'scope'>,
  kind: 'all' | 'any' | 'some',
  parts: readonly Condition[],
): Condition {
  const combine = kind === 'all' ? allOf : anyOf;
  const term = combine(parts.map((part) => part.term));
  const constantTerm = combine(parts.map((part) => part.constantTerm));
  return { ...own, kind, parts, term, constantTerm, readsState: parts.some((part) => part.readsState) };
}

function atom({ evaluator, scope, constants }: Context, formula: Formula, value: boolean): Condition {
  const translate = (inner: Scope): Term | undefined => {
    const term = ifTranslatable(() => evaluator.predicate(formula, inner));
    return term === undefined || value ? term : not(term);
  };
  const constant = translate(constants);
  const terms = { term: constant ?? translate(scope) ?? true, constantTerm: constant ?? true };
  return { formula, value, scope, kind: 'atom', parts: [], ...terms, readsState: constant === undefined };
}

function instances(
  context: Context,
  [bound, ...bounds]: readonly FormulaBound[],
  formula: Formula<'forall' | 'exists' | 'filter'>,
  value: boolean,
): readonly Condition[] {
  if (bound === undefined) return [split(context, formula.body, value)];
  const { evaluator, scope, constants } = context;
  const own = { formula, value, scope };
  const constant = ifTranslatable(() => evaluator.set(bound.set, constants).generators());
  const elements = constant ?? ifTranslatable(() => evaluator.set(bound.set, scope).generators());
  const readsState = constant === undefined;
  const range = { ...join({ formula: bound.set, value: true, scope }, 'all', []), readsState };
  if (elements === undefined) return [range];
  return elements.map(({ guard, value: element }) => {
    const inner = {
      evaluator,
      scope: evaluator.bind(scope, bound, element),
      constants: readsState ? constants : evaluator.bind(constants, bound, element),
    };
    return join(own, 'all', [
      { ...range, kind: 'bound', term: guard, constantTerm: readsState || guard },
      join(own, 'some', instances(inner, bounds, formula, value)),
    ]);
  });
}

/** The conditions inside a comparison such as `Cardinality({x \in S : P}) <= 1`. */
function filtersIn(context: Context, formula: Formula): readonly Condition[] {
  const expanded = expand(context, formula);
  if (expanded !== undefined) return filtersIn(...expanded);
  if (formula.op === 'filter') return instances(context, [formula.bound], formula, true);
  return formula.op === 'builtin' ? formula.arguments.flatMap((operand) => filtersIn(context, operand)) : [];
}
