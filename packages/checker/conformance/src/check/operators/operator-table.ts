import { key, set, type TlaValue } from '@synod/tla';

/** An operator that both sides define: its name as seen from the model, `V!SafeAt`, and its formals' constants. */
export interface Signature {
  readonly name: string;
  readonly formals: readonly { readonly name: string; readonly constant: string }[];
}

/** The values of one operator: each once, as its key, and for each state its number. */
export interface OperatorColumn {
  readonly texts: readonly string[];
  readonly numbers: Int32Array;
}

/**
 * The value of each operator in each state, as its key. An operator with formals stands as the set of the
 * argument tuples for which it is TRUE.
 */
export interface OperatorTable {
  readonly signatures: readonly Signature[];
  /** How many argument tuples each operator is evaluated for: 1 without formals. */
  readonly arguments: readonly number[];
  readonly columns: readonly OperatorColumn[];
  value(state: number, operator: number): string;
}

/** A table of these columns. */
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

/** Finds out, argument tuple by argument tuple, for which of them an operator is TRUE in each state. */
export interface SetsOfArguments {
  /** The next tuple, for which it depends on a number that each state has: 1 for those numbers for which it is TRUE. */
  add(numbers: Int32Array, truths: Uint8Array): void;
  /** For each state, the set of the tuples for which it is TRUE. */
  column(tuples: readonly (readonly TlaValue[])[]): OperatorColumn;
}

/** Each tuple divides the sets of states that agreed so far. */
export function setsOfArguments(states: number): SetsOfArguments {
  const sets = new Int32Array(states);
  let members: readonly (readonly boolean[])[] = [[]];
  const add = (numbers: Int32Array, truths: Uint8Array): void => {
    const divided: (readonly boolean[])[] = [];
    const places = new Int32Array(members.length * 2).fill(-1);
    for (let state = 0; state < states; state++) {
      const before = sets[state] as number;
      const truth = truths[numbers[state] as number] as number;
      let number = places[before * 2 + truth] as number;
      if (number < 0) {
        number = divided.push([...(members[before] ?? []), truth === 1]) - 1;
        places[before * 2 + truth] = number;
      }
      sets[state] = number;
    }
    members = divided;
  };
  return {
    add,
    column(tuples) {
      const texts = members.map((isIn) => key(set(tuples.filter((_, index) => isIn[index]))));
      return { numbers: sets, texts };
    },
  };
}
