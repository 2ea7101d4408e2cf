import { depth, type Paths, type StateGraph, type TransitionSystem } from '@synod/spec';
import { InputError } from '@synod/tla';
import type { Divergence, OperatorDivergence, Side } from '../../divergence.js';
import { pathTo } from '../../divergence.js';
import type { TlcExport } from '../../read-export.js';
import type { OperatorColumn, OperatorTable } from '../operators/operator-table.js';
import type { RefinementCheck } from '../refinement.js';
import { compareSides } from './compare-sides.js';
import { type FoundInCode, type FoundInText, lookAtCode } from './look-at-code.js';

/** The operators of a side that is held against the expected one. */
export interface OtherValues {
  readonly side: Exclude<Side, 'expected'>;
  readonly operators: OperatorTable;
  /** For each state of the expected graph, the same state here, or -1. */
  readonly same: Int32Array;
}

/** An operator on one side, its values numbered as on the expected side: those that it has nowhere have -1. */
interface Translated {
  readonly side: Side;
  readonly texts: readonly string[];
  /** For each state of the expected graph, the same state here, or -1. */
  readonly same: Int32Array;
  /** For each state here, the number of its value; and for each value, its number on the expected side. */
  readonly numbers: Int32Array;
  readonly there: Int32Array;
}

/**
 * Compares the value of each operator in each state that the sides have. Of the states where the same sides agree and
 * differ the first is reported, with how many there are.
 *
 * @throws InputError if the tables are not of the same operators: then what is compared would be less than it seems
 */
function compareValues(
  graph: StateGraph,
  paths: Paths,
  expected: OperatorTable,
  others: readonly OtherValues[],
): readonly OperatorDivergence[] {
  const places = others.map(({ side, operators }) => pair(expected, operators, names[side]));
  return expected.signatures.flatMap(({ name }, operator) => {
    const own = expected.columns[operator] as OperatorColumn;
    const columns = others.map(({ side, operators, same }, i): Translated => {
      const column = operators.columns[places[i]?.[operator] as number] as OperatorColumn;
      return translated(side, column, own, same);
    });
    const found = new Map<string, { readonly state: number; count: number }>();
    for (const state of paths.order) {
      const value = own.numbers[state] as number;
      if (columns.every((column) => isAs(value, column, state))) continue;
      const id = agreement(state, value, columns);
      const known = found.get(id);
      if (known === undefined) found.set(id, { state, count: 1 });
      else known.count++;
    }
    return Array.from(found.values(), ({ state, count }): OperatorDivergence => {
      const text = (side: Side): string | undefined => {
        const column = columns.find((candidate) => candidate.side === side);
        return column === undefined ? undefined : column.texts[valueIn(column, state)];
      };
      const compiled = text('compiled');
      return {
        type: 'operator',
        operator: name,
        path: pathTo(graph, paths, state),
        expected: expected.value(state, operator),
        actual: text('actual') ?? '',
        ...(compiled === undefined ? {} : { compiled }),
        count,
      };
    });
  });
}

function translated(side: Side, column: OperatorColumn, own: OperatorColumn, same: Int32Array): Translated {
  const numbers = new Map(own.texts.map((text, number) => [text, number]));
  const there = Int32Array.from(column.texts, (text) => numbers.get(text) ?? -1);
  return { side, texts: column.texts, same, numbers: column.numbers, there };
}

/** The number of the value that an operator has in a state of the expected graph on another side, or -1. */
function valueIn({ same, numbers }: Translated, state: number): number {
  const there = same[state] as number;
  return there < 0 ? -1 : (numbers[there] as number);
}

/** Whether a side has this value in a state, or has not the state. */
function isAs(value: number, { same, numbers, there }: Translated, state: number): boolean {
  const other = same[state] as number;
  return other < 0 || there[numbers[other] as number] === value;
}

/** Which sides agree with which: the same text where they do so in the same way. */
function agreement(state: number, expected: number | undefined, columns: readonly Translated[]): string {
  const texts = columns.map((column) => {
    const number = valueIn(column, state);
    if (number < 0) return 'none';
    return column.there[number] === expected ? 'expected' : (column.texts[number] as string);
  });
  const [first] = texts;
  return texts.map((text) => (['none', 'expected'].includes(text) ? text : `${text === first}`)).join(' ');
}

const names = { actual: 'the code', compiled: 'the compiled text' } as const;

