import { InputError, type Place } from '@synod/tla';

/** A stretch of a module's text. Lines and columns count from 1; the end is the first column after it. */
export interface Span {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly endLine: number;
  readonly endColumn: number;
  /** The text as it stands in the file, comments and line ends included. */
  readonly text: string;
}

/** The beginning of a file, for what has no place of its own. */
export function startOf(file: string, text: string = ''): Span {
  return { file, line: 1, column: 1, endLine: 1, endColumn: 1, text };
}

/** Where a span begins. */
export function placeOf(span: Span): Place {
  return { file: span.file, line: span.line, column: span.column };
}

interface Spanned {
  readonly span: Span;
  /** `first(x) :: x > 0`: a name for a part of a formula, and the bound variables that it gives a value to. */
  readonly label?: { readonly name: string; readonly names: readonly string[] };
}

/**
 * An operator with its arguments, however it is written: `x`, `Send(m)`, `V!SafeAt(b, v)`, `a \cup b`,
 * `UNCHANGED x`, `x'`. Synonyms have one name: `#` for `/=`, `\cup` for `\union`, `<=` for `=<`, `-.` for the minus
 * sign of a negative number. Without arguments it may stand for the operator itself, as an argument.
 */
export interface Application extends Spanned {
  readonly type: 'apply';
  readonly form: 'name' | 'prefix' | 'infix' | 'postfix';
  /** The instances before the name: `['V', 'C']` in `V!C!Spec`. */
  readonly path: readonly string[];
  readonly name: string;
  /** Those of the instances first: 3 and 4 in `I(3)!Op(4)`. */
  readonly arguments: readonly Expression[];
  /** How many of the arguments are those of each instance of the path; left out where none has any. */
  readonly pathArguments?: readonly number[];
}

/** `x, y \in S` or `<<x, y>> \in S`. */
export interface Bound extends Spanned {
  readonly names: readonly string[];
  readonly tuple: boolean;
  readonly set: Expression;
}

type Form =
  /** `TRUE`, `"1a"`, `42` */
  | { type: 'literal'; value: number | bigint | string | boolean }
  /** `a /\ b /\ c` or a bulleted list; likewise with `\/` */
  | { type: 'conjunction' | 'disjunction'; bulleted: boolean; items: readonly Expression[] }
  | { type: 'all' | 'exists'; bounds: readonly Bound[]; body: Expression }
  /** `CHOOSE x \in S : P`; without a set it cannot be evaluated */
  | { type: 'choose'; names: readonly string[]; bound: Bound | undefined; body: Expression }
  /** `{a, b}`, `<<a, b>>` or, as a chain without parentheses, `A \X B \X C` */
  | { type: 'set' | 'tuple' | 'product'; elements: readonly Expression[] }
  /** `{x \in S : P}` */
  | { type: 'filter'; bound: Bound; body: Expression }
  /** `{e : x \in S}`, or the function `[x \in S |-> e]` */
  | { type: 'map' | 'function'; bounds: readonly Bound[]; body: Expression }
  /** `[S -> T]` */
  | { type: 'functionSet'; domain: Expression; range: Expression }
  /** `[a |-> e]` or the set `[a : S]` */
  | { type: 'record' | 'recordSet'; fields: readonly Field[] }
  /** `r.name` */
  | { type: 'field'; record: Expression; name: string }
  /** `f[x]`; `f[x, y]` has the tuple `<<x, y>>` as its argument */
  | { type: 'index'; function: Expression; argument: Expression }
  /** `[f EXCEPT !.a[b] = e]` */
  | { type: 'except'; function: Expression; updates: readonly Update[] }
  /** `@` */
  | { type: 'old' }
  | { type: 'if'; condition: Expression; consequent: Expression; alternative: Expression }
  | { type: 'case'; arms: readonly Arm[]; other: Expression | undefined }
  /** `LET I == INSTANCE M IN …` has instances. Their names have the place behind them, `I 12:5`, here and where they are used. */
  | { type: 'let'; definitions: readonly Definition[]; instances?: readonly Instance[]; body: Expression }
  | { type: 'lambda'; parameters: readonly Parameter[]; body: Expression }
  /** `[A]_v` or `<<A>>_v` */
  | { type: 'box' | 'angle'; action: Expression; subscript: Expression };

