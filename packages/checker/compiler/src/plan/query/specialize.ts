import { builtin, constant, type Formula, type FormulaBound, type Local } from '../../ir/formula.js';
import type { Lowered } from '../../ir/model.js';
import { type ActionName, enclosingLabels, type Plan } from '../../ir/plan.js';
import { inlineCall, substitute } from '../../ir/substitute.js';
import { labelsIn, type Name, withSubplans } from '../../ir/traverse.js';
import type { Lowering } from '../../lower/environment.js';
import { relabel } from '../relabel.js';
import { type QueryOperator, queryOperatorName } from './operators.js';

/**
 * Specializes a specification for goal-directed successor generation. The compiled engine can then generate the steps of
 * a single action, using known parameter values instead of enumerating their domains: `\E n \in Nat : Add(n)` has one
 * step for a known n. The query, set by `withSuccessorQuery`, gives the action and any known parameter or next-state values.
 *
 * A step can be selected by its own action (`Change`), or by an enclosing one, as in `Fill(n) == n > 0 /\ Change(n)`.
 *
 * @param formals the parameter names of each action
 */
export function specializeForQueries(
  lowered: Lowered,
  formals: ReadonlyMap<string, readonly string[]>,
): Lowered {
  const { next, lowering } = lowered;
  if (next === undefined) return lowered;
  const { span } = next;
  const actions = actionsOf(next, lowered.actions, formals);
  const plans = [next, ...actions.map(({ name }) => sliceToAction(next, name))];
  const branches = plans.map((plan, index): Plan => {
    const condition = queryCall('isQueriedAction', constant(index - 1, span));
    return { step: 'when', condition, next: restrictLoops(plan, lowering), span };
  });
  return { ...lowered, actions, next: { step: 'either', branches, span } };
}

/** The plan for the steps of one action, or of all, in a result of `specializeForQueries`. */
export function planOfAction({ actions, next }: Lowered, action: string | undefined): Plan | undefined {
  const index = actions.findIndex(({ name }) => name === action);
  const branch =
    (index >= 0 || action === undefined) && next?.step === 'either' ? next.branches[index + 1] : undefined;
  return branch?.step === 'when' ? branch.next : undefined;
}

/** The actions that label steps and those that enclose them, except the next-state relation itself. */
function actionsOf(
  next: Plan,
  labelActions: readonly ActionName[],
  formals: ReadonlyMap<string, readonly string[]>,
): readonly ActionName[] {
  const actions = new Map(labelActions.map((action) => [action.name, action]));
  for (const labels of labelsIn(next).map(enclosingLabels)) {
    for (const { action, parameters } of labels) {
      const names = formals.get(action);
      if (action === labels.at(-1)?.action || actions.has(action) || names?.length !== parameters.length)
        continue;
      actions.set(action, { name: action, formals: names });
    }
  }
  return [...actions.values()];
}

/** Slices a plan down to the steps of one action, and labels them with that action. */
function sliceToAction(plan: Plan, action: string): Plan {
  return relabel(plan, ({ label }) => enclosingLabels(label).find((item) => item.action === action));
}

/** Restricts each loop of a plan to the elements that the query allows. */
function restrictLoops(plan: Plan, lowering: Lowering): Plan {
  // The query does not constrain the intermediate state of `A \cdot B`.
  if (plan.step === 'between') return plan;
  const inner = withSubplans(plan, (part) => restrictLoops(part, lowering));
  return inner.step === 'each' ? restrictLoop(inner, lowering) : inner;
}

/**
 * Restricts one loop. It is swapped with the loop nested in it if that allows more inferences. For example, in
 * `balance' = [balance EXCEPT ![a] = @ + n]`, n follows from the next state once `a` is bound.
 */
function restrictLoop(plan: Plan<'each'>, lowering: Lowering): Plan {
  const { bound, next } = plan;
  const { locals, tuple, set, span } = bound;
  const inferred = inferBindings(bound, next, lowering);
  if (next.step === 'each') {
    const free = lowering.facts.free(next.bound.set);
    const infersMoreInside = inferBindings(bound, next.next, lowering).length > inferred.length;
    if (infersMoreInside && !locals.some((local) => free.has(local)))
      return { ...next, next: restrictLoop({ ...plan, next: next.next }, lowering) };
  }
  const names = locals.map(({ name }) => name).join(', ');
  const name = constant(tuple ? `<<${names}>>` : names, span);
  return { ...plan, bound: { ...bound, set: queryCall('restrict', name, set, ...inferred) } };
}

