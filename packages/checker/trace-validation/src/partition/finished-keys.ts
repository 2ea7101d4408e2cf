/** Each slot is two words of hash, then the value. A first word of 0 marks an empty slot. */
const slotSize = 3;

/**
 * Maps the keys of finished instances to a 32-bit integer each, in 16 to 32 bytes per key. It stores a 64-bit hash
 * instead of the key. A collision makes a new instance look like a late event of a finished one, which never conforms.
 */
export class FinishedKeys {
  size = 0;
  #slots = new Int32Array(1024 * slotSize);

  get(key: string): number | undefined {
    const slot = this.#find(...hashOf(key));
    return this.#slots[slot] === 0 ? undefined : this.#slots[slot + 2];
  }

  set(key: string, value: number): void {
    if (this.#put(...hashOf(key), value)) this.size += 1;
    if (this.size * slotSize * 4 > this.#slots.length * 3) this.#grow();
  }

  /** Returns whether the hash is new. */
  #put(first: number, second: number, value: number): boolean {
    const slot = this.#find(first, second);
    const isNew = this.#slots[slot] === 0;
    this.#slots[slot] = first;
    this.#slots[slot + 1] = second;
    this.#slots[slot + 2] = value;
    return isNew;
  }

  /** The offset of the slot that has this hash, or of the empty slot where it belongs. */
  #find(first: number, second: number): number {
    const slots = this.#slots;
    const mask = slots.length / slotSize - 1;
    for (let index = second & mask; ; index = (index + 1) & mask) {
      const slot = index * slotSize;
      if (slots[slot] === 0 || (slots[slot] === first && slots[slot + 1] === second)) return slot;
    }
  }

  #grow(): void {
    const old = this.#slots;
    this.#slots = new Int32Array(old.length * 2);
    for (let slot = 0; slot < old.length; slot += slotSize)
      if (old[slot] !== 0) this.#put(old[slot] as number, old[slot + 1] as number, old[slot + 2] as number);
  }
}

/** Two 32-bit hashes with different multipliers. The first is never 0. */
function hashOf(key: string): readonly [number, number] {
  let first = 0x811c9dc5 | 0;
  let second = key.length;
  for (let i = 0; i < key.length; i++) {
    const code = key.charCodeAt(i);
    first = Math.imul(first ^ code, 0x85ebca6b);
    first ^= first >>> 13;
    second = Math.imul(second ^ code, 0xc2b2ae35);
    second ^= second >>> 16;
  }
  second = Math.imul(second + first, 0x9e3779b1);
  return [first || 1, second ^ (second >>> 15)];
}
