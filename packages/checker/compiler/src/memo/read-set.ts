import {
  builtin,
  constant,
  type Definition,
  type Formula,
  type FormulaBound,
  type Local,
  localUse,
  newLocal,
} from '../ir/formula.js';
import { bindInstanceVariables } from '../ir/instance-variables.js';
import type { Plan } from '../ir/plan.js';
import { inlineCall, substitute } from '../ir/substitute.js';
import { subformulas, subplans } from '../ir/traverse.js';
import type { Lowering } from '../lower/environment.js';
import { buildPlan } from '../plan/planner.js';
import { differsFrom, evaluatesTo, guardOf, type StaticScope } from './element-filter.js';

// The read-set analysis is conservative: it lists the kinds of formulas and plans that it understands, and any other kind reads every variable.

/** The read set of a formula or a plan. In two states that agree on it, evaluation has the same result or the same error. */
interface SymbolicReadSet {
  /** The variables that are read as a whole. */
  readonly whole: ReadonlySet<number>;
  /** Set variables that are read only in part. An element is read unless the filter `ignores` is TRUE for it. */
  readonly parts: readonly { readonly variable: number; readonly ignores: Formula<'lambda'> }[];
  /** Function variables that are read only in part, each with a constant set that contains the arguments it is applied to. */
  readonly applied: readonly { readonly variable: number; readonly argumentSet: Formula }[];
}

export interface ReadSetContext {
  readonly lowering: Lowering;
  readonly variables: readonly string[];
  /** The growing sets (set variables that are extended with `\cup`). Their reads can be tracked per element. */
  readonly sets: ReadonlySet<number>;
  /** TLC's order of strings. */
  readonly order: (left: string, right: string) => number;
}

/**
 * Computes the read set of a formula or a plan, following the definitions that it uses.
 *
 * @param constants the names that are bound to constants
 */
export function computeReadSet(
  node: Formula | Plan,
  context: ReadSetContext,
  constants: ReadonlySet<Local>,
): SymbolicReadSet {
  const reads = new ReadSetBuilder(context, constants);
  if ('step' in node) reads.addPlan(node);
  else reads.add(node);
  const { whole, parts, applied } = reads;
  const isPartlyRead = ({ variable }: { readonly variable: number }): boolean => !whole.has(variable);
  return { whole, parts: parts.filter(isPartlyRead), applied: applied.filter(isPartlyRead) };
}

/** Formulas whose value depends only on the values of their subformulas in the same state. */
const compositional: ReadonlySet<Formula['op']> = new Set<Formula['op']>([
  'constant',
  'local',
  'lambda',
  'builtin',
  'and',
  'or',
  'forall',
  'exists',
  'choose',
  'filter',
  'map',
  'function',
  'set',
  'tuple',
  'product',
  'functionSet',
  'record',
  'recordSet',
  'apply',
  'except',
  'if',
  'case',
  'let',
]);

/** Plans that evaluate their formulas in the current state and then continue. */
const sequential: ReadonlySet<Plan['step']> = new Set<Plan['step']>([
  'when',
  'either',
  'branch',
  'every',
  'join',
  'goto',
  'procedure',
  'call',
  'return',
  'successor',
  'incomplete',
]);

/** Calls beyond this number are not inlined: every variable that they mention counts as read in full. */
const maxInlinedCalls = 1000;
/** A filter is evaluated for at most this many combinations of the names that range over constant sets. */
const maxFilterBindings = 1000;

class ReadSetBuilder implements SymbolicReadSet {
  readonly #context: ReadSetContext;
  readonly #constants: ReadonlySet<Local>;
  readonly whole: Set<number> = new Set();
  readonly parts: SymbolicReadSet['parts'][number][] = [];
  readonly applied: SymbolicReadSet['applied'][number][] = [];
  /** For a bound name, a constant set that contains its values. */
  readonly #ranges = new Map<Local, Formula>();
  readonly #seen = new Set<Definition>();
  #calls = 0;

  constructor(context: ReadSetContext, constants: ReadonlySet<Local>) {
    this.#context = context;
    this.#constants = constants;
  }

