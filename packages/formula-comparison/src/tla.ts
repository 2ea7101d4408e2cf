// Translates the syntax tree of a TLA+ module to terms. Definitions, LET and INSTANCE are substituted.
import type {
  Application,
  Bound,
  Definition,
  Expression,
  Instance,
  Modules,
  Span,
  Statement,
  Unit,
} from '@synod/compiler';
import { standardModules, subexpressions } from '@synod/compiler/internal';
import {
  type Binder,
  bind,
  literal,
  mentioned,
  type Origin,
  operands,
  prime,
  refuse,
  type Term,
  term,
  tlaOperators,
} from './formula/term.js';

/** What the names of a module mean. */
export type Scope = ReadonlyMap<string, Meaning>;

/** A definition gives a term, and an instance gives the scope of its module. */
type Meaning = (args: readonly Term[], at: Origin) => Term | Scope;

/** Gives the term that stands for a constant or a variable. */
type Declared = (name: string, type: 'constants' | 'variables') => Term;

export const originOf =
  ({ span }: { readonly span: Span }): Origin =>
  () =>
    span;

export class TlaTranslator {
  readonly #modules: Modules;
  readonly #uses = new Map<object, (readonly Term[])[]>();

  constructor(modules: Modules) {
    this.#modules = modules;
  }

  /** The units of a module, after those of the modules that it extends. The standard modules are built in. */
  unitsOf(name: string): readonly Unit[] {
    const module = this.#modules.get(name);
    if (module === undefined) return standardModules.has(name) ? [] : refuse(`the module ${name}`, undefined);
    return [
      ...new Set([...module.extends.flatMap((extended) => this.unitsOf(extended.name)), ...module.units]),
    ];
  }

  declaredIn(module: string, type: 'constants' | 'variables'): readonly string[] {
    return this.unitsOf(module).flatMap((unit) =>
      unit.type === type ? unit.names.map(({ name }) => name) : [],
    );
  }

  scopeOf(module: string, declared: Declared): Scope {
    const scope = new Map<string, Meaning>();
    const define = (name: string, meaning: Meaning, unit: Unit): void => {
      // Only a LOCAL definition can be repeated, and one scope cannot hold both.
      if (scope.has(name)) refuse(`a second definition of ${name}`, originOf(unit));
      scope.set(name, meaning);
    };
    for (const unit of this.unitsOf(module)) {
      if (unit.type === 'constants' || unit.type === 'variables') {
        for (const { name } of unit.names)
          define(
            name,
            withoutParameters(() => declared(name, unit.type)),
            unit,
          );
      } else if (unit.type === 'instance') {
        const name = unit.name ?? refuse('an INSTANCE without a name', originOf(unit));
        const instantiate: Meaning = (args) => {
          this.#record(unit, args);
          return this.scopeOf(unit.module, this.substitution(unit, args, scope));
        };
        define(name, instantiate, unit);
      } else if (unit.name !== undefined) define(unit.name, this.#operator(unit, scope), unit);
    }
    return scope;
  }

  /** What an instance substitutes for the constants and variables of its module. */
  substitution(instance: Instance, args: readonly Term[], outer: Scope): (name: string) => Term {
    const scope = withArguments(outer, instance, args);
    return (name) => {
      const given = instance.substitutions.find((field) => field.name === name);
      return given === undefined
        ? valueOf(scope, name, [], originOf(instance))
        : this.translate(given.value, scope);
    };
  }

  /** The arguments of each use of a definition or an instance that has been translated so far. */
  usesOf(unit: Unit | Instance): readonly (readonly Term[])[] {
    return this.#uses.get(unit) ?? [];
  }

  #record(unit: object, args: readonly Term[]): void {
    if (args.length === 0) return;
    const uses = this.#uses.get(unit) ?? [];
    uses.push(args);
    this.#uses.set(unit, uses);
  }

  /** The action A of each `I!Spec` in a module's theorems, where `Spec` has the conjunct `[][A]_v`. */
  claimedActions(module: string, instance: Instance): readonly string[] {
    const theorems = this.unitsOf(module).flatMap((unit) =>
      unit.type === 'theorem' ? nodesOf(unit.body) : [],
    );
    const uses = theorems
      .filter((e) => e.type === 'apply')
      .filter(({ path }) => path.join() === instance.name);
    const claimed = new Set(uses.map(({ name }) => name));
    return this.unitsOf(instance.module)
      .flatMap((unit) => (unit.type === 'definition' && claimed.has(unit.name) ? nodesOf(unit.body) : []))
      .flatMap((e) => (e.type === 'box' && e.action.type === 'apply' ? [e.action.name] : []));
  }

