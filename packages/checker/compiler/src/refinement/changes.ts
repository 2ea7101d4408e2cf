// Relates the false effects of an abstract action to the abstract variables that a step changes.
import { key, TlaFunction, type TlaValue } from '@synod/tla';
import type { Conjunct } from '../explain/explainers.js';
import { innermostConjuncts } from '../explain/innermost-conjuncts.js';
import { conjunctFormulas } from '../explain/reads.js';
import { contains } from '../ir/analysis.js';
import type { Formula } from '../ir/formula.js';
import { inlineCall } from '../ir/substitute.js';
import { within } from './levels.js';
import type { Inputs, Queries, Wrap } from './queries.js';

/** A change of an abstract variable or, if it is a function, of its entry `at`. */
export interface Change {
  readonly variable: string;
  readonly at?: string;
  readonly from: string;
  readonly to: string;
}

/** @param unchanged the `UNCHANGED vars` of the abstract `[Next]_vars` */
export function changesOf(unchanged: Formula, queries: Queries, { now, next }: Inputs): readonly Change[] {
  return variablesIn(unchanged, queries).flatMap(([variable, formula]) => {
    const query = queries.compile(formula);
    return compare(variable, query.value({ now }), query.value({ now: next })).filter(
      ({ from, to }) => from !== to,
    );
  });
}

function compare(variable: string, old: TlaValue, value: TlaValue): readonly Change[] {
  if (!(old instanceof TlaFunction && value instanceof TlaFunction) || key(old.domain) !== key(value.domain))
    return [{ variable, from: key(old), to: key(value) }];
  const [from, to] = [old.values.map(key), value.values.map(key)];
  return old.domain.map((at, i) => ({ variable, at: key(at), from: from[i] ?? '', to: to[i] ?? '' }));
}

const assignedBy = new WeakMap<Formula, ReturnType<typeof variablesIn>>();

/** The changes that false effects rule out. An effect on an unknown variable, such as a parameter, rules out all. */
export function ruledOut(
  changes: readonly Change[],
  effects: readonly Conjunct[],
  queries: Queries,
): readonly Change[] {
  const formulas = innermostConjuncts(effects).flatMap(({ place }) => conjunctFormulas.get(place)?.[0] ?? []);
  const assigns = (part: Formula, variable: string): boolean => {
    if (part.op !== 'prime' && part.op !== 'unchanged') return false;
    const assigned = assignedBy.getOrInsertComputed(part, () => variablesIn(part.of, queries));
    return assigned.length === 0 || assigned.some(([name]) => name === variable);
  };
  return changes.filter(({ variable }) =>
    formulas.some((formula) => contains(formula, (part) => assigns(part, variable))),
  );
}

/** The variables of a tuple, under their names in the abstract module. */
function variablesIn(formula: Formula, queries: Queries, wrap: Wrap = (inner) => inner): [string, Formula][] {
  const { lowering } = queries;
  const name = formula.replaces?.[0]?.name ?? (formula.op === 'variable' ? formula.span.text : undefined);
  if (name !== undefined) return [[name, wrap(formula)]];
  if (formula.op === 'unchanged') return variablesIn(formula.of, queries, wrap);
  if (formula.op === 'let') return variablesIn(formula.body, queries, within(formula, wrap));
  if (formula.op === 'tuple') return formula.elements.flatMap((part) => variablesIn(part, queries, wrap));
  if (formula.op !== 'call' || lowering.facts.isRecursive(formula.definition)) return [];
  return variablesIn(inlineCall(formula.definition, formula.arguments, lowering), queries, wrap);
}
