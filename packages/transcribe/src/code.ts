// A piece of TypeScript with its type, and the scope in which it is written.
import type { FormulaDefinition as Definition, Formula, Local, Span } from '@synod/compiler';
import { type ParametricModule, parsedRange, placeOf } from '@synod/compiler/internal';
import { InputError } from '@synod/tla';
import { lineMark, softBreak, withoutMarks } from './layout.js';
import { access, freeName } from './names.js';
import type { Member, Type } from './types.js';
import * as types from './types.js';

export const precedence = {
  cast: 1,
  conditional: 2,
  or: 3,
  and: 4,
  comparison: 5,
  sum: 6,
  product: 7,
  unary: 8,
  call: 9,
} as const;

export interface Code {
  readonly text: string;
  readonly type: Type;
  /** The type that TypeScript sees, if it is wider. */
  readonly declared?: Type | undefined;
  /** By default, that of a call. */
  readonly precedence?: number;
  /** Whether TypeScript would widen its literals, or take its tuples for arrays, unless it is told the type. */
  readonly isLiteral?: boolean;
  /** What a condition shows if it is false, and if it is true. */
  readonly facts?: readonly [readonly Fact[], readonly Fact[]];
  /** A simpler form of its negation. */
  readonly negation?: Pick<Code, 'text' | 'precedence'>;
  /** For a field, the record. */
  readonly of?: readonly [record: Code, field: string] | undefined;
}

/** An expression, by its text, has a narrower type. */
export type Fact = readonly [text: string, narrowed: { readonly type: Type; readonly isVisible: boolean }];

/** The variables of the current or the next state. */
export interface StateAccess {
  readonly read: (variable: number) => Code;
  readonly whole: () => string;
}

/** What is written for a definition: a value; a generator of next or of initial states. */
export type Role = 'value' | 'action' | 'initial';

/** What the definitions of one file share. They are written again and again, until no type grows. */
export interface FileContext {
  readonly module: ParametricModule;
  /** The strings and field names so far. */
  readonly strings: Set<string>;
  /** The constants that are read so far. */
  readonly constants: Set<Definition>;
  write(formula: Formula, scope: Scope): Code;
  nameOf(type: Type): string;
  /** All that has flowed into a variable, a parameter or a result, including `type`. */
  flow(owner: object, slot: string | number, type?: Type): Type;
  /** The function for a definition of the module, which the file then has. */
  functionFor(
    definition: Definition,
    role: Role,
  ): { readonly name: string; readonly inputs: readonly Input[]; readonly isConst: boolean };
  isTaken(name: string): boolean;
  /** Remembers a formula that is derived from another, so that the types of its names survive a round. */
  derive(from: Formula, derive: () => Formula): Formula;
}

/** The constants, the state, and the next state. */
export type Input = 'k' | 's' | 'next';

export interface Scope {
  readonly file: FileContext;
  readonly now: StateAccess;
  readonly next: StateAccess;
  readonly isPrimed: boolean;
  readonly names: ReadonlyMap<Local | Definition, Code>;
  readonly taken: ReadonlySet<string>;
  readonly facts: ReadonlyMap<Fact[0], Fact[1]>;
  /** The body of the enclosing definition, which the comments quote. */
  readonly span: Span | undefined;
}

export const refusal = (what: string, span: Span): InputError =>
  new InputError('tla-unsupported', `cannot transcribe ${what}`, placeOf(span));

export const write = (formula: Formula, scope: Scope): Code => scope.file.write(formula, scope);

export const stateNamed = (name: string, file: FileContext): StateAccess => ({
  read: (variable) => ({
    text: name + access(file.module.variables[variable] as string),
    type: file.flow(file.module, variable),
  }),
  whole: () => name,
});

/** Takes a name for the rest of a scope. */
export function declare<S extends Scope>(scope: S, wanted: string): readonly [string, S] {
  const name = freeName(wanted, (other) => scope.taken.has(other) || scope.file.isTaken(other));
  return [name, { ...scope, taken: new Set(scope.taken).add(name) }];
}

export const bind = <S extends Scope>(scope: S, name: Local | Definition, code: Code): S => ({
  ...scope,
  names: new Map(scope.names).set(name, code),
});

export const assuming = <S extends Scope>(scope: S, { facts }: Code, truth: boolean): S =>
  facts === undefined ? scope : { ...scope, facts: new Map([...scope.facts, ...facts[truth ? 1 : 0]]) };

/** Applies what the conditions so far have shown about an expression. */
export function narrowed(code: Code, { facts }: Scope): Code {
  const fact = facts.get(code.text);
  if (fact === undefined) return code;
  return {
    ...code,
    type: types.restrict(code.type, fact.type),
    declared: fact.isVisible ? undefined : (code.declared ?? code.type),
  };
}

