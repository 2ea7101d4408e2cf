import { EvaluationError, InputError } from '@synod/tla';
import { createWriter } from '../codegen/formula.js';
import { runCode } from '../codegen/run.js';
import { runtime } from '../codegen/runtime.js';
import { assemble } from '../codegen/writer.js';
import type { Formula } from '../ir/formula.js';
import type { Lowered } from '../ir/model.js';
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
