import type { TlaValue } from '@synod/tla';
import type { Span } from '../parse/syntax.js';

type Located = {
  /** The source location, for errors. */
  readonly span: Span;
  /**
   * The variables of instantiated modules that this formula replaces through INSTANCE substitution, innermost first.
   * `instance` is the index of the INSTANCE.
   */
  readonly replaces?: readonly { readonly instance: number; readonly name: string }[];
  /** Whether it is the A of a PROPERTY `[][A]_v`, which is evaluated only when both states are complete. */
  readonly isActionProperty?: true;
};

/** A name bound inside an expression. Locals are compared by identity, so two with the same name are distinct. */
export interface Local {
  readonly name: string;
  /** Unique within one lowered specification. */
  readonly id: number;
  /** Greater than 0 for an operator parameter. */
  readonly arity: number;
  /** Whether it is a parameter, whose argument is passed by name and may never be evaluated. */
  readonly isParameter: boolean;
}

/**
 * A definition. A module-level definition is shared by all its uses. A LET definition is in scope only in the body of
 * the LET, and may use the enclosing locals.
 */
export interface Definition {
  /** The qualified name, such as `Send` or `V!SafeAt`. */
  readonly name: string;
  /** Unique within one lowered specification. */
  readonly id: number;
  readonly parameters: readonly Local[];
  /** Set after the body has been lowered. A recursive definition is referenced before that. */
  body: Formula;
  /**
   * If the definition is an action, TLC's label for its steps, such as `J!Act`. Absent for arguments, substitutions and
   * library definitions.
   */
  readonly action?: string;
  /** Whether it is a LET definition or an argument, and so may use enclosing names. */
  readonly inner: boolean;
}

/** `x, y \in S` or `<<x, y>> \in S`. */
export interface FormulaBound extends Located {
  readonly locals: readonly Local[];
  readonly tuple: boolean;
  readonly set: Formula;
}

/**
 * The compiler's intermediate representation (IR): an expression with every name resolved, and with modules, instances
 * and substitutions eliminated. Primes stay where they were written; the code generator decides which state a variable
 * refers to.
 *
 * Parameters are passed by name, as in TLA+: an argument is evaluated only if its parameter is.
 */
export type Formula<Op extends Kinds['op'] = Kinds['op']> = Located & Extract<Kinds, { readonly op: Op }>;

type Kinds =
  /** A literal, or the value that the cfg file assigns to a constant. */
  | { readonly op: 'constant'; readonly value: TlaValue }
  /** A variable, by its index among the root module's declarations. Under a prime it refers to the next state. */
  | { readonly op: 'variable'; readonly index: number }
  /**
   * Within ENABLED, a variable of an instantiated module. In the current state it equals `value`; in the next state it
   * is an independent variable.
   */
  | { readonly op: 'instanceVariable'; readonly index: number; readonly value: Formula }
  | { readonly op: 'local'; readonly local: Local }
  /** `F(a)` where F is a parameter. */
  | { readonly op: 'operator'; readonly local: Local; readonly arguments: readonly Formula[] }
  /** An operator passed as an argument, normalized to a LAMBDA: `+` becomes `LAMBDA a, b : a + b`. */
  | { readonly op: 'lambda'; readonly parameters: readonly Local[]; readonly body: Formula }
  /** A call of a module-level definition, or of an enclosing LET definition. */
  | {
      readonly op: 'call';
      readonly definition: Definition;
      readonly arguments: readonly Formula[];
      /** The instances that enclose the definition but not this call: `I` in `I!Op`. */
      readonly enters?: readonly number[];
    }
  /**
   * An operator of the language or of a standard module, by its canonical TLA+ name. `=>` short-circuits. A
   * higher-order operator such as `SelectSeq` has a lambda among its arguments.
   */
  | { readonly op: 'builtin'; readonly name: string; readonly arguments: readonly Formula[] }
  | { readonly op: 'and' | 'or'; readonly items: readonly Formula[] }
  /** There is at least one bound. The locals are not in scope in the sets. */
  | { readonly op: 'forall' | 'exists'; readonly bounds: readonly FormulaBound[]; readonly body: Formula }
  /** The first element for which the body holds, in TLC's order. */
  | { readonly op: 'choose'; readonly bound: FormulaBound; readonly body: Formula }
  /** `{x \in S : P}` */
  | { readonly op: 'filter'; readonly bound: FormulaBound; readonly body: Formula }
  /** `{e : x \in S}` */
  | { readonly op: 'map'; readonly bounds: readonly FormulaBound[]; readonly body: Formula }
  /** `[x \in S |-> e]`, or `f[x \in S] == e`, in which case `self` refers to the function inside its body. */
  | {
      readonly op: 'function';
      readonly bounds: readonly FormulaBound[];
      readonly body: Formula;
      readonly self: Local | undefined;
    }
  /** `{a, b}`, `<<a, b>>`, `A \X B`. */
  | { readonly op: 'set' | 'tuple' | 'product'; readonly elements: readonly Formula[] }
  /** `[S -> T]` */
  | { readonly op: 'functionSet'; readonly domain: Formula; readonly range: Formula }
  /** `[a |-> e]` or `[a : S]`. */
  | {
      readonly op: 'record' | 'recordSet';
      readonly fields: readonly { readonly name: string; readonly value: Formula }[];
    }
  /** `f[x]`, and `r.name` with the name as a string. */
  | { readonly op: 'apply'; readonly function: Formula; readonly argument: Formula }
  /** `[f EXCEPT !.a[b] = e]`. Each update applies to the result of the previous one. `old` is the `@` in its value. */
  | { readonly op: 'except'; readonly function: Formula; readonly updates: readonly Update[] }
  | {
      readonly op: 'if';
      readonly condition: Formula;
      readonly consequent: Formula;
      readonly alternative: Formula;
    }
  /** Takes the first arm whose condition is TRUE. It is an error if no arm matches and there is no OTHER. */
  | {
      readonly op: 'case';
      readonly arms: readonly { readonly condition: Formula; readonly value: Formula }[];
      readonly other: Formula | undefined;
    }
  | { readonly op: 'let'; readonly definitions: readonly Definition[]; readonly body: Formula }
  /** `e'` */
  | { readonly op: 'prime'; readonly of: Formula }
  /** `UNCHANGED e`, which applies to each component if e is a tuple. */
  | { readonly op: 'unchanged'; readonly of: Formula }
  | { readonly op: 'enabled'; readonly action: Formula }
  /** `A \cdot B`: a step of A and then one of B, as one step. */
  | { readonly op: 'compose'; readonly left: Formula; readonly right: Formula }
  /** `[]F` and `<>F`, which have no value in a state or a step. `P ~> Q` is lowered to them. */
  | { readonly op: 'always' | 'eventually'; readonly of: Formula }
  /** `WF_v(A)` and `SF_v(A)` */
  | {
      readonly op: 'fair';
      readonly kind: 'weak' | 'strong';
      readonly subscript: Formula;
      readonly action: Formula;
    };

