import {
  builtin,
  constant,
  type Formula,
  type FormulaBound,
  type Local,
  localUse,
  newLocal,
  splitBounds,
} from '../ir/formula.js';
import type { Plan } from '../ir/plan.js';
import { replaceThroughCalls } from '../ir/substitute.js';
import { actionTerms, computeReadSet } from '../memo/read-set.js';
import { writeLoops } from './collections.js';
import { declareLocal } from './definitions.js';
import { type Constants, writePlan } from './plan.js';
import { arrayCode, type Body, type CodeWriter, objectCode } from './writer.js';

const noConstants: Constants = new Set();

/**
 * Generates the code for the read set of a formula or plan (a compiled action). The read set lists variables that are
 * read in full (`whole`), set variables with a filter for irrelevant elements (`parts`), and function variables with the
 * arguments they are applied to (`applied`). Filters with the same key are equivalent.
 *
 * Running this code evaluates no part of the specification, because filters and argument sets are wrapped in functions,
 * which the engine calls speculatively.
 *
 * @param constants the names that are bound to constants
 */
export function readSetCode(w: CodeWriter, node: Formula | Plan, constants: Constants = noConstants): string {
  const { whole, parts, applied } = computeReadSet(node, w, constants);
  const filters = parts.map(({ variable, ignores }) => {
    const parameters = ignores.parameters.map((element) => declareLocal(w, element));
    const name = w.temporary(
      w.function(parameters, (inner) => inner.boolean(ignores.body)),
      'ignores',
    );
    const bound = Array.from(w.analysis.free(ignores), (local) => w.locals.get(local as Local)?.name);
    return objectCode({ variable, ignores: name, key: arrayCode([JSON.stringify(name), ...bound]) });
  });
  const applications = applied.map(({ variable, argumentSet }) =>
    objectCode({ variable, argumentSet: w.thunk(argumentSet) }),
  );
  return objectCode({
    whole: arrayCode(Array.from(whole, String)),
    parts: arrayCode(filters),
    applied: arrayCode(applications),
  });
}

/**
 * The code of the read set of a leaf (a sub-action of Next), followed by the code of the leaf's guard if it has one.
 */
export function leafMemoCode(w: CodeWriter, plan: Plan, constants: Constants): string {
  const reads = readSetCode(w, plan, constants);
  const guard = guardPrefix(w, plan);
  if (guard === undefined) return `${reads}, undefined`;
  const holds = w.stateFunction((inner) => {
    writePlan({ w: inner, onState: (out) => out.push('return true;') }, guard);
    return 'false';
  });
  return `${reads}, ${objectCode({ holds, reads: readSetCode(w, guard, constants) })}`;
}

/** The longest prefix of a plan's conditions that reads only the variables that the first condition reads. */
function guardPrefix(w: CodeWriter, plan: Plan, variables?: ReadonlySet<number>): Plan | undefined {
  if (plan.step === 'bind') {
    const next = guardPrefix(w, plan.next, variables);
    return next && { ...plan, next };
  }
  if (plan.step === 'join') return guardPrefix(w, plan.body, variables);
  if (plan.step !== 'when') return undefined;
  const { now, next } = w.analysis.reads(plan.condition);
  const allowed = variables ?? now;
  if (next.size > 0 || [...now].some((index) => !allowed.has(index))) return undefined;
  return {
    ...plan,
    next: guardPrefix(w, plan.next, allowed) ?? { step: 'successor', label: undefined, span: plan.span },
  };
}

/**
 * Splits a formula into conjuncts (checks) that are memoized separately. The generated code passes each check to `add`,
 * with its read set, an identifier of its source location, and its per-argument sub-checks if it has any. Checks that
 * apply to every element of a growing set are passed to `each` instead, if that set is bit-packed.
 */
