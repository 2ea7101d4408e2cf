import type { Place } from '@synod/tla';
import { withSourceLine } from '@synod/tla/internal';

/** A range of a module's source. Lines and columns are 1-based, and `endColumn` is exclusive. */
export interface Span {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly endLine: number;
  readonly endColumn: number;
  /** The original text, including comments and line breaks. */
  readonly text: string;
  /** The whole line on which the span starts, for messages. */
  readonly sourceLine?: string | undefined;
  /**
   * Set in a module with a temporary PlusCal translation: the range in the text that was parsed. The other fields then
   * give the origin in the user's file, which is for messages only, because origins are neither unique nor in order.
   */
  readonly parsed?: Pick<Span, 'line' | 'column' | 'endLine' | 'endColumn'>;
}

/** The range of a span in its module's `text`. Use it to compare the positions of spans. */
export function parsedRange(span: Span): NonNullable<Span['parsed']> {
  return span.parsed ?? span;
}

/** The start of a file, for things that have no source location. */
export function startOf(file: string, text: string = ''): Span {
  return { file, line: 1, column: 1, endLine: 1, endColumn: 1, text };
}

/** The location at which a span starts. */
export function placeOf(span: Span): Place {
  return withSourceLine({ file: span.file, line: span.line, column: span.column }, span.sourceLine);
}

type Spanned = {
  readonly span: Span;
  /** `first(x) :: x > 0`: a subexpression label, with the bound variables that it takes as parameters. */
  readonly label?: { readonly name: string; readonly names: readonly string[] };
};

/**
 * An operator application in any notation: `x`, `Send(m)`, `V!SafeAt(b, v)`, `a \cup b`, `UNCHANGED x`, `x'`. Synonyms
 * are normalized: `/=` to `#`, `\union` to `\cup`, `=<` to `<=`, and unary minus to `-.`. Without arguments, it may
 * denote an operator that is passed as an argument.
 */
export interface Application extends Spanned {
  readonly type: 'apply';
  readonly form: 'name' | 'prefix' | 'infix' | 'postfix';
  /** The instances before the name: `['V', 'C']` in `V!C!Spec`. */
  readonly path: readonly string[];
  readonly name: string;
  /** Instance arguments precede the operator's own: `[3, 4]` for `I(3)!Op(4)`. */
  readonly arguments: readonly Expression[];
  /** The number of arguments of each instance in the path. Absent if none has any. */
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
  /**
   * `instances` lists each `LET I == INSTANCE M IN …`. The instance's name is suffixed with its line and column, as
   * in `I 12:5`, both in this list and at each use.
   */
  | { type: 'let'; definitions: readonly Definition[]; instances?: readonly Instance[]; body: Expression }
  | { type: 'lambda'; parameters: readonly Parameter[]; body: Expression }
  /** `[A]_v` or `<<A>>_v` */
  | { type: 'box' | 'angle'; action: Expression; subscript: Expression };

/** A record field, or a WITH substitution. */
export interface Field {
  readonly name: string;
  readonly value: Expression;
}

export interface Arm {
  readonly condition: Expression;
  readonly value: Expression;
}

/** `!.a[b] = e`. A field in the path is a string literal, and `@` in the value is the old value. */
export interface Update {
  readonly path: readonly Expression[];
  readonly value: Expression;
}

/**
 * A construct that is parsed but cannot be evaluated in a state or a step: fairness, `\EE`, ASSUME … PROVE, or an
 * unsupported construct. It is harmless in an unused definition.
 */
export interface Opaque extends Spanned {
  readonly type: 'opaque';
  /** The name of the construct, for an error message. */
  readonly construct: string;
  readonly fairness?: { readonly subscript: Expression; readonly action: Expression };
  /** For an unbounded quantifier, `\EE` and `\AA`. */
  readonly quantified?: {
    readonly quantifier: string;
    readonly names: readonly string[];
    readonly body: Expression;
  };
}

export type Expression = Application | Opaque | (Readonly<Form> & Spanned);

type Of<Type extends Expression['type']> = Extract<Expression, { readonly type: Type }>;
export type Except = Of<'except'>;
export type Let = Of<'let'>;
export type StepFormula = Of<'box' | 'angle'>;

/** Whether an opaque construct is a temporal formula. */
export function isTemporalConstruct({ construct, fairness }: Opaque): boolean {
  return fairness !== undefined || construct === '`\\EE`' || construct === '`\\AA`';
}

/** A name that a module declares or uses, with its location. */
type LocatedName = {
  readonly name: string;
  readonly span: Span;
};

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
  /** Undefined if the definitions are imported unqualified. */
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
  readonly names: readonly (Parameter & LocatedName)[];
}

/** `VARIABLES x, y` */
export interface Variables {
  readonly type: 'variables';
  readonly span: Span;
  readonly names: readonly LocatedName[];
}