/**
 * Formulas that infer a loop's element from the query on every path to a step: from a known parameter, or from a known
 * next-state value, as for `x` in `at' = <<x, y>>` and in `sum' = sum + x`. For a tuple pattern, every component must
 * be inferred.
 */
function inferBindings({ locals, tuple }: FormulaBound, next: Plan, lowering: Lowering): readonly Formula[] {
  const initial = { lowering, innerNames: new Set(locals), aliases: new Map(), jumpTargets: new Map() };
  const parts = locals.map((local) => infer(next, { ...initial, local }) ?? []);
  if (!tuple) return parts[0] ?? [];
  const [first, ...rest] = parts.flatMap(([item]) => item ?? []);
  return first === undefined || rest.length + 1 < parts.length ? [] : [queryCall('tuple', first, ...rest)];
}

/** The formulas that compute the candidate values of a local from the query. Undefined if no step is reachable. */
type Inferences = readonly Formula[] | undefined;

interface InferenceScope {
  readonly lowering: Lowering;
  /** The loop variable whose value is being inferred. */
  readonly local: Local;
  /** The names that are bound together with the local, or inside its scope. */
  readonly innerNames: ReadonlySet<Name>;
  /** The names in `innerNames` that are aliases of a formula: definitions, and `c` in `\E c \in {x}`. */
  readonly aliases: ReadonlyMap<Name, Formula>;
  /** The inferences at each jump target. */
  readonly jumpTargets: ReadonlyMap<number, Inferences>;
}

function infer(plan: Plan, scope: InferenceScope): Inferences {
  switch (plan.step) {
    case 'successor': {
      const parameters = plan.label?.parameters ?? [];
      return parameters.flatMap((value, index) =>
        solve(expandAliases(value, scope), queryCall('parameter', constant(index, value.span)), scope),
      );
    }
    case 'assign': {
      const otherInferences = infer(plan.next, scope);
      const known = queryCall('after', constant(plan.variable, plan.span));
      return (
        otherInferences && [...otherInferences, ...solve(expandAliases(plan.value, scope), known, scope)]
      );
    }
    case 'either':
      return onAllPaths(plan.branches.map((branch) => infer(branch, scope)));
    case 'branch':
      return onAllPaths([infer(plan.consequent, scope), infer(plan.alternative, scope)]);
    case 'join': {
      const rest = infer(plan.rest, enterScope(scope, plan.parameters, undefined));
      const jumpTargets = new Map([...scope.jumpTargets, [plan.id, rest] as const]);
      return infer(plan.body, { ...scope, jumpTargets });
    }
    case 'goto':
      return scope.jumpTargets.get(plan.id);
    case 'each': {
      const { locals, set, tuple } = plan.bound;
      const [first, second] = tuple ? [] : elementsOf(set);
      return infer(plan.next, enterScope(scope, locals, second === undefined ? first : undefined));
    }
    case 'bind': {
      const inner = plan.definitions.reduce((outer, definition) => {
        const isFormula = definition.parameters.length === 0 && !scope.lowering.facts.isRecursive(definition);
        return enterScope(outer, [definition], isFormula ? definition.body : undefined);
      }, scope);
      return infer(plan.next, inner);
    }
    case 'between':
    case 'return':
      return [];
    case 'incomplete':
      return undefined;
    default:
      return infer(plan.next, scope);
  }
}

/** Adds inner bindings to a scope. If `value` is given, the names are aliases of that formula. */
function enterScope(
  scope: InferenceScope,
  names: readonly Name[],
  value: Formula | undefined,
): InferenceScope {
  const formula = value && expandAliases(value, scope);
  const added = formula === undefined ? [] : names.map((name) => [name, formula] as const);
  return {
    ...scope,
    innerNames: new Set([...scope.innerNames, ...names]),
    aliases: new Map([...scope.aliases, ...added]),
  };
}

/** Replaces aliases with their formulas. */
function expandAliases(formula: Formula, { lowering, aliases }: InferenceScope): Formula {
  const usesAlias = [...lowering.facts.free(formula)].some((name) => aliases.has(name));
  return usesAlias ? substitute(formula, aliases, lowering) : formula;
}

