import {
  builtin,
  constant,
  type Formula,
  type FormulaBound,
  isSamePath,
  type Local,
  localUse,
  newLocal,
  splitBounds,
} from '../ir/formula.js';
import { mapChildren } from '../ir/traverse.js';
import type { Lowering } from '../lower/environment.js';
import { inlineBody } from './inline.js';
import { operandsOf, planLookups } from './join-plan.js';
import { type ReadOperator, readOperatorName } from './reads.js';
import type { Loop } from './view.js';

/** A copy of a loop's body that reads the state and the enclosing names only through the operators of `reads.ts`. */
export interface Instrumented {
  readonly body: Formula;
  /** The maximal loop-invariant subformulas, other than constants. */
  readonly inputs: readonly Formula[];
  /** Stands for the `Evaluation`. */
  readonly run: Local;
}

interface Context {
  readonly inputs: Formula[];
  readonly run: Local;
  readonly isInvariant: (formula: Formula) => boolean;
  readonly lowering: Lowering;
  readonly isExpensive: (formula: Formula) => boolean;
  readonly mayBeLarge: (set: Formula) => boolean;
}

/**
 * The position of a guard. If an element is rejected after passing a guard, it would also be rejected, with no further
 * evaluation, if it failed that guard. So it watches only the test that rejects it, which tends to be the most selective.
 */
interface Guard {
  readonly passing: boolean;
  /** Whether an element that passes is accepted. */
  readonly isLast: boolean;
}

/** Undefined if the body cannot be instrumented. */
export function instrument(
  kind: Loop['kind'],
  locals: readonly Local[],
  formula: Formula,
  lowering: Lowering,
  estimates: Pick<Context, 'mayBeLarge' | 'isExpensive'>,
): Instrumented | undefined {
  const inlined = inlineBody(formula, locals, lowering);
  if (inlined === undefined) return undefined;
  const context: Context = {
    inputs: [],
    run: newLocal(lowering, 'run'),
    isInvariant: inlined.isInvariant,
    lowering,
    ...estimates,
  };
  const body = rewrite(
    context,
    inlined.body,
    kind === 'filter' ? { passing: true, isLast: true } : undefined,
  );
  return { body, inputs: context.inputs, run: context.run };
}

function read({ run }: Context, name: ReadOperator, ...operands: readonly [Formula, ...Formula[]]): Formula {
  const [{ span }] = operands;
  return builtin(readOperatorName(name), [localUse(run, span), ...operands], span);
}

function isProjection(formula: Formula): formula is Formula<'builtin'> & { readonly name: 'Len' | 'DOMAIN' } {
  return formula.op === 'builtin' && (formula.name === 'Len' || formula.name === 'DOMAIN');
}

/** The number of selections by which a formula is derived from an input. Infinity if it is not. */
function depthOf(context: Context, formula: Formula): number {
  if (context.isInvariant(formula)) return context.lowering.facts.isConstant(formula) ? Infinity : 0;
  if (formula.op === 'apply') return 1 + depthOf(context, formula.function);
  return isProjection(formula) ? 1 + depthOf(context, formula.arguments[0] as Formula) : Infinity;
}

/** Like {@link rewrite}, but the result may evaluate to an `Input`. */
function operand(context: Context, formula: Formula): Formula {
  const depth = depthOf(context, formula);
  if (depth === Infinity) return rewrite(context, formula);
  if (depth > 0 && formula.op === 'apply')
    return read(context, 'entry', operand(context, formula.function), rewrite(context, formula.argument));
  if (depth > 0 && isProjection(formula))
    return read(context, formula.name, operand(context, formula.arguments[0] as Formula));
  const index = context.inputs.findIndex((input) => isSamePath(input, formula));
  return read(context, 'input', constant(index < 0 ? context.inputs.push(formula) - 1 : index, formula.span));
}

function rewrite(context: Context, formula: Formula, guard?: Guard): Formula {
  if (depthOf(context, formula) < Infinity) return read(context, 'whole', operand(context, formula));
  if (context.isInvariant(formula)) return formula;
  if (formula.op === 'and' || formula.op === 'or') return rewriteJunction(context, formula, guard);
  const test = formula.op === 'builtin' ? rewriteTest(context, formula, guard) : undefined;
  if (test !== undefined) return test;
  const copy = mapChildren(formula, (child) => ('op' in child ? rewrite(context, child) : child));
  const joined = rewriteJoin(context, formula, copy);
  return joined ?? withNestedSets(context, copy);
}

function withNestedSets(context: Context, copy: Formula): Formula {
  const nested = (bound: FormulaBound): FormulaBound => ({
    ...bound,
    set: read(context, 'nested', bound.set),
  });
  if ('bounds' in copy) return { ...copy, bounds: copy.bounds.map(nested) };
  return 'bound' in copy ? { ...copy, bound: nested(copy.bound) } : copy;
}

