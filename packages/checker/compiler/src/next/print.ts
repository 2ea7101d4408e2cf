import { key } from '@synod/tla';
import type { Definition, Formula, FormulaBound, Local } from '../formula/formula.js';
import type { Lowering } from '../formula/place.js';
import { bodyOf } from '../formula/place.js';
import { unsupportedAt } from '../parse/syntax.js';
import { partsOf } from '../steps/step-plan.js';

/** The names that a text can use where it stands, and what is needed to write out all else. */
export interface Names {
  /** The text of a bound name, of a definition, or of an operator by its one name. It may depend on the names around it. */
  readonly texts: ReadonlyMap<Local | Definition | string, string | ((around: Names) => string)>;
  readonly variables: readonly string[];
  /** Names that nothing new may have. */
  readonly taken: ReadonlySet<string>;
  readonly lowering: Lowering;
}

/** The text before, between and behind the parts of a formula. */
const signs = {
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
 * Writes a formula as TLA+: on one line, in parentheses wherever another operator might stand beside it, with bound names
 * changed where they are taken. A definition that has no name there is written out.
 *
 * @throws InputError `tla-unsupported` for what has no text of its own, or cannot be said there
 */
export function print(formula: Formula, names: Names): string {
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
      const sign = formula.op === 'record' ? '|->' : ':';
      return `[${formula.fields.map(({ name, value }) => `${name} ${sign} ${text(value)}`).join(', ')}]`;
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
      const [before, between, behind] = signs[formula.op as keyof typeof signs];
      return before + partsOf(formula).map(text).join(between) + behind;
    }
  }
}

type Binder = Exclude<Extract<Formula, { readonly body: Formula }>, { readonly op: 'let' }>;

function printBinder(formula: Binder, names: Names): string {
  if (formula.op === 'lambda') {
    const inner = withNames(formula.parameters, names);
    return `LAMBDA ${formula.parameters.map((local) => inner.texts.get(local)).join(', ')} : ${print(formula.body, inner)}`;
  }
  const bounds = 'bound' in formula ? [formula.bound] : formula.bounds;
  const self = formula.op === 'function' ? formula.self : undefined;
  const inner = withNames([...(self ? [self] : []), ...bounds.flatMap(({ locals }) => locals)], names);
  const [among, body] = [printBounds(bounds, inner), print(formula.body, inner)];
  switch (formula.op) {
    case 'filter':
      return `{${among} : ${body}}`;
    case 'map':
      return `{${body} : ${among}}`;
    case 'function': {
      const name = self && inner.texts.get(self);
      return typeof name === 'string'
        ? `(LET ${name}[${among}] == ${body} IN ${name})`
        : `[${among} |-> ${body}]`;
    }
    default:
      return `(${{ forall: '\\A', exists: '\\E', choose: 'CHOOSE' }[formula.op]} ${among} : ${body})`;
  }
}

/** The sets do not use the names that are bound, but nothing in them may have these names either. */
function printBounds(bounds: readonly FormulaBound[], inner: Names): string {
  const texts = bounds.map(({ locals, tuple, set }) => {
    const written = locals.map((local) => inner.texts.get(local)).join(', ');
    return `${tuple ? `<<${written}>>` : written} \\in ${print(set, inner)}`;
  });
  return texts.join(', ');
}

function printLet({ definitions, body }: Formula<'let'>, names: Names): string {
  const inner = withNames(definitions, names);
  const head = (one: Definition | Local, around: Names, parameters: readonly string[]): string =>
    applied(around.texts.get(one) as string, parameters);
  const announced = definitions
    .filter((definition) => names.lowering.facts.isRecursive(definition))
    .map((definition) => head(definition, inner, blanks(definition.parameters.length)));
  const texts = definitions.map((definition) => {
    const within = withNames(definition.parameters, inner);
    const parameters = definition.parameters.map((local) => head(local, within, blanks(local.arity)));
    return `${head(definition, inner, parameters)} == ${print(definition.body, within)}`;
  });
  const first = announced.length === 0 ? '' : `RECURSIVE ${announced.join(', ')} `;
  return `(LET ${first}${texts.join(' ')} IN ${print(body, inner)})`;
}

/** The parameters of an operator that is only announced: `Op(_, _)`. */
function blanks(count: number): readonly string[] {
  return new Array<string>(count).fill('_');
}

/** Gives names to what is bound, each a word that means nothing else there. */
function withNames(bound: readonly (Local | Definition)[], names: Names): Names {
  const texts = new Map(names.texts);
  const used = new Set(texts.values());
  for (const one of bound) {
    // An operator may have signs for its name, and its operands `1!`.
    let name = /\W/.test(one.name) ? 'x' : one.name;
    while (names.taken.has(name) || used.has(name)) name += '_';
    used.add(name);
    texts.set(one, name);
  }
  return { ...names, texts };
}

/** Within an update of EXCEPT, `@` is the old value there, and no other one. */
function withOld(old: Local, names: Names): Names {
  const others = [...names.texts].filter(([, text]) => text !== '@');
  return { ...names, texts: new Map([...others, [old, '@']]) };
}

function printUse(formula: Formula<'local' | 'operator' | 'call' | 'builtin'>, names: Names): string {
  const { span } = formula;
  const used =
    formula.op === 'call' ? formula.definition : formula.op === 'builtin' ? formula.name : formula.local;
  const operands = formula.op === 'local' ? [] : formula.arguments;
  const name = names.texts.get(used);
  if (typeof name === 'function') return name(names);
  const texts = (): readonly string[] => operands.map((operand) => print(operand, names));
  if (name !== undefined) return applied(name, texts());
  if (formula.op === 'local') throw unsupportedAt('`@` in an argument', span);
  if (formula.op !== 'call') {
    throw unsupportedAt(`\`${span.text}\`, which cannot be written outside of its module,`, span);
  }
  const { definition } = formula;
  // One that uses itself needs a name.
  const isRecursive = names.lowering.facts.isRecursive(definition);
  const whole: Formula = isRecursive
    ? { op: 'let', definitions: [definition], body: formula, span }
    : bodyOf(definition, operands, names.lowering);
  return print(whole, names);
}

const prefixes: ReadonlySet<string> = new Set(['SUBSET', 'UNION', 'DOMAIN']);

/** `Op(a, b)`, `V!+(a, b)`, `a + b`, `~a`, `a^+`. */
function applied(name: string, operands: readonly string[]): string {
  const [first, second] = operands;
  if (first === undefined) return name;
  if (/^\w/.test(name) && !prefixes.has(name)) return `${name}(${operands.join(', ')})`;
  if (second !== undefined) return `(${first} ${name} ${second})`;
  return name.startsWith('^') ? `(${first}${name})` : `(${name === '-.' ? '-' : name} ${first})`;
}
