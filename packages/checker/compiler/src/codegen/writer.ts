import { key, type Place, type TlaValue } from '@synod/tla';
import type { StaticAnalysis } from '../ir/analysis.js';
import type { Definition, Formula, Local } from '../ir/formula.js';
import type { Lowered } from '../ir/model.js';
import type { Lowering } from '../lower/environment.js';
import { placeOf, type Span } from '../parse/syntax.js';
import { stringOrder } from '../values/intern-table.js';

/** Lines of JavaScript. The first line of a block ends with `{`, and its last line starts with `}`. */
export type Lines = string[];

/**
 * The states in which a formula is evaluated. Each state is identified by a variable-name prefix: with the prefix `x`,
 * its variables are held in `x0`, `x1` and so on.
 */
export interface StatePrefixes {
  /** The prefix of the current state. */
  readonly now: string;
  /** The prefix of the next state, or undefined if there is none. */
  readonly next: string | undefined;
}

/** The state prefixes inside a top-level function, whose parameters are the state variables that it reads. */
export const topLevelStates: StatePrefixes = { now: 'x', next: 'p' };

/** How generated code refers to a local. */
export interface LocalVariable {
  readonly name: string;
  /** Whether it may hold a thunk instead of a value. */
  readonly mayBeThunk: boolean;
  /**
   * The variable that holds its value in the next state, and that state's prefix. Absent if the value does not depend
   * on the state.
   */
  readonly primed?: { readonly name: string; readonly now: string } | undefined;
}

/** A LET definition in scope. Its code is generated on first use, once for each pair of state prefixes. */
export interface LetDefinition {
  readonly variants: Map<string, string>;
  /** The lines that precede the body of the LET. */
  readonly declarations: Lines;
  /** The prefix of the state that the body of the LET assigns. */
  readonly assigned: string | undefined;
}

/**
 * Returns a JavaScript expression for a formula: as any value, a Boolean or a concrete (non-lazy) value. Statements
 * that must run before the expression are appended to the writer.
 */
export type Render = (w: CodeWriter, formula: Formula) => string;

export const asValue: Render = (w, formula) => w.value(formula);
export const asBoolean: Render = (w, formula) => w.boolean(formula);
export const asConcrete: Render = (w, formula) => w.concrete(formula);

/** Writes a function body. Returns the expression of the result, or undefined if it writes its own `return`. */
export type Body = (inner: CodeWriter) => string | undefined;

const concreteKinds: ReadonlySet<string> = new Set('constant variable set tuple map choose'.split(' '));

/** The parts of a specification that the code generator uses. */
export interface CodegenInput extends Pick<Lowered, 'lowering' | 'variables' | 'texts'> {
  /** The indices of the variables that hold growing sets: sets that actions extend with `\cup`. */
  readonly sets: ReadonlySet<number>;
  /** False disables all caches except those of constants. */
  readonly memo?: boolean;
  /** Whether large values are trees, so that formulas can be evaluated on just the parts that have changed. */
  readonly isIncremental?: boolean;
  /** Whether the engine follows traces, for which the number of times that a successor is generated is irrelevant. */
  readonly followsTraces?: boolean;
  /** Whether each subformula charges its evaluation to the intern table's `spend`. */
  readonly isMetered?: boolean;
  /** Replaces the code that makes a thunk evaluate only once. `argument` is absent for a LET definition. */
  readonly defer?: ((w: CodeWriter, thunk: string, argument?: Formula) => string) | undefined;
}

/**
 * Generates JavaScript for formulas. Each writer has its own state prefixes and output; the writers of a program
 * share everything else.
 */
