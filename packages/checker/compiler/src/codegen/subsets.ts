import { builtin, type Formula, type FormulaBound, type Local, localUse, newLocal } from '../ir/formula.js';
import type { Plan } from '../ir/plan.js';
import { substitute } from '../ir/substitute.js';
import { elementFunction } from './collections.js';
import type { CodeWriter } from './writer.js';

/**
 * The bound of a loop, narrowed if the loop is `\E s \in SUBSET S` and starts with `s \subseteq T` or `\A x \in s : P`.
 * No subset passes that test if one of its elements fails it alone, so those elements are removed from S first. The
 * remaining subsets keep their order.
 */
export function prunedBound(w: CodeWriter, { bound, next }: Plan<'each'>): FormulaBound {
  const { set, span, locals, tuple } = bound;
  const subset = locals[0] as Local;
  if (!w.memo || tuple || locals.length > 1 || set.op !== 'builtin' || set.name !== 'SUBSET') return bound;
  if (next.step !== 'when' || !testsEachElement(w, next.condition, subset)) return bound;
  const [base, singleton] = [newLocal(w.lowering, 'base'), newLocal(w.lowering, 'singleton')];
  const condition = substitute(next.condition, new Map([[subset, localUse(singleton, span)]]), w.lowering);
  const test = elementFunction(w, [{ ...bound, locals: [singleton] }], (inner) => inner.boolean(condition));
  const name = w.temporary(w.call('eligibleElements', w.value(set.arguments[0] as Formula), test, span));
  w.locals.set(base, { name, mayBeThunk: false });
  return { ...bound, set: builtin('SUBSET', [localUse(base, span)], set.span) };
}

function testsEachElement({ analysis }: CodeWriter, condition: Formula, subset: Local): boolean {
  const [set, rest]: readonly (Formula | undefined)[] =
    condition.op === 'builtin' && condition.name === '\\subseteq'
      ? condition.arguments
      : condition.op === 'forall' && condition.bounds.flatMap(({ locals }) => locals).length === 1
        ? [condition.bounds[0]?.set, condition.body]
        : [];
  if (set?.op !== 'local' || set.local !== subset || rest === undefined) return false;
  return !analysis.free(rest).has(subset) && !analysis.hasEffects(condition);
}
