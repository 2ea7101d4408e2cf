import type { TlaValue } from '@synod/tla';
import { requireFunction } from '../builtins/functions.js';
import { requireSet } from '../builtins/sets.js';
import { lazily } from '../cache.js';
import { totalOrder } from './compare.js';
import { fromTla, toTla } from './convert.js';
import { fail, unknownSpan } from './errors.js';
import { show } from './format.js';
import { internFunction, positionIn, shapeOn, wordOf } from './intern-table.js';
import { compose, invert, type Permutation, PermutationGroup } from './permutation-group.js';
import { elementsOf, functionOf, setOf } from './primitives.js';
import {
  type ConcreteValue,
  type InternedValue,
  isEnumerated,
  isFunction,
  isModelValue,
  type Shape,
  type Value,
} from './types.js';

/** A permutation of model values: the image of each one that it moves. */
type Images = ReadonlyMap<ConcreteValue, ConcreteValue>;

/** A permutation of model values, extended to the values that contain them. */
export class ValuePermutation {
  readonly id: number;
  /** The images that have been computed, keyed by the encoded value (`wordOf`). */
  readonly #images = new Map<number, ConcreteValue>();
  /** For each function domain: the permuted domain, and the original position of each of its elements. */
  readonly #shapes = new Map<Shape, { readonly shape: Shape; readonly sources: readonly number[] }>();

  constructor(images: Images, id: number = 0) {
    this.id = id;
    for (const [value, image] of images) this.#images.set(wordOf(value), image);
  }

  apply(value: ConcreteValue): ConcreteValue {
    if (typeof value !== 'object') return value;
    const word = wordOf(value);
    let image = this.#images.get(word);
    if (image === undefined) {
      image = this.#compute(value);
      // A Map holds at most 2^24 entries.
      if (this.#images.size < 2 ** 23) this.#images.set(word, image);
    }
    return image;
  }

  #compute(value: InternedValue): ConcreteValue {
    const { items } = value;
    if (isEnumerated(value))
      return setOf(
        items.map((item) => this.apply(item)),
        unknownSpan,
      );
    if (!isFunction(value)) return value;
    const { shape, sources } = this.#shapes.getOrInsertComputed(value.shape, () => {
      const images = value.shape.domain.map((argument) => this.apply(argument));
      const domain = setOf(images, unknownSpan);
      return { shape: shapeOn(domain), sources: domain.items.map((image) => images.indexOf(image)) };
    });
    const images: ConcreteValue[] = [];
    for (const source of sources) images.push(this.apply(items[source] as ConcreteValue));
    return internFunction(shape, images);
  }
}

/** A subgroup of the symmetry group, with the orbits of the values that it has been applied to. */
interface Subgroup {
  readonly group: PermutationGroup;
  readonly orbits: Map<ConcreteValue, OrbitMember>;
  readonly cosets: Map<string, Coset>;
}

interface OrbitMember {
  readonly orbit: Orbit;
  /** Maps the representative of the orbit to this member. */
  readonly transversalElement: Permutation;
}

interface Orbit {
  readonly representative: ConcreteValue;
  /** The permutations that leave the representative unchanged. */
  readonly stabilizer: () => Subgroup;
}

/**
 * A state is canonicalized one variable at a time. A coset holds the permutations that map the variables processed so far
 * to their orbit representatives. Each is the coset's `representative` followed by an element of `subgroup`.
 */
export interface Coset {
  /** Its index in {@link GroupAction.cosets}. */
  readonly id: number;
  readonly representative: Permutation;
  /** `representative`, extended to values. */
  readonly renaming: ValuePermutation;
  readonly subgroup: Subgroup;
  /** The number of its permutations. */
  readonly size: number;
  readonly members: () => readonly ValuePermutation[];
}

/** The action of a SYMMETRY group on values. */
export class GroupAction {
  readonly cosets: Coset[] = [];
  readonly wholeGroup: Coset;
  /** The values that are permuted. */
  readonly #points: readonly ConcreteValue[];
  readonly #renamings = new Map<string, ValuePermutation>();
  readonly #choice: 'least' | 'first';
  /** Interned subgroups, keyed by group order. Interning lets equal subgroups share their computed orbits. */
  readonly #subgroups = new Map<bigint, Subgroup[]>();

  /** @param choice the representative of an orbit: its least member, which is the same in all threads, or the first member encountered */
  constructor(symmetry: Value, choice: 'least' | 'first') {
    this.#choice = choice;
    const elements = elementsOf(requireSet('SYMMETRY', symmetry, unknownSpan), unknownSpan);
    if (elements.some(isModelValue))
      fail(
        unknownSpan,
        `SYMMETRY expects a set of permutations, such as \`Permutations(S)\`, got ${show(symmetry)}`,
      );
    const maps = elements.map((map) => requireFunction('SYMMETRY', map, unknownSpan));
    const points = [...new Set(maps.flatMap((map) => map.shape.domain))];
    const group = new PermutationGroup(points.length);
    for (const map of maps) {
      const permutation = points.map((point) =>
        points.indexOf(map.items[positionIn(map.shape, point)] ?? point),
      );
      if (permutation.includes(-1) || new Set(permutation).size < points.length)
        fail(unknownSpan, `SYMMETRY expects a set of permutations, but ${show(map)} is not a permutation`);
      group.add(permutation);
    }
    this.#points = points;
    this.wholeGroup = this.#coset(group.identity, this.#internSubgroup(group));
  }

