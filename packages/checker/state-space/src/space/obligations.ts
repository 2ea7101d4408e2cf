/** What the rest of a behaviour must satisfy, in conjunctive normal form. An empty clause is a violation. */
export type Obligation = readonly (readonly number[])[];

const chunkBits = 8;
const chunkMask = (1 << chunkBits) - 1;

const textOf = (obligation: Obligation = []): string => JSON.stringify(obligation);
const mix = (hash: number, box: number): number => Math.imul((hash >>> 15) ^ hash ^ box, 0x9e3779b1);

function hashOf(obligation: Obligation): number {
  return obligation.reduce((sum, clause) => (sum + mix(clause.reduce(mix, -1), 0)) | 0, 0);
}

/** The obligation of each conjunct of a property. An update shares the chunks that it leaves alone. */
export class Obligations {
  static readonly none: Obligations = new Obligations([], 0);
  static readonly violated: Obligations = new Obligations([[[[]]]], 1);
  readonly hash: number;
  readonly #chunks: readonly (readonly Obligation[] | undefined)[];

  private constructor(chunks: readonly (readonly Obligation[] | undefined)[], hash: number) {
    this.#chunks = chunks;
    this.hash = hash;
  }

  at(conjunct: number): Obligation {
    return this.#chunks[conjunct >> chunkBits]?.[conjunct & chunkMask] ?? [];
  }

  with(conjunct: number, obligation: Obligation): Obligations {
    if (textOf(obligation) === textOf(this.at(conjunct))) return this;
    const chunks = [...this.#chunks];
    const chunk = [...(chunks[conjunct >> chunkBits] ?? [])];
    chunk[conjunct & chunkMask] = obligation;
    chunks[conjunct >> chunkBits] = chunk;
    return new Obligations(chunks, (this.hash - hashOf(this.at(conjunct)) + hashOf(obligation)) | 0);
  }

  equals(other: Obligations): boolean {
    return this === other || (this.#isPartOf(other) && other.#isPartOf(this));
  }

  #isPartOf(other: Obligations): boolean {
    return this.#chunks.every((chunk = [], i) => {
      const theirs = other.#chunks[i];
      return chunk === theirs || chunk.every((obligation, j) => textOf(obligation) === textOf(theirs?.[j]));
    });
  }
}
