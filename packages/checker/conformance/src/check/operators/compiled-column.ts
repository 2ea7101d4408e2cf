import type { BoundOperator, Engine, EngineOperator } from '@synod/compiler';
import { InputError, key, type TlaValue } from '@synod/tla';
import { type EngineStates } from '../../engine/step-graph.js';
import { type OpenedEngine } from '../../model/opened-module.js';
import { onceForEach } from '../../once.js';
import { findApplied } from './applications.js';
import { type OperatorColumn, setsOfArguments } from './operator-table.js';

/** States of an engine, one behind the other. */
export interface PackedStates {
  readonly words: Int32Array;
  readonly width: number;
  readonly size: number;
}

/** An operator, and the argument tuples that it is evaluated for. */
export interface Asked {
  readonly operator: EngineOperator;
  readonly tuples: readonly (readonly TlaValue[])[];
}

/**
 * Operators' values in each state; with formals, the set of the argument tuples for which one is TRUE. State by state,
 * so that what operators have in common is evaluated once.
 */
export function compiledColumns(
  asked: readonly Asked[],
  { words, width, size }: PackedStates,
): readonly OperatorColumn[] {
  const bound = asked.map(({ operator, tuples }) => ({
    ...(operator.bind?.(tuples) ?? oneByOne(operator, tuples)),
    count: tuples.length,
    found: new Int32Array(size * tuples.length),
  }));
  for (let state = 0; state < size; state++)
    for (const { evaluate, count, found } of bound) evaluate(words, state * width, found, state * count);
  return asked.map(({ operator, tuples }, i) => {
    const { value, found } = bound[i] as (typeof bound)[number];
    const meaning = onceForEach(value);
    return operator.formals.length === 0
      ? numberedByKey(found, meaning)
      : byTuple(found, tuples, size, meaning);
  });
}

function byTuple(
  found: Int32Array,
  tuples: readonly (readonly TlaValue[])[],
  size: number,
  meaning: (number: number) => TlaValue,
): OperatorColumn {
  const sets = setsOfArguments(size);
  const states = Int32Array.from(found.subarray(0, size), (_, state) => state);
  const truths = new Uint8Array(size);
  const { length } = tuples;
  for (let i = 0; i < length; i++) {
    let [last, truth] = [-1, 0];
    for (let state = 0; state < size; state++) {
      const number = found[state * length + i] as number;
      if (number !== last) [last, truth] = [number, meaning(number) === true ? 1 : 0];
      truths[state] = truth;
    }
    sets.add(states, truths);
  }
  return sets.column(tuples);
}

function numberedByKey(found: Int32Array, meaning: (number: number) => TlaValue): OperatorColumn {
  const keys = new Map<string, number>();
  const known = new Map<number, number>();
  const numbers = found.map((word) => {
    const met = known.get(word);
    if (met !== undefined) return met;
    const text = key(meaning(word));
    const number = keys.get(text) ?? keys.size;
    keys.set(text, number);
    known.set(word, number);
    return number;
  });
  return { texts: [...keys.keys()], numbers };
}

/** For engines that evaluate for one tuple at a time. */
function oneByOne(operator: EngineOperator, tuples: Asked['tuples']): BoundOperator {
  const values: TlaValue[] = [];
  const numbers = new Map<string, number>();
  return {
    evaluate(states, at, target, targetAt) {
      for (const [i, parameters] of tuples.entries()) {
        const value = operator.value(states, at, parameters);
        const text = key(value);
        const number = numbers.get(text) ?? values.push(value) - 1;
        numbers.set(text, number);
        target[targetAt + i] = number;
      }
    },
    value: (number) => values[number] as TlaValue,
  };
}

/**
 * The values of a variable, or of an operator without parameters, in all states that have been met.
 *
 * @throws InputError `operator` if the specification has none of that name
 */
export function operatorColumn(
  { engine }: Pick<OpenedEngine, 'engine'>,
  states: EngineStates,
  name: string,
): OperatorColumn {
  const variable = engine.variables.indexOf(name);
  if (variable >= 0) return variableColumn(states, variable);
  const operator = findApplied(name, (known) => engine.operator(known));
  if (operator === undefined || operator.formals.length > 0) {
    const message = `${engine.name} has no variable and no definition without parameters that is called ${name}`;
    throw new InputError('operator', message);
  }
  return compiledColumns([{ operator, tuples: [[]] }], packedStates(engine, states))[0] as OperatorColumn;
}

function variableColumn(states: EngineStates, variable: number): OperatorColumn {
  const numbers = new Int32Array(states.size);
  const known = new Map<string, number>();
  for (let state = 0; state < states.size; state++) {
    const text = key(states.values(state)[variable] as TlaValue);
    const number = known.get(text) ?? known.size;
    known.set(text, number);
    numbers[state] = number;
  }
  return { texts: [...known.keys()], numbers };
}

/** All states one behind the other. */
export function packedStates({ width }: Engine, states: EngineStates): PackedStates {
  const words = new Int32Array(states.size * width);
  for (let state = 0; state < states.size; state++) words.set(states.words(state), state * width);
  return { words, width, size: states.size };
}