  #operator(unit: Definition | Statement, scope: Scope): Meaning {
    return (args, at) => {
      this.#record(unit, args);
      const body = this.translate(unit.body, withArguments(scope, unit, args));
      const [variable, value] = operands(body);
      // `Send(m) == msgs' = e` is transcribed as a function that returns e.
      if (body.op === '=' && variable.op === 'primed' && args.length > 0)
        return term('=', [variable, term('use', [value], at, unit.name)], at);
      return { ...term('use', [body], at, unit.name), actuals: args };
    };
  }

  translate(e: Expression, scope: Scope): Term {
    const at = originOf(e);
    const go = (part: Expression): Term => this.translate(part, scope);
    switch (e.type) {
      case 'literal':
        return typeof e.value === 'bigint' ? refuse('so large a number', at) : literal(e.value, at);
      case 'apply':
        return application(e, e.arguments.map(go), scope);
      case 'conjunction':
      case 'disjunction':
        return term(e.type === 'conjunction' ? '/\\' : '\\/', e.items.map(go), at);
      case 'set':
      case 'tuple':
      case 'product':
        return term(e.type, e.elements.map(go), at);
      case 'functionSet':
        return term(e.type, [go(e.domain), go(e.range)], at);
      case 'record':
      case 'recordSet': {
        const fields = e.fields.map(({ name, value }) => term('field', [go(value)], originOf(value), name));
        return term(e.type, fields, at);
      }
      case 'field':
        return term('apply', [go(e.record), literal(e.name, at)], at);
      case 'index':
        return term('apply', [go(e.function), go(e.argument)], at);
      case 'if':
        return term('if', [e.condition, e.consequent, e.alternative].map(go), at);
      case 'except': {
        const update = (f: Term, [x, ...path]: readonly Term[], value: Expression): Term =>
          x === undefined
            ? this.translate(
                value,
                new Map(scope).set('@', () => f),
              )
            : term('except', [f, x, update(term('apply', [f, x], at), path, value)], at);
        return e.updates.reduce((f, { path, value }) => update(f, path.map(go), value), go(e.function));
      }
      case 'old':
        return valueOf(scope, '@', [], at);
      case 'let': {
        const inner = new Map(scope);
        for (const definition of e.definitions) inner.set(definition.name, this.#operator(definition, inner));
        return this.translate(e.body, inner);
      }
      case 'all':
      case 'exists':
        return this.#bind(e.type === 'all' ? '\\A' : '\\E', e.bounds, e, scope);
      case 'map':
      case 'function':
        return this.#bind(e.type, e.bounds, e, scope);
      case 'filter':
      case 'choose':
        if (e.bound === undefined) break;
        return this.#bind(e.type === 'filter' ? 'filter' : 'CHOOSE', [e.bound], e, scope);
      default:
    }
    return refuse('this TLA+ construct', at);
  }

  #bind(
    op: Binder,
    bounds: readonly Bound[],
    e: Expression & { readonly body: Expression },
    scope: Scope,
  ): Term {
    const variables = bounds.flatMap(({ names, set }) => names.map((name) => ({ name, set })));
    const isNestable = op === '\\A' || op === '\\E' || variables.length === 1;
    if (!isNestable || bounds.some(({ tuple }) => tuple)) refuse('these bound variables', originOf(e));
    const nest = ([first, ...rest]: typeof variables, inner: Scope): Term => {
      if (first === undefined) return this.translate(e.body, inner);
      const body = (x: Term): Term =>
        nest(
          rest,
          new Map(inner).set(
            first.name,
            withoutParameters(() => x),
          ),
        );
      return bind(op, this.translate(first.set, scope), body, originOf(e));
    };
    return nest(variables, scope);
  }
}

const nodesOf = (e: Expression): readonly Expression[] => [e, ...subexpressions(e).flatMap(nodesOf)];

function withoutParameters(value: () => Term): Meaning {
  return (args, at) =>
    args.length === 0 ? mentioned(value(), at) : refuse('an operator as a parameter', at);
}

function withArguments(scope: Scope, unit: Definition | Statement | Instance, args: readonly Term[]): Scope {
  const parameters = 'parameters' in unit ? unit.parameters : [];
  if (parameters.length !== args.length) refuse('an operator as an argument', originOf(unit));
  if (parameters.length === 0) return scope;
  const inner = new Map(scope);
  for (const [index, { name }] of parameters.entries())
    inner.set(
      name,
      withoutParameters(() => args[index] as Term),
    );
  return inner;
}

export function valueOf(scope: Scope, name: string, args: readonly Term[], at: Origin): Term {
  const value = scope.get(name)?.(args, at);
  return value !== undefined && 'op' in value ? value : refuse(`the TLA+ operator ${name}`, at);
}

function application(e: Application, given: readonly Term[], outer: Scope): Term {
  const at = originOf(e);
  const args = [...given];
  let scope = outer;
  for (const [index, name] of e.path.entries()) {
    const instance = scope.get(name)?.(args.splice(0, e.pathArguments?.[index] ?? 0), at);
    scope = instance === undefined || 'op' in instance ? refuse(`the instance ${name}`, at) : instance;
  }
  if (scope.has(e.name)) return valueOf(scope, e.name, args, at);
  const unchanged = (t: Term): Term => {
    if (t.op === 'use' || t.op === 'tuple') return term('/\\', t.args.map(unchanged), at);
    return term('=', [prime(t), t], at);
  };
  const [first] = args;
  if (first !== undefined && e.name === 'UNCHANGED') return unchanged(first);
  if (first !== undefined && e.name === "'") return prime(first);
  if (e.name === '-.' && first?.op === 'literal') return literal(-Number(first.name), at);
  const op = tlaOperators.find((name) => name === e.name) ?? refuse(`the TLA+ operator ${e.name}`, at);
  return term(op, args, at);
}
