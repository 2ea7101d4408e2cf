import { key, parseValue, TlaFunction, TlaSet } from '@synod/tla';
import { type PackedGraph, packGraph, unpackGraph } from '../../graph/pack.js';
import { type OperatorTable, operatorTable } from '../operators/table.js';
import type { Found, FoundInCode, FoundInText } from './result.js';

/** One side's exploration result as plain data. */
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

function pack({ graph, operators, ...rest }: Found): unknown {
  const { signatures, arguments: counts, columns } = operators;
  const table = { signatures, arguments: counts, columns };
  return { graph: packGraph(graph), operators: table, ...(toPlain(rest) as object) };
}

function unpack({ graph, operators, ...rest }: PackedFound): unknown {
  const { signatures, arguments: counts, columns } = operators;
  const table = operatorTable(signatures, counts, columns);
  return { graph: unpackGraph(graph), operators: table, ...(fromPlain(rest) as object) };
}

export const packFound = pack as (side: Found) => PackedFound;
export const packCode = pack as (side: FoundInCode) => PackedCode;
export const packText = pack as (side: FoundInText) => PackedText;
export const unpackFound = unpack as (packed: PackedFound) => Found;
export const unpackCode = unpack as (packed: PackedCode) => FoundInCode;
export const unpackText = unpack as (packed: PackedText) => FoundInText;

/** Not a valid field name in a TLA+ record. */
const tag = '#value';

/** Replaces sets, functions and model values with tagged text. Everything else can be cloned as it is. */
function toPlain(part: unknown): unknown {
  if (typeof part === 'symbol' || part instanceof TlaSet || part instanceof TlaFunction)
    return { [tag]: key(part) };
  return mapChildren(part, toPlain);
}

function fromPlain(part: unknown): unknown {
  const isTagged = typeof part === 'object' && part !== null && tag in part;
  return isTagged ? parseValue(part[tag] as string) : mapChildren(part, fromPlain);
}

function mapChildren(value: unknown, change: (part: unknown) => unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(change);
  return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, change(part)]));
}

/** The buffers of a packed result, to be transferred to another thread. */
export function buffersOf({ graph, operators }: PackedFound): readonly ArrayBuffer[] {
  const { tuples, offsets, stepLabels, targets } = graph;
  const columns = operators.columns.map(({ numbers }) => numbers);
  const arrays = [tuples, offsets, stepLabels, targets, ...columns];
  return [...new Set(arrays.map(({ buffer }) => buffer as ArrayBuffer))];
}
