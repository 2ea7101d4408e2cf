import type { Formula, Local } from '@synod/compiler';
import { type FormulaBound, splitBounds, type Theory } from '@synod/compiler/internal';
import { and, anyOf, not, sizeOf, type Term } from '../smt/term.js';
import { evaluateBuiltin } from './builtins.js';
import { choose } from './choose.js';
import {
  asBoolean,
  asSet,
  branch,
  conjoin,
  disjoin,
  enumeratedSet,
  equal,
  every,
  fail,
  some,
  string,
} from './core.js';
import type { Encoding } from './encoding.js';
import { evaluateFold } from './fold.js';
import { applyFunction, isTupleOf, update } from './functions.js';
import { type Hidden, hide } from './hide.js';
import { checkElements, filter, flatMap, functionSet, product, recordSet } from './sets.js';
import { boolean, integer, type SetValue, tuple, type Value } from './value.js';

/** An unevaluated operator argument and its environment (call by name). */
interface Closure {
  readonly formula: Formula;
  readonly locals: Locals;
}

/** The value of `@` in an EXCEPT, and whether it was evaluated in the next state. */
interface OldValue {
  readonly old: Value;
  readonly isPrimed: boolean;
}

export type Locals = ReadonlyMap<Local, Value | Closure | OldValue>;

/** The values of the variables, by index. Undefined for a variable that has not been assigned. */
export type State = readonly (Value | undefined)[];

export interface Scope {
  readonly locals: Locals;
  readonly now: State;
  readonly next: State;
  readonly isPrimed: boolean;
}

export const scopeOf = (now: State, next: State = [], locals: Locals = new Map()): Scope => ({
  locals,
  now,
  next,
  isPrimed: false,
});

/** A variable was read before it had a value. */
export class UnassignedError extends Error {
  readonly index: number;
  readonly isPrimed: boolean;

  constructor(index: number, isPrimed: boolean) {
    super('a variable is read before it is assigned');
    this.index = index;
    this.isPrimed = isPrimed;
  }
}

/** Definitions are expanded, so a short specification can have a very large translation. */
const maxEvaluations = 3_000_000;
const maxTermSize = 500_000;

/** Evaluates formulas symbolically. */
export class Evaluator {
  readonly encoding: Encoding;
  readonly theory: Theory;
  /** The operators whose definitions are not expanded. Changing it is always sound. */
  hidden: Hidden = new Map();
  readonly #constant: (index: number) => Value;
  #evaluations = 0;

  /** @param constant gives the value of a constant by its position in `theory.constants` */
  constructor(encoding: Encoding, theory: Theory, constant: (index: number) => Value) {
    this.encoding = encoding;
    this.theory = theory;
    this.#constant = constant;
  }

  value(formula: Formula, scope: Scope): Value {
    const { encoding } = this;
    const outer = encoding.span;
    encoding.span = formula.span;
    try {
      const value = this.#evaluate(formula, scope);
      if (
        ++this.#evaluations > maxEvaluations ||
        (value.kind === 'scalar' && sizeOf(value.term) > maxTermSize)
      )
        encoding.unsupported('a formula this large');
      return value;
    } finally {
      encoding.span = outer;
    }
  }

  predicate(formula: Formula, scope: Scope): Term {
    return this.#withSpan(formula, () => asBoolean(this.encoding, this.value(formula, scope)));
  }

  set(formula: Formula, scope: Scope): SetValue {
    return this.#withSpan(formula, () => asSet(this.encoding, this.value(formula, scope)));
  }

  /** Binds the variable or tuple pattern of a quantifier bound (`x \in S`, `<<x, y>> \in S`) to an element. */
  bind(scope: Scope, { locals, tuple: isPattern }: FormulaBound, element: Value): Scope {
    if (isPattern)
      this.encoding.require(
        isTupleOf(this.encoding, element, locals.length),
        'the element matches the tuple pattern',
      );
    const values = locals.map(
      (local, index) =>
        [local, isPattern ? applyFunction(this.encoding, element, integer(index + 1)) : element] as const,
    );
    return { ...scope, locals: new Map([...scope.locals, ...values]) };
  }

