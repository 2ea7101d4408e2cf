import type { BoundOperator, Engine, EngineOperator } from '@synod/compiler';
import type { EngineStates } from '@synod/compiler/internal';
import { TupleTable } from '@synod/spec/internal';
import { InputError, key, type TlaValue } from '@synod/tla';
import { memoize } from '../memoize.js';
import type { OpenedEngine } from '../model/module.js';
import { resolveAppliedOperator } from './applied-name.js';
import { createTruthSetBuilder, identityIds, lookUpAll, type OperatorColumn } from './table.js';

/** The states of an engine, stored contiguously. */
export interface PackedStates {
  readonly words: Int32Array;
  readonly width: number;
  readonly size: number;
}

/** An operator and the argument tuples to evaluate it for. */
export interface OperatorRequest {
  readonly operator: EngineOperator;
  readonly tuples: readonly (readonly TlaValue[])[];
}

/**
 * Evaluates operators in every state, and returns one column of values per operator. For an operator with parameters,
 * the value is its truth set: the argument tuples for which it is TRUE. The outer loop is over states, so that shared
 * subexpressions are evaluated once.
 */
export function compiledColumns(
  requests: readonly OperatorRequest[],
  { words, width, size }: PackedStates,
): readonly OperatorColumn[] {
  const bound = requests.map(({ operator, tuples }) => ({
    ...(operator.bind?.(tuples) ?? bindPerTuple(operator, tuples)),
    count: tuples.length,
    valueIds: new Int32Array(size * tuples.length),
  }));
  for (let state = 0; state < size; state++) evaluateInState(bound, words, state * width, state);
  return requests.map(({ operator, tuples }, i) => {
    const { value, valueIds } = bound[i] as (typeof bound)[number];
    const decode = memoize(value);
    return operator.formals.length === 0
      ? valueColumn(valueIds, decode)
      : truthSetColumn(valueIds, tuples, size, decode);
  });
}

/** An operator that is bound to `count` argument tuples. `valueIds` holds one result per state and tuple. */
type Evaluation = BoundOperator & { readonly count: number; readonly valueIds: Int32Array };

function evaluateInState(
  evaluations: readonly Evaluation[],
  words: Int32Array,
  offset: number,
  state: number,
): void {
  for (let i = 0; i < evaluations.length; i++) {
    const { evaluate, count, valueIds } = evaluations[i] as Evaluation;
    evaluate(words, offset, valueIds, state * count);
  }
}

/**
 * Builds the column of an operator with parameters. Each state has a row of value IDs, one per argument tuple. Few
 * rows are distinct, so each distinct row is decoded only once.
 */
function truthSetColumn(
  valueIds: Int32Array,
  tuples: readonly (readonly TlaValue[])[],
  size: number,
  decode: (valueId: number) => TlaValue,
): OperatorColumn {
  const rows = new TupleTable(tuples.length);
  const rowIds = internRows(valueIds, size, rows);
  const sets = createTruthSetBuilder(rows.size);
  const identity = identityIds(rows.size);
  for (const i of tuples.keys())
    sets.add(
      identity,
      Uint8Array.from(identity, (row) => (decode(rows.at(row, i)) === true ? 1 : 0)),
    );
  const { texts, numbers } = sets.column(tuples);
  return { texts, numbers: lookUpAll(numbers, rowIds) };
}

function valueColumn(valueIds: Int32Array, decode: (valueId: number) => TlaValue): OperatorColumn {
  const rows = new TupleTable(1);
  const rowIds = internRows(valueIds, valueIds.length, rows);
  const keys = new Map<string, number>();
  const numbers = Int32Array.from({ length: rows.size }, (_, row) => {
    const text = key(decode(rows.at(row, 0)));
    return keys.get(text) ?? keys.set(text, keys.size).size - 1;
  });
  return { texts: [...keys.keys()], numbers: lookUpAll(numbers, rowIds) };
}

/** Adds `count` consecutive rows to a table, and returns their IDs. */
function internRows(cells: Int32Array, count: number, table: TupleTable): Int32Array {
  const { width } = table;
  const ids = new Int32Array(count);
  const row = new Int32Array(width);
  for (let index = 0; index < count; index++) {
    let isRepeated = index > 0;
    for (let i = 0; i < width; i++) {
      const cell = cells[index * width + i] as number;
      if (cell !== row[i]) isRepeated = false;
      row[i] = cell;
    }
    ids[index] = isRepeated ? (ids[index - 1] as number) : table.add(row);
  }
  return ids;
}

/** The fallback for engines that evaluate one argument tuple at a time. */
function bindPerTuple(operator: EngineOperator, tuples: OperatorRequest['tuples']): BoundOperator {
  const values: TlaValue[] = [];
  const idsByText = new Map<string, number>();
  return {
    evaluate(states, offset, target, targetOffset) {
      for (const [i, parameters] of tuples.entries()) {
        const value = operator.value(states, offset, parameters);
        const text = key(value);
        const id = idsByText.get(text) ?? values.push(value) - 1;
        idsByText.set(text, id);
        target[targetOffset + i] = id;
      }
    },
    value: (id) => values[id] as TlaValue,
  };
}

/**
 * Returns the value of a variable or parameterless operator in every explored state.
 *
 * @throws InputError `operator` if the specification has no such variable or operator
 */
export function operatorColumn(
  { engine }: Pick<OpenedEngine, 'engine'>,
  states: EngineStates,
  name: string,
): OperatorColumn {
  const variable = engine.variables.indexOf(name);
  if (variable >= 0) return variableColumn(states, variable);
  const operator = resolveAppliedOperator(name, (baseName) => engine.operator(baseName));
  if (operator === undefined || operator.formals.length > 0) {
    const message = `${engine.name} has no variable or parameterless definition named ${name}`;
    throw new InputError('operator', message);
  }
  return compiledColumns([{ operator, tuples: [[]] }], packStates(engine, states))[0] as OperatorColumn;
}

function variableColumn(states: EngineStates, variable: number): OperatorColumn {
  const numbers = new Int32Array(states.size);
  const idsByText = new Map<string, number>();
  for (let state = 0; state < states.size; state++) {
    const text = key(states.values(state)[variable] as TlaValue);
    const id = idsByText.get(text) ?? idsByText.size;
    idsByText.set(text, id);
    numbers[state] = id;
  }
  return { texts: [...idsByText.keys()], numbers };
}

/** Copies all states into one contiguous array. */
export function packStates({ width }: Engine, states: EngineStates): PackedStates {
  const words = new Int32Array(states.size * width);
  for (let state = 0; state < states.size; state++) words.set(states.words(state), state * width);
  return { words, width, size: states.size };
}
