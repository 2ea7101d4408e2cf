// Finds the smallest parts in which two terms differ. This only guides the report: `formulaKey` decides equality.
import { blockOf, junctionOf, type Names, namesWithin, type Slot, unordered } from './formula/key.js';
import { formulaKey, outliner } from './formula/normalise.js';
import { nodesOf, type Origin, operands, type Term } from './formula/term.js';

export interface Mismatch {
  readonly code: Origin;
  readonly spec: Origin;
  /** The side that has nothing for a part of the other. Its origin is then only that of the enclosing formula. */
  readonly lacking?: 'code' | 'spec';
}

interface Part {
  readonly t: Term;
  readonly names: Names;
  readonly at: Origin;
  readonly isCode: boolean;
}

export function locate(code: Term, spec: Term, origins: Mismatch): readonly Mismatch[] {
  const [ours, theirs] = [code, spec].map(
    (t) => new Set(nodesOf(t).flatMap(({ op, name }) => (op === 'use' ? [name] : []))),
  );
  const outline = outliner(ours?.intersection(theirs ?? ours) ?? new Set());
  const root = (t: Term, at: Origin, isCode: boolean): Part =>
    inner({ t, names: new Map(), at, isCode }, outline(t));
  return compare(root(code, origins.code, true), root(spec, origins.spec, false));
}

const isSame = (code: Part, spec: Part): boolean =>
  formulaKey(code.t, code.names) === formulaKey(spec.t, spec.names);

/** Arguments and definitions that stand in give each side parts of the other. Only those of the TLA+ have a column. */
function inner(whole: Part, t: Term, names: Names = whole.names): Part {
  const { at: own = whole.at } = t;
  return {
    t,
    names,
    isCode: whole.isCode,
    at: () => (whole.isCode === 'column' in own() ? whole.at : own)(),
  };
}

function partsOf(whole: Part): readonly Part[] {
  const { t, names } = whole;
  const bound = t.variable && new Map(names).set(t.variable, `at${names.size}`);
  return t.args.map((arg, index) => inner(whole, arg, index === 1 ? bound : undefined));
}

function compare(code: Part, spec: Part): readonly Mismatch[] {
  if (isSame(code, spec)) return [];
  const [ourJunction, theirJunction] = [junctionOf(code.t), junctionOf(spec.t)];
  if (ourJunction !== undefined && ourJunction === theirJunction)
    return compareBlocks(code, spec, ourJunction);
  if (encloses(spec, code) || encloses(code, spec))
    return compareBlocks(code, spec, encloses(spec, code) ? theirJunction : ourJunction);
  const isSameOperator = code.t.op === spec.t.op && code.t.name === spec.t.name;
  const [ours, theirs] = [partsOf(code), partsOf(spec)];
  if (isSameOperator && unordered.has(code.t.op)) return pairUp(code, spec, ours, theirs);
  const here = [{ code: code.at, spec: spec.at }];
  if (!isSameOperator || ours.length === 0 || ours.length !== theirs.length) return here;
  // The code applies the operator once too often, as in `(b - 1) - 1`.
  if (code.t.op !== 'use' && isSame(ours[0] as Part, spec)) return here;
  // The normal form hides a negated test by exchanging the branches.
  if (code.t.op === 'if' && isSame(ours[1] as Part, theirs[2] as Part)) return here;
  return ours.flatMap((part, index) => compare(part, theirs[index] as Part));
}

/** Whether a junction has an operand that resembles the other side more than the whole junction does. */
function encloses(outer: Part, other: Part): boolean {
  if (outer.t.op !== '/\\' && outer.t.op !== '\\/') return false;
  return outer.t.args.some((arg) => distance(arg, other.t) < distance(outer.t, other.t));
}

const domainOf = ({ binder }: Slot): Term => operands(binder)[0];

