import type { Paths, StateGraph } from '@synod/spec';
import type { OperatorColumn, OperatorTable } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import { type OperatorDivergence, pathTo, type Side } from './divergence.js';

/** The operator values of one side of a comparison (see {@link Side}), to be compared with the expected values. */
export interface OtherValues {
  readonly side: Exclude<Side, 'expected'>;
  readonly operators: OperatorTable;
  /** Maps the expected graph's state IDs to this side's, or to -1. */
  readonly localIds: Int32Array;
}

/** One side's values of an operator, aligned with the expected side's value IDs. */
interface AlignedColumn {
  readonly side: Side;
  readonly texts: readonly string[];
  /** Maps the expected graph's state IDs to this side's, or to -1. */
  readonly localIds: Int32Array;
  /**
   * `valueIds` has the value ID in each state. `expectedIds` maps it to the expected side's ID for that value, or to
   * -1.
   */
  readonly valueIds: Int32Array;
  readonly expectedIds: Int32Array;
}

/**
 * Compares every operator in every state that the sides share. Mismatches are grouped by which sides agree; each group
 * is reported once, with its first state and a count.
 *
 * @throws InputError if the tables cover different operators, because the comparison would be silently incomplete
 */
export function compareValues(
  graph: StateGraph,
  paths: Paths,
  expected: OperatorTable,
  otherSides: readonly OtherValues[],
): readonly OperatorDivergence[] {
  const indices = otherSides.map(({ side, operators }) =>
    matchOperators(expected, operators, sideNames[side]),
  );
  return expected.signatures.flatMap(({ name }, operator) => {
    const expectedColumn = expected.columns[operator] as OperatorColumn;
    const columns = otherSides.map(({ side, operators, localIds }, i): AlignedColumn => {
      const column = operators.columns[indices[i]?.[operator] as number] as OperatorColumn;
      return alignColumn(side, column, expectedColumn, localIds);
    });
    if (columns.every((column) => agreesEverywhere(expectedColumn.numbers, column))) return [];
    const mismatches = new Map<string, { readonly state: number; count: number }>();
    for (const state of paths.order) {
      const value = expectedColumn.numbers[state] as number;
      if (columns.every((column) => agrees(value, column, state))) continue;
      const id = agreementKey(state, value, columns);
      const existing = mismatches.get(id);
      if (existing === undefined) mismatches.set(id, { state, count: 1 });
      else existing.count++;
    }
    return Array.from(mismatches.values(), ({ state, count }): OperatorDivergence => {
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

function alignColumn(
  side: Side,
  column: OperatorColumn,
  expectedColumn: OperatorColumn,
  localIds: Int32Array,
): AlignedColumn {
  const idsByText = new Map(expectedColumn.texts.map((text, id) => [text, id]));
  const expectedIds = Int32Array.from(column.texts, (text) => idsByText.get(text) ?? -1);
  return { side, texts: column.texts, localIds, valueIds: column.numbers, expectedIds };
}

/** The ID of a side's value in a state of the expected graph, or -1 if the side lacks that state. */
function valueIn({ localIds, valueIds }: AlignedColumn, state: number): number {
  const localId = localIds[state] as number;
  return localId < 0 ? -1 : (valueIds[localId] as number);
}

/** Whether a side has the expected value in a state, or lacks the state. */
function agrees(value: number, { localIds, valueIds, expectedIds }: AlignedColumn, state: number): boolean {
  const localId = localIds[state] as number;
  return localId < 0 || expectedIds[valueIds[localId] as number] === value;
}

function agreesEverywhere(values: Int32Array, column: AlignedColumn): boolean {
  for (let state = 0; state < column.localIds.length; state++)
    if (!agrees(values[state] as number, column, state)) return false;
  return true;
}

/** A grouping key that describes which sides agree with which. */
function agreementKey(
  state: number,
  expected: number | undefined,
  columns: readonly AlignedColumn[],
): string {
  const texts = columns.map((column) => {
    const id = valueIn(column, state);
    if (id < 0) return 'none';
    return column.expectedIds[id] === expected ? 'expected' : (column.texts[id] as string);
  });
  const [first] = texts;
  return texts.map((text) => (['none', 'expected'].includes(text) ? text : `${text === first}`)).join(' ');
}

const sideNames = { actual: 'the TypeScript code', compiled: 'the compiled specification' } as const;

/** Returns the index in `actual` of each operator of `expected`. */
function matchOperators(expected: OperatorTable, actual: OperatorTable, sideName: string): readonly number[] {
  const indices = new Map(actual.signatures.map(({ name }, index) => [name, index]));
  const missing = expected.signatures.filter(({ name }) => !indices.has(name)).map(({ name }) => name);
  if (missing.length > 0) {
    throw new InputError(
      'operators-differ',
      `TLC evaluated ${missing.join(', ')}, which ${sideName} does not define; add the definition, or export the model again`,
    );
  }
  const expectedNames = new Set(expected.signatures.map(({ name }) => name));
  const extra = actual.signatures.filter(({ name }) => !expectedNames.has(name)).map(({ name }) => name);
  if (extra.length > 0) {
    throw new InputError(
      'operators-differ',
      `${sideName} defines ${extra.join(', ')}, which TLC did not evaluate; export the model again`,
    );
  }
  return expected.signatures.map(({ name }) => indices.get(name) as number);
}

/**
 * Compares every operator in every state that both graphs have.
 *
 * @param localIds maps the expected graph's state IDs to the actual graph's, or to -1
 * @throws InputError if the tables cover different operators, because the comparison would be silently incomplete
 */
export function compareOperators(
  graph: StateGraph,
  paths: Paths,
  localIds: Int32Array,
  expected: OperatorTable,
  actual: OperatorTable,
): readonly OperatorDivergence[] {
  return compareValues(graph, paths, expected, [{ side: 'actual', operators: actual, localIds }]);
}
