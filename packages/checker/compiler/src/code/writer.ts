import { key, type Place, type TlaValue } from '@synod/tla';
import type { Facts } from '../formula/facts.js';
import type { Definition, Formula, Local } from '../formula/formula.js';
import type { Lowered } from '../formula/lower-specification.js';
import type { Lowering } from '../formula/place.js';
import { placeOf, type Span } from '../parse/syntax.js';
import { textOrder } from '../values/store.js';

/** Statements of JavaScript; a block's first line ends with `{` and its last one begins with `}`. */
export type Lines = string[];

/** In which states a formula is evaluated: what the names of JavaScript variables begin with that hold their values. */
export interface At {
  readonly now: string;
  /** Undefined where there is no next state. */
  readonly next: string | undefined;
}

/** A definition by itself: the values of the variables that it reads are its parameters. */
export const itself: At = { now: 'x', next: 'p' };

/** How generated code reads a name that is bound. */
export interface LocalText {
  readonly text: string;
  /** It may be a function without arguments, which gives the value. */
  readonly later: boolean;
  /** The same in the next state, and the state there; without it, the value does not depend on the state. */
  readonly primed?: { readonly text: string; readonly now: string } | undefined;
}

/** A definition of a LET where it is in scope. Its text is written where it is first used, for each pair of states by itself. */
export interface InnerText {
  readonly forms: Map<string, string>;
  /** The lines before those that it is in scope of. */
  readonly start: Lines;
  /** The beginning of the names of variables that get their values behind `start`. */
  readonly assigned: string | undefined;
}

/** Writes what is asked of a formula: statements that must come before its text are appended to those of the writer. */
export type Ask = (w: Writer, formula: Formula) => string;

export const valueOf: Ask = (w, formula) => w.value(formula);
export const truthOf: Ask = (w, formula) => w.truth(formula);
export const storedOf: Ask = (w, formula) => w.stored(formula);

/** Writes the body of a function, and gives the text of its result, unless it writes `return` itself. */
export type Body = (inner: Writer) => string | undefined;

/** A specification that code is written for. */
export interface Specification extends Pick<Lowered, 'lowering' | 'variables' | 'texts'> {
  /** The variables that are sets to which something is added. */
  readonly sets: ReadonlySet<number>;
  /** False disables the caches of definitions that take arguments or read variables. */
  readonly memo?: boolean;
}

/** Writes formulas as JavaScript: in some states, behind some statements. Everything else is shared by the writers of one program. */
export class Writer {
  readonly lowering: Lowering;
  readonly variables: readonly string[];
  readonly sets: ReadonlySet<number>;
  readonly memo: boolean;
  readonly order: ReturnType<typeof textOrder>;
  /** Writes a formula of whatever kind; IF, CASE and LET ask the same of their branches. */
  readonly write: (w: Writer, formula: Formula, ask: Ask) => string;
  readonly at: At = itself;
  readonly out: Lines = [];
  readonly facts: Facts;
  readonly locals: Map<Local, LocalText> = new Map();
  readonly inner: Map<Definition, InnerText> = new Map();
  /** Functions and variables of the whole program. */
  readonly top: Lines = [];
  /** The functions of recursive operators, and where these are defined. */
  readonly recursions: Map<string, Span> = new Map();
  /** Names for what is written once: constant formulas, the functions of definitions, the shapes of records, where plans go on. */
  readonly known: Map<Formula | Definition | string, string> = new Map();
  /** The formulas that the code refers to, for those who explain it. */
  readonly formulas: Formula[] = [];
  /** All names that were made up. */
  readonly names: string[] = [];
  readonly uses: Set<string> = new Set();
  readonly spans: Map<Span, number> = new Map();
  /** In canonical form. */
  readonly constants: Map<string, number> = new Map();

  constructor({ lowering, variables, sets, texts, memo = true }: Specification, write: Writer['write']) {
    this.lowering = lowering;
    this.facts = lowering.facts;
    this.variables = variables;
    this.sets = sets;
    this.memo = memo;
    this.order = textOrder(texts);
    this.write = write;
  }

  /** The same writer in another place, behind no statements unless they are given. */
  with(place: Partial<Pick<Writer, 'at' | 'out' | 'variables'>>): Writer {
    return Object.assign(Object.create(Writer.prototype) as Writer, this, { out: [] }, place);
  }

  value(formula: Formula): string {
    return this.write(this, formula, valueOf);
  }

  /** The text of what must be TRUE or FALSE. */
  truth(formula: Formula): string {
    if (this.facts.isTruth(formula)) return this.value(formula);
    // The branch itself is asked whether its value is a boolean: only one of the branches may have one.
    if (['if', 'case', 'let', 'prime'].includes(formula.op)) return this.write(this, formula, truthOf);
    return this.run('truth', this.value(formula), formula.span);
  }

  /** The text of a value that can be an element: with nothing in it that is not evaluated. */
  stored(formula: Formula): string {
    const text = this.value(formula);
    const isStored = formula.op === 'constant' || formula.op === 'variable' || this.facts.isTruth(formula);
    return isStored ? text : this.run('concrete', text, formula.span);
  }

  primed(): Writer {
    return this.with({ at: { now: this.at.next as string, next: undefined }, out: this.out });
  }