/** `ASSUME P`, `THEOREM T == P`, or a synonym. An AXIOM counts as a theorem. Only assumptions are evaluated. */
export interface Statement {
  readonly type: 'assume' | 'theorem';
  readonly span: Span;
  readonly name: string | undefined;
  readonly body: Expression;
  /** The parts of `ASSUME … PROVE …`, whose `body` is opaque. Absent if it declares a variable or an operator. */
  readonly sequent?: Sequent;
}

export interface Sequent {
  /** Formulas, and declarations such as `NEW x \in S`. */
  readonly assumptions: readonly (
    | Expression
    | { readonly type: 'new'; readonly name: string; readonly set: Expression | undefined }
  )[];
  readonly goal: Expression;
}

/** A top-level unit of a module. `documentation` is the text of the comments directly above it, without delimiters. */
export type Unit = (Constants | Variables | Statement | Instance | Definition) & {
  readonly documentation: string;
};

/** A parsed module, with its units in source order. Separator lines and proofs are omitted. */
export interface Module {
  readonly name: string;
  readonly file: string;
  /** Whether it is Synod's version of a standard or community module. */
  readonly isBuiltIn?: boolean;
  /** Whether it is one of Synod's own specifications, which the cfg file asked for. */
  readonly isBundled?: boolean;
  readonly extends: readonly LocatedName[];
  readonly units: readonly Unit[];
  /** The RECURSIVE declarations, at the top level and in LETs. */
  readonly recursive: readonly (Parameter & LocatedName)[];
  /** Its dependencies: the modules named in any EXTENDS or INSTANCE, excluding its nested modules. */
  readonly needs: readonly LocatedName[];
  /** Its nested modules, each with the number of units that precede it. */
  readonly nested: readonly { readonly module: Module; readonly before: number }[];
  /** The text that it was parsed from. */
  readonly text?: string;
  readonly lines: readonly string[];
  /** The same lines, with comments replaced by spaces. */
  readonly code: readonly string[];
  /** Likely mistakes that are valid TLA+, such as a misaligned bullet. */
  readonly warnings?: readonly string[];
  /** How its PlusCal algorithm compares with its translation. Set only if the module was loaded from a file. */
  readonly translation?: TranslationStatus;
}

/**
 * Whether a PlusCal translation is that of the module's algorithm. It `differs` if the translator's output is different,
 * but that need not be a mistake. It is `translated` if that output replaced the one in the file. Without the translator, a
 * comparison is `out-of-scope` if there is no translation, or if its checksum matches.
 */
export type TranslationStatus =
  | { readonly type: 'current' }
  | {
      readonly type: 'stale' | 'differs' | 'translated' | 'not-compared' | 'out-of-scope' | 'undecided';
      readonly reason: string;
    };

/** The parser's warnings about all modules of a specification. */
export function syntaxWarnings(modules: ReadonlyMap<string, Module>): readonly string[] {
  return [...modules.values()].flatMap((module) => module.warnings ?? []);
}

/** The names that an expression binds in its body. */
export function boundBy(expression: Expression): readonly string[] {
  if ('bounds' in expression) return expression.bounds.flatMap(({ names }) => names);
  if (expression.type === 'lambda') return expression.parameters.map(({ name }) => name);
  if (expression.type === 'filter') return expression.bound.names;
  if (expression.type === 'choose') return expression.names;
  return expression.type === 'opaque' ? (expression.quantified?.names ?? []) : [];
}

/** The direct subexpressions of an expression, in source order. */
export function subexpressions(expression: object): readonly Expression[] {
  const result: Expression[] = [];
  addSubexpressions(expression, result);
  return result;
}

function addSubexpressions(node: object, result: Expression[]): void {
  for (const part of Object.values(node)) {
    if (!mayContainExpressions(part)) continue;
    if ('type' in part && part.type !== 'definition') result.push(part as Expression);
    else addSubexpressions(part, result);
  }
}

/** Whether a field can contain subexpressions. A span cannot, and an INSTANCE in a LET is handled separately. */
function mayContainExpressions(part: unknown): part is object {
  return typeof part === 'object' && part !== null && !('endLine' in part || 'module' in part);
}

/** One line of a module's text. */
export interface SourceLine {
  /** 1-based. */
  readonly line: number;
  /** The original text. */
  readonly text: string;
  /** The text without comments and trailing spaces. Indentation is kept. */
  readonly code: string;
}

/** The full source lines that a span touches. */
export function linesOf(module: Module, span: Span): SourceLine[] {
  const range = parsedRange(span);
  return module.lines.slice(range.line - 1, range.endLine).map((text, index) => {
    const line = range.line + index;
    return { line, text, code: (module.code[line - 1] ?? '').trimEnd() };
  });
}
