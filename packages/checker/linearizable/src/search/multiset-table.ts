/**
 * Interned multisets of small integers. Each is identified by an id, so equality is a comparison of numbers, and
 * insertions are memoized.
 */
export class MultisetTable {
  readonly empty: number = 0;
  readonly #members: (readonly number[])[] = [[]];
  readonly #ids = new Map<string, number>([['', 0]]);
  readonly #insertions = new Map<number, number>();
  readonly #width: number;

  /** @param width an exclusive upper bound on the elements */
  constructor(width: number) {
    this.#width = width;
  }

  members(multiset: number): readonly number[] {
    return this.#members[multiset] as readonly number[];
  }

  size(multiset: number): number {
    return this.members(multiset).length;
  }

  has(multiset: number, member: number): boolean {
    return this.members(multiset).includes(member);
  }

  count(multiset: number, member: number): number {
    let count = 0;
    for (const element of this.members(multiset)) if (element === member) count++;
    return count;
  }

  with(multiset: number, member: number): number {
    const cacheKey = multiset * this.#width + member;
    const known = this.#insertions.get(cacheKey);
    if (known !== undefined) return known;
    const next = this.#intern([...this.members(multiset), member].sort((a, b) => a - b));
    this.#insertions.set(cacheKey, next);
    return next;
  }

  /** Removes all occurrences of a member. */
  without(multiset: number, member: number): number {
    return this.#intern(this.members(multiset).filter((element) => element !== member));
  }

  /** Whether `multiset` is a subset of `other`, counting multiplicities. */
  isSubset(multiset: number, other: number): boolean {
    if (multiset === other || multiset === this.empty) return true;
    const larger = this.members(other);
    let index = 0;
    for (const member of this.members(multiset)) {
      while (index < larger.length && (larger[index] as number) < member) index++;
      if (larger[index] !== member) return false;
      index++;
    }
    return true;
  }

  #intern(members: readonly number[]): number {
    const text = members.join();
    const known = this.#ids.get(text);
    if (known !== undefined) return known;
    const id = this.#members.length;
    this.#members.push(members);
    this.#ids.set(text, id);
    return id;
  }
}
