/**
 * The operators of standard modules that a generated module needs. Each module is reached through an instance of its own: what the
 * generated one extends may define the same names for itself.
 */
const standard = {
  TLC: ['PrintT', 'ToString', ':>', '@@'],
  Integers: ['<', '>=', '+', '-', '..'],
  FiniteSets: ['Cardinality'],
  Sequences: ['Len', 'SubSeq'],
} as const;

/** Writes what a standard operator makes of some expressions. */
export type Call = (
  operator: (typeof standard)[keyof typeof standard][number],
  ...operands: readonly (string | number)[]
) => string;

/** @returns the definitions of the instances, and how to use their operators */
export function standardOperators({ fresh }: Names): {
  readonly definitions: readonly string[];
  readonly call: Call;
} {
  const instances = Object.entries(standard).map(([module, operators]) => ({
    module,
    name: fresh(`Of${module}`),
    operators: operators as readonly string[],
  }));
  return {
    definitions: instances.map(({ module, name }) => `${name} == INSTANCE ${module}`),
    call: (operator, ...operands) =>
      `${instances.find(({ operators }) => operators.includes(operator))?.name}!${operator}(${operands.join(', ')})`,
  };
}

/** Names for a generated module that nothing it extends has. */
export interface Names {
  /** A name like the one wanted. */
  readonly fresh: (wanted: string) => string;
  /** Names for things of a kind: `Matches1`, `Matches2`. */
  readonly series: (wanted: string) => (index: number) => string;
}

/**
 * @param taken the identifiers of all the texts that the module extends
 */
export function namesBeside(taken: ReadonlySet<string>): Names {
  const given = new Set<string>();
  const fresh = (wanted: string): string => {
    // Digits, not underscores: with those, variables are renamed that are bound in the texts taken over.
    let name = wanted;
    for (let i = 2; taken.has(name) || given.has(name); i++) name = `${wanted}${i}`;
    given.add(name);
    return name;
  };
  const series = (wanted: string): ((index: number) => string) => {
    let prefix = fresh(wanted);
    const clashes = (): boolean =>
      [...taken].some((name) => name.startsWith(prefix) && /^\d+$/.test(name.slice(prefix.length)));
    while (clashes()) prefix = fresh(`${prefix}x`);
    return (index) => `${prefix}${index}`;
  };
  return { fresh, series };
}

/** Texts by number, from 1; each once. */
export class Table {
  readonly #numbers = new Map<string, number>();

  get texts(): readonly string[] {
    return [...this.#numbers.keys()];
  }

  /** The number of a text, which is a new one or not. */
  number(text: string): number {
    const number = this.#numbers.get(text) ?? this.#numbers.size + 1;
    this.#numbers.set(text, number);
    return number;
  }
}

/** An expression that is the text with the number that a parameter has, found in a few comparisons. */
export function choice({ texts }: Table, parameter: string, call: Call, none: string): string {
  const among = (from: number, to: number): string => {
    if (to - from === 1) return texts[from] as string;
    const middle = (from + to) >>> 1;
    return `(IF ${call('<', parameter, middle + 1)} THEN ${among(from, middle)} ELSE ${among(middle, to)})`;
  };
  return texts.length === 0 ? none : among(0, texts.length);
}

/** `<<a, b>>`, one element a line if they are many. */
export function tupleText(elements: readonly (string | number)[]): string {
  return `<<${elements.join(', ')}>>`;
}

/** The formula that says whether the value of an expression is as observed. */
export type Test = (expression: string) => string;

/** Definitions of a generated module, each behind what it uses, and made once however often it is asked for. */
export function definitionsBeside(
  { series }: Names,
  operators: string,
  constants: string,
): {
  readonly lines: readonly string[];
  /** The name of an operator with this body and these parameters. */
  readonly operator: (parameters: string, body: string) => string;
  /** The name of a constant expression, which TLC evaluates once. */
  readonly constant: (body: string) => string;
} {
  const lines: string[] = [];
  const known = new Map<string, string>();
  const names = { operator: series(operators), constant: series(constants) };
  const define = (kind: 'operator' | 'constant', parameters: string, body: string): string => {
    const definition = `${parameters} == ${body}`;
    const given = known.get(definition);
    if (given !== undefined) return given;
    const name = names[kind](known.size + 1);
    known.set(definition, name);
    lines.push(name + definition);
    return name;
  };
  return {
    lines,
    operator: (parameters, body) => define('operator', `(${parameters})`, body),
    constant: (body) => define('constant', '', body),
  };
}

/**
 * Tells sets from functions: records, tuples, or any other. TLC has no operator that takes any value and tells its kind, but for `ToString`: the kind is told from how the text begins.
 * A set that is too large to be listed begins like a function; nothing observed is like it.
 */
export function kindsOf(
  { fresh }: Names,
  call: Call,
): { readonly definitions: readonly string[]; readonly isSet: Test; readonly isFunction: Test } {
  const [isSet, isFunction, isRange, openings, digits, text, first, i] = [
    'TextOfSet',
    'TextOfFunction',
    'TextOfRange',
    'Openings',
    'Digits',
    'text',
    'first',
    'i',
  ].map(fresh) as [string, string, string, string, string, string, string, string];
  const character = call('SubSeq', text, i, i);
  return {
    definitions: [
      `${openings} == {"<", "[", "("}`,
      `${digits} == {"-", "0", "1", "2", "3", "4", "5", "6", "7", "8", "9"}`,
      // 1..3 begins like a number.
      `${isRange}(${text}) == \\E ${i} \\in ${call('..', 1, call('Len', text))} : ${character} = "."`,
      `${isSet}(${text}) == LET ${first} == ${call('SubSeq', text, '1', '1')} IN ${[
        `${first} = "{"`,
        `(${first} \\in ${digits} /\\ ${isRange}(${text}))`,
        `(${first} = "S" /\\ ${call('<', '7', call('Len', text))} /\\ ${call('SubSeq', text, '1', '7')} = "SUBSET ")`,
      ].join(' \\/ ')}`,
      `${isFunction}(${text}) == ${call('SubSeq', text, '1', '1')} \\in ${openings}`,
    ],
    isSet: (of) => `${isSet}(${of})`,
    isFunction: (of) => `${isFunction}(${of})`,
  };
}
