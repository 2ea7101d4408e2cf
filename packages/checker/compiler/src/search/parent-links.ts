import { ensureCapacity } from '@synod/spec/internal';

/**
 * The parent of each state, for reconstructing counterexamples. A row is a state's index in the seen set. In
 * breadth-first order, parent rows never decrease, so they are stored as unary-coded deltas: for each state, as many
 * 0 bits as the difference from the previous parent, then a 1 bit.
 */
export class ParentLinks {
  #bits: Int32Array = new Int32Array(1024);
  #end = 0;
  #rows = 0;
  #parent = -1;

  /** Records the parent of the next row. @param parent -1 for an initial state; never less than the previous parent */
  add(parent: number): void {
    this.#end += parent - this.#parent;
    this.#parent = parent;
    if (this.#end >>> 5 >= this.#bits.length) this.#bits = ensureCapacity(this.#bits, (this.#end >>> 5) + 1);
    this.#bits[this.#end >>> 5] = (this.#bits[this.#end >>> 5] as number) | (1 << (this.#end & 31));
    this.#end++;
    this.#rows++;
  }

  /** Forgets all but the first rows. */
  truncate(rows: number): void {
    for (; this.#end > 0; this.#end--) {
      const word = (this.#end - 1) >>> 5;
      const bit = 1 << (this.#end - 1);
      if (((this.#bits[word] as number) & bit) === 0) this.#parent--;
      else if (this.#rows === rows) return;
      else this.#rows--;
      this.#bits[word] = (this.#bits[word] as number) & ~bit;
    }
  }

  /** The rows of a shortest path from an initial state to this row. Empty for row -1. */
  pathTo(row: number): readonly number[] {
    const path: number[] = [];
    let [target, last, parent] = [row, this.#rows - 1, this.#parent];
    for (let bit = this.#end - 1; target >= 0; bit--) {
      if (((this.#bits[bit >>> 5] as number) & (1 << (bit & 31))) === 0) parent--;
      else if (last-- === target) {
        path.push(target);
        target = parent;
      }
    }
    return path.toReversed();
  }
}