/** Pairs the quantifiers of two blocks by their sets and uses, and then compares the sets and the operands. */
function compareBlocks(code: Part, spec: Part, junction: string | undefined): readonly Mismatch[] {
  const [ours, theirs] = [blockOf(code.t, junction), blockOf(spec.t, junction)];
  const pairs = nearestPairs(
    ours.slots,
    theirs.slots,
    (a, b) => distance(domainOf(a), domainOf(b)) + difference(usesOf(a), usesOf(b)) / 2,
  );
  const nameOf = (slot: Slot): string =>
    `at${code.names.size}.${pairs.findIndex((pair) => pair.includes(slot))}`;
  const place = (whole: Part, t: Term, around: readonly Slot[]): Part =>
    inner(whole, t, namesWithin(around, whole.names, nameOf));
  const domain = (whole: Part, slot: Slot): Part =>
    place(inner(whole, slot.binder), domainOf(slot), slot.around);
  const unpaired = (whole: Part, { slots, parts }: typeof ours): readonly Part[] => [
    ...parts.map(({ t, around }) => place(whole, t, around)),
    ...slots.filter((slot) => !pairs.flat().includes(slot)).map((slot) => domain(whole, slot)),
  ];
  return [
    ...pairs.flatMap(([a, b]) => compare(domain(code, a), domain(spec, b))),
    ...pairUp(code, spec, unpaired(code, ours), unpaired(spec, theirs)),
  ];
}

/** The places in which a quantifier's variable is an operand. */
function usesOf({ binder }: Slot): Words {
  const uses = nodesOf(binder).flatMap((t) =>
    t.args.flatMap(({ op, variable }, index) =>
      op === 'bound' && variable === binder.variable ? [`${t.op} ${t.name} ${t.args[0]?.name} ${index}`] : [],
    ),
  );
  return new Map(Array.from(Map.groupBy(['', ...uses], String), ([use, all]) => [use, all.length]));
}

function nearestPairs<T>(
  ours: readonly T[],
  theirs: readonly T[],
  measure: (a: T, b: T) => number,
): readonly (readonly [T, T])[] {
  const paired = new Set<T>();
  return ours
    .flatMap((left) => theirs.map((right) => ({ pair: [left, right] as const, apart: measure(left, right) })))
    .toSorted((a, b) => a.apart - b.apart)
    .map(({ pair }) => pair)
    .filter(([left, right]) => !paired.has(left) && !paired.has(right) && paired.add(left).add(right));
}

/** Compares unordered operands, each with the most similar one of the other side. */
function pairUp(code: Part, spec: Part, ours: readonly Part[], theirs: readonly Part[]): readonly Mismatch[] {
  const keys = new Map([...ours, ...theirs].map((part) => [part, formulaKey(part.t, part.names)]));
  const pairs = nearestPairs(ours, theirs, (a, b) => (keys.get(a) === keys.get(b) ? -1 : distance(a.t, b.t)));
  const alone = (parts: readonly Part[]): readonly Part[] =>
    parts.filter((part) => !pairs.flat().includes(part));
  return [
    ...pairs.flatMap(([left, right]) => compare(left, right)),
    ...alone(ours).map(({ at }) => ({ code: at, spec: spec.at, lacking: 'spec' }) as const),
    ...alone(theirs).map(({ at }) => ({ code: code.at, spec: at, lacking: 'code' }) as const),
  ];
}

type Words = ReadonlyMap<string, number>;

const counted = new WeakMap<Term, Words>();

function wordsOf(t: Term): Words {
  return counted.getOrInsertComputed(t, () => {
    const words = new Map([[`${t.op} ${t.name}`, 1]]);
    for (const [word, count] of t.op === 'use' ? [] : t.args.flatMap((arg) => [...wordsOf(arg)]))
      words.set(word, (words.get(word) ?? 0) + count);
    return words;
  });
}

/** The share of nodes that only one of two terms has, from 0 to 1. */
export const distance = (left: Term, right: Term): number => difference(wordsOf(left), wordsOf(right));

function difference(ours: Words, theirs: Words): number {
  let [apart, total] = [0, 0];
  for (const word of new Set([...ours.keys(), ...theirs.keys()])) {
    const [a = 0, b = 0] = [ours.get(word), theirs.get(word)];
    [apart, total] = [apart + Math.abs(a - b), total + a + b];
  }
  return apart / total;
}