export const operand = (
  { text, precedence: own = precedence.call }: Pick<Code, 'text' | 'precedence'>,
  min: number,
): string => (own < min ? `(${text})` : text);

/** Asserts a type only if TypeScript does not see it. */
export function as(code: Code, type: Type, { file }: Scope): Code {
  const visible = code.declared ?? code.type;
  if (types.isSubtype(visible, type)) return { ...code, type: visible, declared: undefined };
  const isRelated = types.isSubtype(type, visible);
  const text = `${operand(code, precedence.sum)} as ${isRelated ? '' : 'TlaValue as '}${file.nameOf(type)}`;
  return { text, type, precedence: precedence.cast };
}

/** Drops from the visible type what the conditions have ruled out. For some strings, that is not worth an assertion. */
function exact(code: Code, scope: Scope): Code {
  const isString = types.isOnly(code.declared ?? types.never, 'string');
  return as(code, isString || code.type.length === 0 ? (code.declared ?? code.type) : code.type, scope);
}

/** An operand that TLC would reject unless it is of some kinds. @param whole the type of all such values */
export function expect(code: Code, isWanted: (member: Member) => boolean, whole: Type, scope: Scope): Code {
  const type = types.isAnyValue(code.type) ? whole : code.type.filter(isWanted);
  if (type.length > 0)
    return (code.declared ?? code.type).every(isWanted)
      ? as(code, code.declared ?? code.type, scope)
      : as(code, type, scope);
  return {
    text: `${operand(code, precedence.sum)} as TlaValue as ${scope.file.nameOf(whole).replaceAll('TlaValue', 'never')}`,
    type,
    precedence: precedence.cast,
  };
}

const expecting =
  (kind: Member['kind'], whole: Type) =>
  (formula: Formula, scope: Scope): Code =>
    expect(write(formula, scope), (member) => member.kind === kind, whole, scope);

type Writer = (formula: Formula, scope: Scope) => Code;
export const writeCondition: Writer = expecting('boolean', types.boolean);
export const writeNumber: Writer = expecting('number', types.number);
export const writeSet: Writer = (formula, scope) =>
  expect(
    exact(write(formula, scope), scope),
    ({ kind }) => kind === 'set',
    types.setOf(types.anyValue),
    scope,
  );
export const writeValue: Writer = (formula, scope) => exact(write(formula, scope), scope);

const anyMapping = types.join(
  types.functionOf(types.anyValue, types.anyValue),
  types.sequenceOf(types.anyValue),
);
export const asMapping = (code: Code, scope: Scope): Code =>
  expect(exact(code, scope), types.isMapping, anyMapping, scope);

export const list = (texts: readonly string[]): string =>
  texts.join(`,${softBreak}`).replaceAll(`${softBreak}\n`, '\n');

export const callText = (name: string, operands: readonly (Code | string)[]): string =>
  `${name}(${list(operands.map((item) => (typeof item === 'string' ? item : item.text)))})`;

export const typeArguments = (given: readonly Type[], { file }: Scope): string =>
  `<${given.map((type) => file.nameOf(type)).join(', ')}>`;

export function not(code: Code): Code {
  const { facts, text, precedence: own = precedence.call } = code;
  const negation = code.negation ?? {
    text: `!${operand(code, precedence.unary)}`,
    precedence: precedence.unary,
  };
  return {
    ...negation,
    type: types.boolean,
    negation: { text, precedence: own },
    ...(facts && { facts: [facts[1], facts[0]] }),
  };
}

/** The mark for a formula, unless it is not part of the definition that is quoted. */
export function mark(span: Span, scope: Scope): string {
  if (scope.span?.file !== span.file) return '';
  const [{ line }, whole] = [parsedRange(span), parsedRange(scope.span)];
  return line >= whole.line && line <= whole.endLine ? lineMark(line) : '';
}

/** The space before a formula: the code breaks its lines where the TLA+ does. */
export function gap(previous: Span, span: Span, scope: Scope): string {
  const isBelow =
    parsedRange(span).line > parsedRange(previous).line &&
    previous.file === span.file &&
    mark(span, scope) !== '';
  return isBelow ? `\n${mark(span, scope)}` : softBreak;
}

/** Items with commas, on the lines that they have in the TLA+. */
export function items(parts: readonly Formula[], texts: readonly string[], scope: Scope): string {
  return list(
    texts.map((text, index) => {
      const space =
        index === 0 ? '' : gap((parts[index - 1] as Formula).span, (parts[index] as Formula).span, scope);
      return space.startsWith('\n') ? space + text : text;
    }),
  );
}

export const isIdentifier = ({ text }: Code): boolean => /^[\p{L}\w]+$/u.test(withoutMarks(text));