  /** @param sets the growing sets that the plan may extend without reading them */
  addPlan(plan: Plan, sets: ReadonlySet<number> = this.#context.sets): void {
    if (plan.step === 'each') {
      this.#addRange(plan.bound);
      this.#addElements(plan.bound, guardOf(plan.next), false);
    } else if (plan.step === 'assign') {
      for (const formula of assignmentReads(plan.variable, plan.value, sets)) this.add(formula);
    } else if (sequential.has(plan.step)) {
      for (const formula of subformulas(plan)) this.add(formula);
    } else if (plan.step !== 'bind') return this.#addEverything();
    for (const inner of subplans(plan)) this.addPlan(inner, sets);
  }

  add(formula: Formula): void {
    if (formula.op === 'variable') return void this.whole.add(formula.index);
    if (formula.op === 'call') return this.#addCall(formula);
    if (formula.op === 'enabled') return this.#addEnabled(formula);
    if (formula.op === 'prime' || formula.op === 'unchanged') return this.#addMentioned(formula);
    if (!compositional.has(formula.op)) return this.#addEverything();
    // The reads of a LET definition are added at its call sites.
    if (formula.op === 'let') return this.add(formula.body);
    if (formula.op === 'apply' && this.#addApplication(formula)) return;
    if (formula.op === 'builtin' && (this.#addMembership(formula) || this.#addDomain(formula))) return;
    const bounds = 'bounds' in formula ? formula.bounds : 'bound' in formula ? [formula.bound] : [];
    if (bounds.length === 0) return subformulas(formula).forEach((part) => this.add(part));
    const { op, body } = formula as Extract<Formula, { readonly body: Formula }>;
    for (const bound of bounds) this.#addRange(bound);
    for (const bound of bounds) {
      if (op === 'map' || op === 'function') this.add(bound.set);
      else this.#addElements(bound, body, op === 'forall');
    }
    this.add(body);
  }

  #addEverything(): void {
    for (const index of this.#context.variables.keys()) this.whole.add(index);
  }

  /** Adds every variable that a formula mentions. `x'` counts as a read of x, because an action may have set `x' = x`. */
  #addMentioned(formula: Formula): void {
    const { now, next } = this.#context.lowering.facts.reads(formula);
    for (const index of [...now, ...next]) this.whole.add(index);
  }

  /** `ENABLED A` reads what the plan of A reads, and so nothing that A only leaves unchanged. */
  #addEnabled(formula: Formula<'enabled'>): void {
    const { variables } = this.#context;
    const lowering = { ...this.#context.lowering, ...this.#copier };
    const bound = bindInstanceVariables(formula.action, variables.length, lowering);
    // A read set cannot name the variables of an instance.
    if (bound.variables.length > 0) return this.#addMentioned(formula);
    this.addPlan(buildPlan(bound.action, { lowering, variables }, 'ENABLED', true), new Set());
  }

  #addCall(formula: Formula<'call'>): void {
    const { definition, arguments: operands } = formula;
    const { facts: analysis } = this.#context.lowering;
    const { now, next } = analysis.reads(formula);
    if (now.size + next.size === 0) return;
    this.#calls += 1;
    if (analysis.isRecursive(definition) || this.#calls > maxInlinedCalls) return this.#addMentioned(formula);
    if (definition.parameters.length > 0) return this.add(inlineCall(definition, operands, this.#copier));
    if (this.#seen.has(definition)) return;
    this.#seen.add(definition);
    this.add(definition.body);
  }

  /** Copies made for the analysis do not count toward the size limit of the specification. */
  get #copier(): Parameters<typeof substitute>[2] {
    return { nextId: this.#context.lowering.nextId, count: () => undefined };
  }

  #isConstant(formula: Formula): boolean {
    return this.#context.lowering.facts.isConstant(formula, this.#constants);
  }

  /** Records the constant range of bound names. Given `s \in S` for a constant S, `x \in s` ranges over `UNION S`. */
  #addRange({ locals, tuple, set }: FormulaBound): void {
    const sets = set.op === 'local' ? this.#ranges.get(set.local) : undefined;
    const range = sets === undefined ? set : builtin('UNION', [sets], set.span);
    if (!tuple && this.#isConstant(range)) for (const local of locals) this.#ranges.set(local, range);
  }

  /** Adds the domain of a quantifier. Elements for which `body` evaluates to `neutralValue` do not count as read. */
  #addElements({ locals, tuple, set }: FormulaBound, body: Formula, neutralValue: boolean): void {
    const [element, second] = locals;
    if (!this.#isGrowing(set) || element === undefined || second !== undefined || tuple) return this.add(set);
    this.#addFilter(set.index, element, (scope) => evaluatesTo(body, neutralValue, scope));
  }

  /** Adds `e \in S` for a growing set S. @returns false for any other formula */
  #addMembership({ name, arguments: [value, set], span }: Formula<'builtin'>): boolean {
    if (!['\\in', '\\notin'].includes(name) || !value || !set || !this.#isGrowing(set)) return false;
    const { lowering, order } = this.#context;
    const element = newLocal(lowering, 'element');
    this.#addFilter(set.index, element, (scope) => differsFrom(localUse(element, span), value, scope, order));
    this.add(value);
    return true;
  }

  /** Adds `DOMAIN f` for a variable f, which reads none of its values. @returns false for any other formula */
  #addDomain({ name, arguments: [f], span }: Formula<'builtin'>): boolean {
    if (name !== 'DOMAIN' || f?.op !== 'variable') return false;
    this.applied.push({ variable: f.index, argumentSet: { op: 'set', elements: [], span } });
    return true;
  }

  /** A filter may use names that range over constant sets: it must then be TRUE for all of their values. */
  #addFilter(variable: number, element: Local, filter: (scope: StaticScope) => Formula): void {
    const { facts: analysis } = this.#context.lowering;
    let body = filter({ analysis, names: new Set([...this.#constants, ...this.#ranges.keys(), element]) });
    const { span } = body;
    if (body.op === 'constant' && body.value === false) return void this.whole.add(variable);
    const free = analysis.free(body);
    const bounds = [...this.#ranges]
      .filter(([local]) => free.has(local))
      .map(([local, set]) => ({ locals: [local], tuple: false, set, span }));
    if (bounds.length > 0) {
      const count = bounds
        .map(({ set }): Formula => builtin('Cardinality', [set], span))
        .reduce((product, size) => builtin('*', [product, size], span));
      const isSmall = builtin('<=', [count, constant(maxFilterBindings, span)], span);
      body = { op: 'and', items: [isSmall, { op: 'forall', bounds, body, span }], span };
    }
    // The copy binds fresh names, so generating code for it does not rebind those of the original.
    const ignores = substitute({ op: 'lambda', parameters: [element], body, span }, new Map(), this.#copier);
    this.parts.push({ variable, ignores: ignores as Formula<'lambda'> });
  }

  #isGrowing(set: Formula): set is Formula<'variable'> {
    return set.op === 'variable' && this.#context.sets.has(set.index);
  }

  /**
   * Adds `f[a]` where f is a variable and `a` is constant or ranges over a constant set. `f'[a]` reads the same: either
   * it is still `f[a]`, or the assignment to `f'` has added the reads of its value.
   *
   * @returns false for any other formula
   */
  #addApplication({ function: applied, argument }: Formula<'apply'>): boolean {
    const f = applied.op === 'prime' ? applied.of : applied;
    if (f.op !== 'variable') return false;
    const range = argument.op === 'local' ? this.#ranges.get(argument.local) : undefined;
    const singleton: Formula = { op: 'set', elements: [argument], span: argument.span };
    const argumentSet = this.#isConstant(argument) ? singleton : range;
    if (argumentSet !== undefined) this.applied.push({ variable: f.index, argumentSet });
    return argumentSet !== undefined;
  }
}

/** A variable, or the expression that a refinement mapping substitutes for one, and the states in which an action reads it. */
interface Term {
  readonly formula: Formula;
  now: boolean;
  next: boolean;
}

/**
 * The terms that an action reads when it is checked on a step. The action has the same value in two steps that agree on
 * these terms. Many concrete steps map to one abstract step, so a refinement is checked on the values of its mapping.
 *
 * @returns undefined if the action contains anything that the analysis does not understand
 */
export function actionTerms(action: Formula, { facts: analysis }: Lowering): readonly Term[] | undefined {
  const terms = new Map<Definition | number, Term>();
  const seen = new Set<string>();
  const visit = (formula: Formula, state: 'now' | 'next'): boolean => {
    const visitParts = (): boolean => subformulas(formula).every((part) => visit(part, state));
    const addTerm = (key: Definition | number): true =>
      (terms.getOrInsertComputed(key, () => ({ formula, now: false, next: false }))[state] = true);
    if (formula.op === 'variable') return addTerm(formula.index);
    if (formula.op === 'prime') return visit(formula.of, 'next');
    if (formula.op === 'unchanged') return visit(formula.of, 'next') && visitParts();
    if (formula.op !== 'call')
      return (compositional.has(formula.op) || formula.op === 'operator') && visitParts();
    const { definition, arguments: operands } = formula;
    const { id, inner, parameters, body } = definition;
    const isStateLevel = analysis.reads(formula).next.size === 0;
    if (formula.replaces !== undefined && !inner && parameters.length === 0 && isStateLevel)
      return addTerm(definition);
    const primed = operands.filter((_, index) => analysis.isPrimed(parameters[index] as Local));
    if (!visitParts() || !primed.every((operand) => visit(operand, 'next'))) return false;
    if (seen.has(`${id} ${state}`)) return true;
    seen.add(`${id} ${state}`);
    return visit(body, state);
  };
  return visit(action, 'now') ? [...terms.values()] : undefined;
}

/**
 * The formulas that `x' = value` reads: nothing for `x' = x`, only the added elements for a growing set, and only the
 * updated entries for a function.
 */
function assignmentReads(variable: number, value: Formula, sets: ReadonlySet<number>): readonly Formula[] {
  const { span } = value;
  const target: Formula = { op: 'variable', index: variable, span };
  const isTarget = (formula: Formula): boolean => formula.op === 'variable' && formula.index === variable;
  if (isTarget(value)) return [];
  if (value.op === 'if') {
    const branches = [value.consequent, value.alternative];
    return [value.condition, ...branches.flatMap((branch) => assignmentReads(variable, branch, sets))];
  }
  if (value.op === 'except' && isTarget(value.function))
    return value.updates.flatMap(({ path: [argument, ...path], value: newValue }) => [
      { op: 'apply', function: target, argument: argument as Formula, span },
      ...path,
      newValue,
    ]);
  if (!sets.has(variable)) return [value];
  const operands = value.op === 'builtin' && value.name === '\\cup' ? value.arguments : [];
  if (operands.some(isTarget)) return operands.filter((operand) => !isTarget(operand));
  // Any other update may remove elements, so it reads the whole set.
  return [value, target];
}

/** Whether a value that is assigned to a variable is a set, judging by its syntax. */
function isSet(value: Formula, variable: number): boolean {
  if (value.op === 'variable') return value.index === variable;
  if (value.op === 'builtin') return ['\\cup', '\\', '\\cap'].includes(value.name);
  return ['set', 'map', 'filter'].includes(value.op);
}

/** The growing sets: variables that, judging by the syntax, always hold sets and are extended with `\cup`. */
export function growingSets(plans: readonly Plan[]): ReadonlySet<number> {
  const assigned = (plan: Plan): readonly (readonly [variable: number, value: Formula])[] => [
    ...(plan.step === 'assign' ? [[plan.variable, plan.value] as const] : []),
    ...subplans(plan).flatMap(assigned),
  ];
  const all = plans.flatMap(assigned);
  const nonSets = new Set(all.flatMap(([variable, value]) => (isSet(value, variable) ? [] : [variable])));
  const isGrowingUpdate = ([variable, value]: readonly [number, Formula]): boolean =>
    !nonSets.has(variable) && value.op === 'builtin' && value.name === '\\cup';
  return new Set(all.filter(isGrowingUpdate).map(([variable]) => variable));
}
