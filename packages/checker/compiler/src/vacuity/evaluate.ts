import { EvaluationError, InputError, type TlaValue } from '@synod/tla';
import { meteredTable } from '../checklist/assumptions.js';
import { createWriter } from '../codegen/formula.js';
import { bindInternTable, runCode } from '../codegen/run.js';
import { runtime } from '../codegen/runtime.js';
import { assemble } from '../codegen/writer.js';
import type { Formula } from '../ir/formula.js';
import type { Lowered } from '../ir/model.js';
import type { PathState } from '../search/types.js';
import { fromTla } from '../values/convert.js';
import type { Value } from '../values/types.js';

/** Undefined if the constant has no value, which is no error as long as the search does not need it. */
export function evaluate(formula: Formula, { lowering, variables, texts }: Lowered): Value | undefined {
  if (formula.op === 'constant') return fromTla(formula.value);
  try {
    const writer = createWriter({ lowering, variables, texts, sets: new Set() });
    const { code, data } = assemble(writer, [`return ${writer.thunk(formula)};`]);
    return (runCode(code, data, runtime, {}) as () => Value)();
  } catch (error) {
    if (error instanceof EvaluationError || error instanceof InputError) return undefined;
    throw error;
  }
}

/** Why a state predicate cannot be evaluated in these states within a budget of work. Undefined if it can, or is false before. */
export function obstacleTo(
  formula: Formula,
  states: readonly PathState[],
  { lowering, variables, texts }: Lowered,
  budget: number,
): string | undefined {
  if (lowering.facts.hasEffects(formula)) return 'it has side effects';
  try {
    const writer = createWriter({ lowering, variables, texts, sets: new Set(), isMetered: true });
    const test = writer.stateFunction((inner) => inner.boolean(formula));
    const { code, data } = assemble(writer, [`return ${test};`], { read: variables.length });
    const read = variables.map((_, index) => (state: PathState) => fromTla(state[index] as TlaValue));
    const table = meteredTable(texts, budget);
    bindInternTable(table)(() => {
      const holds = runCode(code, data, runtime, { read, spend: table.spend }) as (
        state: PathState,
      ) => boolean;
      return states.every((state) => holds(state));
    });
    return undefined;
  } catch (error) {
    if (error instanceof EvaluationError || error instanceof InputError || error instanceof RangeError)
      return error.message.split(/: |\n/, 1)[0];
    throw error;
  }
}
