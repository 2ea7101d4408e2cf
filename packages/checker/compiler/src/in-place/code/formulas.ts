// Translates formulas to terms. A term evaluates at least what the ordinary engine would, so it meets the same errors.
import { type Definition, type Formula, type FormulaBound, splitBounds } from '../../ir/formula.js';
import { libraryOperatorOf } from '../../ir/library-operators.js';
import { expandUnchanged } from '../../ir/substitute.js';
import type { Name } from '../../ir/traverse.js';
import type { Lowering } from '../../lower/environment.js';
import { image } from '../loops/scans.js';
import { recurse } from '../values/budget.js';
import { shapeOf } from '../values/canonical.js';
import { certain, isIn } from '../values/compare.js';
import { fromTla } from '../values/convert.js';
import { functionOn, update } from '../values/functions.js';
import { functions, hasForm, product } from '../values/lazy-sets.js';
import { filter, setOf, unionOfAll, unionOfEach } from '../values/sets.js';
import { apply } from '../values/tables.js';
import { enumerated, type Shape, SmallFunction, tuple, universe, type Value } from '../values/values.js';
import { chooseTerm, existsTerm, functionTerm, libraryTerms } from './idioms.js';
import { and, asTest, asValue, defined, not, or } from './logic.js';
import { operatorTerm } from './operators.js';
import { bind, call, fail, lambda, literal, newName, share, type Term, term } from './terms.js';

/** The terms of the variables. One that is not assigned has none. */
interface States {
  readonly now: readonly (Term | undefined)[];
  readonly next: readonly (Term | undefined)[];
}

/** What a name means. Arguments are passed by name, so it gets the states in which it is used. */
type Meaning = (states: States, args: readonly Meaning[]) => Term;

export interface Scope extends States {
  readonly names: ReadonlyMap<Name, Meaning>;
}

export function extended(scope: Scope, names: readonly Name[], meanings: readonly (Meaning | Term)[]): Scope {
  const all = new Map(scope.names);
  meanings.forEach((meaning, i) =>
    all.set(names[i] as Name, typeof meaning === 'function' ? meaning : () => meaning),
  );
  return { ...scope, names: all };
}

/** Binds the name or the tuple pattern of a bound to an element. */
export function withElement(
  { locals, tuple: isTuple }: FormulaBound,
  x: Term,
  scope: Scope,
  body: (inner: Scope) => Term,
): Term {
  if (!isTuple) return body(extended(scope, locals, [x]));
  const inner = extended(
    scope,
    locals,
    locals.map((_, i) => call(apply, x, literal(i + 1))),
  );
  return call(
    'if',
    call(certain, call(hasForm, x, literal(locals.length))),
    body(inner),
    fail('not a tuple'),
  );
}

const record = (shape: Shape, items: readonly Value[]): SmallFunction => new SmallFunction(shape, items);

export class Translator {
  readonly #lowering: Lowering;
  readonly #definitions = new Map<Definition, Meaning>();
  /** For a recursive function: its value at one argument. */
  readonly #pointwise = new Map<Term, (argument: Term) => Term>();
  /** Counts the uses of a next state. A term that needed none serves in every one. */
  #primes = 0;

  constructor(lowering: Lowering) {
    this.#lowering = lowering;
  }

