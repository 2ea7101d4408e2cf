import {
  type PackedSideResult,
  packSideResult,
  type TypeScriptResult,
  unpackSideResult,
} from '@synod/tlc-comparison/internal';

export interface PackedTypeScriptResult extends PackedSideResult {
  /** The number of fully explored states. */
  readonly expanded: number;
  readonly invariants: readonly unknown[];
  readonly refinements: readonly unknown[];
}

// Packing and unpacking keep the fields that they do not know.
export function packTypeScriptResult(side: TypeScriptResult): PackedTypeScriptResult {
  return packSideResult(side) as PackedTypeScriptResult;
}

export function unpackTypeScriptResult(packed: PackedTypeScriptResult): TypeScriptResult {
  return unpackSideResult(packed) as TypeScriptResult;
}

/** The buffers of a packed result, to be transferred to another thread. */
export function buffersOf({ graph, operators }: PackedSideResult): readonly ArrayBuffer[] {
  const { tuples, offsets, stepLabels, targets } = graph;
  const columns = operators.columns.map(({ numbers }) => numbers);
  const arrays = [tuples, offsets, stepLabels, targets, ...columns];
  return [...new Set(arrays.map(({ buffer }) => buffer as ArrayBuffer))];
}
