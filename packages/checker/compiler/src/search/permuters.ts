// Applies the permutations of a SYMMETRY to bit-packed variables without decoding them.
import { ensureCapacity } from '@synod/spec/internal';
import type { PackedFunction, PackedSet, PackedVariable, StateLayout } from '../memo/state-layout.js';
import { positionIn, valueOf } from '../values/intern-table.js';
import type { GroupAction, ValuePermutation } from '../values/symmetry.js';
import type { ConcreteValue } from '../values/types.js';

/** Sets the bits of a variable's image in `image`, which starts with the variable's first word and is zero. */
type Permute = (permutation: ValuePermutation, states: Int32Array, at: number, image: Int32Array) => void;

export interface Permuter extends PackedVariable {
  /** Up to this many permutations, it is faster to apply each of them than to look up the value's orbit. */
  readonly maxPermutations: number;
  readonly permute: Permute;
  /** Undefined for a set. */
  readonly fields: PackedFunction | undefined;
}

/**
 * Omits a function whose domain the group changes, because its images do not fit the layout. A function that fits in a
 * word has fewer values, so caching its orbits pays off sooner.
 */
export function createPermuters(
  action: GroupAction,
  { sets, functions }: Pick<StateLayout, 'sets' | 'functions'>,
): readonly Permuter[] {
  const closed = functions.filter(({ shape }) => action.preserves(valueOf(shape().id << 1)));
  return [
    ...closed.toReversed().map((f) => permuter(f, f.count > 1 ? 12 : 2, permuteFunction(f), f)),
    ...sets.map((set) => permuter(set, 128, permuteSet(set))),
  ];
}

function permuter(
  { variable, firstWord, count }: PackedVariable,
  maxPermutations: number,
  permute: Permute,
  fields?: PackedFunction,
): Permuter {
  return { variable, firstWord, count, maxPermutations, permute, fields };
}

type Minimize = (
  permutations: readonly ValuePermutation[],
  states: Int32Array,
  at: number,
  target: Int32Array,
  targetAt: number,
) => void;

/** Writes the lexicographically least image of some variables. Element ids are the same in all threads, so it is too. */
export function createMinimizer(permuters: readonly Permuter[], width: number): Minimize {
  const image = new Int32Array(width);
  const tied: ValuePermutation[] = [];
  return (permutations, states, at, target, targetAt) => {
    let tiedCount = permutations.length;
    for (let i = 0; i < tiedCount; i++) tied[i] = permutations[i] as ValuePermutation;
    for (const { firstWord, count, permute } of permuters) {
      const candidates = tiedCount;
      const least = targetAt + firstWord;
      for (let index = 0; index < candidates; index++) {
        const permutation = tied[index] as ValuePermutation;
        for (let i = 0; i < count; i++) image[i] = 0;
        permute(permutation, states, at, image);
        let order = index === 0 ? -1 : 0;
        for (let i = 0; order === 0 && i < count; i++)
          order = (image[i] as number) - (target[least + i] as number);
        if (order < 0) {
          for (let i = 0; i < count; i++) target[least + i] = image[i] as number;
          tiedCount = 0;
        }
        if (order <= 0) tied[tiedCount++] = permutation;
      }
    }
  };
}

function permuteSet({ firstWord, count, elements, intern }: PackedSet): Permute {
  /** For each permutation and element: the id of the element's image plus 1, or 0 if it is not known yet. */
  const tables: Int32Array[] = [];
  return (permutation, states, at, image) => {
    const table = (tables[permutation.id] ??= new Int32Array(32 * count));
    for (let i = 0; i < count; i++) {
      for (let bits = states[at + firstWord + i] as number; bits !== 0; bits &= bits - 1) {
        const element = 32 * i + 31 - Math.clz32(bits & -bits);
        const moved =
          (table[element] ||= 1 + intern(permutation.apply(elements[element] as ConcreteValue))) - 1;
        image[moved >> 5] = (image[moved >> 5] as number) | (1 << (moved & 31));
      }
    }
  };
}

/** The effect of one permutation on a packed function. */
interface FieldMoves {
  /** For each field, the bit offset that it moves to. */
  readonly targets: Int32Array;
  /** For each value, the id of its image, or 0 if it is not known yet. */
  images: Int32Array;
}

/** The position of an argument's field, in bits from the function's first word. */
export function bitOffsetOf({ bits, shape }: PackedFunction, argument: ConcreteValue): number {
  const fieldsPerWord = Math.floor(32 / bits);
  const index = positionIn(shape(), argument);
  return 32 * Math.floor(index / fieldsPerWord) + (index % fieldsPerWord) * bits;
}

function permuteFunction(f: PackedFunction): Permute {
  const { firstWord, bits, shape, intern, valueAt } = f;
  const { domain } = shape();
  const mask = (2 ** bits - 1) | 0;
  const offsetOf = (argument: ConcreteValue): number => bitOffsetOf(f, argument);
  const sources = Int32Array.from(domain, offsetOf);
  const tables: FieldMoves[] = [];
  const movesOf = (permutation: ValuePermutation): FieldMoves => ({
    targets: Int32Array.from(domain, (argument) => offsetOf(permutation.apply(argument))),
    images: new Int32Array(16),
  });
  return (permutation, states, at, image) => {
    const moves = (tables[permutation.id] ??= movesOf(permutation));
    for (let i = 0; i < sources.length; i++) {
      const from = sources[i] as number;
      const to = moves.targets[i] as number;
      const id = ((states[at + firstWord + (from >> 5)] as number) >>> (from & 31)) & mask;
      if (id >= moves.images.length) moves.images = ensureCapacity(moves.images, id + 1);
      const moved = (moves.images[id] ||= intern(permutation.apply(valueAt(id))));
      image[to >> 5] = (image[to >> 5] as number) | (moved << (to & 31));
    }
  };
}