/** Solves `value = known` for the local. */
function solve(value: Formula, known: Formula, scope: InferenceScope): readonly Formula[] {
  const { span } = value;
  const at = (argument: string | number): Formula => lazyQueryCall('at', known, constant(argument, span));
  switch (value.op) {
    case 'local':
      return value.local === scope.local ? [known] : [];
    case 'call': {
      const { definition, arguments: operands } = value;
      if (scope.lowering.facts.isRecursive(definition)) return [];
      return solve(inlineCall(definition, operands, scope.lowering), known, scope);
    }
    case 'tuple':
      return value.elements.flatMap((element, index) => solve(element, at(index + 1), scope));
    case 'record':
      return value.fields.flatMap((field) => solve(field.value, at(field.name), scope));
    case 'set':
      return value.elements.flatMap((element) => solve(element, queryCall('element', known), scope));
    case 'except':
      return solveExcept(value, known, scope);
    case 'builtin':
      return solveBuiltin(value, known, scope);
    default:
      return [];
  }
}

function solveBuiltin(value: Formula<'builtin'>, known: Formula, scope: InferenceScope): readonly Formula[] {
  const { name, arguments: operands, span } = value;
  const [left, right] = operands as [Formula, Formula];
  /** Solves for one operand of a sum, if the other can be evaluated before the loop. */
  const solveOperand = (other: Formula, part: Formula): readonly Formula[] =>
    isLoopInvariant(other, scope) ? solve(part, lazyQueryCall('minus', known, other), scope) : [];
  switch (name) {
    case '\\cup':
      // Each element of an added literal set is in the union. Nothing can be inferred from the other operand.
      return operands.flatMap((operand) => (operand.op === 'set' ? solve(operand, known, scope) : []));
    case 'Append': {
      const last = builtin('+', [builtin('Len', [left], span), constant(1, span)], span);
      return isLoopInvariant(left, scope) ? solve(right, lazyQueryCall('at', known, last), scope) : [];
    }
    case '+':
      return [...solveOperand(left, right), ...solveOperand(right, left)];
    case '-':
      return solve(builtin('+', [left, builtin('-.', [right], span)], span), known, scope);
    case '-.':
      return solve(left, queryCall('negative', known), scope);
    default:
      return [];
  }
}

/** Solves `[f EXCEPT ![k] = e] = known` for the local, if f and k can be evaluated before the loop. */
function solveExcept(formula: Formula<'except'>, known: Formula, scope: InferenceScope): readonly Formula[] {
  const { function: f, updates, span } = formula;
  const [update, second] = updates;
  const [argument, secondArgument] = update?.path ?? [];
  if (update === undefined || second !== undefined || argument === undefined || secondArgument !== undefined)
    return [];
  if (!isLoopInvariant(argument, scope) || !isLoopInvariant(f, scope)) return [];
  const old: Formula = { op: 'apply', function: f, argument, span };
  const value = substitute(update.value, new Map([[update.old, old]]), scope.lowering);
  // If the argument is outside the domain, the function is unchanged.
  return solve(value, lazyQueryCall('entry', known, argument), scope);
}

/** Whether a formula can be evaluated before the local is bound. */
function isLoopInvariant(formula: Formula, { lowering, local, innerNames }: InferenceScope): boolean {
  const usesInnerName = [...lowering.facts.free(formula)].some(
    (name) => name === local || innerNames.has(name),
  );
  return !usesInnerName && lowering.facts.reads(formula).next.size === 0;
}

/** The elements of a literal set, even if its loop has already been restricted. */
function elementsOf(set: Formula): readonly Formula[] {
  if (set.op === 'builtin' && set.name === queryOperatorName('restrict'))
    return elementsOf(set.arguments[1] as Formula);
  return set.op === 'set' ? set.elements : [];
}

/** Intersects the inferences of all paths that reach a step. */
function onAllPaths(paths: readonly Inferences[]): Inferences {
  const [first, ...rest] = paths.filter((path) => path !== undefined);
  const otherKeySets = rest.map((other) => new Set(other.map(structuralKey)));
  return first?.filter((formula) => otherKeySets.every((keys) => keys.has(structuralKey(formula))));
}

/** A call of a query operator. */
function queryCall(name: QueryOperator, ...operands: readonly [Formula, ...Formula[]]): Formula {
  return builtin(queryOperatorName(name), operands, operands[0].span);
}

/** Applies a query operator to an operand that is evaluated lazily. */
function lazyQueryCall(name: 'at' | 'entry' | 'minus', known: Formula, body: Formula): Formula {
  return queryCall(name, known, { op: 'lambda', parameters: [], body, span: body.span });
}

/** A key that is equal for structurally equal formulas. */
function structuralKey(formula: Formula): string {
  return JSON.stringify(formula, (field, value) => (field === 'span' ? undefined : (value?.id ?? value)));
}
