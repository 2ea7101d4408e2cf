// Not TLA+ operators: `cheapConjunctsFirst` uses them to decide whether an action property skips a quantifier.
import type { Span } from '../parse/syntax.js';
import { evaluationContext, warn } from '../values/context.js';
import { multiplySizes, sizeOf } from '../values/primitives.js';
import type { Value } from '../values/types.js';
import type { Operations } from './operation.js';

/** Up to this many bindings, it costs little to evaluate a quantifier as it is written. */
const maxBindings = 100;

const message = `this \\E has over ${maxBindings} bindings, and was skipped in the steps that it cannot match, which may hide an evaluation error; "explore --no-memo" skips nothing`;

export const isSkipWarning = (warning: string): boolean => warning.endsWith(message);

/** Their operands are the set of each bound variable, and then the span. */
export const skippingOperations: Operations = {
  'must evaluate': {
    arities: [0],
    isBoolean: true,
    // Nothing is skipped unless the result can say so.
    run: (...operands: Value[]) =>
      evaluationContext.warnings === undefined ||
      !(operands.slice(0, -1).map(sizeOf).reduce(multiplySizes) > maxBindings),
  },
  'skip quantifier': {
    arities: [0],
    isBoolean: true,
    run: (...operands: unknown[]) => {
      warn(operands.at(-1) as Span, () => message);
      return false;
    },
  },
};
