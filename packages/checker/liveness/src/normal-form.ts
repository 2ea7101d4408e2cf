import type { Temporal } from './temporal-formula.js';

/**
 * A temporal formula in negation normal form. Prefix-independent subformulas (`[]<>P`, `<>[]P` and strong fairness)
 * are hoisted out of all other temporal operators, and their bodies are not temporal.
 */
export type NormalForm =
  | NormalAtom
  /** Without items, `and` is TRUE and `or` is FALSE. */
  | { readonly type: 'and' | 'or'; readonly items: readonly NormalForm[]; readonly key: string }
  | Obligation
  | {
      readonly type: 'alwaysEventually' | 'eventuallyAlways';
      readonly body: NormalForm;
      readonly key: string;
    }
  /** `SF_v(A)`: if `enabled` holds infinitely often, so does `step`. */
  | {
      readonly type: 'strongFairness';
      readonly enabled: NormalForm;
      readonly step: NormalForm;
      readonly key: string;
    };

export interface NormalAtom {
  readonly type: 'atom';
  /** The kind of atom: a state predicate, an action, or ENABLED of an action. */
  readonly of: 'state' | 'step' | 'enabled';
  /** The index of the predicate or action. */
  readonly atom: number;
  readonly isPositive: boolean;
  readonly key: string;
}

/** A `[]` or `<>` formula that a behaviour must satisfy from some point on. */
export interface Obligation {
  readonly type: 'always' | 'eventually';
  readonly body: NormalForm;
  /** Formulas with the same key are equal. */
  readonly key: string;
}

type Unary = 'always' | 'eventually' | 'alwaysEventually' | 'eventuallyAlways';

export const TRUE: NormalForm = { type: 'and', items: [], key: 'and()' };
export const FALSE: NormalForm = { type: 'or', items: [], key: 'or()' };

/** The normal form of a formula, or of its negation. */
export function normalForm(formula: Temporal, isPositive = true): NormalForm {
  switch (formula.type) {
    case 'state':
    case 'step':
    case 'enabled':
      return atom(formula.type, formula.atom, isPositive);
    case 'not':
      return normalForm(formula.of, !isPositive);
    case 'and':
    case 'or': {
      const items = formula.items.map((item) => normalForm(item, isPositive));
      return (formula.type === 'and') === isPositive ? and(items) : or(items);
    }
    case 'always':
    case 'eventually':
      return temporal(
        (formula.type === 'always') === isPositive ? 'always' : 'eventually',
        normalForm(formula.of, isPositive),
      );
    case 'fair':
      return fair(formula, isPositive);
  }
}

function atom(of: 'state' | 'step' | 'enabled', number: number, isPositive: boolean): NormalAtom {
  return { type: 'atom', of, atom: number, isPositive, key: `${isPositive ? '' : '~'}${of}${number}` };
}

function fair({ kind, atom: number }: Extract<Temporal, { type: 'fair' }>, isPositive: boolean): NormalForm {
  const [enabled, step] = [atom('enabled', number, true), atom('step', number, true)];
  const notStep = atom('step', number, false);
  if (kind === 'weak') {
    return isPositive
      ? temporal('alwaysEventually', or([atom('enabled', number, false), step]))
      : temporal('eventuallyAlways', and([enabled, notStep]));
  }
  if (!isPositive) return and([temporal('alwaysEventually', enabled), temporal('eventuallyAlways', notStep)]);
  return { type: 'strongFairness', enabled, step, key: `strong(${number})` };
}

export function and(items: readonly NormalForm[]): NormalForm {
  return junction('and', FALSE, items);
}

export function or(items: readonly NormalForm[]): NormalForm {
  return junction('or', TRUE, items);
}