export function writeChecks(w: CodeWriter, formula: Formula, constants: Constants = noConstants): void {
  const inner = (next: Formula): void => writeChecks(w, next, constants);
  if (formula.op === 'and') return formula.items.forEach(inner);
  if (formula.op === 'call' && formula.arguments.length === 0 && !formula.definition.inner) {
    if (!w.analysis.isRecursive(formula.definition)) return inner(formula.definition.body);
  }
  if (formula.op === 'builtin') {
    const { name, span } = formula;
    const [left, right] = formula.arguments as [Formula, Formula];
    if (name === '=>' && w.analysis.isConstant(left, constants))
      return w.block(`if (${w.boolean(left)})`, () => inner(right));
    if (name === '\\in' && isGrowing(w, left) && right.op === 'builtin' && right.name === 'SUBSET')
      return inner(builtin('\\subseteq', [left, ...right.arguments], span));
    if (name === '\\subseteq' && isGrowing(w, left) && constants.size === 0) {
      // `S \subseteq T` is `\A element \in S : element \in T`, but T is evaluated even if S is empty.
      inner(builtin(name, [{ op: 'set', elements: [], span }, right], span));
      const element = newLocal(w.lowering, 'element');
      const body = builtin('\\in', [localUse(element, span), right], span);
      const bounds = [{ locals: [element], tuple: false, set: left, span }];
      return inner({ op: 'forall', bounds, body, span });
    }
  }
  if (formula.op === 'forall' && constants.size === 0) {
    const [bound, ...otherBounds] = formula.bounds;
    const [local, second] = bound?.locals ?? [];
    if (bound && !bound.tuple && isGrowing(w, bound.set) && local !== undefined && second === undefined) {
      // The sets of the other bound variables are evaluated even if the first set is empty.
      for (const other of otherBounds)
        inner({ ...formula, bounds: [other], body: constant(true, formula.span) });
      const rest = otherBounds.length === 0 ? formula.body : { ...formula, bounds: otherBounds };
      const tests = w.function([declareLocal(w, local), 'add'], (out) => {
        writeChecks(out, rest, new Set([local]));
      });
      return w.block(`if (!each(${bound.set.index}, ${tests}))`, () => writeCheck(w, formula, constants));
    }
  }
  writeCheck(w, formula, constants, constants.size === 0 ? perArgumentCode(w, formula) : undefined);
}

function writeCheck(w: CodeWriter, formula: Formula, constants: Constants, subChecks?: string): void {
  const test = w.stateFunction((out) => out.boolean(formula));
  w.push(
    `add(${test}, ${readSetCode(w, formula, constants)}, ${JSON.stringify(w.fresh('test'))}, ${subChecks});`,
  );
}

/** The maximum size of a set whose elements each get a sub-check. */
const maxSubChecks = 64;

/** The maximum number of pairs for two nested quantifiers. Each costs a table, and a lookup in every state. */
const maxNestedSubChecks = 64;

/**
 * The code that splits `\A p \in S : P(f[p])` or `f \in [S -> T]`, for a constant S, into a check for each element of S.
 *
 * @param outer the quantifier around this one, if that has been split: its names, and the code of its size
 */
function perArgumentCode(
  w: CodeWriter,
  formula: Formula,
  outer?: { readonly locals: readonly Local[]; readonly size: string },
): string | undefined {
  if (formula.op === 'and' && formula.items.length === 1)
    return perArgumentCode(w, formula.items[0] as Formula, outer);
  const [domainCheck, quantified] = expandFunctionType(w, formula) ?? [
    undefined,
    overConstantSet(w, formula),
  ];
  if (quantified.op !== 'forall' || !quantified.bounds.every(({ set }) => w.analysis.isConstant(set)))
    return undefined;
  const [first, ...otherBounds] = splitBounds(quantified.bounds) as [FormulaBound, ...FormulaBound[]];
  const body = otherBounds.length === 0 ? quantified.body : { ...quantified, bounds: otherBounds };
  const constants = new Set([...(outer?.locals ?? []), ...first.locals]);
  if (computeReadSet(body, w, constants).applied.length === 0) return undefined;
  const size = w.temporary(w.call('sizeOf', w.value(first.set)), 'size');
  const split = w.function(['add'], (out) => {
    if (domainCheck !== undefined) writeCheck(out, domainCheck, noConstants);
    writeLoops(out, [first], () => {
      const nested =
        outer === undefined ? perArgumentCode(out, body, { locals: first.locals, size }) : undefined;
      writeCheck(out, body, constants, nested);
    });
    return undefined;
  });
  const limit = outer === undefined ? maxSubChecks : `${maxNestedSubChecks} / ${outer.size}`;
  // Split only if S has several elements. If it is empty, the sets of the other bound variables would never be evaluated.
  return `${size} > 1 && ${size} <= ${limit} ? ${split} : undefined`;
}

