import type { Formula } from '@synod/compiler';
import { contains, subformulas, type Theory } from '@synod/compiler/internal';
import type { Definition, Hidden } from '../encode/hide.js';
import { isBuiltin, isConstantLevel } from './conjuncts.js';
import type { ProvedFormula } from './lemmas.js';

/**
 * What a proved `[A]_v` says about a step that changes the state: `A` if `v` has every variable. Assuming it is sound,
 * because a stuttering step preserves every invariant, and has its own obligation for an action property.
 */
export function actionOf(theory: Theory, step: Formula): Formula {
  const [action, unchanged] = step.op === 'or' ? step.items : [];
  if (action === undefined || unchanged?.op !== 'unchanged') return step;
  const subscript = theory.components(unchanged.of);
  const isComplete = theory.variables.every((_, index) =>
    subscript.some((part) => part.op === 'variable' && part.index === index),
  );
  return isComplete ? action : step;
}

/**
 * The operators through which the action lemmas read the state, if the goals use them too. With their definitions
 * hidden, the proved properties form an intermediate specification in which these operators are the variables.
 */
export function operatorsToHide(
  theory: Theory,
  lemmas: readonly ProvedFormula[],
  goals: readonly Formula[],
): Hidden {
  const hidden = new Map<Definition, { isSequence: boolean }>();
  const visited = new Set<Definition>();
  const visit = (formula: Formula, isSequence: boolean): void => {
    for (const part of subformulas(formula)) visit(part, isBuiltin(formula, 'Len'));
    if (formula.op !== 'call') return;
    const { definition } = formula;
    if (isStateFunction(theory, definition)) {
      if (
        goals.some((goal) => contains(goal, (part) => part.op === 'call' && part.definition === definition))
      )
        hidden.set(definition, { isSequence: isSequence || hidden.get(definition)?.isSequence === true });
    } else if (!visited.has(definition)) {
      visited.add(definition);
      visit(definition.body, false);
    }
  };
  for (const { formula } of lemmas) visit(formula, false);
  return hidden;
}

/** Whether an operator of the module reads the state, and primes nothing. A primed parameter could not be passed by value. */
function isStateFunction(theory: Theory, { body, inner }: Definition): boolean {
  return (
    !inner &&
    !isConstantLevel(theory, body) &&
    !contains(body, ({ op }) => ['prime', 'unchanged', 'enabled', 'compose', 'operator'].includes(op))
  );
}
