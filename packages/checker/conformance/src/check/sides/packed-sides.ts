import { type StateGraph, TupleTable } from '@synod/spec';
import { key, parseValue, TlaFunction, TlaSet, type TlaValue } from '@synod/tla';
import { type OperatorTable, operatorTable } from '../operators/operator-table.js';
import type { Found, FoundInCode, FoundInText } from './look-at-code.js';

// The findings of a side as plain data, which can be kept in a file or sent to another thread.

/** A state graph as plain data. Values are their keys. */
export interface PackedGraph
  extends Pick<
    StateGraph,
    'name' | 'variables' | 'size' | 'initial' | 'offsets' | 'stepLabels' | 'targets' | 'generated'
  > {
  /** The values that each variable takes. */
  readonly components: readonly (readonly string[])[];
  /** State by state, the number of each variable's value. */
  readonly tuples: Int32Array;
  readonly labels: readonly {
    readonly action: string;
    readonly parameters: readonly string[];
    readonly key: string;
  }[];
}

export function packGraph(graph: StateGraph): PackedGraph {
  const { name, variables, size, initial, offsets, stepLabels, targets, generated } = graph;
  const width = variables.length;
  const tuples = new Int32Array(size * width);
  // Equal values are mostly the same object, whose key is looked at once.
  const objects = variables.map(() => new Map<TlaValue, number>());
  const keys = variables.map(() => new Map<string, number>());
  const numberOf = (variable: number, value: TlaValue): number => {
    const known = keys[variable] as Map<string, number>;
    const text = key(value);
    const number = known.get(text) ?? known.size;
    known.set(text, number);
    objects[variable]?.set(value, number);
    return number;
  };
  for (let state = 0; state < size; state++) {
    const values = graph.values(state);
    for (let i = 0; i < width; i++) {
      const value = values[i] as TlaValue;
      tuples[state * width + i] = objects[i]?.get(value) ?? numberOf(i, value);
    }
  }
  const labels = graph.labels.map((label) => ({ ...label, parameters: label.parameters.map(key) }));
  const steps = { offsets, stepLabels, targets };
  const components = keys.map((known) => [...known.keys()]);
  return { name, variables, size, initial, ...steps, generated, components, tuples, labels };
}

/** A graph that plain data is of, which can be searched by the numbers of values, too. */
export interface UnpackedGraph extends StateGraph, Pick<PackedGraph, 'components' | 'tuples'> {
  /** The state with these values, each by its number in `components`; -1 if there is none, as with a number of -1. */
  findTuple(tuple: ArrayLike<number>): number;
}

/** The graph that plain data is of. Values are read when they are asked for. */
export function unpackGraph(packed: PackedGraph): UnpackedGraph {
  const { variables, components, tuples } = packed;
  const values = components.map((): TlaValue[] => []);
  let made: ReturnType<typeof indexOf> | undefined;
  const index = (): ReturnType<typeof indexOf> => (made ??= indexOf(packed));
  return {
    ...packed,
    labels: packed.labels.map((label) => ({
      ...label,
      parameters: label.parameters.map((text) => parseValue(text)),
    })),
    values: (state) =>
      values.map((known, i) => {
        const number = tuples[state * variables.length + i] as number;
        return (known[number] ??= parseValue(components[i]?.[number] as string));
      }),
    find(wanted) {
      const { numbers, states } = index();
      return states.find(wanted.map((value, i) => numbers[i]?.get(key(value)) ?? -1));
    },
    findTuple: (tuple) => index().states.find(tuple),
  };
}

/** The numbers of the values by their keys, and of the states by those. */
function indexOf({ components, tuples, size }: PackedGraph): {
  readonly numbers: readonly ReadonlyMap<string, number>[];
  readonly states: TupleTable;
} {
  const width = components.length;
  const states = new TupleTable(width);
  for (let state = 0; state < size; state++) states.add(tuples.subarray(state * width, (state + 1) * width));
  return { numbers: components.map((texts) => new Map(texts.map((text, number) => [text, number]))), states };
}

/** The findings of one side, as plain data. */
export interface PackedFound {
  readonly graph: PackedGraph;
  readonly operators: Omit<OperatorTable, 'value'>;
}

export interface PackedText extends PackedFound {
  readonly expanded: number;
  readonly broken: readonly unknown[];
}

export interface PackedCode extends PackedFound {
  readonly expanded: number;
  readonly invariants: readonly unknown[];
  readonly refinements: readonly unknown[];
}

function pack({ graph, operators, ...more }: Found): unknown {
  const { signatures, arguments: counts, columns } = operators;
  const table = { signatures, arguments: counts, columns };
  return { graph: packGraph(graph), operators: table, ...(plain(more) as object) };
}

function unpack({ graph, operators, ...more }: PackedFound): unknown {
  const { signatures, arguments: counts, columns } = operators;
  const table = operatorTable(signatures, counts, columns);
  return { graph: unpackGraph(graph), operators: table, ...(restored(more) as object) };
}

export const packFound = pack as (found: Found) => PackedFound;
export const packCode = pack as (found: FoundInCode) => PackedCode;
export const packText = pack as (found: FoundInText) => PackedText;
export const unpackFound = unpack as (packed: PackedFound) => Found;
export const unpackCode = unpack as (packed: PackedCode) => FoundInCode;
export const unpackText = unpack as (packed: PackedText) => FoundInText;

/** No field of a record of TLA+ has this name. */
const tag = '#value';

/** The same with sets, functions and model values as text: the rest can be copied as it is. */
function plain(part: unknown): unknown {
  if (typeof part === 'symbol' || part instanceof TlaSet || part instanceof TlaFunction)
    return { [tag]: key(part) };
  return eachPart(part, plain);
}

function restored(part: unknown): unknown {
  const isTagged = typeof part === 'object' && part !== null && tag in part;
  return isTagged ? parseValue(part[tag] as string) : eachPart(part, restored);
}

function eachPart(whole: unknown, change: (part: unknown) => unknown): unknown {
  if (typeof whole !== 'object' || whole === null) return whole;
  if (Array.isArray(whole)) return whole.map(change);
  return Object.fromEntries(Object.entries(whole).map(([name, part]) => [name, change(part)]));
}

/** The memory of what is sent, which the thread that sends it gives away. */
export function buffersOf({ graph, operators }: PackedFound): readonly ArrayBuffer[] {
  const { tuples, offsets, stepLabels, targets } = graph;
  const columns = operators.columns.map(({ numbers }) => numbers);
  const arrays = [tuples, offsets, stepLabels, targets, ...columns];
  return [...new Set(arrays.map(({ buffer }) => buffer as ArrayBuffer))];
}
