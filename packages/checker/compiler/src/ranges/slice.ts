import { definitionsIn, reachable } from '../ir/analysis.js';
import type { Definition, Formula, FormulaBound } from '../ir/formula.js';
import type { Plan, SharedPlan } from '../ir/plan.js';
import { inlineCall } from '../ir/substitute.js';
import { subplans } from '../ir/traverse.js';
import type { Lowering } from '../lower/environment.js';

/** A loop over a set, the assignment of a primed variable, or the tuple of an action's arguments. */
export type Statement = { readonly formula: Formula } & (
  | ({ readonly kind: 'each' } & Pick<FormulaBound, 'locals' | 'tuple'>)
  | { readonly kind: 'assign'; readonly variable: number }
  | { readonly kind: 'arguments' }
);

/** A backward slice of a plan: the statements on which the arguments of one action call depend, without any guard. */
export interface Slice {
  readonly action: string;
  /** The last one has the arguments. Empty if the call could not be sliced. */
  readonly statements: readonly Statement[];
}

/** Shared plans can have exponentially many paths. */
const maxSlices = 10_000;

/** Slices the plan rather than the formula, because the planner decides which call labels a step. */
export function sliceArguments(next: Plan, lowering: Lowering): readonly Slice[] {
  const shared = new Map<number, { readonly plan: SharedPlan; readonly slices: readonly Slice[] }>();
  const visit = (plan: Plan): readonly Slice[] => {
    if (plan.step === 'successor' && plan.label !== undefined) {
      const formula: Formula = { op: 'tuple', elements: plan.label.parameters, span: plan.span };
      return [{ action: plan.label.action, statements: [{ kind: 'arguments', formula }] }];
    }
    if (plan.step === 'join') {
      shared.set(plan.id, { plan, slices: visit(plan.rest) });
      return visit(plan.body);
    }
    if (plan.step === 'goto') {
      const target = shared.get(plan.id);
      return target?.slices.map((slice) => withArguments(slice, target.plan, plan.arguments, lowering)) ?? [];
    }
    const slices = [...new Set(subplans(plan).flatMap(visit))];
    if (slices.length > maxSlices) return [...new Set(slices.map(({ action }) => action))].map(unsliced);
    return slices.map((slice) => extend(slice, plan, lowering));
  };
  return visit(next);
}

function unsliced(action: string): Slice {
  return { action, statements: [] };
}

/** Prepends a step of the plan to a slice that depends on it. Any other slice keeps its identity. */
function extend(slice: Slice, plan: Plan, lowering: Lowering): Slice {
  const { action, statements } = slice;
  const prepend = (statement: Statement): Slice => ({ action, statements: [statement, ...statements] });
  switch (plan.step) {
    case 'each': {
      const { locals, tuple, set } = plan.bound;
      const live = liveInputs(statements, lowering).locals;
      const isUsed = locals.some((local) => live.includes(local));
      return isUsed ? prepend({ kind: 'each', locals, tuple, formula: set }) : slice;
    }
    case 'assign': {
      const { variable, value } = plan;
      const isUsed = liveInputs(statements, lowering).next.includes(variable);
      return isUsed ? prepend({ kind: 'assign', variable, formula: value }) : slice;
    }
    case 'bind':
      return mapFormulas(slice, (formula) => withDefinitions(formula, plan.definitions));
    case 'between':
    case 'call':
      // A slice does not follow the assignments of a composition or a recursive action.
      return liveInputs(statements, lowering).next.length > 0 ? unsliced(action) : slice;
    default:
      return slice;
  }
}

/** The locals, and the variables of the current and the next state, that statements read before binding them. */
export interface LiveInputs {
  readonly locals: FormulaBound['locals'];
  readonly now: readonly number[];
  readonly next: readonly number[];
}

export function liveInputs([first, ...rest]: readonly Statement[], lowering: Lowering): LiveInputs {
  if (first === undefined) return { locals: [], now: [], next: [] };
  const later = liveInputs(rest, lowering);
  const { now, next } = lowering.facts.reads(first.formula);
  const locals = [...lowering.facts.free(first.formula)].filter((name) => 'arity' in name);
  const unbound = later.locals.filter((local) => first.kind !== 'each' || !first.locals.includes(local));
  const unassigned = later.next.filter((index) => first.kind !== 'assign' || first.variable !== index);
  return {
    locals: [...new Set([...locals, ...unbound])],
    now: [...new Set([...now, ...later.now])],
    next: [...new Set([...next, ...unassigned])],
  };
}

function withDefinitions(body: Formula, inScope: readonly Definition[]): Formula {
  const used = reachable(definitionsIn(body));
  const definitions = inScope.filter((definition) => used.has(definition));
  return definitions.length === 0 ? body : { op: 'let', definitions, body, span: body.span };
}

function withArguments(
  slice: Slice,
  { parameters }: SharedPlan,
  operands: readonly Formula[],
  lowering: Lowering,
): Slice {
  return mapFormulas(slice, (body) => {
    const free = lowering.facts.free(body);
    return parameters.some((local) => free.has(local))
      ? inlineCall({ parameters, body }, operands, lowering)
      : body;
  });
}

function mapFormulas(slice: Slice, transform: (formula: Formula) => Formula): Slice {
  const statements = slice.statements.map((item) => ({ ...item, formula: transform(item.formula) }));
  const isSame = statements.every(({ formula }, index) => formula === slice.statements[index]?.formula);
  return isSame ? slice : { ...slice, statements };
}