/** Of a record, or what WITH puts in the place of a name. */
export interface Field {
  readonly name: string;
  readonly value: Expression;
}

export interface Arm {
  readonly condition: Expression;
  readonly value: Expression;
}

/** `!.a[b] = e`: a field in its path is a string, and `@` in its value the old one. */
export interface Update {
  readonly path: readonly Expression[];
  readonly value: Expression;
}

/**
 * Can be read and kept, but not used: fairness, `\EE`, ASSUME … PROVE, which have no value in a state or a step, and what this
 * package does not know, such as `Op!1`. A definition that nobody needs may have it.
 */
export interface Opaque extends Spanned {
  readonly type: 'opaque';
  /** The name of the construct, for an error message. */
  readonly construct: string;
  readonly fairness?: { readonly subscript: Expression; readonly action: Expression };
  /** Of a quantifier without a set, and of `\EE` and `\AA`. */
  readonly quantified?: { readonly names: readonly string[]; readonly body: Expression };
}

export type Expression = Application | Opaque | (Readonly<Form> & Spanned);

type Of<Type extends Expression['type']> = Extract<Expression, { readonly type: Type }>;
export type Except = Of<'except'>;
export type Let = Of<'let'>;
export type StepFormula = Of<'box' | 'angle'>;

/** Whether it speaks of whole behaviours. */
export function isOfBehaviours({ construct, fairness }: Opaque): boolean {
  return fairness !== undefined || construct === '`\\EE`' || construct === '`\\AA`';
}

/** A name that a module declares or uses, and where it stands. */
interface Placed {
  readonly name: string;
  readonly span: Span;
}

/** A formal parameter; an arity above 0 means an operator, as in `Op(F(_, _))`. */
export interface Parameter {
  readonly name: string;
  readonly arity: number;
}

/** `Name(p, q) == body`; for `f[x \in S] == body`, the body is the function and `recursive` is true. */
export interface Definition extends Spanned {
  readonly type: 'definition';
  readonly name: string;
  readonly parameters: readonly Parameter[];
  readonly body: Expression;
  readonly recursive: boolean;
  readonly local: boolean;
  /** Whether there is an INSTANCE in a LET of its body. */
  readonly hasInstances?: boolean;
}

/** `INSTANCE M WITH x <- e`, or `I == INSTANCE M`. */
export interface Instance {
  readonly type: 'instance';
  readonly span: Span;
  /** Undefined where the definitions are taken over under their own names. */
  readonly name: string | undefined;
  /** Not empty for `I(x) == INSTANCE M`. */
  readonly parameters: readonly Parameter[];
  readonly module: string;
  readonly substitutions: readonly Field[];
  readonly local: boolean;
}

/** `CONSTANTS A, F(_)` */
export interface Constants {
  readonly type: 'constants';
  readonly span: Span;
  readonly names: readonly (Parameter & Placed)[];
}

/** `VARIABLES x, y` */
export interface Variables {
  readonly type: 'variables';
  readonly span: Span;
  readonly names: readonly Placed[];
}

/** `ASSUME P`, `THEOREM T == P`, and their synonyms. An AXIOM is a theorem: only what is assumed is evaluated. */
export interface Statement {
  readonly type: 'assume' | 'theorem';
  readonly span: Span;
  readonly name: string | undefined;
  readonly body: Expression;
}

/** A unit of a module, with the comments directly above it, without their frames. */
export type Unit = (Constants | Variables | Statement | Instance | Definition) & {
  readonly documentation: string;
};