export class CodeWriter {
  readonly lowering: Lowering;
  readonly variables: readonly string[];
  readonly sets: ReadonlySet<number>;
  readonly memo: boolean;
  readonly isIncremental: boolean;
  readonly followsTraces: boolean;
  readonly isMetered: boolean;
  readonly defer: CodegenInput['defer'];
  readonly order: ReturnType<typeof stringOrder>;
  /** Dispatches on the kind of formula. It is injected to avoid an import cycle. */
  readonly write: (w: CodeWriter, formula: Formula, render: Render) => string;
  readonly states: StatePrefixes = topLevelStates;
  readonly out: Lines = [];
  readonly analysis: StaticAnalysis;
  readonly locals: Map<Local, LocalVariable> = new Map();
  readonly letDefinitions: Map<Definition, LetDefinition> = new Map();
  /** The program's top-level functions and variables. */
  readonly topLevel: Lines = [];
  /** The names of the functions generated for recursive operators, with the locations of their definitions. */
  readonly recursions: Map<string, Span> = new Map();
  /**
   * The names of things that are generated only once: hoisted constants, definitions, record shapes and jump targets.
   */
  readonly emitted: Map<Formula | Definition | string, string> = new Map();
  /** The formulas that the generated code refers to by index. Used by `explain/query.ts`. */
  readonly formulas: Formula[] = [];
  /** All generated names. */
  readonly names: string[] = [];
  /** The runtime functions that the code uses, with the constants that hold them. */
  readonly runtimeImports: Map<string, string> = new Map();
  readonly spans: Map<Span, number> = new Map();
  /** The index of each constant, by its canonical text. */
  readonly constants: Map<string, number> = new Map();

  constructor(
    {
      lowering,
      variables,
      sets,
      texts,
      memo = true,
      isIncremental = false,
      followsTraces = false,
      isMetered = false,
      defer,
    }: CodegenInput,
    write: CodeWriter['write'],
  ) {
    this.lowering = lowering;
    this.analysis = lowering.facts;
    this.variables = variables;
    this.sets = sets;
    this.memo = memo;
    this.defer = defer;
    this.followsTraces = followsTraces;
    this.isMetered = isMetered;
    this.isIncremental = isIncremental;
    this.order = stringOrder(texts);
    this.write = write;
  }

  /** A copy of this writer with some fields replaced. Its output starts empty unless `out` is given. */
  with(overrides: Partial<Pick<CodeWriter, 'states' | 'out' | 'variables' | 'isMetered'>>): CodeWriter {
    // Several times faster than `Object.assign`.
    // oxlint-disable-next-line typescript/no-misused-spread -- The prototype is restored.
    return Object.setPrototypeOf({ ...this, out: [], ...overrides }, CodeWriter.prototype) as CodeWriter;
  }

  value(formula: Formula): string {
    return this.write(this, formula, asValue);
  }

  /** A Boolean expression. It fails at run time if the value is not TRUE or FALSE. */
  boolean(formula: Formula): string {
    if (this.analysis.isBoolean(formula)) return this.value(formula);
    // Check each branch separately, because some may be known to be Boolean.
    if (['if', 'case', 'let', 'prime'].includes(formula.op)) return this.write(this, formula, asBoolean);
    return this.call('requireBoolean', this.value(formula), formula.span);
  }

  /** An expression for a concrete value, which contains nothing lazy and can be stored in a set, function or state. */
  concrete(formula: Formula): string {
    const text = this.value(formula);
    const isConcrete = concreteKinds.has(formula.op) || this.analysis.isBoolean(formula);
    return isConcrete ? text : this.call('concrete', text, formula.span);
  }