  /** Expands a LET, an operator call or a parameter to the formula it stands for, with its scope. Undefined for other formulas. */
  expand(formula: Formula, scope: Scope): readonly [Formula, Scope] | undefined {
    const enter = (
      body: Formula,
      outer: Locals,
      parameters: readonly Local[],
      operands: readonly Formula[],
    ): [Formula, Scope] => {
      const closures = parameters.map(
        (local, index) => [local, { formula: operands[index] as Formula, locals: scope.locals }] as const,
      );
      return [
        body,
        parameters.length === 0 && outer === scope.locals
          ? scope
          : { ...scope, locals: new Map([...outer, ...closures]) },
      ];
    };
    if (formula.op === 'let') return [formula.body, scope];
    if (formula.op === 'call') {
      const { definition } = formula;
      if (this.theory.analysis.isRecursive(definition))
        this.encoding.unsupported(`the recursive operator ${definition.name}`);
      return enter(definition.body, scope.locals, definition.parameters, formula.arguments);
    }
    if (formula.op !== 'local' && formula.op !== 'operator') return undefined;
    const bound =
      scope.locals.get(formula.local) ??
      this.encoding.unsupported(`the recursive function ${formula.local.name}`);
    if (!('formula' in bound)) return undefined;
    const { formula: argument, locals } = bound;
    if (formula.op === 'operator' && argument.op === 'lambda')
      return enter(argument.body, locals, argument.parameters, formula.arguments);
    return [argument, { ...scope, locals }];
  }

