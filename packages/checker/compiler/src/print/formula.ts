import { key } from '@synod/tla';
import type { Definition, Formula, FormulaBound, Local } from '../ir/formula.js';
import { inlineCall } from '../ir/substitute.js';
import { subformulas } from '../ir/traverse.js';
import type { Lowering } from '../lower/environment.js';
import { unsupportedAt } from '../parse/errors.js';

/** The names that printed text can refer to. Everything else is inlined. */
export interface PrintScope {
  /**
   * The text of a local, a definition, or a built-in operator by its canonical name. The text may depend on the
   * names in scope.
   */
  readonly texts: ReadonlyMap<Local | Definition | string, string | ((scope: PrintScope) => string)>;
  readonly variables: readonly string[];
  /** Names that must not be bound. */
  readonly reserved: ReadonlySet<string>;
  readonly lowering: Lowering;
}

/** The text before, between and after the operands of a formula. */
const delimiters = {
  and: ['(', ' /\\ ', ')'],
  or: ['(', ' \\/ ', ')'],
  product: ['(', ' \\X ', ')'],
  set: ['{', ', ', '}'],
  tuple: ['<<', ', ', '>>'],
  functionSet: ['[', ' -> ', ']'],
  apply: ['', '[', ']'],
  prime: ['', '', "'"],
  unchanged: ['(UNCHANGED ', '', ')'],
  enabled: ['(ENABLED ', '', ')'],
  compose: ['(', ' \\cdot ', ')'],
} as const;

/**
 * Prints a formula as TLA+ on one line, fully parenthesized. Bound names are renamed to avoid clashes, and definitions
 * that have no name in scope are inlined.
 *
 * @throws InputError `tla-unsupported` for a formula that cannot be expressed in that scope
 */
export function print(formula: Formula, names: PrintScope): string {
  const text = (inner: Formula): string => print(inner, names);
  switch (formula.op) {
    case 'constant': {
      const value = key(formula.value);
      return value.startsWith('-') ? `(${value})` : value;
    }
    case 'variable':
      return names.variables[formula.index] as string;
    case 'local':
    case 'operator':
    case 'call':
    case 'builtin':
      return printUse(formula, names);
    case 'record':
    case 'recordSet': {
      const separator = formula.op === 'record' ? '|->' : ':';
      return `[${formula.fields.map(({ name, value }) => `${name} ${separator} ${text(value)}`).join(', ')}]`;
    }
    case 'except': {
      const updates = formula.updates.map(({ path, old, value }) => {
        const steps = path.map((step) => `[${text(step)}]`).join('');
        return `!${steps} = ${print(value, withOld(old, names))}`;
      });
      return `[${text(formula.function)} EXCEPT ${updates.join(', ')}]`;
    }
    case 'if':
      return `(IF ${text(formula.condition)} THEN ${text(formula.consequent)} ELSE ${text(formula.alternative)})`;
    case 'case': {
      const arms = formula.arms.map(({ condition, value }) => `${text(condition)} -> ${text(value)}`);
      const other = formula.other === undefined ? [] : [`OTHER -> ${text(formula.other)}`];
      return `(CASE ${[...arms, ...other].join(' [] ')})`;
    }
    case 'let':
      return printLet(formula, names);
    default: {
      if ('body' in formula) return printBinder(formula, names);
      const [before, between, after] = delimiters[formula.op as keyof typeof delimiters];
      return before + subformulas(formula).map(text).join(between) + after;
    }
  }
}

type Binder = Exclude<Extract<Formula, { readonly body: Formula }>, { readonly op: 'let' }>;

function printBinder(formula: Binder, names: PrintScope): string {
  if (formula.op === 'lambda') {
    const inner = withNames(formula.parameters, names);
    return `LAMBDA ${formula.parameters.map((local) => inner.texts.get(local)).join(', ')} : ${print(formula.body, inner)}`;
  }
  const bounds = 'bound' in formula ? [formula.bound] : formula.bounds;
  const self = formula.op === 'function' ? formula.self : undefined;
  const inner = withNames([...(self ? [self] : []), ...bounds.flatMap(({ locals }) => locals)], names);
  const [boundsText, body] = [printBounds(bounds, inner), print(formula.body, inner)];
  switch (formula.op) {
    case 'filter':
      return `{${boundsText} : ${body}}`;
    case 'map':
      return `{${body} : ${boundsText}}`;
    case 'function': {
      const name = self && inner.texts.get(self);
      return typeof name === 'string'
        ? `(LET ${name}[${boundsText}] == ${body} IN ${name})`
        : `[${boundsText} |-> ${body}]`;
    }
    default:
      return `(${{ forall: '\\A', exists: '\\E', choose: 'CHOOSE' }[formula.op]} ${boundsText} : ${body})`;
  }
}

