import { type Evaluator, evaluator } from '@synod/compiler';
import { EvaluationError, formatError, InputError, TlaFunction, type TlaValue } from '@synod/tla';
import type { Job } from './job.js';
import type { Alias, State, TraceStep } from './trace.js';

/** Evaluates ALIAS on each state and its successor. The last state's successor is the start of the loop, or else itself. */
export function withAliases(
  { source: { modules, root, config } }: Job,
  steps: readonly TraceStep[],
  loopStart: number = steps.length - 1,
): readonly TraceStep[] {
  const { alias } = config;
  if (alias === undefined) return steps;
  let level = 0;
  const tlcGet = (name: string): number | undefined => (name === 'level' ? level : undefined);
  const run = { distinct: 0, depth: 0, generated: undefined, seconds: 0, print: () => undefined, tlcGet };
  const spec = evaluator(modules, root, config.constants, config, run);
  return steps.map((step, index) => {
    level = index + 1;
    const next = steps[index + 1] ?? steps[loopStart] ?? step;
    return { ...step, alias: evaluateAlias(spec, alias, step.state, next.state) };
  });
}

function evaluateAlias(spec: Evaluator, alias: string, state: State, next: State): Alias {
  try {
    return { state: recordFields(spec.evaluate(alias, state, [], next)) ?? state };
  } catch (error) {
    if (error instanceof EvaluationError || error instanceof InputError)
      return { state, error: formatError(error) };
    throw error;
  }
}

function recordFields(value: TlaValue): State | undefined {
  if (value instanceof TlaFunction) {
    const names = value.domain.filter((name): name is string => typeof name === 'string');
    if (names.length < value.domain.length) return undefined;
    return Object.fromEntries(names.map((name, index) => [name, value.valueAt(index)]));
  }
  const isRecord =
    typeof value === 'object' && !Array.isArray(value) && Object.getPrototypeOf(value) === Object.prototype;
  return isRecord ? (value as State) : undefined;
}
