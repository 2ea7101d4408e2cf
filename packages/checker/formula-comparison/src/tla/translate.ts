// Translates resolved TLA+ to terms, with every definition substituted. It shares no code with the generator of
// `synod transcribe`, so that a mistake there cannot cancel itself.
import type { FormulaDefinition as Definition, Formula, FormulaBound, Local, Span } from '@synod/compiler';
import { type OpenModule, splitBounds } from '@synod/compiler/internal';
import { nameOf, type TlaValue } from '@synod/tla';
import {
  higherOrder,
  type Operator,
  operatorPositions,
  recursion,
  recursiveFunction,
} from '../formula/recursion.js';
import { applied, updated } from '../formula/selection.js';
import { isOperator } from '../formula/shape-rules.js';
import { bind, literal, mentioned, type Origin, record, type Term, term } from '../formula/term.js';

/** The values of the variables that have one, by index. */
export type State = readonly (Term | undefined)[];

/** A formula with what its local names mean. An argument is one, because TLA+ passes it by name. */
export interface Closure {
  readonly formula: Formula;
  readonly names: Names;
  last?: States & { readonly result: Term };
}

export type Binding = Term | Closure | Operator;
export type Names = ReadonlyMap<Local | Definition, Binding>;

export interface States {
  readonly now: State;
  readonly next: State;
}

interface Environment extends States {
  readonly names: Names;
}

/** Thrown for a formula that reads a variable without a value. It is no Error, because that is routine in an action. */
export const unassigned: unique symbol = Symbol('unassigned');

export const originOf =
  ({ span }: { readonly span: Span }): Origin =>
  () =>
    span;

/** The name of a definition without the path of its instance. */
export const baseName = ({ name }: Definition): string => name.replace(/^.*\w!(?=.)/, '');

export function untranslated({ span }: Formula, args: readonly Term[] = [], op = 'untranslated'): Term {
  return term(op, args, () => span, `${span.file}:${span.line}:${span.column}`);
}

export function withNames(outer: Names, locals: readonly Local[], values: readonly Binding[]): Names {
  return new Map([...outer, ...locals.map((local, index) => [local, values[index] as Binding] as const)]);
}

/** Binds the name or the pattern of a bound to an element. */
export function withElement(outer: Names, { locals, tuple }: FormulaBound, x: Term): Names {
  return withNames(
    outer,
    locals,
    tuple ? locals.map((_, index) => applied(x, literal(index + 1, x.at), x.at)) : [x],
  );
}

const isClosure = (binding: Binding | undefined): binding is Closure =>
  typeof binding === 'object' && 'formula' in binding;

export class Translator {
  readonly module: OpenModule;
  /** The definitions of the user's modules that have been translated. */
  readonly used: Set<Definition> = new Set();
  /** The strings and field names that they have. */
  readonly strings: Set<unknown> = new Set();
  readonly #constant: (name: string) => Term;
  readonly #enabled: (action: Closure, now: State) => Term;
  readonly #closures = new Map<Definition, Closure>();
  readonly #recursions = new WeakMap<Closure, ReturnType<typeof recursion<Operator | State>>>();

  constructor(
    module: OpenModule,
    constant: (name: string) => Term,
    enabled: (action: Closure, now: State) => Term,
  ) {
    this.module = module;
    this.#constant = constant;
    this.#enabled = enabled;
  }

