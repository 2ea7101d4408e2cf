// Finds the comparisons by which a nested loop can look its elements up, instead of visiting them all.

import { builtin, constant, type Formula, type FormulaBound, localUse } from '../ir/formula.js';
import { substitute } from '../ir/substitute.js';
import type { Lowering } from '../lower/environment.js';

/**
 * `equal`: the elements with the probe's keys. `any`: one of them, because the loop tests nothing else.
 * `above` and `atMost`: whether the largest or the smallest key compares so with the probe.
 */
export type LookupKind = 'equal' | 'any' | 'above' | 'atMost';

export interface Lookup {
  readonly kind: LookupKind;
  readonly keys: number;
  /** A loop-invariant set of tuples: an element, its keys and its other compared terms. Without keys, a set of terms. */
  readonly index: Formula;
  /** What those terms are compared with. */
  readonly probe: readonly Formula[];
  /** If it is FALSE, no element passes. */
  readonly guard: Formula;
}

export interface NestedLoop {
  readonly bound: FormulaBound;
  readonly needsOneWitness: boolean;
  readonly isInvariant: (formula: Formula) => boolean;
  readonly isExpensive?: (formula: Formula) => boolean;
  readonly lowering: Lowering;
}

/** A formula, or its negation. */
type Literal = readonly [formula: Formula, isPositive: boolean];

/** `inner relation outer`, where only `inner` depends on the loop's element. */
interface Comparison {
  readonly inner: Formula;
  readonly relation: string;
  readonly outer: Formula;
  /** Set for a condition on one side only, which is compared with TRUE. */
  readonly only?: 'inner' | 'outer';
}

/** Each with its negation and its converse. */
const relations: ReadonlyMap<string, readonly [string, string]> = new Map([
  ['=', ['#', '=']],
  ['#', ['=', '#']],
  ['<', ['>=', '>']],
  ['<=', ['>', '>=']],
  ['>', ['<=', '<']],
  ['>=', ['<', '<=']],
]);

/** The conjuncts or disjuncts of a literal, in the order of their evaluation. */
export function operandsOf(op: 'and' | 'or', [formula, isPositive]: Literal): readonly Literal[] {
  const isConjunction = (op === 'and') === isPositive;
  if ('items' in formula && formula.op === (isConjunction ? 'and' : 'or'))
    return formula.items.flatMap((item) => operandsOf(op, [item, isPositive]));
  const [left, right] = (formula.op === 'builtin' ? formula.arguments : []) as [Formula, Formula];
  const name = formula.op === 'builtin' ? formula.name : '';
  if (name === '~') return operandsOf(op, [left, !isPositive]);
  if (name !== '=>' || isConjunction) return [[formula, isPositive]];
  return [...operandsOf(op, [left, !isPositive]), ...operandsOf(op, [right, isPositive])];
}

/**
 * Lookups whose union has every element that the loop must visit. The test of any other is FALSE and cannot fail, provided
 * that the index and the probe can be evaluated and have the same types.
 */
export function planLookups(loop: NestedLoop, conjuncts: readonly Literal[]): readonly Lookup[] | undefined {
  const known: Comparison[] = [];
  for (const conjunct of conjuncts) {
    const comparison = comparisonOf(loop, conjunct);
    // An index evaluates its terms for elements that the loop may never reach.
    if (comparison === undefined || loop.isExpensive?.(comparison.inner) === true) break;
    known.push(comparison);
  }
  const first = known.findIndex(({ only }) => only === undefined);
  const guards = known.slice(0, first);
  const columns = first < 0 ? [] : known.slice(first);
  const isWholeTest = loop.needsOneWitness && known.length === conjuncts.length;
  const lastKey = columns.findLastIndex(({ relation, only }) => relation === '=' && only === undefined);
  if (lastKey >= 0) {
    // A further key that reads the state could change for all elements at once.
    const isStable = ({ inner }: Comparison): boolean =>
      loop.lowering.facts.isConstant(inner, new Set(loop.bound.locals));
    const isCovered = isWholeTest && columns.every(isKey) && columns.slice(lastKey + 1).every(isStable);
    return [
      lookupOf(
        loop,
        isCovered ? 'any' : 'equal',
        guards,
        isCovered ? columns : columns.slice(0, lastKey + 1),
      ),
    ];
  }
  const [only] = columns;
  if (isWholeTest && columns.length === 1 && only !== undefined && only.relation !== '#')
    return [lookupOf(loop, only.relation.startsWith('>') ? 'above' : 'atMost', guards, columns)];
  const next = conjuncts[known.length];
  const disjuncts = next === undefined ? [] : operandsOf('or', next);
  if (disjuncts.length < 2) return undefined;
  const branches = disjuncts.map((disjunct) =>
    planLookups({ ...loop, needsOneWitness: false }, [
      ...conjuncts.slice(0, known.length),
      ...operandsOf('and', disjunct),
    ]),
  );
  return branches.every((branch) => branch !== undefined) ? branches.flat() : undefined;
}

