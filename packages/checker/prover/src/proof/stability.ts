import type { Formula } from '@synod/compiler';
import { builtin, splitImplication, type Theory } from '@synod/compiler/internal';
import { isConstantLevel, primed, unfold } from './conjuncts.js';

/** `[](P => []Q)`, reduced to invariants and action properties. */
export interface Stability {
  /** `[](P => Q)` and `[](P => Q')`. They follow from the formula, so their counterexamples refute it. */
  readonly safety: Readonly<Record<'initial' | 'always' | 'steps', readonly Formula[]>>;
  /** `Q => Q'` and `P => P'`. If every step satisfies the same one of them, `safety` implies the formula. */
  readonly sufficientSteps: readonly Formula[];
}

/** Recognizes `[](P => []Q)` for state predicates P and Q, with LETs and `\A` over constant sets on either side of the first `[]`. */
export function stabilityOf(theory: Theory, root: Formula): Stability | undefined {
  const { analysis } = theory;
  const { span } = root;
  const visit = (
    original: Formula,
    wrap: (body: Formula) => Formula,
    isAlways: boolean,
  ): Stability | undefined => {
    const formula = unfold(original);
    if (formula.op === 'always') return visit(formula.of, wrap, true);
    if (
      formula.op === 'let' ||
      (formula.op === 'forall' && formula.bounds.every(({ set }) => isConstantLevel(theory, set)))
    )
      return visit(formula.body, (body) => wrap({ ...formula, body }), isAlways);
    const [p, conclusion] = (isAlways && splitImplication(formula)) || [];
    const box = conclusion && unfold(conclusion);
    if (p === undefined || box?.op !== 'always') return undefined;
    const q = box.of;
    if ([p, q].some((part) => analysis.isTemporal(part) || analysis.reads(part).next.size > 0))
      return undefined;
    const implication = (a: Formula, b: Formula): Formula => wrap(builtin('=>', [a, b], span));
    return {
      safety: { initial: [], always: [implication(p, q)], steps: [implication(p, primed(q))] },
      sufficientSteps: [q, p].map((part) => implication(part, primed(part))),
    };
  };
  return visit(root, (body) => body, false);
}