/** Where each operator of one table stands in the other. */
function pair(expected: OperatorTable, actual: OperatorTable, who: string): readonly number[] {
  const places = new Map(actual.signatures.map(({ name }, index) => [name, index]));
  const missing = expected.signatures.filter(({ name }) => !places.has(name)).map(({ name }) => name);
  if (missing.length > 0) {
    throw new InputError(
      'operators-differ',
      `TLC evaluated ${missing.join(', ')}, which ${who} does not define; define it, or export the model again`,
    );
  }
  const known = new Set(expected.signatures.map(({ name }) => name));
  const extra = actual.signatures.filter(({ name }) => !known.has(name)).map(({ name }) => name);
  if (extra.length > 0) {
    throw new InputError(
      'operators-differ',
      `${who} defines ${extra.join(', ')}, which TLC has not evaluated; export the model again`,
    );
  }
  return expected.signatures.map(({ name }) => places.get(name) as number);
}

/**
 * Compares the value of each operator in each state that both sides have.
 *
 * @param same for each state of the expected graph, the same state of the actual one, or -1
 * @throws InputError if the two tables are not of the same operators: then what is compared would be less than
 *   it seems
 */
export function compareOperators(
  graph: StateGraph,
  paths: Paths,
  same: Int32Array,
  expected: OperatorTable,
  actual: OperatorTable,
): readonly OperatorDivergence[] {
  return compareValues(graph, paths, expected, [{ side: 'actual', operators: actual, same }]);
}

/** The extent of the comparison, and every difference found. */
export interface Verdict {
  readonly module: string;
  readonly conforms: boolean;
  /** Who was compared. */
  readonly sides: readonly Side[];
  /** States and labelled steps of the expected graph, and its depth in levels. */
  readonly states: number;
  readonly steps: number;
  readonly depth: number;
  /** How many operators were compared, and how many values: one for each state and each tuple of arguments. */
  readonly operators: { readonly count: number; readonly values: number };
  readonly invariants: readonly string[];
  readonly refinements: readonly Omit<RefinementCheck, 'divergence'>[];
  readonly divergences: readonly Divergence[];
}

/** How a check is watched. */
export interface CheckOptions {
  /** Called now and then with what is being done. */
  readonly onProgress?: (doing: string) => void;
  /** The system starts where it pleases: its initial states need not be initial above. */
  readonly startsAnywhere?: boolean;
  /** The results of the compiled text. With them, all three sides are compared. */
  readonly text?: FoundInText;
}

/**
 * Whether a specification in TypeScript conforms to what TLC found for the same model: the same initial states,
 * states, labelled steps and values of operators; all invariants hold; and every step is one of each
 * specification above, or changes nothing there. See "What conforms means" in ARCHITECTURE.md.
 */
export function check<S>(
  system: TransitionSystem<S>,
  expected: TlcExport,
  { onProgress, startsAnywhere = false, text }: CheckOptions = {},
): Verdict {
  const code = lookAtCode(system, { expected: expected.graph.size, startsAnywhere, onProgress });
  onProgress?.('comparing');
  return compareFound(system, expected, code, text);
}

/** Holds what the TypeScript gives, and what the compiled text gives, to what TLC found, and to each other. */
export function compareFound(
  { name, invariants }: Pick<TransitionSystem, 'name' | 'invariants'>,
  expected: TlcExport,
  code: FoundInCode,
  text?: FoundInText,
): Verdict {
  const others = [
    ...(text === undefined ? [] : [{ side: 'compiled' as const, ...text }]),
    { side: 'actual' as const, ...code },
  ];
  const { divergences: differing, same, paths } = compareSides(expected.graph, others);
  const values = compareValues(
    expected.graph,
    paths,
    expected.operators,
    others.map((other, i) => ({ ...other, same: same[i] as Int32Array })),
  );
  const divergences: readonly Divergence[] = [
    ...differing,
    ...values,
    ...code.invariants,
    ...code.refinements.flatMap(({ divergence }) => (divergence ? [divergence] : [])),
    ...(text?.broken ?? []),
  ];
  const { operators } = code;
  return {
    module: name,
    conforms: divergences.length === 0,
    sides: text === undefined ? ['expected', 'actual'] : ['expected', 'compiled', 'actual'],
    states: expected.graph.size,
    steps: expected.graph.targets.length,
    depth: depth(paths),
    operators: {
      count: operators.signatures.length,
      values: operators.arguments.reduce((sum, count) => sum + count, 0) * expected.graph.size,
    },
    invariants,
    refinements: code.refinements.map(({ divergence: _, ...counts }) => counts),
    divergences,
  };
}