/** @param copy the formula with its children rewritten */
function rewriteJoin(context: Context, formula: Formula, copy: Formula): Formula | undefined {
  const { op, span } = formula;
  if (op !== 'exists' && op !== 'forall' && op !== 'filter' && op !== 'choose') return undefined;
  const [bound, second] = 'bounds' in formula ? splitBounds(formula.bounds) : [formula.bound];
  if (bound === undefined || second !== undefined) return undefined;
  const [table, others] = withoutExceptions(context, bound.set);
  if (!context.isInvariant(table) || !context.mayBeLarge(table)) return undefined;
  const needsOneWitness = 'bounds' in formula && others === undefined;
  const loop = { ...context, bound: { ...bound, set: table }, needsOneWitness };
  // The difference fails if an exception cannot be compared with the table's elements.
  const areComparable = (others?.elements ?? []).map(
    (other): Formula => builtin('=>', [builtin('\\in', [other, table], span), constant(true, span)], span),
  );
  const lookups = planLookups(loop, operandsOf('and', [formula.body, op !== 'forall']));
  if (lookups === undefined) return undefined;
  const lazy = (body: Formula): Formula => ({ op: 'lambda', parameters: [], body, span });
  const elements = lookups.map(({ index, kind, keys, probe, guard }) =>
    read(
      context,
      'lookUp',
      constant(context.inputs.push(index) - 1, span),
      constant(kind, span),
      constant(keys, span),
      lazy({
        op: 'if',
        condition: rewrite(context, { op: 'and', items: [...areComparable, guard], span }),
        consequent: read(context, 'probe', ...(probe.map((term) => rewrite(context, term)) as [Formula])),
        alternative: constant(false, span),
        span,
      }),
    ),
  );
  if (lookups[0]?.kind !== 'equal') {
    const signed = (of: Formula): Formula => (op === 'forall' ? builtin('~', [of], span) : of);
    return signed(
      read(context, 'hasWitness', elements[0] as Formula, lazy(signed(withNestedSets(context, copy)))),
    );
  }
  const found = read(context, 'candidates', lazy(rewrite(context, table)), ...elements);
  const set = others === undefined ? found : builtin('\\', [found, rewrite(context, others)], span);
  return {
    ...copy,
    ...('bounds' in copy ? { bounds: [{ ...bound, set }] } : { bound: { ...bound, set } }),
  };
}

/** Splits `S \ {x}`, where x is the element of an outer loop. */
function withoutExceptions(
  { isInvariant }: Context,
  set: Formula,
): readonly [Formula, Formula<'set' | 'tuple' | 'product'>?] {
  const [left, right] = set.op === 'builtin' && set.name === '\\' ? set.arguments : [];
  return right?.op === 'set' && !isInvariant(right) ? [left as Formula, right] : [set];
}

function rewriteJunction(
  context: Context,
  { op, items, span }: Formula<'and' | 'or'>,
  guard: Guard | undefined,
): Formula {
  const guardAt = (index: number): Guard | undefined => {
    if (guard?.passing === (op === 'and'))
      return { ...guard, isLast: guard.isLast && index === items.length - 1 };
    return guard?.isLast === true ? guard : undefined;
  };
  return { op, items: items.map((item, index) => rewrite(context, item, guardAt(index))), span };
}

const negations: ReadonlyMap<string, string> = new Map([
  ['#', '='],
  ['\\notin', '\\in'],
  ['>', '<='],
  ['>=', '<'],
]);
const converses: ReadonlyMap<string, string> = new Map([
  ['=', '='],
  ['<=', '>='],
  ['<', '>'],
]);
const tests: ReadonlyMap<string, ReadOperator> = new Map([
  ['=', 'equals'],
  ['\\in', 'member'],
  ['<=', 'atMost'],
  ['<', 'below'],
]);

/** Rewrites the Boolean operators, and the comparisons with an input. */
function rewriteTest(
  context: Context,
  formula: Formula<'builtin'>,
  guard: Guard | undefined,
): Formula | undefined {
  const { name, span } = formula;
  const [left, right] = formula.arguments as [Formula, Formula];
  const not = (of: Formula): Formula => builtin('~', [of], span);
  if (name === '~') return not(rewrite(context, left, guard && { ...guard, passing: !guard.passing }));
  if (name === '=>') return rewrite(context, { op: 'or', items: [not(left), right], span }, guard);
  const [negation, converse, test] = [negations.get(name), converses.get(name), tests.get(name)];
  if (negation !== undefined) return rewrite(context, not({ ...formula, name: negation }), guard);
  if (test === undefined) return undefined;
  if (converse !== undefined && depthOf(context, left) < depthOf(context, right))
    return rewrite(context, builtin(converse, [right, left], span), guard);
  if (name === '\\in' && right.op === 'builtin' && right.name === '..')
    return read(
      context,
      'between',
      rewrite(context, left),
      ...right.arguments.map((end) => operand(context, end)),
    );
  if (depthOf(context, right) === Infinity) return undefined;
  const passing = constant(guard?.passing ?? 0, span);
  if (name === '\\in' && isProjection(right) && right.name === 'DOMAIN')
    return read(
      context,
      'inDomain',
      rewrite(context, left),
      operand(context, right.arguments[0] as Formula),
      passing,
    );
  if (name === '\\in' && right.op === 'set') {
    const items = right.elements.map((element) => builtin('=', [left, element], span));
    return rewrite(context, { op: 'or', items, span }, guard);
  }
  return read(context, test, rewrite(context, left), operand(context, right), passing);
}