const isKey = ({ relation }: Comparison): boolean => relation === '=';

export function comparisonOf(
  { bound, isInvariant, lowering }: NestedLoop,
  [formula, isPositive]: Literal,
): Comparison | undefined {
  const { span } = formula;
  const isOuter = (term: Formula): boolean =>
    !bound.locals.some((local) => lowering.facts.free(term).has(local));
  const isInner = (body: Formula): boolean => isInvariant({ op: 'map', bounds: [bound], body, span });
  // Negation fails for anything but a Boolean.
  const negated = builtin('~', [formula], span);
  const condition = isPositive ? builtin('~', [negated], span) : negated;
  if (isOuter(formula))
    return { inner: constant(true, span), relation: '=', outer: condition, only: 'outer' };
  if (isInner(formula))
    return { inner: condition, relation: '=', outer: constant(true, span), only: 'inner' };
  if (formula.op !== 'builtin' || !relations.has(formula.name)) return undefined;
  const [left, right] = formula.arguments as [Formula, Formula];
  const relation = isPositive ? formula.name : (relations.get(formula.name)?.[0] as string);
  if (isInner(left) && isOuter(right)) return { inner: left, relation, outer: right };
  return isInner(right) && isOuter(left)
    ? { inner: right, relation: relations.get(relation)?.[1] as string, outer: left }
    : undefined;
}

function lookupOf(
  { bound, lowering }: NestedLoop,
  kind: LookupKind,
  guards: readonly Comparison[],
  compared: readonly Comparison[],
): Lookup {
  const { span } = bound;
  const keys = compared.filter(isKey);
  const columns = [...keys, ...compared.filter((column) => !isKey(column))];
  const termsOf = (side: 'inner' | 'outer'): readonly Formula[] =>
    columns.map(({ relation, [side]: term }) => {
      if (relation === '=' || relation === '#') return term;
      // Subtraction fails for anything but an integer. It also turns `>=` into `>`, and `<` into `<=`.
      const isShifted = side === 'outer' && (relation === '>=' || relation === '<');
      return builtin('-', [term, constant(Number(isShifted), span)], span);
    });
  const guardOf = (side: 'inner' | 'outer'): Formula => ({
    op: 'and',
    items: [constant(true, span), ...guards.map((guard) => guard[side])],
    span,
  });
  const renamed = (formula: Formula): Formula =>
    substitute(formula, new Map(), { ...lowering, count: () => undefined });
  const isFiltered = guards.some(({ only }) => only === 'inner');
  const set = isFiltered ? renamed({ op: 'filter', bound, body: guardOf('inner'), span }) : bound.set;
  const names = bound.locals.map((local) => localUse(local, span));
  const element: Formula = bound.tuple ? { op: 'tuple', elements: names, span } : (names[0] as Formula);
  const terms = termsOf('inner');
  const entry: Formula =
    keys.length === 0 ? (terms[0] as Formula) : { op: 'tuple', elements: [element, ...terms], span };
  return {
    kind,
    keys: keys.length,
    index: renamed({ op: 'map', bounds: [{ ...bound, set }], body: entry, span }),
    probe: termsOf('outer'),
    guard: guardOf('outer'),
  };
}