/**
 * Prints `x \in S, y \in T`. S and T cannot refer to x or y, but are printed in the inner scope so that binders inside
 * S and T do not reuse those names.
 */
function printBounds(bounds: readonly FormulaBound[], inner: PrintScope): string {
  const texts = bounds.map(({ locals, tuple, set }) => {
    const boundNames = locals.map((local) => inner.texts.get(local)).join(', ');
    return `${tuple ? `<<${boundNames}>>` : boundNames} \\in ${print(set, inner)}`;
  });
  return texts.join(', ');
}

function printLet({ definitions, body }: Formula<'let'>, names: PrintScope): string {
  const inner = withNames(definitions, names);
  const head = (item: Definition | Local, scope: PrintScope, parameters: readonly string[]): string =>
    printApplication(scope.texts.get(item) as string, parameters);
  const recursive = definitions
    .filter((definition) => names.lowering.facts.isRecursive(definition))
    .map((definition) => head(definition, inner, placeholders(definition.parameters.length)));
  const texts = definitions.map((definition) => {
    const withParameters = withNames(definition.parameters, inner);
    const parameters = definition.parameters.map((local) =>
      head(local, withParameters, placeholders(local.arity)),
    );
    return `${head(definition, inner, parameters)} == ${print(definition.body, withParameters)}`;
  });
  const recursiveDeclaration = recursive.length === 0 ? '' : `RECURSIVE ${recursive.join(', ')} `;
  return `(LET ${recursiveDeclaration}${texts.join(' ')} IN ${print(body, inner)})`;
}

/** The parameters of an operator declaration: `Op(_, _)`. */
function placeholders(count: number): readonly string[] {
  return new Array<string>(count).fill('_');
}

/** Extends a scope with a fresh name for each bound identifier. */
function withNames(bound: readonly (Local | Definition)[], names: PrintScope): PrintScope {
  const texts = new Map(names.texts);
  const used = new Set(texts.values());
  for (const item of bound) {
    // An operator may have a symbol as its name, and its parameters may be named `1!`.
    let name = /\W/.test(item.name) ? 'x' : item.name;
    while (names.reserved.has(name) || used.has(name)) name += '_';
    used.add(name);
    texts.set(item, name);
  }
  return { ...names, texts };
}

/** Inside an EXCEPT update, `@` refers only to that update's old value. */
function withOld(old: Local, names: PrintScope): PrintScope {
  const otherTexts = [...names.texts].filter(([, text]) => text !== '@');
  return { ...names, texts: new Map([...otherTexts, [old, '@']]) };
}

function printUse(formula: Formula<'local' | 'operator' | 'call' | 'builtin'>, names: PrintScope): string {
  const { span } = formula;
  const used =
    formula.op === 'call' ? formula.definition : formula.op === 'builtin' ? formula.name : formula.local;
  const operands = formula.op === 'local' ? [] : formula.arguments;
  const name = names.texts.get(used);
  if (typeof name === 'function') return name(names);
  const texts = (): readonly string[] => operands.map((operand) => print(operand, names));
  if (name !== undefined) return printApplication(name, texts());
  if (formula.op === 'local') throw unsupportedAt('`@` in an argument', span);
  if (formula.op !== 'call') {
    throw unsupportedAt(`\`${span.text}\`, which cannot be referenced outside its module,`, span);
  }
  const { definition } = formula;
  // A recursive definition cannot be inlined.
  const isRecursive = names.lowering.facts.isRecursive(definition);
  const expanded: Formula = isRecursive
    ? { op: 'let', definitions: [definition], body: formula, span }
    : inlineCall(definition, operands, names.lowering);
  return print(expanded, names);
}

const prefixOperators: ReadonlySet<string> = new Set(['SUBSET', 'UNION', 'DOMAIN']);

/** Prints an operator application: `Op(a, b)`, `V!+(a, b)`, `a + b`, `~a`, `a^+`. */
function printApplication(name: string, operands: readonly string[]): string {
  const [first, second] = operands;
  if (first === undefined) return name;
  if (/^\w/.test(name) && !prefixOperators.has(name)) return `${name}(${operands.join(', ')})`;
  if (second !== undefined) return `(${first} ${name} ${second})`;
  return name.startsWith('^') ? `(${first}${name})` : `(${name === '-.' ? '-' : name} ${first})`;
}