  #closureOf(definition: Definition, names: Names): Closure {
    if (definition.inner) return (names.get(definition) ?? { formula: definition.body, names }) as Closure;
    if (definition.action !== undefined) this.used.add(definition);
    return this.#closures.getOrInsertComputed(definition, () => ({
      formula: definition.body,
      names: new Map(),
    }));
  }

  /** What a LET, a parameter or the call of a definition stands for. */
  unfold({ formula, names }: Closure): Closure | undefined {
    const enter = (
      outer: Names,
      { parameters, body }: Pick<Definition, 'parameters' | 'body'>,
      args: readonly Formula[],
    ): Closure => ({
      formula: body,
      names: withNames(
        outer,
        parameters,
        args.map((argument) => ({ formula: argument, names })),
      ),
    });
    if (formula.op === 'let') {
      const inner = new Map(names);
      for (const definition of formula.definitions)
        inner.set(definition, { formula: definition.body, names: inner });
      return { formula: formula.body, names: inner };
    }
    if (formula.op === 'call') {
      const { definition } = formula;
      if (this.module.constants.has(definition) || this.module.lowering.facts.isRecursive(definition))
        return undefined;
      const own = this.#closureOf(definition, names);
      return definition.parameters.length === 0 ? own : enter(own.names, definition, formula.arguments);
    }
    const binding =
      formula.op === 'local' || formula.op === 'operator' ? names.get(formula.local) : undefined;
    if (!isClosure(binding)) return undefined;
    return formula.op === 'operator'
      ? enter(binding.names, binding.formula as Formula<'lambda'>, formula.arguments)
      : binding;
  }

  /** `UNCHANGED e` as an equation for each component of e. */
  unchanged(of: Closure, span: Span): readonly Closure[] {
    const { formula, names } = of;
    if (formula.op === 'tuple')
      return formula.elements.flatMap((part) => this.unchanged({ formula: part, names }, span));
    const inner = this.unfold(of);
    if (inner !== undefined) return this.unchanged(inner, span);
    const old = formula.op === 'variable' ? { ...formula, span } : formula;
    return [
      {
        formula: { op: 'builtin', name: '=', arguments: [{ op: 'prime', of: old, span }, old], span },
        names,
      },
    ];
  }

  /** @throws `unassigned` */
  value(closure: Closure, { now, next }: States): Term {
    if (closure.last?.now !== now || closure.last.next !== next)
      closure.last = {
        now,
        next,
        result: this.#translate(closure.formula, { names: closure.names, now, next }),
      };
    return closure.last.result;
  }

  #translate(formula: Formula, env: Environment): Term {
    const at = originOf(formula);
    const go = (part: Formula): Term => this.#translate(part, env);
    const { names } = env;
    if (formula.op === 'constant') this.strings.add(formula.value);
    for (const { name } of 'fields' in formula ? formula.fields : []) this.strings.add(name);
    const inner = this.unfold({ formula, names });
    if (inner !== undefined) {
      const body = this.value(inner, env);
      return formula.op === 'call' ? term('use', [body], at, baseName(formula.definition)) : body;
    }
    switch (formula.op) {
      case 'constant':
        return valueTerm(formula.value, formula);
      case 'variable': {
        const value = env.now[formula.index];
        if (value === undefined) throw unassigned;
        return mentioned(value, at);
      }
      case 'local':
        return mentioned(names.get(formula.local) as Term, at);
      case 'operator':
        return (names.get(formula.local) as Operator)(formula.arguments.map(go));
      case 'call':
        return this.module.constants.has(formula.definition)
          ? mentioned(this.#constant(formula.definition.name), at)
          : this.#recursiveCall(formula, env);
      case 'prime':
        return this.#translate(formula.of, { ...env, now: env.next });
      case 'unchanged': {
        const equations = this.unchanged({ formula: formula.of, names }, formula.span);
        return term(
          '/\\',
          equations.map((equation) => this.value(equation, env)),
          at,
        );
      }
      case 'enabled':
        return this.#enabled({ formula: formula.action, names }, env.now);
      case 'compose':
        throw unassigned;
      case 'builtin':
        return this.#builtin(formula, env);
      case 'forall':
      case 'exists':
      case 'choose':
      case 'filter':
      case 'map':
      case 'function':
        return this.#binder(formula, env);
      case 'except':
        return formula.updates.reduce((f, { path, old, value }) => {
          const update = (whole: Term, [x, ...rest]: readonly Term[]): Term =>
            x === undefined
              ? this.#translate(value, { ...env, names: withNames(names, [old], [whole]) })
              : updated(whole, x, update(applied(whole, x, at), rest), at);
          return update(f, path.map(go));
        }, go(formula.function));
      default:
        return construction(formula, go);
    }
  }

  #operator({ parameters, body }: Formula<'lambda'>, env: Environment): Operator {
    // `LAMBDA x : Op(x)` is Op, so that a recursion can pass on an operator.
    if (body.op === 'operator' && body.arguments.length === parameters.length) {
      const passed = env.names.get(body.local);
      if (
        typeof passed === 'function' &&
        body.arguments.every((x, index) => x.op === 'local' && x.local === parameters[index])
      )
        return passed;
    }
    return (args) => this.#translate(body, { ...env, names: withNames(env.names, parameters, args) });
  }

  #recursiveCall(formula: Formula<'call'>, env: Environment): Term {
    const { definition } = formula;
    const own = this.#closureOf(definition, env.names);
    const evaluate = this.#recursions.getOrInsertComputed(own, () =>
      recursion({ toTerm: (value) => value as Term, differs: (a, b) => ('op' in a ? undefined : a !== b) }),
    );
    const args = formula.arguments.map((one): Binding => {
      if (one.op === 'local' && one.local.arity > 0) return env.names.get(one.local) as Operator;
      return one.op === 'lambda' ? this.#operator(one, env) : this.#translate(one, env);
    });
    const run = (values: readonly unknown[]): Term =>
      this.#translate(definition.body, {
        ...env,
        names: withNames(own.names, definition.parameters, values as Binding[]),
      });
    return term(
      'use',
      [evaluate([...(args as Term[]), env.now], run, originOf(formula)) as Term],
      originOf(formula),
      baseName(definition),
    );
  }

  #builtin(formula: Formula<'builtin'>, env: Environment): Term {
    const { name } = formula;
    const at = originOf(formula);
    const go = (part: Formula): Term => this.#translate(part, env);
    const [first, second] = formula.arguments as [Formula, Formula];
    const position = operatorPositions.get(name);
    const values = (): readonly Term[] => formula.arguments.filter(({ op }) => op !== 'lambda').map(go);
    if (position !== undefined)
      return higherOrder(
        name,
        this.#operator(formula.arguments[position] as Formula<'lambda'>, env),
        values(),
        at,
      );
    // Printing and messages are no part of the meaning.
    const others: Readonly<Record<string, () => Term>> = {
      '<=>': () => term('=', values(), at),
      '-.': () => term('-', [literal(0, at), go(first)], at),
      Assert: () => term(name, [go(first)], at),
      fail: () => term(name, [], at),
      PrintT: () => literal(true, at),
      Print: () => go(second),
      TLCEval: () => go(first),
    };
    return (
      others[name]?.() ?? (isOperator(name) ? term(name, values(), at) : untranslated(formula, values()))
    );
  }

  #binder(
    formula: Formula<'forall' | 'exists' | 'choose' | 'filter' | 'map' | 'function'>,
    env: Environment,
  ): Term {
    const at = originOf(formula);
    const bounds = splitBounds('bound' in formula ? [formula.bound] : formula.bounds);
    const sets = bounds.map(({ set }) => this.#translate(set, env));
    const body = (xs: readonly Term[], outer: Names = env.names): Term =>
      this.#translate(formula.body, {
        ...env,
        names: bounds.reduce((names, bound, index) => withElement(names, bound, xs[index] as Term), outer),
      });
    if (formula.op !== 'map' && formula.op !== 'function') {
      const op = { forall: '\\A', exists: '\\E', choose: 'CHOOSE', filter: 'filter' }[formula.op];
      return nested(op, sets, body, at);
    }
    // Several bounds are one over their product.
    const domain = sets.length === 1 ? (sets[0] as Term) : term('product', sets, at);
    const partsOf = (x: Term): readonly Term[] =>
      sets.length === 1 ? [x] : sets.map((_, index) => applied(x, literal(index + 1, at), at));
    const self = formula.op === 'function' ? formula.self : undefined;
    if (self === undefined) return bind(formula.op, domain, (x) => body(partsOf(x)), at);
    return recursiveFunction(domain, (x, f) => body(partsOf(x), withNames(env.names, [self], [f])), at);
  }
}