type Update = {
  readonly path: readonly Formula[];
  readonly old: Local;
  /** Whether the source primes `@`. Then `value` has the entry in its place. */
  readonly isOldPrimed?: true;
  readonly value: Formula;
};

interface IdSource {
  readonly nextId: () => number;
}

/** @param arity given only for a parameter */
export function newLocal({ nextId }: IdSource, name: string, arity?: number): Local {
  return { name, id: nextId(), arity: arity ?? 0, isParameter: arity !== undefined };
}

/** A LET definition without parameters, which names a formula so that its code is generated once. */
export function newDefinition({ nextId }: IdSource, name: string, body: Formula): Definition {
  return { name, id: nextId(), parameters: [], body, inner: true };
}

/** Whether a module-level definition comes from a bundled module or a substitution, and not from the user's text. */
export function isLibrary({ inner, action }: Definition): boolean {
  return !inner && action === undefined;
}

export function constant(value: TlaValue, span: Span): Formula<'constant'> {
  return { op: 'constant', value, span };
}

export function localUse(local: Local, span: Span): Formula<'local'> {
  return { op: 'local', local, span };
}

export function call(definition: Definition, span: Span, operands: readonly Formula[] = []): Formula<'call'> {
  return { op: 'call', definition, arguments: operands, span };
}

export function builtin(name: string, operands: readonly Formula[], span: Span): Formula<'builtin'> {
  return { op: 'builtin', name, arguments: operands, span };
}

/** `<<A>>_v`: a step of A that changes v. */
export function angleAction(action: Formula, subscript: Formula, span: Span): Formula<'and' | 'or'> {
  const unchanged: Formula = { op: 'unchanged', of: subscript, span: subscript.span };
  return { op: 'and', items: [action, builtin('~', [unchanged], subscript.span)], span };
}

/** `f[1]`, `r.name` */
export function applyToConstant(f: Formula, argument: string | number, span: Span): Formula<'apply'> {
  return { op: 'apply', function: f, argument: constant(argument, span), span };
}

/** Splits bounds so that each has a single name or tuple pattern. */
export function splitBounds(bounds: readonly FormulaBound[]): readonly FormulaBound[] {
  return bounds.flatMap((bound) =>
    bound.tuple ? [bound] : bound.locals.map((local) => ({ ...bound, locals: [local] })),
  );
}

type SpecialForm = (span: Span, first: Formula, second: Formula) => Formula;

const eventually = (span: Span, of: Formula): Formula => ({ op: 'eventually', of, span });

/** The operators of the language that have their own kind of formula, because they are not functions of values. */
export const specialForms: ReadonlyMap<string, SpecialForm> = new Map<string, SpecialForm>([
  ["'", (span, of) => ({ op: 'prime', of, span })],
  ['UNCHANGED', (span, of) => ({ op: 'unchanged', of, span })],
  ['ENABLED', (span, action) => ({ op: 'enabled', action, span })],
  ['\\cdot', (span, left, right) => ({ op: 'compose', left, right, span })],
  ['[]', (span, of) => ({ op: 'always', of, span })],
  ['<>', eventually],
  ['~>', (span, from, to) => ({ op: 'always', of: builtin('=>', [from, eventually(span, to)], span), span })],
  ['/\\', (span, left, right) => ({ op: 'and', items: [left, right], span })],
  ['\\/', (span, left, right) => ({ op: 'or', items: [left, right], span })],
]);

/** Whether two formulas are the same name, or the same selection from it, such as `store[n].keys`. */
export function isSamePath(a: Formula, b: Formula): boolean {
  if (a.op === 'apply' && b.op === 'apply')
    return isSamePath(a.function, b.function) && isSamePath(a.argument, b.argument);
  if (a.op === 'prime' && b.op === 'prime') return isSamePath(a.of, b.of);
  if (a.op === 'call' && b.op === 'call') return a.definition === b.definition && a.arguments.length === 0;
  if (a.op === 'variable' && b.op === 'variable') return a.index === b.index;
  if (a.op === 'local' && b.op === 'local') return a.local === b.local;
  return a.op === 'constant' && b.op === 'constant' && a.value === b.value;
}
