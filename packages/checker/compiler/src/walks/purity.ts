import type { CompiledModel } from '../compile.js';
import { isNondeterministic } from '../ir/analysis.js';
import { evaluatedFormulas } from '../ir/used-formulas.js';
import { unknownSpan } from '../values/errors.js';

/** Whether steps and checks depend only on states. Only then can a walk be restarted, shortened or replayed. */
export function isPure({ engine, lowered }: CompiledModel, until: string | undefined): boolean {
  const goal = until === undefined ? undefined : lowered.operators.get(until)?.definition().body;
  if (engine.hasEffects === true || (goal && lowered.lowering.facts.hasEffects(goal))) return false;
  const items = [...evaluatedFormulas(lowered).filter(({ op }) => op === 'builtin'), ...(goal ? [goal] : [])];
  return !isNondeterministic({ op: 'and', items, span: unknownSpan });
}
