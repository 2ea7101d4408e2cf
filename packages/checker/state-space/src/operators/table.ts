import { key, set, type TlaValue } from '@synod/tla';

/**
 * An operator that both the TLA+ and the TypeScript specification define: its name relative to the model, such as
 * `V!SafeAt`, and the constant set that each parameter ranges over.
 */
export interface Signature {
  readonly name: string;
  readonly formals: readonly { readonly name: string; readonly constant: string }[];
}

/** One operator's values: `texts` holds the distinct values as canonical text, and `numbers[state]` indexes it. */
export interface OperatorColumn {
  readonly texts: readonly string[];
  readonly numbers: Int32Array;
}

/**
 * The value of each operator in each state, as canonical text. An operator with parameters is represented by the set of
 * argument tuples for which it is TRUE.
 */
export interface OperatorTable {
  readonly signatures: readonly Signature[];
  /** The number of argument tuples that each operator is evaluated for; 1 if it has no parameters. */
  readonly arguments: readonly number[];
  readonly columns: readonly OperatorColumn[];
  value(state: number, operator: number): string;
}

/** Creates an operator table from its columns. */
export function operatorTable(
  operators: readonly Signature[],
  counts: readonly number[],
  columns: readonly OperatorColumn[],
): OperatorTable {
  return {
    signatures: operators,
    arguments: counts,
    columns,
    value(state, operator) {
      const column = columns[operator];
      return column?.texts[column.numbers[state] ?? -1] ?? '';
    },
  };
}

/** Returns 0, 1, 2 and so on. The loop is several times faster than `Int32Array.from`. */
export function identityIds(count: number): Int32Array {
  const ids = new Int32Array(count);
  for (let i = 0; i < count; i++) ids[i] = i;
  return ids;
}

/** Returns `table[index]` for each index. The loop is several times faster than `Int32Array.map`. */
export function lookUpAll(table: Int32Array, indices: Int32Array): Int32Array {
  const result = new Int32Array(indices.length);
  for (let i = 0; i < result.length; i++) result[i] = table[indices[i] as number] as number;
  return result;
}

/** Builds, one argument tuple at a time, the set of tuples for which an operator is TRUE in each state. */
export interface TruthSetBuilder {
  /** Adds the next tuple. The operator is TRUE for it in a state if `truthValues[numbers[state]]` is 1. */
  add(numbers: Int32Array, truthValues: Uint8Array): void;
  /** Returns, for each state, the set of tuples for which the operator is TRUE. */
  column(tuples: readonly (readonly TlaValue[])[]): OperatorColumn;
}

/** Uses partition refinement: each tuple splits the classes of states that have agreed so far. */
export function createTruthSetBuilder(stateCount: number): TruthSetBuilder {
  const classIds = new Int32Array(stateCount);
  let memberships: readonly (readonly boolean[])[] = [[]];
  const add = (numbers: Int32Array, truthValues: Uint8Array): void => {
    const refined: (readonly boolean[])[] = [];
    const splitIds = new Int32Array(memberships.length * 2).fill(-1);
    for (let state = 0; state < stateCount; state++) {
      const before = classIds[state] as number;
      const truthValue = truthValues[numbers[state] as number] as number;
      let classId = splitIds[before * 2 + truthValue] as number;
      if (classId < 0) {
        classId = refined.push([...(memberships[before] ?? []), truthValue === 1]) - 1;
        splitIds[before * 2 + truthValue] = classId;
      }
      classIds[state] = classId;
    }
    memberships = refined;
  };
  return {
    add,
    column(tuples) {
      const texts = memberships.map((isIn) => key(set(tuples.filter((_, index) => isIn[index]))));
      return { numbers: classIds, texts };
    },
  };
}
