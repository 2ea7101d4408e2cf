import { key, product, type TlaSet, type TlaValue } from '@synod/tla';
import { constant, type Formula } from '../ir/formula.js';
import { inlineCall, substitute } from '../ir/substitute.js';
import { subformulas } from '../ir/traverse.js';
import type { Lowering } from './environment.js';

/** Bounds the expansion of quantifiers. Counterexamples have small constants. */
const maxParts = 2000;

/**
 * Whether a temporal premise is known to be fairness of subactions of `next`. Such a premise is machine closed: it
 * excludes no finite behaviour. Other liveness, such as `<>P`, may exclude some.
 *
 * @param valueOf returns the value of a constant formula, and undefined for any other
 */
export function isMachineClosed(
  premise: Formula,
  next: Formula,
  lowering: Lowering,
  valueOf: (formula: Formula) => TlaValue | undefined,
): boolean {
  // These copies are temporary, so they do not count toward the size of the specification.
  const copier = { nextId: lowering.nextId, count: (): void => {} };
  /** The conjuncts or disjuncts, one level down. Undefined if the formula has none. */
  const partsOf = (formula: Formula, op: 'and' | 'or'): readonly Formula[] | undefined => {
    if (formula.op === op) return formula.items;
    if (formula.op === 'let') return [formula.body];
    if (formula.op === 'call' && !lowering.facts.isRecursive(formula.definition))
      return [inlineCall(formula.definition, formula.arguments, copier)];
    const quantifier = op === 'and' ? 'forall' : 'exists';
    if (formula.op !== quantifier || formula.bounds.some(({ tuple }) => tuple)) return undefined;
    const bindings = formula.bounds.flatMap(({ locals, set }) => {
      const { elements } = (valueOf(set) ?? {}) as Partial<TlaSet>;
      return locals.map((local) => elements?.map((value) => [local, constant(value, set.span)] as const));
    });
    if (!bindings.every((choices) => choices !== undefined)) return undefined;
    if (bindings.reduce((size, { length }) => size * length, 1) > maxParts) return undefined;
    return Array.from(product(bindings), (values) => substitute(formula.body, new Map(values), copier));
  };
  /** Equal for two formulas that are written alike, up to the values of their constant parts. */
  const keyOf = (formula: Formula): string => {
    const value = valueOf(formula);
    if (value !== undefined) return key(value);
    return `${headOf(formula)}(${subformulas(formula).map(keyOf).join()})`;
  };
  // Breadth first, because fairness is usually about the outer actions.
  const queue = [next];
  for (const action of queue) if (queue.length < maxParts) queue.push(...(partsOf(action, 'or') ?? []));
  const keys = new Map<Formula, string>();
  const isDisjunct = (action: Formula): boolean => {
    const wanted = keyOf(action);
    return queue.some(
      (part) =>
        headOf(part) === headOf(action) && keys.getOrInsertComputed(part, () => keyOf(part)) === wanted,
    );
  };
  const impliesNext = (action: Formula): boolean =>
    isDisjunct(action) ||
    (action.op === 'and'
      ? action.items.some(impliesNext)
      : partsOf(action, 'or')?.every(impliesNext) === true);
  const isFairness = (formula: Formula): boolean =>
    formula.op === 'fair' ? impliesNext(formula.action) : partsOf(formula, 'and')?.every(isFairness) === true;
  return isFairness(premise);
}

function headOf(formula: Formula): string {
  if (formula.op === 'call') return `call ${formula.definition.id}`;
  return formula.op === 'variable' ? `variable ${formula.index}` : formula.span.text;
}