  #withSpan<Result>({ span }: Formula, evaluate: () => Result): Result {
    const outer = this.encoding.span;
    this.encoding.span = span;
    try {
      return evaluate();
    } finally {
      this.encoding.span = outer;
    }
  }

  #evaluate(formula: Formula, scope: Scope): Value {
    const { encoding } = this;
    const fold = evaluateFold(encoding, this.theory, formula, (operand, bound = []) =>
      this.value(operand, { ...scope, locals: new Map([...scope.locals, ...bound]) }),
    );
    if (fold !== undefined) return fold;
    const expanded = this.expand(formula, scope);
    if (formula.op === 'call' && this.hidden.has(formula.definition)) return this.#hiddenCall(formula, scope);
    if (expanded !== undefined) return this.value(...expanded);
    const value = (inner: Formula): Value => this.value(inner, scope);
    const predicate = (inner: Formula): Term => this.predicate(inner, scope);
    const primed = (inner: Formula): Value => this.value(inner, { ...scope, isPrimed: true });
    switch (formula.op) {
      case 'constant':
        return this.#literal(formula);
      case 'variable':
        return this.#variable(formula, scope);
      case 'local':
        return this.#local(formula, scope);
      case 'and':
        return boolean(conjoin(encoding, formula.items, predicate));
      case 'or':
        return boolean(disjoin(encoding, formula.items, predicate));
      case 'if':
        return branch(
          encoding,
          predicate(formula.condition),
          () => value(formula.consequent),
          () => value(formula.alternative),
        );
      case 'case':
        return this.#case(formula, scope);
      case 'apply':
        return applyFunction(encoding, value(formula.function), value(formula.argument));
      case 'except':
        return formula.updates.reduce(
          (f, { path, old, value: result }) =>
            update(encoding, f, path.map(value), (previous) =>
              this.value(result, {
                ...scope,
                locals: new Map([...scope.locals, [old, { old: previous, isPrimed: scope.isPrimed }]]),
              }),
            ),
          value(formula.function),
        );
      case 'prime':
        return primed(formula.of);
      case 'unchanged':
        return boolean(equal(encoding, primed(formula.of), value(formula.of)));
      case 'builtin':
        return evaluateBuiltin(encoding, formula, value);
      default:
        return 'bounds' in formula || 'bound' in formula
          ? this.#binder(formula, scope)
          : this.#collection(formula, scope);
    }
  }

  #hiddenCall({ definition, arguments: operands }: Formula<'call'>, scope: Scope): Value {
    const evaluate = (values: readonly Value[]): Value => {
      const bound = definition.parameters.map((local, index) => [local, values[index] as Value] as const);
      return this.value(definition.body, { ...scope, locals: new Map([...scope.locals, ...bound]) });
    };
    const values = operands.map((operand) => this.value(operand, scope));
    return hide(this.encoding, this.hidden.get(definition)?.isSequence === true, values, evaluate);
  }

  #literal({ value }: Formula<'constant'>): Value {
    if (typeof value === 'boolean') return boolean(value);
    if (typeof value === 'string') return string(value);
    return typeof value === 'number' && Math.abs(value) < 2 ** 48
      ? integer(value)
      : this.encoding.unsupported('this literal');
  }

  #local({ local }: Formula<'local'>, { locals, isPrimed }: Scope): Value {
    const bound = locals.get(local) as Value | OldValue;
    if (!('old' in bound)) return bound;
    return bound.isPrimed === isPrimed ? bound.old : this.encoding.unsupported('a primed @');
  }

  #variable({ index }: Formula<'variable'>, { now, next, isPrimed }: Scope): Value {
    const count = this.theory.variables.length;
    const value = index >= count ? this.#constant(index - count) : (isPrimed ? next : now)[index];
    if (value === undefined) throw new UnassignedError(index, isPrimed);
    return value;
  }

  /** The conditions of a CASE. TLA+ does not say which of two true arms is taken, so they must be exclusive. */
  caseConditions({ arms }: Formula<'case'>, scope: Scope): readonly Term[] {
    const conditions = arms.map(({ condition }) => this.predicate(condition, scope));
    conditions.forEach((condition, index) =>
      this.encoding.require(
        not(and(condition, anyOf(conditions.slice(0, index)))),
        'at most one arm of the CASE applies',
      ),
    );
    return conditions;
  }

  #case(formula: Formula<'case'>, scope: Scope): Value {
    const { encoding } = this;
    const conditions = this.caseConditions(formula, scope);
    const evaluateArms = (index: number): Value => {
      const arm = formula.arms[index];
      if (arm === undefined)
        return formula.other
          ? this.value(formula.other, scope)
          : fail(encoding, 'an arm of the CASE applies');
      return branch(
        encoding,
        conditions[index] as Term,
        () => this.value(arm.value, scope),
        () => evaluateArms(index + 1),
      );
    };
    return evaluateArms(0);
  }

  #binder(
    formula: Formula<'forall' | 'exists' | 'map' | 'filter' | 'choose' | 'function'>,
    scope: Scope,
  ): Value {
    const { encoding } = this;
    const { body } = formula;
    const bounds = 'bounds' in formula ? splitBounds(formula.bounds) : [formula.bound];
    const sets = bounds.map(({ set }) => this.set(set, scope));
    const [bound, set] = [bounds[0] as FormulaBound, sets[0] as SetValue];
    const nest = <T>(
      over: (encoding: Encoding, set: SetValue, body: (element: Value) => T) => T,
      leaf: (inner: Scope) => T,
    ): T => {
      const bindFrom = (index: number, outer: Scope): T =>
        index === bounds.length
          ? leaf(outer)
          : over(encoding, sets[index] as SetValue, (element) =>
              bindFrom(index + 1, this.bind(outer, bounds[index] as FormulaBound, element)),
            );
      return bindFrom(0, scope);
    };
    if (formula.op === 'forall' || formula.op === 'exists')
      return boolean(
        nest<Term>(formula.op === 'forall' ? every : some, (inner) => this.predicate(body, inner)),
      );
    if (formula.op === 'map')
      return checkElements(nest(flatMap, (inner) => enumeratedSet(encoding, [this.value(body, inner)])));
    if (formula.op !== 'function') {
      const matches = filter(encoding, set, (element) =>
        this.predicate(body, this.bind(scope, bound, element)),
      );
      return formula.op === 'filter' ? matches : choose(encoding, matches, 'CHOOSE has a value to choose');
    }
    if (bounds.length === 1)
      return { kind: 'function', domain: set, at: (key) => this.value(body, this.bind(scope, bound, key)) };
    const bindAll = (key: Value): Scope =>
      bounds.reduce(
        (inner, item, index) => this.bind(inner, item, applyFunction(encoding, key, integer(index + 1))),
        scope,
      );
    return { kind: 'function', domain: product(encoding, sets), at: (key) => this.value(body, bindAll(key)) };
  }

  #collection(formula: Formula, scope: Scope): Value {
    const { encoding } = this;
    const value = (inner: Formula): Value => this.value(inner, scope);
    const set = (inner: Formula): SetValue => this.set(inner, scope);
    switch (formula.op) {
      case 'set':
        return enumeratedSet(encoding, formula.elements.map(value));
      case 'tuple':
        return tuple(formula.elements.map(value));
      case 'product':
        return product(encoding, formula.elements.map(set));
      case 'record':
        return {
          kind: 'record',
          isTuple: false,
          fields: new Map(formula.fields.map((field) => [field.name, value(field.value)])),
        };
      case 'recordSet':
        return recordSet(
          encoding,
          false,
          new Map(formula.fields.map((field) => [field.name, set(field.value)])),
        );
      case 'functionSet':
        return functionSet(encoding, set(formula.domain), set(formula.range));
      default:
        return encoding.unsupported(
          formula.op === 'enabled'
            ? 'ENABLED'
            : formula.op === 'compose'
              ? '\\cdot'
              : 'this temporal formula',
        );
    }
  }
}
