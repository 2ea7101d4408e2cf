import { contains } from '../ir/analysis.js';
import { constant, type Formula } from '../ir/formula.js';
import { replaceThroughCalls } from '../ir/substitute.js';
import type { Lowering } from '../lower/environment.js';
import type { Span } from '../parse/syntax.js';
import type { Replacement } from './compare.js';
import { isSamePlace } from './find.js';

/** The attempt to replace a condition with a value. */
export interface Trial extends Replacement {
  /** The index of the condition. */
  readonly index: number;
  readonly span: Span;
  readonly value: boolean;
  /** Whether every state so far has kept its successors. */
  isOpen: boolean;
}

/** An operator argument has the same place as the body of its LAMBDA. */
export const isAt = (part: Formula, span: Span): boolean =>
  part.op !== 'lambda' && isSamePlace(part.span, span);

export function trialsOf(
  index: number,
  span: Span,
  disjuncts: readonly Formula[],
  lowering: Lowering,
): Trial[] {
  const original = disjuncts.filter((action) => contains(action, (part) => isAt(part, span)));
  const others = disjuncts.filter((action) => !original.includes(action));
  return [true, false].map((value) => {
    const replace = (part: Formula) => (isAt(part, span) ? constant(value, span) : undefined);
    const replaced = original.map((action) => replaceThroughCalls(action, replace, lowering, 'all'));
    return { index, span, value, isOpen: true, original, replaced, others };
  });
}
