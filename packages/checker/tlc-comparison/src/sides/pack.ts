import {
  type OperatorTable,
  operatorTable,
  type PackedGraph,
  packGraph,
  unpackGraph,
} from '@synod/state-space/internal';
import { key, parseValue, TlaFunction, TlaSet } from '@synod/tla';
import type { CompiledResult, SideResult } from './result.js';

/** The result of exploring one specification (TLA+ or TypeScript), as plain data that can be sent to another thread. */
export interface PackedSideResult {
  readonly graph: PackedGraph;
  readonly operators: Omit<OperatorTable, 'value'>;
}

export interface PackedCompiledResult extends PackedSideResult {
  /** The number of fully explored states. */
  readonly expanded: number;
  /** The invariant and property violations. */
  readonly broken: readonly unknown[];
}

function pack({ graph, operators, ...rest }: SideResult): unknown {
  const { signatures, arguments: counts, columns } = operators;
  const table = { signatures, arguments: counts, columns };
  return { graph: packGraph(graph), operators: table, ...(toPlain(rest) as object) };
}

function unpack({ graph, operators, ...rest }: PackedSideResult): unknown {
  const { signatures, arguments: counts, columns } = operators;
  const table = operatorTable(signatures, counts, columns);
  return { graph: unpackGraph(graph), operators: table, ...(fromPlain(rest) as object) };
}

export const packSideResult = pack as (side: SideResult) => PackedSideResult;
export const packCompiledResult = pack as (side: CompiledResult) => PackedCompiledResult;
export const unpackSideResult = unpack as (packed: PackedSideResult) => SideResult;
export const unpackCompiledResult = unpack as (packed: PackedCompiledResult) => CompiledResult;

/** Marks a serialized value. It cannot collide with a record field, because it is not a valid TLA+ name. */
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

function mapChildren(value: unknown, transform: (part: unknown) => unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(transform);
  return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, transform(part)]));
}