export function nested(op: string, [set, ...rest]: readonly Term[], body: Operator, at: Origin): Term {
  return set === undefined
    ? body([])
    : bind(op, set, (x) => nested(op, rest, (others) => body([x, ...others]), at), at);
}

function valueTerm(value: TlaValue, formula: Formula): Term {
  const at = originOf(formula);
  if (typeof value === 'symbol') return term('model', [], at, nameOf(value));
  return typeof value === 'object' || typeof value === 'bigint' ? untranslated(formula) : literal(value, at);
}

function construction(formula: Formula, go: (part: Formula) => Term): Term {
  const at = originOf(formula);
  switch (formula.op) {
    case 'and':
    case 'or': {
      const items = formula.items.map(go);
      return items.length === 1 ? (items[0] as Term) : term(formula.op === 'and' ? '/\\' : '\\/', items, at);
    }
    case 'set':
    case 'tuple':
    case 'product':
      return term(formula.op, formula.elements.map(go), at);
    case 'functionSet':
      return term(formula.op, [go(formula.domain), go(formula.range)], at);
    case 'record':
    case 'recordSet':
      return record(
        formula.fields.map(({ name, value }) => [name, go(value)]),
        at,
        formula.op,
      );
    case 'apply':
      return applied(go(formula.function), go(formula.argument), at);
    case 'if':
      return term('if', [formula.condition, formula.consequent, formula.alternative].map(go), at);
    case 'case':
      // As in TLC, the first arm that applies is taken.
      return formula.arms.reduceRight(
        (rest, { condition, value }) => term('if', [go(condition), go(value), rest], originOf(condition)),
        formula.other === undefined ? term('fail', [], at) : go(formula.other),
      );
    default:
      return untranslated(formula);
  }
}
