import type { TlaValue } from '@synod/tla';
import type { Span } from '../parse/syntax.js';

interface Located {
  /** Where it stands, for errors. */
  readonly span: Span;
  /** The variables of instances that this formula was substituted for, innermost first. `instance` numbers the INSTANCE. */
  readonly replaces?: readonly { readonly instance: number; readonly name: string }[];
}

/** A name bound within an expression. Each binding is an object of its own; two with one name are different. */
export interface Local {
  readonly name: string;
  /** Unique within one `Lowered`. */
  readonly id: number;
  /** Above 0 for a parameter that is an operator. */
  readonly arity: number;
  /** Whether it stands for an argument, which is a formula and need not have a value. */
  readonly isParameter: boolean;
}

/**
 * A definition. Those of modules are shared by all their uses; those of LET are in scope in its body only and may use the
 * locals around it.
 */
export interface Definition {
  /** `Send`, `V!SafeAt` */
  readonly name: string;
  /** Unique within one `Lowered`. */
  readonly id: number;
  readonly parameters: readonly Local[];
  /** Set once its body has been lowered; a recursive definition is used before. */
  body: Formula;
  /** The name that TLC gives to its steps, if it is an action: `J!Act`. Arguments, substitutions and the library have none. */
  readonly action?: string;
  /** Whether it is one of a LET, or an argument: it may use names of its surroundings. */
  readonly inner: boolean;
  /** @deprecated Only the definitions written in a specification have it. Inspect the calls in `body` instead. */
  readonly recursive?: boolean;
  /** @deprecated Only the definitions written in a specification have it: 0 constant, 1 state, 2 action. Inspect `body` instead. */
  readonly level?: 0 | 1 | 2;
  /** @deprecated Always absent. A formula that is substituted for a variable of an instance has `replaces`. */
  readonly standsForVariable?: boolean;
}

/** `x, y \in S` or `<<x, y>> \in S`. */
export interface FormulaBound extends Located {
  readonly locals: readonly Local[];
  readonly tuple: boolean;
  readonly set: Formula;
}

/**
 * Expressions with every name resolved: what stands between the syntax tree and the generated code. Modules, instances and
 * substitutions are gone. A prime stands over what it is written over: which state is meant is known where code is written.
 *
 * Parameters are passed by name, as in TLA+: an argument is not evaluated where its parameter is not.
 */
export type Formula<Op extends Kinds['op'] = Kinds['op']> = Located & Extract<Kinds, { readonly op: Op }>;