  /** Whether every permutation maps the value to itself. */
  preserves(value: ConcreteValue): boolean {
    return this.wholeGroup.subgroup.group.generators.every(
      (item) => this.#renaming(item).apply(value) === value,
    );
  }

  /** Returns the orbit representative of `value` under `coset`, and the permutations that map the value to it. */
  narrow(coset: Coset, value: ConcreteValue): readonly [ConcreteValue, Coset] {
    const { representative, renaming, subgroup, size } = coset;
    const image = renaming.apply(value);
    if (size === 1) return [image, coset];
    if (!subgroup.orbits.has(image)) this.#addOrbit(subgroup, image);
    const { orbit, transversalElement } = subgroup.orbits.get(image) as OrbitMember;
    return [
      orbit.representative,
      this.#coset(compose(representative, invert(transversalElement)), orbit.stabilizer()),
    ];
  }

  #addOrbit(subgroup: Subgroup, start: ConcreteValue): void {
    const { group, orbits } = subgroup;
    const moves = group.generators.map((generator) => [generator, this.#renaming(generator)] as const);
    const transversal = new Map([[start, group.identity]]);
    let representative = start;
    for (const [member, element] of transversal) {
      if (this.#choice === 'least' && totalOrder(member, representative) < 0) representative = member;
      for (const [generator, renaming] of moves) {
        const image = renaming.apply(member);
        if (!transversal.has(image)) transversal.set(image, compose(element, generator));
      }
    }
    const members = [...transversal.keys()];
    const orbit = { representative, stabilizer: lazily(() => this.#stabilizer(subgroup, members)) };
    const toStart = invert(transversal.get(representative) as Permutation);
    for (const [member, element] of transversal)
      orbits.set(member, { orbit, transversalElement: compose(toStart, element) });
  }

  /** The stabilizer of an orbit's representative, from Schreier generators. The orbit-stabilizer theorem gives its order. */
  #stabilizer(subgroup: Subgroup, members: readonly ConcreteValue[]): Subgroup {
    if (members.length === 1) return subgroup;
    const { group, orbits } = subgroup;
    const transversalElementOf = (member: ConcreteValue): Permutation =>
      (orbits.get(member) as OrbitMember).transversalElement;
    const stabilizer = new PermutationGroup(this.#points.length);
    const order = group.order / BigInt(members.length);
    for (const member of members) {
      if (stabilizer.order === order) break;
      for (const generator of group.generators) {
        const inverse = invert(transversalElementOf(this.#renaming(generator).apply(member)));
        stabilizer.add(compose(compose(transversalElementOf(member), generator), inverse));
      }
    }
    return this.#internSubgroup(stabilizer);
  }

  #internSubgroup(group: PermutationGroup): Subgroup {
    const candidates = this.#subgroups.getOrInsertComputed(group.order, () => []);
    const existing = candidates.find((other) => group.generators.every((item) => other.group.has(item)));
    if (existing !== undefined) return existing;
    const subgroup: Subgroup = { group, orbits: new Map(), cosets: new Map() };
    candidates.push(subgroup);
    return subgroup;
  }

  #renaming(permutation: Permutation): ValuePermutation {
    const points = this.#points;
    return this.#renamings.getOrInsertComputed(permutation.join(), () => {
      const pairs = permutation.map(
        (image, point) => [points[point], points[image]] as [ConcreteValue, ConcreteValue],
      );
      return new ValuePermutation(new Map(pairs), this.#renamings.size);
    });
  }

  #coset(representative: Permutation, subgroup: Subgroup): Coset {
    return subgroup.cosets.getOrInsertComputed(representative.join(), () => {
      const { group } = subgroup;
      const members = lazily(() =>
        group.members().map((member) => this.#renaming(compose(representative, member))),
      );
      const [id, renaming, size] = [this.cosets.length, this.#renaming(representative), Number(group.order)];
      return (this.cosets[id] = { id, representative, renaming, subgroup, size, members });
    });
  }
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
    // If sets overlap, only the first is permuted, and its permutations must preserve the others.
    if (elements.length > 1 && elements.every((element) => isModelValue(element) && !moved.has(element)))
      sets.push(elements);
  }
  const preservesConstants = (permutation: Images): boolean => {
    const renaming = new ValuePermutation(permutation);
    return values.every((value) => renaming.apply(value) === value);
  };
  const symmetries = (allPermutations(sets) ?? swaps(sets)).filter(preservesConstants);
  if (!symmetries.some((permutation) => [...permutation].some(([from, to]) => from !== to))) return undefined;
  return toTla(
    setOf(
      symmetries.map((permutation) => functionOf(permutation, unknownSpan)),
      unknownSpan,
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
