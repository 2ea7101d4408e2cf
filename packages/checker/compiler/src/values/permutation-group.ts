/** A permutation of `0..n-1`: the image of each point. */
export type Permutation = readonly number[];

/** The permutation that applies `first` and then `second`. */
export function compose(first: Permutation, second: Permutation): Permutation {
  return first.map((point) => second[point] as number);
}

export function invert(permutation: Permutation): Permutation {
  const inverse = [...permutation];
  for (const [point, image] of permutation.entries()) inverse[image] = point;
  return inverse;
}

/** One level of a stabilizer chain: the subgroup that fixes all earlier points. */
interface Level {
  readonly generators: Permutation[];
  /** For each image of this level's point, a member of the subgroup that maps the point to it. */
  readonly transversal: Map<number, Permutation>;
}

/** A permutation group, stored as a stabilizer chain (Schreier-Sims) so that its members need not be enumerated. */
export class PermutationGroup {
  readonly identity: Permutation;
  readonly #levels: readonly Level[];

  /** Creates the trivial group on `degree` points. */
  constructor(degree: number) {
    this.identity = Array.from({ length: degree }, (_, point) => point);
    this.#levels = this.identity.map((point) => ({
      generators: [],
      transversal: new Map([[point, this.identity]]),
    }));
  }

  /** The added permutations that enlarged the group. */
  get generators(): readonly Permutation[] {
    return this.#levels[0]?.generators ?? [];
  }

  /** The number of members. */
  get order(): bigint {
    return this.#levels.reduce((order, { transversal }) => order * BigInt(transversal.size), 1n);
  }

  /** Enumerates all members. Use it only for a small group. */
  members(): readonly Permutation[] {
    return this.#levels.reduce(
      (outer, { transversal }) =>
        [...transversal.values()].flatMap((first) => outer.map((rest) => compose(first, rest))),
      [this.identity],
    );
  }

  has(permutation: Permutation): boolean {
    let rest = permutation;
    for (const [point, { transversal }] of this.#levels.entries()) {
      if (rest[point] === point) continue;
      const representative = transversal.get(rest[point] as number);
      if (representative === undefined) return false;
      rest = compose(rest, invert(representative));
    }
    return true;
  }

  /** Extends the group to the smallest one that contains `permutation`. */
  add(permutation: Permutation): void {
    this.#addAt(0, permutation);
  }

  #addAt(point: number, generator: Permutation): void {
    if (this.has(generator)) return;
    const { generators, transversal } = this.#levels[point] as Level;
    generators.push(generator);
    const pending = Array.from(transversal.values(), (member) => compose(member, generator));
    for (const member of pending) {
      const image = member[point] as number;
      const existing = transversal.get(image);
      if (existing === undefined) {
        transversal.set(image, member);
        pending.push(...generators.map((next) => compose(member, next)));
      } else this.#addAt(point + 1, compose(member, invert(existing)));
    }
  }
}