  push(...lines: Lines): void {
    this.out.push(...lines);
  }

  block(head: string, write: () => void): void {
    this.push(`${head} {`);
    write();
    this.push('}');
  }

  body(write: Body): Lines {
    const inner = this.with({});
    const result = write(inner);
    if (result !== undefined) inner.push(`return ${result};`);
    return inner.out;
  }

  function(parameters: readonly string[], write: Body): string {
    return [`(${parameters.join(', ')}) => {`, ...this.body(write), '}'].join('\n');
  }

  /** A function without parameters that gives what is asked of a formula. */
  later(formula: Formula, ask: Ask = valueOf): string {
    return this.function([], (inner) => ask(inner, formula));
  }

  /** A function of a state, or of a step: the variables that it mentions are read first. */
  ofStates(write: Body, parameters: readonly string[] = ['from', 'at', 'to', 'toAt']): string {
    const text = this.function(parameters, write);
    const names = [...new Set(text.match(/\b[xp]\d+\b/g))].filter((name) => this.variables[+name.slice(1)]);
    const reads = names.map((name) => {
      const state = name.startsWith('x') ? 'from, at' : 'to, toAt';
      return `const ${name} = read${name.slice(1)}(${state});\n`;
    });
    return text.replace('\n', `\n${reads.join('')}`);
  }

  state(prefix: string): readonly string[] {
    return this.variables.map((_, index) => `${prefix}${index}`);
  }

  /** A function for the engine that tells whether a formula is TRUE. */
  predicate(formula: Formula): string {
    const holds = this.ofStates((inner) => inner.truth(formula));
    return this.run('within', holds);
  }

  /** The text of an expression as a name that is evaluated once. */
  named(text: string, name = 't'): string {
    if (/^[\w$]+$/.test(text)) return text;
    const variable = this.fresh(name);
    this.push(`const ${variable} = ${text};`);
    return variable;
  }

  fresh(name: string): string {
    // A name of TLA+ may begin with a digit, and be a word of JavaScript.
    return `${name.replace(/[^A-Za-z0-9_]+/g, '_').replace(/^(?=\d)/, '_')}_${this.names.push(name)}`;
  }

  /** The text of a call of a function of the runtime, or of one in a table there. */
  run(name: string, ...operands: readonly (string | Span)[]): string {
    this.uses.add(name.replace(/\[.*/, ''));
    return `${name}(${operands.map((one) => (typeof one === 'string' ? one : this.span(one))).join(', ')})`;
  }

  span(span: Span): string {
    return `S${numberIn(this.spans, span)}`;
  }

  constant(value: TlaValue): string {
    if (typeof value === 'boolean' || typeof value === 'number') return String(value);
    return `K${numberIn(this.constants, key(value))}`;
  }
}

/** Declares variables of JavaScript. */
export function declaring(names: readonly string[]): Lines {
  return names.length === 0 ? [] : [`let ${names.join(', ')};`];
}

export function listOf(texts: readonly (string | undefined)[]): string {
  return `[${texts.join(', ')}]`;
}

/** An object of JavaScript with these texts. */
export function objectOf(fields: Readonly<Record<string, string | number | boolean | undefined>>): string {
  return `{ ${Object.entries(fields)
    .map(([name, text]) => `${name}: ${text}`)
    .join(', ')} }`;
}

/** The number of something in the order in which it was first met. */
function numberIn<Item>(numbers: Map<Item, number>, item: Item): number {
  const number = numbers.get(item) ?? numbers.size;
  numbers.set(item, number);
  return number;
}

/** The data that generated code refers to. It can be sent to a worker thread, as the code can. */
export interface CodeData {
  readonly spans: readonly Span[];
  /** In canonical form. */
  readonly constants: readonly string[];
  /** The functions of recursive operators, and where these are defined. */
  readonly recursions: readonly (readonly [name: string, place: Place])[];
}

/** Generated JavaScript, and what it refers to. */
export interface Code {
  readonly code: string;
  readonly data: CodeData;
}

/** The code that ends with some lines, and all that it refers to. @param lists what else it takes elements of, by their number */
export function codeOf(w: Writer, main: Lines, lists: Readonly<Record<string, number>> = {}): Code {
  const all = { ...lists, S: w.spans.size, K: w.constants.size };
  const numbered = Object.entries(all).flatMap(([name, size]) =>
    Array.from({ length: size }, (_, index) => `const ${name}${index} = ${name}[${index}];`),
  );
  return {
    code: indented([`const { ${[...w.uses].join(', ')} } = R;`, ...numbered, ...w.top, ...main]),
    data: {
      spans: Array.from(w.spans.keys(), (span) => ({ ...span, text: span.text.slice(0, 200) })),
      constants: [...w.constants.keys()],
      recursions: Array.from(w.recursions, ([name, span]) => [name, placeOf(span)]),
    },
  };
}

function indented(lines: Lines): string {
  let depth = 0;
  return lines
    .join('\n')
    .split('\n')
    .map((line) => {
      if (/^[\]})]/.test(line)) depth -= 1;
      const text = '  '.repeat(Math.max(0, depth)) + line.trim();
      if (/[[{(]$/.test(line)) depth += 1;
      return `${text}\n`;
    })
    .join('');
}
