import type { Formula } from './formula.js';
import type { Lowered } from './model.js';
import { type Child, mapChildren } from './traverse.js';

const evaluated = new WeakMap<Lowered, readonly Formula[]>();

/** Every formula that the search or a check of a model may evaluate. */
export function evaluatedFormulas(lowered: Lowered): readonly Formula[] {
  return evaluated.getOrInsertComputed(lowered, () => usedFormulas(lowered, new Map()));
}

/** Whether a formula reads a JSON file, or is a sequence of records that is written out in the module. */
export function isRecordSource(formula: Formula): boolean {
  if (formula.op === 'builtin') return formula.name.endsWith('JsonDeserialize');
  return formula.op === 'tuple' && formula.elements.length > 1 && formula.elements.every(isRecord);
}

function isRecord(formula: Formula): boolean {
  return (formula.op === 'call' ? formula.definition.body : formula).op === 'record';
}

/** Every application of a built-in operator that the search or a check of a model may evaluate. */
export function usedBuiltins(lowered: Lowered): readonly Formula<'builtin'>[] {
  return evaluatedFormulas(lowered).filter((formula) => formula.op === 'builtin');
}

/** The index of the operand that an operator only prints. */
const messageOperands = new Map([
  ['Assert', 1],
  ['Print', 0],
  ['PrintT', 0],
]);

/** Every literal and value of the cfg file that the search or a check may use other than in a message. */
export function usedConstants(lowered: Lowered): readonly Formula<'constant'>[] {
  return usedFormulas(lowered, messageOperands).filter((formula) => formula.op === 'constant');
}

function usedFormulas(lowered: Lowered, skippedOperands: ReadonlyMap<string, number>): readonly Formula[] {
  const { init, next, invariants, constraints, actionConstraints, view, symmetry, assumptions } = lowered;
  const named = [invariants, constraints, actionConstraints, assumptions, view ?? [], symmetry ?? []].flat();
  const properties = lowered.properties.flatMap(({ initial, always, steps, temporal }) => [
    ...initial,
    ...always,
    ...steps.flatMap(({ action, unchanged }) => [action, unchanged]),
    ...temporal,
  ]);
  const roots = [init, next ?? [], named.map(({ body }) => body), properties, lowered.fairness].flat();
  return reachableFormulas(roots, (formula) =>
    formula.op === 'builtin' && skippedOperands.has(formula.name)
      ? formula.arguments.filter((_, index) => index !== skippedOperands.get(formula.name))
      : undefined,
  );
}

/**
 * The formulas in `roots` and in the definitions that they use, outermost first.
 *
 * @param partsOf selects the parts of a formula to visit, or returns undefined for all
 */
export function reachableFormulas(
  roots: readonly Child[],
  partsOf?: (formula: Formula) => readonly Formula[] | undefined,
): readonly Formula[] {
  // Iterating over a set also visits the elements that are added meanwhile.
  const reached = new Set<Child>(roots);
  const add = (child: Child): Child => {
    reached.add(child);
    return child;
  };
  for (const node of reached) {
    const parts = 'op' in node ? partsOf?.(node) : undefined;
    if (parts !== undefined) parts.forEach(add);
    else if ('op' in node || 'step' in node) mapChildren(node, add);
    else if ('body' in node) add(node.body);
  }
  return [...reached].filter((node): node is Formula => 'op' in node);
}
