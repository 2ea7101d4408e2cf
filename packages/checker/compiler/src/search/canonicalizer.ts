import { lazily } from '../cache.js';
import type { Engine } from '../engine.js';
import type { PackedSet, StateLayout } from '../memo/state-layout.js';
import type { WithTable } from '../values/intern-table.js';
import { type Coset, GroupAction, type ValuePermutation } from '../values/symmetry.js';
import type { ConcreteValue, Value } from '../values/types.js';
import { hashOf, SeenSet } from './seen-set.js';

type Layout = Pick<StateLayout, 'width' | 'out' | 'read' | 'write' | 'words' | 'sets'>;
type Canonicalize = NonNullable<Engine['representative']>;

/** Canonicalizes one variable under a coset of permutations. @returns the permutations that yield its representative */
type CanonicalizeVariable = (coset: Coset, ...states: Parameters<Canonicalize>) => Coset;

/** Up to this many permutations, it is faster to apply each of them to a packed set (bitset) than to decode the set. */
const maxEnumeratedPermutations = 128;

/**
 * Returns a function that maps all symmetric states to one representative. Each variable in turn is mapped to the
 * representative of its orbit, and only the permutations that achieve this are applied to the next variable. The
 * cost depends on the size of the orbits, not of the group.
 *
 * @param symmetry the set of permutations that the cfg file names; they stand for the group that they generate
 * @param hasView whether states are keyed by the VIEW of their representative. The state counts then depend on the
 * choice of representative, so that choice must not depend on the layout.
 */
export function createCanonicalizer(
  symmetry: () => Value,
  layout: Layout,
  withTable: WithTable,
  hasView: boolean,
): Canonicalize {
  const prepared = lazily((): Canonicalize => {
    const action = new GroupAction(symmetry(), hasView ? 'first' : 'least');
    // Packed sets have the largest number of distinct values, so they come last, when few permutations remain.
    const sets = hasView ? [] : layout.sets;
    const unpacked = [...layout.words.keys()].filter(
      (index) => !sets.some(({ variable }) => variable === index),
    );
    const steps = [...unpacked.toReversed(), ...sets.map(({ variable }) => variable)].map((variable) =>
      createVariableCanonicalizer(action, layout, variable),
    );
    const minimize = sets.map((_, index) => setMinimizer(sets.slice(index), layout.width));
    return (states, at, target, targetAt) => {
      let coset = action.wholeGroup;
      for (let i = 0; i < steps.length; i++) {
        if (i >= unpacked.length && coset.size <= maxEnumeratedPermutations)
          return minimize[i - unpacked.length]?.(coset.members(), states, at, target, targetAt);
        coset = (steps[i] as CanonicalizeVariable)(coset, states, at, target, targetAt);
      }
    };
  });
  return (states, at, target, targetAt) => withTable(() => prepared()(states, at, target, targetAt));
}

/** Creates the `CanonicalizeVariable` function for one variable, memoized by the coset and the variable's encoded words. */
function createVariableCanonicalizer(
  action: GroupAction,
  { out, read, write, words }: Layout,
  variable: number,
): CanonicalizeVariable {
  const [firstWord = 0] = words[variable] ?? [];
  const count = words[variable]?.length ?? 0;
  // A cache row holds a coset and the words of a value, followed by the remaining coset and the words of the representative.
  const half = 1 + count;
  const cache = new SeenSet({ keyWidth: half, stateAt: half, stride: 2 * half }, 1 << 10);
  const entry = new Int32Array(2 * half);
  const compute = (coset: Coset, states: Int32Array, at: number, hash: number): number => {
    const [representative, rest] = action.narrow(coset, read[variable]?.(states, at) as ConcreteValue);
    entry[half] = rest.id;
    // Encoding overwrites the engine's successor, which may be the state that is being read.
    for (let i = 0; i < count; i++) entry[half + 1 + i] = out[firstWord + i] as number;
    write[variable]?.(representative);
    for (let i = 0; i < count; i++) {
      const word = out[firstWord + i] as number;
      out[firstWord + i] = entry[half + 1 + i] as number;
      entry[half + 1 + i] = word;
    }
    if (cache.rows === cache.capacity) cache.grow();
    return cache.add(entry, 0, hash);
  };
  return (coset, states, at, target, targetAt) => {
    entry[0] = coset.id;
    for (let i = 0; i < count; i++) entry[1 + i] = states[at + firstWord + i] as number;
    const hash = hashOf(entry, 0, half);
    let row = cache.find(entry, 0, hash);
    if (row < 0) row = compute(coset, states, at, hash);
    const segment = cache.segment(row);
    const start = cache.start(row) + half;
    for (let i = 0; i < count; i++) target[targetAt + firstWord + i] = segment[start + 1 + i] as number;
    return action.cosets[segment[start] as number] as Coset;
  };
}

/** Writes the minimal image of some packed sets under a list of permutations. Element ids are the same in all threads. */
function setMinimizer(
  sets: readonly PackedSet[],
  width: number,
): (candidates: readonly ValuePermutation[], ...states: Parameters<Canonicalize>) => void {
  const image = new Int32Array(width);
  const words = sets.flatMap(({ firstWord, count }) =>
    Array.from({ length: count }, (_, i) => firstWord + i),
  );
  const permuters = sets.map((set) => setPermuter(set, image));
  return (candidates, states, at, target, targetAt) => {
    for (let index = 0; index < candidates.length; index++) {
      for (const permute of permuters) permute(candidates[index] as ValuePermutation, states, at);
      let order = index === 0 ? -1 : 0;
      for (let i = 0; order === 0 && i < words.length; i++)
        order = (image[words[i] as number] as number) - (target[targetAt + (words[i] as number)] as number);
      if (order < 0) for (const word of words) target[targetAt + word] = image[word] as number;
    }
  };
}

/** Writes the image of a packed set to its words in `image`, by moving its bits. */
function setPermuter(
  { firstWord, count, elements, intern }: PackedSet,
  image: Int32Array,
): (permutation: ValuePermutation, states: Int32Array, at: number) => void {
  /** For each permutation and element: the id of the element's image plus 1, or 0 if it is not known yet. */
  const tables: Int32Array[] = [];
  return (permutation, states, at) => {
    const table = (tables[permutation.id] ??= new Int32Array(32 * count));
    for (let i = 0; i < count; i++) image[firstWord + i] = 0;
    for (let i = 0; i < count; i++) {
      for (let bits = states[at + firstWord + i] as number; bits !== 0; bits &= bits - 1) {
        const element = 32 * i + 31 - Math.clz32(bits & -bits);
        const moved =
          (table[element] ||= 1 + intern(permutation.apply(elements[element] as ConcreteValue))) - 1;
        image[firstWord + (moved >> 5)] = (image[firstWord + (moved >> 5)] as number) | (1 << (moved & 31));
      }
    }
  };
}
