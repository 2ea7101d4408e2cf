// Selects the conditions that should be possible: the actions of Next, and the premises of a property.

import type { Formula } from '@synod/compiler';
import type { Evaluator, Scope } from '../encode/evaluate.js';
import { isBuiltin } from '../proof/conjuncts.js';
import { PathFinder, startPath } from '../proof/paths.js';
import { allOf, and, anyOf, type Term } from '../smt/term.js';
import { typeInvariantName } from '../tactics.js';
import { type Condition, conditionOf, ifTranslatable } from './conditions.js';

/** One use of an action or a premise. Its terms include the conditions around it. */
export interface Probe extends Pick<Condition, 'term' | 'constantTerm'> {
  readonly condition: Condition;
  /** The ranges of the bound names. */
  readonly bounds: Term;
  readonly ancestors: readonly Formula[];
  /** Whether a whole action, or a whole conjunct of a property, is void without it. */
  readonly isEssential: boolean;
  /** Whether the very point of the property may be to rule it out, as in `pc # "error"`. */
  readonly mayBeExcluded: boolean;
}

/** A condition, after those that enclose it. */
type Occurrence = readonly Condition[];

function occurrences(condition: Condition, outer: Occurrence = []): readonly Occurrence[] {
  const { formula, parts } = condition;
  if (formula.op === 'call' && typeInvariantName.test(formula.definition.name)) return [];
  const own = [...outer, condition];
  return [own, ...parts.flatMap((part) => occurrences(part, own))];
}

/** The conditions that must hold together with the last one. */
const siblingsOf = (chain: Occurrence): readonly Condition[] =>
  chain
    .slice(0, -1)
    .flatMap(({ kind, parts }, depth) =>
      kind === 'all' ? parts.filter((part) => part !== chain[depth + 1]) : [],
    );

function probeOf(
  chain: Occurrence,
  terms: readonly Term[] = [],
): Omit<Probe, 'isEssential' | 'mayBeExcluded'> {
  const condition = chain.at(-1) as Condition;
  const bounds = allOf(siblingsOf(chain).map(({ kind, term }) => kind !== 'bound' || term));
  return {
    condition,
    bounds,
    ancestors: chain.map(({ formula }) => formula),
    term: and(bounds, ...terms, condition.term),
    constantTerm: allOf([...siblingsOf(chain), condition].map(({ constantTerm }) => constantTerm)),
  };
}

/** A premise is a subformula of negative polarity: making it true can only help to violate the property. */
const isPremise = ({ formula, value, readsState }: Condition): boolean =>
  readsState && (value || isBuiltin(formula, '#') || isBuiltin(formula, '\\notin'));

export function premiseProbes(evaluator: Evaluator, property: Formula, scope: Scope): readonly Probe[] {
  return occurrences(conditionOf(evaluator, property, false, scope)).flatMap((chain) => {
    const [condition, outer] = [chain.at(-1) as Condition, chain.slice(0, -1)];
    const others = siblingsOf(chain).filter(
      ({ kind, formula }) => kind !== 'bound' && formula.op !== 'constant',
    );
    const isAlone = !others.some(({ readsState }) => readsState);
    // `~(Reading /\ Writing)` may well hold by the choice of variables.
    if (!isPremise(condition) || (isAlone && condition.parts.length > 0)) return [];
    const isInTerm = outer.some(({ kind }) => kind === 'atom');
    const isOneCase = outer.some(
      ({ kind, formula }) => kind === 'every' || (kind === 'any' && formula.op !== 'and'),
    );
    return {
      ...probeOf(chain),
      isEssential: others.length > 0 && !isOneCase && !isInTerm,
      mayBeExcluded: isAlone || isInTerm,
    };
  });
}

/** An action is Next itself, or an alternative in it that mentions the next state. */
export function actionProbes(evaluator: Evaluator, next: Formula, scope: Scope): readonly Probe[] {
  const isAction = ({ formula }: Condition): boolean =>
    evaluator.theory.analysis.reads(formula).next.size > 0;
  return occurrences(conditionOf(evaluator, next, true, scope)).flatMap((chain) => {
    const [condition, parent] = [chain.at(-1) as Condition, chain.at(-2)];
    const isAlternative = parent === undefined || parent.kind === 'any';
    if (!isAlternative || !condition.value || !isAction(condition)) return [];
    const siblings = siblingsOf(chain);
    const isBranch = chain.slice(0, -1).some(({ formula }) => formula.op === 'if' || formula.op === 'case');
    const isWhole = !isBranch && !siblings.some(isAction);
    const isGuarded = siblings.some((other) => other.kind !== 'bound' && other.readsState);
    return {
      ...probeOf(chain, [...siblings.map(({ term }) => term), !isWhole || enabled(evaluator, condition)]),
      isEssential: !isBranch && (!isGuarded || condition.formula.op === 'call'),
      mayBeExcluded: isBranch,
    };
  });
}

/** Unlike the guards alone, this also covers `x' = x + 1 /\ UNCHANGED x`. */
function enabled(evaluator: Evaluator, { formula, scope: { now, locals } }: Condition): Term {
  const paths = ifTranslatable(() =>
    new PathFinder(evaluator).extend([startPath('Next', now, true)], formula, locals),
  );
  return paths === undefined || anyOf(paths.map(({ guards }) => allOf(guards)));
}
