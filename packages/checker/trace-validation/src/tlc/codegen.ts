/**
 * The standard operators that a generated module needs. Each standard module gets a named instance, because the
 * extended module may define the same names.
 */
const standardModules = {
  TLC: ['PrintT', 'ToString', ':>', '@@'],
  Integers: ['<', '>=', '+', '-', '..'],
  FiniteSets: ['Cardinality'],
  Sequences: ['Len', 'SubSeq'],
} as const;

/** Generates a call to a standard operator. */
export type CallGenerator = (
  operator: (typeof standardModules)[keyof typeof standardModules][number],
  ...operands: readonly (string | number)[]
) => string;

/** @returns the instance definitions, and a generator for calls of their operators */
export function standardOperators({ fresh }: NameAllocator): {
  readonly definitions: readonly string[];
  readonly call: CallGenerator;
} {
  const instances = Object.entries(standardModules).map(([module, operators]) => ({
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

/** Allocates names for a generated module that do not clash with the modules that it extends. */
export interface NameAllocator {
  /** Returns an unused name based on the preferred one. */
  readonly fresh: (preferred: string) => string;
  /** Returns a series of numbered names: `Matches1`, `Matches2`. */
  readonly series: (preferred: string) => (index: number) => string;
}

/** @param reserved the identifiers of all modules that the generated one extends */
export function createNameAllocator(reserved: ReadonlySet<string>): NameAllocator {
  const allocated = new Set<string>();
  const fresh = (preferred: string): string => {
    // Append digits, because underscores are used to rename the bound variables of copied formulas.
    let name = preferred;
    for (let i = 2; reserved.has(name) || allocated.has(name); i++) name = `${preferred}${i}`;
    allocated.add(name);
    return name;
  };
  const series = (preferred: string): ((index: number) => string) => {
    let prefix = fresh(preferred);
    const clashes = (): boolean =>
      [...reserved].some((name) => name.startsWith(prefix) && /^\d+$/.test(name.slice(prefix.length)));
    while (clashes()) prefix = fresh(`${prefix}x`);
    return (index) => `${prefix}${index}`;
  };
  return { fresh, series };
}

/** Interns strings, assigning consecutive numbers from 1. */
export class StringTable {
  readonly #numbers = new Map<string, number>();

  get strings(): readonly string[] {
    return [...this.#numbers.keys()];
  }

  /** Returns the number of a string, adding it if it is new. */
  intern(text: string): number {
    const number = this.#numbers.get(text) ?? this.#numbers.size + 1;
    this.#numbers.set(text, number);
    return number;
  }
}

/** Generates an expression that selects the table entry whose number is `parameter`, by binary search. */
export function selectByIndex(
  { strings }: StringTable,
  parameter: string,
  call: CallGenerator,
  fallback: string,
): string {
  const selectInRange = (from: number, to: number): string => {
    if (to - from === 1) return strings[from] as string;
    const middle = (from + to) >>> 1;
    return `(IF ${call('<', parameter, middle + 1)} THEN ${selectInRange(from, middle)} ELSE ${selectInRange(middle, to)})`;
  };
  return strings.length === 0 ? fallback : selectInRange(0, strings.length);
}

/** Formats a tuple: `<<a, b>>`. */
export function tupleText(elements: readonly (string | number)[]): string {
  return `<<${elements.join(', ')}>>`;
}

/** Generates the formula that tests whether an expression matches an observation (a value in the trace). */
export type Test = (expression: string) => string;

/** Collects the definitions of a generated module, deduplicated and in dependency order. */
export function createDefinitions(
  { series }: NameAllocator,
  operatorPrefix: string,
  constantPrefix: string,
): {
  readonly lines: readonly string[];
  /** Returns the name of an operator with these parameters and this body. */
  readonly operator: (parameters: string, body: string) => string;
  /** Returns the name of a constant expression, which TLC evaluates once. */
  readonly constant: (body: string) => string;
} {
  const lines: string[] = [];
  const namesByDefinition = new Map<string, string>();
  const names = { operator: series(operatorPrefix), constant: series(constantPrefix) };
  const define = (kind: 'operator' | 'constant', parameters: string, body: string): string => {
    const definition = `${parameters} == ${body}`;
    const existing = namesByDefinition.get(definition);
    if (existing !== undefined) return existing;
    const name = names[kind](namesByDefinition.size + 1);
    namesByDefinition.set(definition, name);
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
 * Generates tests that distinguish sets from functions (including records and tuples). TLC has no type test for
 * arbitrary values, so the tests examine how the value's `ToString` text begins. A set that is too large to enumerate looks like a
 * function, but matches no observation.
 */
export function typeTests(
  { fresh }: NameAllocator,
  call: CallGenerator,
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
      // 1..3 starts like a number.
      `${isRange}(${text}) == \\E ${i} \\in ${call('..', 1, call('Len', text))} : ${character} = "."`,
      `${isSet}(${text}) == LET ${first} == ${call('SubSeq', text, '1', '1')} IN ${[
        `${first} = "{"`,
        `(${first} \\in ${digits} /\\ ${isRange}(${text}))`,
        `(${first} = "S" /\\ ${call('<', '7', call('Len', text))} /\\ ${call('SubSeq', text, '1', '7')} = "SUBSET ")`,
      ].join(' \\/ ')}`,
      `${isFunction}(${text}) == ${call('SubSeq', text, '1', '1')} \\in ${openings}`,
    ],
    isSet: (valueText) => `${isSet}(${valueText})`,
    isFunction: (valueText) => `${isFunction}(${valueText})`,
  };
}
