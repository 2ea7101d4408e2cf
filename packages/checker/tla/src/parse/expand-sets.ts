import { InputError } from '../error.js';
import { set } from '../values/constructors.js';
import { key, TlaFunction, type TlaRecord, TlaSet, type TlaValue } from '../values/value.js';

/**
 * Limits the expansion of one value. TLC prints large sets unevaluated, and a short text such as `SUBSET SUBSET 1..9`
 * is huge when expanded.
 */
export interface Budget {
  /** The number of elements that may still be created. */
  elements: number;
  /** The number of characters still available for the elements' keys (their canonical text). */
  characters: number;
}

/** Charges a set to the budget, or throws if it is too large. The parser adds the source location. */
function charge(budget: Budget, name: string, elements: number, charactersEach: number): void {
  if (elements > budget.elements || elements * (charactersEach + 8) > budget.characters) {
    const size = elements < Number.MAX_SAFE_INTEGER ? String(elements) : 'too many';
    const message = `${name} has ${size} elements and cannot be expanded: export a smaller set.`;
    throw new InputError('too-large', message);
  }
  budget.elements -= elements;
  budget.characters -= elements * (charactersEach + 8);
}

/** `low..high` */
export function expandRange(low: number | bigint, high: number | bigint, budget: Budget): TlaSet {
  const size = high < low ? 0 : Number(BigInt(high) - BigInt(low)) + 1;
  charge(budget, `${low}..${high}`, size, 8);
  const elements =
    typeof low === 'number' && typeof high === 'number'
      ? Array.from({ length: size }, (_, index) => low + index)
      : Array.from({ length: size }, (_, index) => BigInt(low) + BigInt(index)).map(normalizeInteger);
  return new TlaSet(elements, elements.map(String));
}

/** Normalizes an integer: it stays a bigint only if it is not a safe integer. */
export function normalizeInteger(value: bigint): number | bigint {
  const number = Number(value);
  return Number.isSafeInteger(number) ? number : value;
}

/** `SUBSET base` */
export function expandSubsets(base: TlaSet, budget: Budget): TlaSet {
  charge(budget, `SUBSET of ${base.size} elements`, 2 ** base.size, base.key.length / 2);
  const subsets: TlaSet[] = [];
  for (let mask = 0; mask < 2 ** base.size; mask++) {
    const elements: TlaValue[] = [];
    const keys: string[] = [];
    for (let i = 0; i < base.size; i++) {
      if (((mask >>> i) & 1) === 0) continue;
      elements.push(base.elements[i] as TlaValue);
      keys.push(base.keys[i] as string);
    }
    subsets.push(new TlaSet(elements, keys));
  }
  return set(subsets);
}

/** `first \X second \X …` */
export function expandProduct(factors: readonly TlaSet[], budget: Budget): TlaSet {
  return set(combinations(factors, budget, 'The product', 0));
}

/** `[domain -> range]` */
export function expandFunctions(domain: TlaSet, range: TlaSet, budget: Budget): TlaSet {
  const ranges = domain.elements.map(() => range);
  const all = combinations(ranges, budget, 'The set of functions', domain.key.length);
  return set(all.map((values) => new TlaFunction(domain.elements, values)));
}

/** `[name : set, …]` */
export function expandRecords(fields: readonly (readonly [string, TlaSet])[], budget: Budget): TlaSet {
  const namesLength = key(fields.map(([name]) => name)).length;
  const all = combinations(
    fields.map(([, values]) => values),
    budget,
    'The set of records',
    namesLength,
  );
  return set(
    all.map(
      (values): TlaRecord => Object.fromEntries(fields.map(([name], i) => [name, values[i] as TlaValue])),
    ),
  );
}

/** The Cartesian product. `overhead` estimates the characters that each result needs in addition to its elements. */
function combinations(
  factors: readonly TlaSet[],
  budget: Budget,
  name: string,
  overhead: number,
): TlaValue[][] {
  const size = factors.reduce((product, { size: factor }) => product * factor, 1);
  const charactersEach = factors.reduce(
    (sum, factor) => sum + factor.key.length / Math.max(1, factor.size) + 4,
    overhead,
  );
  charge(budget, name, size, charactersEach);
  return Array.from({ length: size }, (_, index) => {
    let rest = index;
    return factors.map((factor) => {
      const element = factor.elements[rest % factor.size] as TlaValue;
      rest = Math.floor(rest / factor.size);
      return element;
    });
  });
}
