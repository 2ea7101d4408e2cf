import type { TlaValue } from '@synod/tla';
import { requireFunction } from '../builtins/functions.js';
import { requireSet } from '../builtins/sets.js';
import { getOrCompute, lazily } from '../cache.js';
import { fromTla, toTla } from './convert.js';
import { fail, nowhere } from './errors.js';
import { show } from './format.js';
import type { WithTable } from './intern-table.js';
import { positionIn, valueOf, wordOf } from './intern-table.js';
import { compose, invert, type Permutation, PermutationGroup } from './permutation-group.js';
import { elementsOf, functionOf, setOf } from './primitives.js';
import {
  type ConcreteValue,
  type InternedValue,
  isEnumerated,
  isFunction,
  isModel,
  type Value,
} from './types.js';

/**
 * Maps values to their images under a permutation. It starts with the moved model values, and caches every image that
 * is computed.
 */
type Images = Map<ConcreteValue, ConcreteValue>;

/** A subgroup of the symmetry group, with the orbits of the values that it has been applied to. */
interface Subgroup {
  readonly group: PermutationGroup;
  readonly orbits: Map<ConcreteValue, OrbitMember>;
  readonly cosets: Map<string, Coset>;
}

interface OrbitMember {
  readonly orbit: Orbit;
  /** Maps the representative of the orbit to this member. */
  readonly path: Permutation;
}

interface Orbit {
  readonly representative: ConcreteValue;
  /** The permutations that leave the representative unchanged. */
  readonly stabilizer: () => Subgroup;
}

/** The permutations that map the variables handled so far to their representatives: `first`, then any of `subgroup`. */
interface Coset {
  readonly first: Permutation;
  readonly subgroup: Subgroup;
  /** By the word of the next variable's value: the word of its representative, and the permutations that remain. */
  readonly next: Map<number, readonly [representative: number, rest: Coset]>;
}

/**
 * Returns a function that maps all symmetric states to one representative. Each variable in turn is mapped to the
 * representative of its orbit, and only the permutations that achieve this are applied to the next one. The cost
 * depends on the size of the orbits, not of the group.
 *
 * @param symmetry the set of permutations that the cfg file names; they stand for the group that they generate
 */
export function createCanonicalizer(
  symmetry: () => Value,
  width: number,
  withTable: WithTable,
): (states: Int32Array, index: number, target: Int32Array, targetAt: number) => void {
  const action = lazily(() => new GroupAction(symmetry()));
  return (states, index, target, targetAt) =>
    withTable(() => {
      let coset = action().whole;
      for (let i = width - 1; i >= 0; i--) {
        const word = states[index + i] as number;
        let found = coset.next.get(word);
        if (found === undefined) coset.next.set(word, (found = action().narrow(coset, valueOf(word))));
        target[targetAt + i] = found[0];
        coset = found[1];
      }
    });
}

/** The action of a SYMMETRY group on values. */
class GroupAction {
  readonly whole: Coset;
  /** The values that are permuted. */
  readonly #points: readonly ConcreteValue[];
  readonly #images = new Map<string, Images>();
  /** By their order. Equal subgroups are shared, so that they share their orbits. */
  readonly #subgroups = new Map<bigint, Subgroup[]>();

