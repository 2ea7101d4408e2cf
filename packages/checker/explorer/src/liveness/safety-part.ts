import type { Temporal } from '@synod/compiler';

/** Weakens a formula, or its negation, to what a finite behaviour can violate: eventualities and fairness count as true. */
export function safetyPart(formula: Temporal, isPositive = true): Temporal {
  if ('items' in formula)
    return { ...formula, items: formula.items.map((item) => safetyPart(item, isPositive)) };
  if (formula.type === 'not') return { ...formula, of: safetyPart(formula.of, !isPositive) };
  if ('of' in formula && (formula.type === 'always') === isPositive)
    return { ...formula, of: safetyPart(formula.of, isPositive) };
  const isLive = 'of' in formula || formula.type === 'fair';
  return isLive ? { type: isPositive ? 'and' : 'or', items: [], span: formula.span } : formula;
}

/** Whether `safetyPart` is the whole formula. */
export function isSafety(formula: Temporal, isPositive = true): boolean {
  if ('items' in formula) return formula.items.every((item) => isSafety(item, isPositive));
  if (!('of' in formula)) return formula.type !== 'fair';
  if (formula.type === 'not') return isSafety(formula.of, !isPositive);
  return (formula.type === 'always') === isPositive && isSafety(formula.of, isPositive);
}

export const isFairness = (formula: Temporal): boolean =>
  formula.type === 'fair' || ('items' in formula && formula.items.some(isFairness));
