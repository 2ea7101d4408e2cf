import { builtin } from '../ir/formula.js';
import type { Plan } from '../ir/plan.js';

/** Each part repeats the code that precedes and follows it, so the number of parts is limited. */
const maxParts = 32;

/**
 * Splits a plan (a compiled action) at the disjunctions that follow its guards: `P /\ (A \/ B)` becomes `P /\ A` and
 * `P /\ B`. Running the parts in turn generates the same states in the same order, and each part has a smaller read
 * set. The plan must have no side effects.
 */
export function splitDisjuncts(plan: Plan): readonly Plan[] {
  const parts = partsOf(plan);
  // With no parts, the guards would never be evaluated, which would hide their errors.
  return parts.length < 2 || parts.length > maxParts ? [plan] : parts;
}

function partsOf(plan: Plan): readonly Plan[] {
  switch (plan.step) {
    case 'either':
      return plan.branches.flatMap(splitDisjuncts);
    case 'when':
    case 'bind':
      return splitDisjuncts(plan.next).map((next) => ({ ...plan, next }));
    case 'join':
      return splitDisjuncts(plan.body).map((body) => ({ ...plan, body }));
    case 'branch': {
      const { condition, span } = plan;
      const negation = builtin('~', [condition], condition.span);
      return [
        ...splitDisjuncts(plan.consequent).map((next): Plan => ({ step: 'when', condition, next, span })),
        ...splitDisjuncts(plan.alternative).map(
          (next): Plan => ({ step: 'when', condition: negation, next, span }),
        ),
      ];
    }
    default:
      return [plan];
  }
}
