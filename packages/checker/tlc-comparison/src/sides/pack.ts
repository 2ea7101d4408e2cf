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

/** The other fields keep their names, but `toPlain` changes the values in them. */
type Packed<Side> = PackedSideResult & {
  readonly [Field in keyof Side as Exclude<Field, keyof SideResult>]: Plain<Side[Field]>;
};
type Plain<Part> = Part extends readonly unknown[]
  ? readonly unknown[]
  : Part extends object
    ? unknown
    : Part;

function pack<Side extends SideResult>({ graph, operators, ...rest }: Side): Packed<Side> {
  const { signatures, arguments: counts, columns } = operators;
  const table = { signatures, arguments: counts, columns };
  return { ...(toPlain(rest) as Packed<Side>), graph: packGraph(graph), operators: table };
}

function unpack<Side extends SideResult>({ graph, operators, ...rest }: Packed<Side>): Side {
  const { signatures, arguments: counts, columns } = operators;
  const table = operatorTable(signatures, counts, columns);
  return { ...(fromPlain(rest) as Side), graph: unpackGraph(graph), operators: table };
}

export const packSideResult: (side: SideResult) => PackedSideResult = pack;
export const packCompiledResult: (side: CompiledResult) => PackedCompiledResult = pack;
export const unpackSideResult: (packed: PackedSideResult) => SideResult = unpack<SideResult>;
export const unpackCompiledResult: (packed: PackedCompiledResult) => CompiledResult = unpack<CompiledResult>;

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