/** A module: what its text says, in its order. Separator lines and proofs are left out. */
export interface Module {
  readonly name: string;
  readonly file: string;
  /** Whether it comes with this package. */
  readonly isBuiltIn?: boolean;
  readonly extends: readonly Placed[];
  readonly units: readonly Unit[];
  /** The declarations of RECURSIVE, here and in LETs. */
  readonly recursive: readonly (Parameter & Placed)[];
  /** The modules that it names in EXTENDS and INSTANCE, wherever, and that are not within it. */
  readonly needs: readonly Placed[];
  /** The modules within it, each with the number of units that stand before it. */
  readonly nested: readonly { readonly module: Module; readonly before: number }[];
  /** The text that it was parsed from. */
  readonly text?: string;
  readonly lines: readonly string[];
  /** The same lines with blanks in place of comments. */
  readonly code: readonly string[];
}

/** The names that an expression binds in its body. */
export function boundBy(expression: Expression): readonly string[] {
  if ('bounds' in expression) return expression.bounds.flatMap(({ names }) => names);
  if (expression.type === 'lambda') return expression.parameters.map(({ name }) => name);
  if (expression.type === 'filter') return expression.bound.names;
  if (expression.type === 'choose') return expression.names;
  return expression.type === 'opaque' ? (expression.quantified?.names ?? []) : [];
}

/** The expressions directly within an expression, in the order of the text. */
export function subexpressions(expression: object): readonly Expression[] {
  return Object.values(expression)
    .filter(holdsParts)
    .flatMap((part) => {
      const isExpression = 'type' in part && part.type !== 'definition';
      return isExpression ? [part as Expression] : subexpressions(part);
    });
}

/** Whether there may be expressions in something: not in a span, and those of an INSTANCE in a LET stand for themselves. */
function holdsParts(part: unknown): part is object {
  return typeof part === 'object' && part !== null && !('endLine' in part || 'module' in part);
}

/** One item of a bulleted list, and the bulleted lists within it. */
export interface Bullet {
  readonly bullet: '/\\' | '\\/';
  /** The item without its bullet. */
  readonly span: Span;
  readonly items: readonly Bullet[];
}

/** The bulleted lists of an expression: its items, or if it is no such list, those of the lists within it. */
export function bulletsOf(expression: Expression): Bullet[] {
  if ((expression.type !== 'conjunction' && expression.type !== 'disjunction') || !expression.bulleted) {
    return subexpressions(expression).flatMap(bulletsOf);
  }
  const bullet = expression.type === 'conjunction' ? '/\\' : '\\/';
  return expression.items.map((item) => ({ bullet, span: item.span, items: bulletsOf(item) }));
}

/** One line of a module's text. */
export interface SourceLine {
  /** Counted from 1. */
  readonly line: number;
  /** As it stands in the file. */
  readonly text: string;
  /** Without comments and without blanks at the end; indentation is kept. */
  readonly code: string;
}

/** The lines on which a span lies, whole: what stands before and after it on its first and last line is included. */
export function linesOf(module: Module, span: Span): SourceLine[] {
  return module.lines.slice(span.line - 1, span.endLine).map((text, index) => {
    const line = span.line + index;
    return { line, text, code: (module.code[line - 1] ?? '').trimEnd() };
  });
}

export function wrongAt(span: Span, message: string, code = 'tla-syntax'): InputError {
  return new InputError(code, message, placeOf(span));
}

/** An error for something that can be read and not be used. */
export function unsupportedAt(construct: string, span: Span): InputError {
  return wrongAt(span, `${construct} is not supported`, 'tla-unsupported');
}

/**
 * Does what goes as deep as a text is nested, which may be deeper than JavaScript's stack. A chain of a thousand
 * operators is nested too.
 *
 * @param place what is worked at; a function where that is known only when it has gone wrong
 * @throws InputError `tla-too-large` if it is nested too deeply
 */
export function withinStack<T>(place: Place | (() => Place), work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof RangeError) || !error.message.includes('call stack')) throw error;
    const message = 'definitions or expressions are nested too deeply: take them apart';
    const where = typeof place === 'function' ? place() : place;
    throw new InputError('tla-too-large', message, where, { cause: error });
  }
}