  term(f: Formula, scope: Scope): Term {
    const of = (part: Formula): Term => this.term(part, scope);
    switch (f.op) {
      case 'constant':
        return typeof f.value === 'object' ? call(fromTla, literal(f.value)) : literal(fromTla(f.value));
      case 'variable':
        return scope.now[f.index] ?? fail('an unassigned variable');
      case 'local':
        return (scope.names.get(f.local) as Meaning)(scope, []);
      case 'operator':
        return (scope.names.get(f.local) as Meaning)(
          scope,
          f.arguments.map((part) => this.#meaning(part, scope)),
        );
      case 'lambda':
        return passed(this.#meaning(f, scope), f.parameters.length, scope);
      case 'call':
        return this.#call(f, scope);
      case 'let':
        return this.term(f.body, this.withDefinitions(f.definitions, scope));
      case 'builtin':
        return f.name === 'UNION'
          ? this.#union(f.arguments[0] as Formula, scope)
          : operatorTerm(f.name, f.arguments.map(of));
      case 'and':
      case 'or':
        return (f.op === 'and' ? and : or)(...f.items.map(of));
      case 'if':
        return call('if', asTest(of(f.condition)), of(f.consequent), of(f.alternative));
      case 'case':
        return f.arms.reduceRight(
          (rest, arm) => call('if', asTest(of(arm.condition)), of(arm.value), rest),
          f.other ? of(f.other) : fail('no CASE arm'),
        );
      case 'prime':
        this.#primes += 1;
        return this.term(f.of, { ...scope, now: scope.next, next: [] });
      case 'unchanged':
        return of(expandUnchanged(f, this.#lowering));
      case 'exists':
        return this.some(existsTerm, f.bounds, scope, (inner) => asTest(this.term(f.body, inner)));
      case 'forall':
        return not(this.some(existsTerm, f.bounds, scope, (inner) => not(this.term(f.body, inner))));
      default:
        return this.#collection(f, scope);
    }
  }

  #collection(f: Formula, scope: Scope): Term {
    const of = (part: Formula): Term => this.term(part, scope);
    const values = (parts: readonly Formula[]): Term => term('array', parts.map(of).map(asValue));
    switch (f.op) {
      case 'choose':
        return chooseTerm(...this.#loop([f.bound], f.body, scope, asTest));
      case 'filter':
        return call(filter, ...this.#loop([f.bound], f.body, scope, asTest));
      case 'map':
        return call(image, ...this.#loop(f.bounds, f.body, scope, asValue));
      case 'function':
        return f.self
          ? this.#recursiveFunction(f, f.self, scope)
          : functionTerm(...this.#loop(f.bounds, f.body, scope, asValue));
      case 'set':
      case 'tuple':
        return call(f.op === 'set' ? setOf : tuple, values(f.elements));
      case 'product':
        return call(product, term('array', f.elements.map(of)), literal(undefined));
      case 'functionSet':
        return call(functions, of(f.domain), of(f.range));
      case 'record':
      case 'recordSet': {
        const fields = f.fields.toSorted((a, b) => universe.stringOrder(a.name, b.name));
        if (fields.some(({ name }, i) => name === fields[i + 1]?.name)) return fail('a repeated field');
        const shape = literal(shapeOf(fields.map(({ name }) => name)));
        const parts = fields.map(({ value }) => value);
        return f.op === 'record'
          ? call(record, shape, values(parts))
          : call(product, term('array', parts.map(of)), shape);
      }
      case 'apply': {
        const [applied, argument] = [of(f.function), asValue(of(f.argument))];
        return this.#pointwise.get(applied)?.(argument) ?? call(apply, applied, argument);
      }
      case 'except':
        return f.updates.reduce(
          (base, { path, old, value }) =>
            updated(base, path.map(of), (at) => this.term(value, extended(scope, [old], [at]))),
          of(f.function),
        );
      default:
        return fail(`${f.op} at ${f.span.file}:${f.span.line}`);
    }
  }

  /** As in the ordinary engine, the sets in `UNION {A, B}` and `UNION {e : x \in S}` may stay lazy. */
  #union(sets: Formula, scope: Scope): Term {
    if (sets.op === 'set')
      return call(
        unionOfAll,
        term(
          'array',
          sets.elements.map((set) => this.term(set, scope)),
        ),
      );
    if (sets.op !== 'map')
      return call(
        unionOfEach,
        this.term(sets, scope),
        lambda((set) => set),
      );
    return call(unionOfEach, ...this.#loop(sets.bounds, sets.body, scope, (set) => set));
  }

  /** Nested loops in the ordinary engine's order: all sets are evaluated first, and the first name varies fastest. */
  some(
    loop: (set: Term, test: Term) => Term,
    bounds: readonly FormulaBound[],
    scope: Scope,
    body: (inner: Scope) => Term,
  ): Term {
    const all = splitBounds(bounds);
    const sets = all.map(({ set }) => this.term(set, scope));
    const nest = (i: number, outer: Scope): Term =>
      i < 0
        ? body(outer)
        : loop(
            sets[i] as Term,
            lambda((x) => withElement(all[i] as FormulaBound, x, outer, (inner) => nest(i - 1, inner))),
          );
    const early = sets
      .filter((set) => set !== sets.at(-1))
      .map((set) => defined(call(enumerated, share(set))));
    return early.length === 0 ? nest(all.length - 1, scope) : and(...early, nest(all.length - 1, scope));
  }

  /** One loop, over the product of the sets. */
  #loop(
    bounds: readonly FormulaBound[],
    body: Formula,
    scope: Scope,
    check: (result: Term) => Term,
  ): [set: Term, body: Term] {
    const all = splitBounds(bounds);
    const sets = all.map(({ set }) => this.term(set, scope));
    const nest = (x: Term, i: number, outer: Scope): Term => {
      const element = all.length > 1 ? call(apply, x, literal(i + 1)) : x;
      return all[i]
        ? withElement(all[i], element, outer, (inner) => nest(x, i + 1, inner))
        : check(this.term(body, outer));
    };
    const set = all.length > 1 ? call(product, term('array', sets), literal(undefined)) : (sets[0] as Term);
    return [set, lambda((x) => nest(x, 0, scope))];
  }

  #recursiveFunction({ bounds, body }: Formula<'function'>, local: Name, scope: Scope): Term {
    const self = newName();
    const inside = call('if', self, fail('a recursive function as a whole'), self);
    this.#pointwise.set(inside, (argument) => call(recurse, self, argument));
    const [set, { args, binds }] = this.#loop(
      bounds,
      body,
      extended(scope, [local], [inside]),
      (result) => result,
    );
    const code = term(
      'lambda',
      [call('if', call(isIn, ...binds, set), ...args, fail('outside the domain'))],
      binds,
    );
    const at = (argument: Term): Term => term('let', [code, call(recurse, self, argument)], [self]);
    const whole = call(
      functionOn,
      set,
      lambda((x) => asValue(at(x))),
    );
    this.#pointwise.set(whole, at);
    return whole;
  }

  withDefinitions(definitions: readonly Definition[], scope: Scope): Scope {
    const names = new Map(scope.names);
    for (const definition of definitions)
      if (definition.parameters.length === 0)
        names.set(definition, this.#meaning(definition.body, { ...scope, names }));
      else names.delete(definition);
    return { ...scope, names };
  }

  #meaning(f: Formula, { names }: Pick<Scope, 'names'>): Meaning {
    if (f.op === 'local') return names.get(f.local) as Meaning;
    if (f.op === 'lambda')
      return (states, args) => asValue(this.term(f.body, extended({ ...states, names }, f.parameters, args)));
    const byNow = new Map<unknown, Term>();
    const byNext = new Map<unknown, Term>();
    return ({ now, next }) => {
      const primes = this.#primes;
      if (byNext.has(next)) this.#primes += 1;
      const found = byNow.get(now) ?? byNext.get(next) ?? share(this.term(f, { names, now, next }));
      if (primes === this.#primes) byNow.set(now, found);
      else byNext.set(next, found);
      return found;
    };
  }

  #call({ definition, arguments: parts }: Formula<'call'>, scope: Scope): Term {
    const { parameters, body } = definition;
    const { facts } = this.#lowering;
    const args = parts.map((part) => this.#meaning(part, scope));
    const known = scope.names.get(definition);
    if (known !== undefined) return known(scope, args);
    if (parameters.length === 0)
      return this.#definitions.getOrInsertComputed(definition, () =>
        this.#meaning(body, { names: new Map() }),
      )(scope, []);
    const operator = libraryOperatorOf(definition);
    const shortcut = operator && libraryTerms[operator];
    if (shortcut !== undefined) return shortcut(...parts.map((part) => this.term(part, scope)));
    if (!facts.isRecursive(definition)) return this.term(body, extended(scope, parameters, args));
    // The arguments of a recursion are evaluated at once, in the state of its first call.
    const [self, names] = [newName(), parameters.map(() => newName('parameter'))];
    const meaningOf =
      (name: Term, arities: readonly number[]): Meaning =>
      (states, given) => {
        if (states.now !== scope.now) return fail('a prime inside a recursion');
        return given.length === 0
          ? name
          : call(recurse, name, ...given.map((arg, i) => passed(arg, arities[i] ?? 0, states)));
      };
    const invoke = meaningOf(
      self,
      parameters.map(({ arity }) => arity),
    );
    const inner = extended(
      scope,
      [definition, ...parameters],
      [invoke, ...names.map((name) => meaningOf(name, []))],
    );
    return term('let', [term('lambda', [this.term(body, inner)], names), invoke(scope, args)], [self]);
  }
}

/** An argument as a run-time value, which is a function if it is an operator. */
function passed(meaning: Meaning, arity: number, states: States): Term {
  const names = Array.from({ length: arity }, () => newName('parameter'));
  const value = meaning(
    states,
    names.map((name) => (used) => (used.now === states.now ? name : fail('a primed parameter'))),
  );
  return arity === 0 ? value : term('lambda', [value], names);
}

/** Outside the domain, the ordinary engine warns, so this gives up. */
function updated(base: Term, [first, ...rest]: readonly Term[], value: (old: Term) => Term): Term {
  return bind(base, (f) =>
    first === undefined
      ? asValue(value(f))
      : bind(asValue(first), (x) => call(update, f, x, updated(call(apply, f, x), rest, value))),
  );
}
