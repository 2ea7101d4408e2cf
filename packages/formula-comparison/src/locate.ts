// Finds the smallest parts in which two terms differ. This only guides the report: `formulaKey` decides equality.
import { formulaKey, scopeOf, unordered } from './formula/normalise.js';
import { contains, type Origin, type Term, term, type Variable } from './formula/term.js';

export interface Mismatch {
  readonly code: Origin;
  readonly spec: Origin;
  /** The side that has nothing for a part of the other. Its origin is then only that of the enclosing formula. */
  readonly lacking?: 'code' | 'spec';
}

interface Part {
  readonly t: Term;
  readonly scope: readonly Variable[];
  readonly at: Origin;
  readonly isBlamed: (use: Term) => boolean;
}

/**
 * @param code and `spec` are outlines; see `outliner`
 * @param isBlamed whether the code of a use is already known to be wrong
 */
export function locate(
  code: Term,
  spec: Term,
  origins: Mismatch,
  isBlamed: Part['isBlamed'],
): readonly Mismatch[] {
  const root = (t: Term, at: Origin): Part => ({ t, scope: [], at: t.at ?? at, isBlamed });
  return compare(root(code, origins.code), root(spec, origins.spec));
}

const isSame = (code: Part, spec: Part): boolean =>
  formulaKey(code.t, code.scope) === formulaKey(spec.t, spec.scope);

function partsOf(whole: Part): readonly Part[] {
  const { t, scope, at } = whole;
  return t.args.map((arg, index) => ({
    ...whole,
    t: arg,
    scope: scopeOf(t, index, scope),
    at: arg.at ?? at,
  }));
}

function compare(code: Part, spec: Part): readonly Mismatch[] {
  if (isSame(code, spec)) return [];
  const isSameOperator = code.t.op === spec.t.op && code.t.name === spec.t.name;
  if (isSameOperator && code.t.op === 'use' && code.isBlamed(code.t)) return [];
  const inLoop = compareLoop(code, spec);
  if (inLoop !== undefined) return inLoop;
  if (isSameOperator && unordered.has(code.t.op)) return pairUp(code, spec, partsOf(code), partsOf(spec));
  if (encloses(spec, code)) return pairUp(code, spec, [code], partsOf(spec));
  if (encloses(code, spec)) return pairUp(code, spec, partsOf(code), [spec]);
  const here = [{ code: code.at, spec: spec.at }];
  const ours = partsOf(code);
  const theirs = partsOf(spec);
  if (!isSameOperator || ours.length === 0 || ours.length !== theirs.length) return here;
  // The code applies the operator once too often, as in `(b - 1) - 1`.
  if (code.t.op !== 'use' && isSame(ours[0] as Part, spec)) return here;
  // The normal form hides a negated test by exchanging the branches.
  if (code.t.op === 'if' && isSame(ours[1] as Part, theirs[2] as Part)) return here;
  return ours.flatMap((part, index) => compare(part, theirs[index] as Part));
}

/** Whether a junction has an operand that resembles the other side more than the whole junction does. */
function encloses(outer: Part, inner: Part): boolean {
  if (outer.t.op !== '/\\' && outer.t.op !== '\\/') return false;
  return outer.t.args.some((arg) => distance(arg, inner.t) < distance(outer.t, inner.t));
}

/** A loop that yields also contains the conjuncts that follow its `\E` in the TLA+, so those are compared inside it. */
function compareLoop(code: Part, spec: Part): readonly Mismatch[] | undefined {
  const conjunctsOf = (part: Part): readonly Part[] => (part.t.op === '/\\' ? partsOf(part) : [part]);
  const loop = conjunctsOf(code).find(({ t }) => t.op === '\\E' && contains(t, ({ op }) => op === 'primed'));
  const quantifier = conjunctsOf(spec).findLast(({ t }) => t.op === '\\E');
  if (loop === undefined || quantifier === undefined) return undefined;
  const enter = (whole: Part, binder: Part): readonly [domain: Part, body: Part] => {
    const [domain, body] = partsOf(binder) as [Part, Part];
    const conjuncts = [...conjunctsOf(whole), ...conjunctsOf(body)].map(({ t }) => t);
    const others = conjuncts.filter((t) => t !== binder.t);
    return [domain, others.length === 1 ? body : { ...body, t: term('/\\', others, body.at) }];
  };
  const [ourDomain, ourBody] = enter(code, loop);
  const [theirDomain, theirBody] = enter(spec, quantifier);
  return [...compare(ourDomain, theirDomain), ...compare(ourBody, theirBody)];
}

/** Compares unordered operands, each with the most similar one of the other side. */
function pairUp(code: Part, spec: Part, ours: readonly Part[], theirs: readonly Part[]): readonly Mismatch[] {
  const candidates = ours.flatMap((left) =>
    theirs.map((right) => ({ left, right, distance: isSame(left, right) ? -1 : distance(left.t, right.t) })),
  );
  const paired = new Set<Part>();
  const pairs = candidates
    .toSorted((a, b) => a.distance - b.distance)
    .filter(({ left, right }) => !paired.has(left) && !paired.has(right) && paired.add(left).add(right));
  return [
    ...pairs.flatMap(({ left, right }) => compare(left, right)),
    ...ours
      .filter((part) => !paired.has(part))
      .map(({ at }) => ({ code: at, spec: spec.at, lacking: 'spec' }) as const),
    ...theirs
      .filter((part) => !paired.has(part))
      .map(({ at }) => ({ code: code.at, spec: at, lacking: 'code' }) as const),
  ];
}

/** The share of nodes that only one of two terms has, from 0 to 1. */
function distance(left: Term, right: Term): number {
  const wordsOf = (t: Term): readonly string[] => [
    `${t.op} ${t.name}`,
    ...(t.op === 'use' ? [] : t.args.flatMap(wordsOf)),
  ];
  const ours = wordsOf(left);
  const theirs = wordsOf(right);
  const surplus = new Map<string, number>();
  for (const word of ours) surplus.set(word, (surplus.get(word) ?? 0) + 1);
  for (const word of theirs) surplus.set(word, (surplus.get(word) ?? 0) - 1);
  return (
    [...surplus.values()].reduce((sum, count) => sum + Math.abs(count), 0) / (ours.length + theirs.length)
  );
}