/** `\A x \in S \ e : P` for a constant S, as `\A x \in S : x \in S \ e => P`. Any other formula is unchanged. */
function overConstantSet({ analysis }: CodeWriter, formula: Formula): Formula {
  if (formula.op !== 'forall') return formula;
  const { span } = formula;
  const [bound, second] = splitBounds(formula.bounds) as [FormulaBound, FormulaBound?];
  const { set, tuple, locals } = bound;
  if (second !== undefined || tuple || set.op !== 'builtin' || set.name !== '\\') return formula;
  const all = set.arguments[0] as Formula;
  if (analysis.isConstant(set) || !analysis.isConstant(all)) return formula;
  const isMember = builtin('\\in', [localUse(locals[0] as Local, span), set], span);
  return {
    ...formula,
    bounds: [{ ...bound, set: all }],
    body: builtin('=>', [isMember, formula.body], span),
  };
}

/** `f \in [S -> T]` for a variable f, as `DOMAIN f = S` and `\A x \in S : f[x] \in T`. */
export function expandFunctionType(w: CodeWriter, formula: Formula): readonly [Formula, Formula] | undefined {
  if (formula.op !== 'builtin' || formula.name !== '\\in') return undefined;
  const { span } = formula;
  const [f, type] = formula.arguments as [Formula, Formula];
  if (f.op !== 'variable' || type.op !== 'functionSet' || !w.analysis.isConstant(type)) return undefined;
  const argument = newLocal(w.lowering, 'argument');
  const body = builtin(
    '\\in',
    [{ op: 'apply', function: f, argument: localUse(argument, span), span }, type.range],
    span,
  );
  return [
    builtin('=', [builtin('DOMAIN', [f], span), type.domain], span),
    { op: 'forall', bounds: [{ locals: [argument], tuple: false, set: type.domain, span }], body, span },
  ];
}

/** Whether a formula is a variable that holds a growing set: one that actions extend with `\cup`, such as `msgs`. */
function isGrowing({ sets }: CodeWriter, formula: Formula): formula is Formula & { readonly op: 'variable' } {
  return formula.op === 'variable' && sets.has(formula.index);
}

/**
 * The code of the terms (variables and refinement-mapping expressions) that an action property depends on. Undefined
 * if they cannot be determined.
 */
export function termsCode(w: CodeWriter, action: Formula): string | undefined {
  const terms = actionTerms(action, w.lowering);
  if (terms === undefined) return undefined;
  return w.function([], (inner) => {
    const codes = terms.map(({ formula, now, next }) => {
      const variable = formula.op === 'variable' ? formula.index : undefined;
      const value = inner.stateFunction((out) => out.concrete(formula));
      return objectCode({ variable, value, reads: readSetCode(inner, formula), now, next });
    });
    return objectCode({
      terms: arrayCode(codes),
      holds: abstractActionCode(
        inner,
        action,
        terms.map(({ formula }) => formula),
      ),
    });
  });
}

/**
 * The code of an action over the abstract state: each refinement-mapping expression is replaced by a variable whose
 * values are passed in `now` and `next`. This avoids recomputing those expressions, and lets results be cached by
 * abstract state. Undefined if the action contains no such expression.
 */
function abstractActionCode(w: CodeWriter, action: Formula, terms: readonly Formula[]): string | undefined {
  const positions = new Map(
    terms.flatMap((term, position) => (term.op === 'call' ? [[term.definition, position]] : [])),
  );
  if (positions.size === 0) return undefined;
  const first = w.variables.length;
  const asVariable = (formula: Formula): Formula | undefined => {
    const position =
      formula.op === 'call' && formula.replaces !== undefined ? positions.get(formula.definition) : undefined;
    return position === undefined
      ? undefined
      : { op: 'variable', index: first + position, span: formula.span };
  };
  const write: Body = (inner) => {
    for (const position of positions.values())
      inner.push(`const x${first + position} = now[${position}], p${first + position} = next[${position}];`);
    return inner.boolean(replaceThroughCalls(action, asVariable, w.lowering));
  };
  return w.stateFunction(write, ['from', 'at', 'to', 'toAt', 'now', 'next']);
}