function junction(type: 'and' | 'or', absorbing: NormalForm, items: readonly NormalForm[]): NormalForm {
  const flat = items.flatMap((item) => (item.type === type ? item.items : [item]));
  const byKey = new Map(flat.map((item) => [item.key, item]));
  if (byKey.has(absorbing.key)) return absorbing;
  const [only] = byKey.values();
  if (byKey.size === 1 && only !== undefined) return only;
  return { type, items: [...byKey.values()], key: `${type}(${[...byKey.keys()].join()})` };
}

/** Applies a temporal operator, pushing it inward and hoisting prefix-independent subformulas out of it. */
function temporal(type: Unary, body: NormalForm): NormalForm {
  const isPrefixIndependent = type === 'alwaysEventually' || type === 'eventuallyAlways';
  const inner = isPrefixIndependent ? suffixForm(body) : body;
  const independent = findPrefixIndependent(inner);
  if (independent !== undefined) {
    // Case split on the prefix-independent subformula: its value is constant along a behaviour, and the enclosing
    // formula is monotonic in it.
    const caseTrue = and([independent, temporal(type, substitute(inner, independent, TRUE))]);
    const caseFalse = temporal(type, substitute(inner, independent, FALSE));
    return or([caseTrue, caseFalse]);
  }
  if (inner.key === TRUE.key || inner.key === FALSE.key || inner.type === type) return inner;
  if (type === 'always' && inner.type === 'eventually') return temporal('alwaysEventually', inner.body);
  if (type === 'eventually' && inner.type === 'always') return temporal('eventuallyAlways', inner.body);
  if (type === 'always' && inner.type === 'and') return and(inner.items.map((item) => temporal(type, item)));
  if (type === 'eventually' && inner.type === 'or')
    return or(inner.items.map((item) => temporal(type, item)));
  return { type, body: inner, key: `${type}(${inner.key})` };
}

/**
 * Rewrites a formula for a sufficiently late suffix of a behaviour, where `<>P` equals `[]<>P` and `[]P` equals
 * `<>[]P`.
 */
function suffixForm(formula: NormalForm): NormalForm {
  if (formula.type === 'and') return and(formula.items.map(suffixForm));
  if (formula.type === 'or') return or(formula.items.map(suffixForm));
  if (formula.type === 'always') return temporal('eventuallyAlways', formula.body);
  if (formula.type === 'eventually') return temporal('alwaysEventually', formula.body);
  return formula;
}

function findPrefixIndependent(formula: NormalForm): NormalForm | undefined {
  if (
    formula.type === 'alwaysEventually' ||
    formula.type === 'eventuallyAlways' ||
    formula.type === 'strongFairness'
  )
    return formula;
  if (formula.type !== 'and' && formula.type !== 'or') return undefined;
  for (const item of formula.items) {
    const subformula = findPrefixIndependent(item);
    if (subformula !== undefined) return subformula;
  }
  return undefined;
}

/** Replaces a subformula wherever it occurs outside all temporal operators. */
function substitute(formula: NormalForm, target: NormalForm, replacement: NormalForm): NormalForm {
  if (formula.key === target.key) return replacement;
  if (formula.type !== 'and' && formula.type !== 'or') return formula;
  const items = formula.items.map((item) => substitute(item, target, replacement));
  return formula.type === 'and' ? and(items) : or(items);
}

/** Whether a formula is a state or action predicate. */
export function isNonTemporal(formula: NormalForm): boolean {
  if (formula.type === 'atom') return true;
  return (formula.type === 'and' || formula.type === 'or') && formula.items.every(isNonTemporal);
}

/** The conjunctions of a formula's disjunctive normal form. */
export function disjuncts(formula: NormalForm): readonly (readonly NormalForm[])[] {
  if (isNonTemporal(formula) || (formula.type !== 'and' && formula.type !== 'or')) return [[formula]];
  if (formula.type === 'or') return formula.items.flatMap(disjuncts);
  return formula.items.reduce<readonly (readonly NormalForm[])[]>(
    (conjunctions, item) =>
      conjunctions.flatMap((left) => disjuncts(item).map((right) => [...left, ...right])),
    [[]],
  );
}
