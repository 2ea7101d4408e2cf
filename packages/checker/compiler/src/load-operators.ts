import type { TlaValue } from '@synod/tla';
import type { BoundOperator, Engine, EngineOperator } from './engine.js';
import type { LoweredOperator } from './ir/model.js';
import { type Memoizer, memoizeWords, type ReadSet } from './memo/memoizer.js';
import { fromTla, toTla } from './values/convert.js';
import { unknownSpan } from './values/errors.js';
import { valueOf, type WithTable, wordOf } from './values/intern-table.js';
import { concrete } from './values/primitives.js';
import type { ConcreteValue, Value } from './values/types.js';

/** A generated operator: its value in a state, and its read set. */
export interface OperatorCode extends Pick<LoweredOperator, 'name' | 'formals'> {
  readonly value: (states: Int32Array, at: number, values: readonly Value[]) => Value;
  /** Absent if memoization is disabled, or if the operator has `conjuncts`. */
  readonly reads?: (values: readonly ConcreteValue[]) => ReadSet;
  /**
   * If the operator is a conjunction of other operators, their names. Each has a smaller read set, and so a higher
   * cache hit rate.
   */
  readonly conjuncts?: readonly string[];
}

function internAll(parameters: readonly TlaValue[]): readonly ConcreteValue[] {
  return parameters.map((parameter) => fromTla(parameter));
}

/** Returns a function that looks up an operator by name. */
export function createOperators(
  generatedOperators: readonly OperatorCode[],
  getMemoizer: () => Memoizer,
  withTable: WithTable,
): Engine['operator'] {
  const byName = new Map(generatedOperators.map((code) => [code.name, code]));
  /** An operator without parameters has one memo table, shared by all conjunctions that contain the operator. */
  const shared = new Map<OperatorCode, BoundOperator['evaluate']>();
  const sharedEvaluator = (code: OperatorCode): BoundOperator['evaluate'] =>
    shared.getOrInsertComputed(code, () => memoized(code, [[]]));
  const memoized = (
    { value, reads, conjuncts = [] }: OperatorCode,
    tuples: readonly (readonly ConcreteValue[])[],
  ): BoundOperator['evaluate'] => {
    if (reads === undefined) {
      const parts = conjuncts.map((name) => sharedEvaluator(byName.get(name) as OperatorCode));
      return conjunctionOf(parts, tuples.length);
    }
    const requests = tuples.map((tuple) => ({
      reads: reads(tuple),
      word: (states: Int32Array, at: number) => wordOf(concrete(value(states, at, tuple), unknownSpan)),
    }));
    return memoizeWords(getMemoizer(), requests);
  };
  return (name) => {
    const code = byName.get(name);
    if (code === undefined) return undefined;
    const { formals, value, reads, conjuncts } = code;
    const operator: EngineOperator = {
      formals,
      value: (states, at, parameters) => withTable(() => toTla(value(states, at, internAll(parameters)))),
    };
    if (reads === undefined && conjuncts === undefined) return operator;
    return {
      ...operator,
      bind: (parameters) => {
        const isShared = formals.length === 0 && parameters.length === 1;
        const evaluateWords = withTable(() =>
          isShared ? sharedEvaluator(code) : memoized(code, parameters.map(internAll)),
        );
        return {
          evaluate: (states, at, target, targetAt) =>
            withTable(() => evaluateWords(states, at, target, targetAt)),
          value: (word) => withTable(() => toTla(valueOf(word))),
        };
      },
    };
  };
}

/** Evaluates Boolean operators in order, up to the first FALSE one, and writes the result `count` times. */
function conjunctionOf(
  parts: readonly BoundOperator['evaluate'][],
  count: number,
): BoundOperator['evaluate'] {
  const trueWord = wordOf(true);
  const result = new Int32Array(1);
  return (states, at, target, targetAt) => {
    result[0] = trueWord;
    for (let i = 0; i < parts.length && result[0] === trueWord; i++) parts[i]?.(states, at, result, 0);
    for (let i = 0; i < count; i++) target[targetAt + i] = result[0];
  };
}
