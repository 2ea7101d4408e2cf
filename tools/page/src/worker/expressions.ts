import { evaluator } from '@synod/compiler';
import { defineExpression } from '@synod/compiler/internal';
import { key, SynodError } from '@synod/tla';
import type { ExpressionValues } from '../run/types.js';
import { parseState } from '../state/values.js';
import type { ModelSource, StateText } from '../types.js';
import { type LoadedModel, withModel } from './load.js';
import { toProblem } from './problem.js';

/** Evaluates expressions in each state of a run. One with primes is evaluated on the step to that state. */
export function evaluateAlong(
  source: ModelSource,
  expressions: readonly string[],
  states: readonly StateText[],
): Promise<readonly ExpressionValues[]> {
  return withModel(source, (model) =>
    expressions.map((text) => caught(() => ({ values: valuesOf(model, text, states) }))),
  );
}

function valuesOf(
  model: LoadedModel,
  text: string,
  texts: readonly StateText[],
): NonNullable<ExpressionValues['values']> {
  const { root, config } = model;
  const { modules, name, level } = defineExpression(model, { text, label: 'expression', maxLevel: 2 });
  const operators = evaluator(modules, root, config.constants, config);
  const states = texts.map(parseState);
  return states.map((state, index) => {
    if (level === 2 && index === 0) return {};
    const [now, next] = level === 2 ? [states[index - 1], state] : [state];
    return caught(() => ({ value: key(operators.evaluate(name, now, [], next)) }));
  });
}

function caught<T>(work: () => T): T | Pick<ExpressionValues, 'problem'> {
  try {
    return work();
  } catch (error) {
    if (error instanceof SynodError || error instanceof RangeError) return { problem: toProblem(error) };
    throw error;
  }
}