  primed(): CodeWriter {
    return this.with({ states: { now: this.states.next as string, next: undefined }, out: this.out });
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

  /** A function without parameters that evaluates a formula. */
  thunk(formula: Formula, render: Render = asValue): string {
    return this.function([], (inner) => render(inner, formula));
  }

  /** Generates a function of a state or a step, which first decodes the variables that its body uses. */
  stateFunction(write: Body, parameters: readonly string[] = ['from', 'at', 'to', 'toAt']): string {
    const text = this.function(parameters, write);
    const names = [...new Set(text.match(/\b[xp]\d+\b/g))].filter((name) => this.variables[+name.slice(1)]);
    const reads = names.map((name) => {
      const state = name.startsWith('x') ? 'from, at' : 'to, toAt';
      return `const ${name} = read${name.slice(1)}(${state});\n`;
    });
    return text.replace('\n', `\n${reads.join('')}`);
  }

  /** The JavaScript variables that hold the state with this prefix. */
  state(prefix: string): readonly string[] {
    return this.variables.map((_, index) => `${prefix}${index}`);
  }

  /** Generates a predicate that the engine can call. It runs with the program's intern table. */
  predicate(formula: Formula): string {
    const holds = this.stateFunction((inner) => inner.boolean(formula));
    return this.call('withTable', holds);
  }

  /** Evaluates an expression once, into a temporary variable, and returns the variable's name. */
  temporary(text: string, name = 't'): string {
    if (/^[\w$]+$/.test(text)) return text;
    const variable = this.fresh(name);
    this.push(`const ${variable} = ${text};`);
    return variable;
  }

  fresh(name: string): string {
    // A TLA+ name may start with a digit, or be a JavaScript keyword.
    return `${name.replace(/[^A-Za-z0-9_]+/g, '_').replace(/^(?=\d)/, '_')}_${this.names.push(name)}`;
  }

  /** The constant that holds a runtime function, or an entry of a runtime table such as `run["+"]`. */
  import(name: string): string {
    const variable = this.runtimeImports.get(name) ?? (name.includes('[') ? this.fresh(name) : name);
    this.runtimeImports.set(name, variable);
    return variable;
  }

  /** A call of a runtime function. */
  call(name: string, ...operands: readonly (string | Span)[]): string {
    return `${this.import(name)}(${operands.map((operand) => (typeof operand === 'string' ? operand : this.span(operand))).join(', ')})`;
  }

  span(span: Span): string {
    return `S${getOrAssignIndex(this.spans, span)}`;
  }

  constant(value: TlaValue): string {
    if (typeof value === 'boolean' || typeof value === 'number') return String(value);
    return `K${getOrAssignIndex(this.constants, key(value))}`;
  }
}

/** A declaration of JavaScript variables. */
export function declarationCode(names: readonly string[]): Lines {
  return names.length === 0 ? [] : [`let ${names.join(', ')};`];
}

export function arrayCode(texts: readonly (string | undefined)[]): string {
  return `[${texts.join(', ')}]`;
}

/** An object literal. */
export function objectCode(fields: Readonly<Record<string, string | number | boolean | undefined>>): string {
  return `{ ${Object.entries(fields)
    .map(([name, text]) => `${name}: ${text}`)
    .join(', ')} }`;
}

/** Returns the index of an item. Indices are assigned in order of first use. */
function getOrAssignIndex<Item>(indices: Map<Item, number>, item: Item): number {
  const index = indices.get(item) ?? indices.size;
  indices.set(item, index);
  return index;
}

/** The data that generated code refers to. Like the code, it can be sent to a worker thread. */
export interface CodeData {
  readonly spans: readonly Span[];
  /** The constant values, in canonical text form. */
  readonly constants: readonly string[];
  /** The names of the functions generated for recursive operators, with the locations of their definitions. */
  readonly recursions: readonly (readonly [name: string, place: Place])[];
}

/** Generated JavaScript and its data. */
export interface Code {
  readonly code: string;
  readonly data: CodeData;
}

/**
 * Assembles a program: its preamble, then `main`.
 *
 * @param arrays the length of each additional array whose elements are bound to constants, as in `read0 = read[0]`
 */
export function assemble(w: CodeWriter, main: Lines, arrays: Readonly<Record<string, number>> = {}): Code {
  const all = { ...arrays, S: w.spans.size, K: w.constants.size };
  const numbered = Object.entries(all).flatMap(([name, size]) =>
    Array.from({ length: size }, (_, index) => `const ${name}${index} = ${name}[${index}];`),
  );
  const imports = Array.from(w.runtimeImports, ([name, variable]) => `const ${variable} = R.${name};`);
  return {
    code: indented([...imports, ...numbered, ...w.topLevel, ...main]),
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
