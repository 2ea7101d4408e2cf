import type { Formula } from '@synod/compiler';
import { builtin, contains, type Theory } from '@synod/compiler/internal';

export interface Conjunct {
  /** The nearest enclosing definition, and the position within it: `Inv.2`. */
  readonly name: string;
  readonly formula: Formula;
  /** The conjunct as it is written, without the quantifiers and premises around it. */
  readonly span: Formula['span'];
}

/** Whether a formula names a definition that has no parameters and does not call itself. */
function isExpandable(formula: Formula): formula is Formula<'call'> & { arguments: [] } {
  if (formula.op !== 'call' || formula.arguments.length > 0) return false;
  return !contains(
    formula.definition.body,
    (part) => part.op === 'call' && part.definition === formula.definition,
  );
}

/** Expands a definition without parameters. */
export function unfold(formula: Formula): Formula {
  return isExpandable(formula) ? unfold(formula.definition.body) : formula;
}

export function isBuiltin(
  formula: Formula,
  name: string,
): formula is Formula<'builtin'> & { arguments: [Formula, Formula] } {
  return formula.op === 'builtin' && formula.name === name;
}

/** A definition is split only once, so that its conjuncts can be compared by identity. */
const conjunctsOfDefinition = new WeakMap<object, readonly Conjunct[]>();

/** Splits a formula into conjuncts, descending into definitions, LET, `\A` and the right-hand side of `=>`. */
export function splitConjuncts(formula: Formula, name: string): readonly Conjunct[] {
  const splitInside = (inner: Formula, wrap: (part: Formula) => Formula): readonly Conjunct[] =>
    splitConjuncts(inner, name).map((conjunct) => ({ ...conjunct, formula: wrap(conjunct.formula) }));
  if (isExpandable(formula)) {
    const { definition } = formula;
    const conjuncts =
      conjunctsOfDefinition.get(definition) ?? splitConjuncts(definition.body, definition.name);
    conjunctsOfDefinition.set(definition, conjuncts);
    return conjuncts;
  }
  if (formula.op === 'and')
    return formula.items.flatMap((item, index) =>
      splitConjuncts(
        item,
        name.startsWith('the ') ? `conjunct ${index + 1} of ${name}` : `${name}.${index + 1}`,
      ),
    );
  if (formula.op === 'forall' || formula.op === 'let')
    return splitInside(formula.body, (body) => ({ ...formula, body }));
  if (!isBuiltin(formula, '=>')) return [{ name, formula, span: formula.span }];
  const [premise, conclusion] = formula.arguments;
  return splitInside(conclusion, (part) => builtin('=>', [premise, part], formula.span));
}

/** The conjuncts of several formulas, with duplicates removed. */
export function distinctConjuncts(formulas: readonly Formula[], name: string): readonly Conjunct[] {
  const all = formulas.flatMap((formula) => splitConjuncts(formula, name));
  return all.filter(({ formula }, index) => all.findIndex((other) => other.formula === formula) === index);
}

export const primed = (formula: Formula): Formula => ({ op: 'prime', of: formula, span: formula.span });

/** Whether a formula reads no variable. */
export function isConstantLevel({ analysis, variables }: Theory, formula: Formula): boolean {
  const { now, next } = analysis.reads(formula);
  return [...now, ...next].every((index) => index >= variables.length);
}

/** A display name for an action property: the first 60 characters of its source text. */
export const actionName = ({ span }: Formula): string => span.text.replaceAll(/\s+/g, ' ').slice(0, 60);
