/** A hash table from pairs of integers to integers. The first of a pair is never 0, and neither is a value. */
export class PairTable {
  #size = 0;
  /** Each slot has the pair and its value. */
  #slots = new Int32Array(3 << 10);
  #shift = 22;

  get bytes(): number {
    return this.#slots.byteLength;
  }

  /** 0 if the pair is absent. */
  get(first: number, second: number): number {
    return this.#slots[this.#find(first, second) + 2] as number;
  }

  /** Adds a pair that is absent. @returns the value */
  add(first: number, second: number, value: number): number {
    if (6 * this.#size > this.#slots.length) this.#grow();
    this.#size++;
    this.#store(first, second, value);
    return value;
  }

  /** Interns lists of integers, starting from {@link emptyList}. @returns the id of the list with one more item */
  append(list: number, item: number): number {
    return this.get(list, item) || this.add(list, item, emptyList + 1 + this.#size);
  }

  #find(first: number, second: number): number {
    const slots = this.#slots;
    let at = 3 * ((Math.imul(first, 0x9e3779b1 | 0) + Math.imul(second, 0x85ebca6b | 0)) >>> this.#shift);
    while (slots[at] !== 0 && (slots[at] !== first || slots[at + 1] !== second))
      at = at + 3 === slots.length ? 0 : at + 3;
    return at;
  }

  #store(first: number, second: number, value: number): void {
    const at = this.#find(first, second);
    this.#slots[at] = first;
    this.#slots[at + 1] = second;
    this.#slots[at + 2] = value;
  }

  #grow(): void {
    const old = this.#slots;
    this.#slots = new Int32Array(2 * old.length);
    this.#shift--;
    for (let at = 0; at < old.length; at += 3)
      if (old[at] !== 0) this.#store(old[at] as number, old[at + 1] as number, old[at + 2] as number);
  }
}

export const emptyList = 1;
