import type { Span } from '../parse/syntax.js';
import { gives, type Item, LazySet, type Operations, type Stored, type Value } from './item.js';
import { concrete, elementsOf, isIn, multiplySizes, sizeOf } from './set.js';
import { functionSet, needSet } from './sets.js';
import { beyond, fail, needInteger, show } from './show.js';
import { internFunction, shapeOn, sortedSet } from './store.js';

/** The binomial coefficient. It is exact for every result that fits in 32 bits, and saturates for huge ones. */
function binomial(n: number, k: number): number {
  if (k < 0 || k > n) return 0;
  if (k > 0 && !(n < Infinity)) return n;
  let ways = 1;
  for (let i = 1; i <= Math.min(k, n - k) && ways < Infinity; i++) ways = (ways * (n + 1 - i)) / i;
  return Math.min(ways, Number.MAX_VALUE);
}

/** The subsets with `k` elements, in TLC's order. Takes time proportional to the size of the result. */
function combinations(elements: readonly Stored[], k: number): readonly Item[] {
  const subsets: Item[] = [];
  const indices = Array.from({ length: k }, (_, index) => index);
  const slack = elements.length - k;
  if (slack < 0) return subsets;
  for (;;) {
    subsets.push(sortedSet(indices.map((index) => elements[index] as Stored)));
    const movable = indices.findLastIndex((index, position) => index < position + slack);
    if (movable < 0) break;
    const start = (indices[movable] as number) + 1;
    for (let position = movable; position < k; position++) indices[position] = start + position - movable;
  }
  return subsets;
}

/** `kSubset(k, S)`. Membership and cardinality do not enumerate it. */
function kSubset(count: Value, base: Value, span: Span): Value {
  const k = needInteger('kSubset', count, span);
  const set = needSet('kSubset', base, span);
  if (k <= 0) return sortedSet(k === 0 ? [sortedSet([])] : []);
  return new LazySet({
    name: () => `kSubset(${k}, ${show(set)})`,
    size: () => binomial(sizeOf(set), k),
    has: (value, at) => {
      const elements = elementsOf(needSet('\\in kSubset', value, at), at);
      return elements.length === k && elements.every((element) => isIn(element, set, at));
    },
    list: () => combinations((concrete(set, span) as Item).items, k),
  });
}

/** `Injection(S, T)`. Enumerating it skips the functions that are not injective, which are most of `[S -> T]`. */
function injections(domain: Value, range: Value, span: Span): Value {
  const functions = functionSet(domain, range, span);
  const from = concrete(domain, span) as Item;
  return new LazySet({
    name: () => `Injection(${show(domain)}, ${show(range)})`,
    size: () => {
      const choices = sizeOf(range);
      return from.items.reduce<number>((size, _, taken) => multiplySizes(size, choices - taken), 1);
    },
    has: (value, at) =>
      isIn(value, functions, at) && new Set((value as Item).items).size === from.items.length,
    list: () => {
      let prefixes: (readonly Stored[])[] = [[]];
      for (let length = 0; length < from.items.length; length++) {
        const elements = elementsOf(range, span);
        prefixes = prefixes.flatMap((prefix) =>
          elements.filter((element) => !prefix.includes(element)).map((element) => [...prefix, element]),
        );
      }
      return prefixes.map((values) => internFunction(shapeOn(from), values));
    },
  });
}

/** Operators of the community modules whose TLA+ definitions take exponential time or overflow early. */
export const combinatorialOperations: Operations = {
  choose: gives.two((total, chosen, span) => {
    const n = needInteger('choose', total, span);
    const k = needInteger('choose', chosen, span);
    if (n < 0 || k < 0) fail(span, `choose needs natural numbers, not ${Math.min(n, k)}`);
    const ways = binomial(n, k);
    return ways > 0x7fffffff ? beyond(`choose(${n}, ${k})`, span) : ways;
  }),
  kSubset: gives.two(kSubset),
  Injection: gives.two(injections),
};