type Kinds =
  /** A value that is known: a literal, or what the cfg file gives to a constant. */
  | { readonly op: 'constant'; readonly value: TlaValue }
  /** `x`, by its place among the root module's declarations; within a prime its value in the next state. */
  | { readonly op: 'variable'; readonly index: number }
  /** Within ENABLED, a variable of an instance: it has a next value of its own, and `value` is substituted for it in the current state. */
  | { readonly op: 'instanceVariable'; readonly index: number; readonly value: Formula }
  | { readonly op: 'local'; readonly local: Local }
  /** `F(a)` where F is a parameter. */
  | { readonly op: 'operator'; readonly local: Local; readonly arguments: readonly Formula[] }
  /** An operator as an argument, however it is written: `+` is `LAMBDA a, b : a + b`. */
  | { readonly op: 'lambda'; readonly parameters: readonly Local[]; readonly body: Formula }
  /** A definition at the top of a module, or of a LET around this place, used with its arguments. */
  | {
      readonly op: 'call';
      readonly definition: Definition;
      readonly arguments: readonly Formula[];
      /** The instances that are around the definition but not around this use: `I` in `I!Op`. */
      readonly enters?: readonly number[];
    }
  /**
   * An operator of the language or of a standard module, by its name in TLA+ without synonyms. `=>` does not evaluate its right side if
   * the left is FALSE. What takes an operator (`SelectSeq`) has a lambda among its arguments.
   */
  | { readonly op: 'builtin'; readonly name: string; readonly arguments: readonly Formula[] }
  | { readonly op: 'and' | 'or'; readonly items: readonly Formula[] }
  /** There is at least one bound. The sets do not use the locals. */
  | { readonly op: 'forall' | 'exists'; readonly bounds: readonly FormulaBound[]; readonly body: Formula }
  /** The first element for which the body holds, in TLC's order. */
  | { readonly op: 'choose'; readonly bound: FormulaBound; readonly body: Formula }
  /** `{x \in S : P}` */
  | { readonly op: 'filter'; readonly bound: FormulaBound; readonly body: Formula }
  /** `{e : x \in S}` */
  | { readonly op: 'map'; readonly bounds: readonly FormulaBound[]; readonly body: Formula }
  /** `[x \in S |-> e]`, or `f[x \in S] == e`: then `self` is the function within its body. */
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
  /** `[f EXCEPT !.a[b] = e]`: each update applies to the function that the ones before it made. `old` is `@` within the value. */
  | { readonly op: 'except'; readonly function: Formula; readonly updates: readonly Update[] }
  | {
      readonly op: 'if';
      readonly condition: Formula;
      readonly consequent: Formula;
      readonly alternative: Formula;
    }
  /** The first arm whose condition is TRUE counts; without one and without OTHER it is an error. */
  | {
      readonly op: 'case';
      readonly arms: readonly { readonly condition: Formula; readonly value: Formula }[];
      readonly other: Formula | undefined;
    }
  | { readonly op: 'let'; readonly definitions: readonly Definition[]; readonly body: Formula }
  /** `e'` */
  | { readonly op: 'prime'; readonly of: Formula }
  /** `UNCHANGED e`, of each component if e is a tuple. */
  | { readonly op: 'unchanged'; readonly of: Formula }
  | { readonly op: 'enabled'; readonly action: Formula }
  /** `A \cdot B`: a step of A and then one of B, as one step. */
  | { readonly op: 'compose'; readonly left: Formula; readonly right: Formula }
  /** `[]F` and `<>F`. They have no value in a state or a step; `P ~> Q` is made of them. */
  | { readonly op: 'always' | 'eventually'; readonly of: Formula }
  /** `WF_v(A)` and `SF_v(A)` */
  | {
      readonly op: 'fair';
      readonly kind: 'weak' | 'strong';
      readonly subscript: Formula;
      readonly action: Formula;
    };

interface Update {
  readonly path: readonly Formula[];
  readonly old: Local;
  readonly value: Formula;
}

interface Numbering {
  readonly nextId: () => number;
}

/** @param arity is given for a parameter */
export function newLocal({ nextId }: Numbering, name: string, arity?: number): Local {
  return { name, id: nextId(), arity: arity ?? 0, isParameter: arity !== undefined };
}

/** A definition of one formula, in scope where it is put: a name for it, so that it is written once. */
export function newDefinition({ nextId }: Numbering, name: string, body: Formula): Definition {
  return { name, id: nextId(), parameters: [], body, inner: true };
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
export function changingStep(action: Formula, subscript: Formula, span: Span): Formula<'and' | 'or'> {
  const same: Formula = { op: 'unchanged', of: subscript, span: subscript.span };
  return { op: 'and', items: [action, builtin('~', [same], subscript.span)], span };
}

/** `f[1]`, `r.name` */
export function entry(of: Formula, argument: string | number, span: Span): Formula<'apply'> {
  return { op: 'apply', function: of, argument: constant(argument, span), span };
}

/** A bound for each name, or tuple of names, that is taken from a set. */
export function singly(bounds: readonly FormulaBound[]): readonly FormulaBound[] {
  return bounds.flatMap((bound) =>
    bound.tuple ? [bound] : bound.locals.map((local) => ({ ...bound, locals: [local] })),
  );
}

interface Memory<K, V> {
  readonly get: (key: K) => V | undefined;
  readonly set: (key: K, value: V) => unknown;
}

/** Returns something that is found where it is first asked for, and known from then on. @param first is known of it meanwhile, where it may be asked for again */
export function memo<K, V>(known: Memory<K, V>, key: K, find: () => V, first?: V): V {
  const found = known.get(key);
  if (found !== undefined) return found;
  if (first !== undefined) known.set(key, first);
  const value = find();
  known.set(key, value);
  return value;
}

type Construct = (span: Span, first: Formula, second: Formula) => Formula;

const eventually = (span: Span, of: Formula): Formula => ({ op: 'eventually', of, span });

/** Operators of the language that are more than functions of values. They have as many operands as there are parameters behind the span. */
export const constructs: ReadonlyMap<string, Construct> = new Map<string, Construct>([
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
