// Decides whether two terms are the same formula.
import { keyOf, type Names } from './key.js';
import { simplify, unfold } from './rules.js';
import { operands, spend, type Term } from './term.js';

/** @param rewrite applies one rule to a term whose operands are normal, or returns undefined */
function normaliser(
  keepsUse: (use: Term) => boolean,
  rewrite: (t: Term) => Term | undefined,
): (t: Term) => Term {
  const known = new WeakMap<Term, Term>();
  return function normalise(original: Term): Term {
    let result = known.get(original);
    if (result !== undefined) return result;
    spend();
    if (original.op === 'use' && !keepsUse(original)) result = normalise(operands(original)[0]);
    else {
      const t = original.args.length === 0 ? original : { ...original, args: original.args.map(normalise) };
      const rewritten = rewrite(t);
      result = rewritten === undefined ? t : normalise(rewritten);
    }
    known.set(original, result).set(result, result);
    return result;
  };
}

export const normalForm: (t: Term) => Term = normaliser(
  () => false,
  (t) => simplify(t) ?? unfold(t),
);

export const formulaKey = (t: Term, names?: Names): string => keyOf(normalForm(t), names);

export const isSameFormula = (a: Term, b: Term): boolean => a === b || formulaKey(a) === formulaKey(b);

/** A form for locating a difference. It stays close to the text, and keeps the uses of some names. */
export function outliner(names: ReadonlySet<Term['name']>): (t: Term) => Term {
  return normaliser(({ name }) => names.has(name), simplify);
}