  constructor(symmetry: Value) {
    const elements = elementsOf(requireSet('SYMMETRY', symmetry, nowhere), nowhere);
    const maps = elements.map((map) => requireFunction('SYMMETRY', map, nowhere));
    const points = [...new Set(maps.flatMap((map) => map.shape.domain))];
    const group = new PermutationGroup(points.length);
    for (const map of maps) {
      const permutation = points.map((point) =>
        points.indexOf(map.items[positionIn(map.shape, point)] ?? point),
      );
      if (permutation.includes(-1) || new Set(permutation).size < points.length)
        fail(nowhere, `SYMMETRY expects a set of permutations, but ${show(map)} is not a permutation`);
      group.add(permutation);
    }
    this.#points = points;
    this.whole = cosetOf(group.identity, this.#shared(group));
  }

  /** Returns the word of the representative of `value` under `coset`, and the permutations that map the value to it. */
  narrow({ first, subgroup }: Coset, value: ConcreteValue): readonly [number, Coset] {
    const image = imageOf(value, this.#imagesUnder(first));
    if (!subgroup.orbits.has(image)) this.#addOrbit(subgroup, image);
    const { orbit, path } = subgroup.orbits.get(image) as OrbitMember;
    return [wordOf(orbit.representative), cosetOf(compose(first, invert(path)), orbit.stabilizer())];
  }

  #addOrbit(subgroup: Subgroup, representative: ConcreteValue): void {
    const { group, orbits } = subgroup;
    const moves = group.generators.map((generator) => [generator, this.#imagesUnder(generator)] as const);
    const members = [representative];
    const orbit = { representative, stabilizer: lazily(() => this.#stabilizer(subgroup, members)) };
    orbits.set(representative, { orbit, path: group.identity });
    for (const member of members) {
      const { path } = orbits.get(member) as OrbitMember;
      for (const [generator, images] of moves) {
        const image = imageOf(member, images);
        if (orbits.has(image)) continue;
        orbits.set(image, { orbit, path: compose(path, generator) });
        members.push(image);
      }
    }
  }

  /** The stabilizer of an orbit's representative, from Schreier generators. The orbit-stabilizer theorem gives its order. */
  #stabilizer(subgroup: Subgroup, members: readonly ConcreteValue[]): Subgroup {
    if (members.length === 1) return subgroup;
    const { group, orbits } = subgroup;
    const pathTo = (member: ConcreteValue): Permutation => (orbits.get(member) as OrbitMember).path;
    const stabilizer = new PermutationGroup(this.#points.length);
    const order = group.order / BigInt(members.length);
    for (const member of members) {
      if (stabilizer.order === order) break;
      for (const generator of group.generators) {
        const back = invert(pathTo(imageOf(member, this.#imagesUnder(generator))));
        stabilizer.add(compose(compose(pathTo(member), generator), back));
      }
    }
    return this.#shared(stabilizer);
  }

  #shared(group: PermutationGroup): Subgroup {
    const candidates = getOrCompute(this.#subgroups, group.order, () => []);
    const known = candidates.find((other) => group.generators.every((item) => other.group.has(item)));
    if (known !== undefined) return known;
    const subgroup: Subgroup = { group, orbits: new Map(), cosets: new Map() };
    candidates.push(subgroup);
    return subgroup;
  }

  #imagesUnder(permutation: Permutation): Images {
    const points = this.#points;
    const images = (): Images =>
      new Map(
        permutation.map((image, point) => [points[point] as ConcreteValue, points[image] as ConcreteValue]),
      );
    return getOrCompute(this.#images, permutation.join(), images);
  }
}

function cosetOf(first: Permutation, subgroup: Subgroup): Coset {
  return getOrCompute(subgroup.cosets, first.join(), () => ({ first, subgroup, next: new Map() }));
}

function imageOf(value: ConcreteValue, permutation: Images): ConcreteValue {
  if (typeof value !== 'object') return value;
  let image = permutation.get(value);
  if (image === undefined) permutation.set(value, (image = imageOfItem(value, permutation)));
  return image;
}

function imageOfItem(item: InternedValue, permutation: Images): ConcreteValue {
  const values = item.items.map((value) => imageOf(value, permutation));
  if (isEnumerated(item)) return setOf(values, nowhere);
  if (!isFunction(item)) return item;
  const pairs = item.shape.domain.map(
    (one, index) => [imageOf(one, permutation), values[index] as ConcreteValue] as const,
  );
  return functionOf(new Map(pairs), nowhere);
}

/** Above this many candidate permutations, only swaps of two model values are tried. */
const maxCandidates = 5040;

/**
 * The permutations of model values that preserve every constant of a model. Each constant set of model values is
 * permuted within itself: acceptors among acceptors, and values among values. This is sound unless the specification
 * distinguishes them with CHOOSE.
 *
 * @returns a set of functions, as for SYMMETRY, or undefined if only the identity qualifies
 */
export function symmetryOfConstants(constants: ReadonlyMap<string, TlaValue>): TlaValue | undefined {
  const values = Array.from(constants.values(), (value) => fromTla(value));
  const sets: (readonly ConcreteValue[])[] = [];
  for (const value of values) {
    const elements = isEnumerated(value) ? value.items : [];
    const moved = new Set(sets.flat());
    // Of overlapping sets only the first is permuted. The others must then be preserved by those permutations.
    if (elements.length > 1 && elements.every((element) => isModel(element) && !moved.has(element)))
      sets.push(elements);
  }
  const preservesConstants = (permutation: Images): boolean => {
    const images = new Map(permutation);
    return values.every((value) => imageOf(value, images) === value);
  };
  const kept = (allPermutations(sets) ?? swaps(sets)).filter(preservesConstants);
  if (!kept.some((permutation) => [...permutation].some(([from, to]) => from !== to))) return undefined;
  return toTla(
    setOf(
      kept.map((permutation) => functionOf(permutation, nowhere)),
      nowhere,
    ),
  );
}

/** All combinations of permutations of each set. Undefined if there are too many. */
function allPermutations(sets: readonly (readonly ConcreteValue[])[]): readonly Images[] | undefined {
  let all: readonly Images[] = [new Map()];
  for (const elements of sets) {
    for (const [index, element] of elements.entries()) {
      // The new element stays fixed, or swaps images with an earlier one.
      const targets = elements.slice(0, index + 1);
      if (all.length * targets.length > maxCandidates) return undefined;
      all = all.flatMap((item) =>
        targets.map((other) => new Map([...item, [element, item.get(other) ?? element], [other, element]])),
      );
    }
  }
  return all;
}

/** The permutations that swap two elements of one set. */
function swaps(sets: readonly (readonly ConcreteValue[])[]): readonly Images[] {
  return sets.flatMap((elements) =>
    elements.flatMap((item, index) =>
      elements.slice(0, index).map(
        (other) =>
          new Map([
            [item, other],
            [other, item],
          ]),
      ),
    ),
  );
}
