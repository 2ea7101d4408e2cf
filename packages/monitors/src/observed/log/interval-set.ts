/** An inclusive range of integers. */
export type Interval = readonly [first: number, last: number];

/** A set of integers that mostly grows at its end. Its size in memory is the number of gaps. */
export class IntervalSet {
  /** Sorted, and neither overlapping nor adjacent. */
  readonly #intervals: Interval[] = [];

  has(value: number): boolean {
    return this.covers(value, value);
  }

  covers(first: number, last: number): boolean {
    const interval = this.#intervals[this.#firstReaching(first)];
    return interval !== undefined && interval[0] <= first && last <= interval[1];
  }

  get max(): number {
    return this.#intervals.at(-1)?.[1] ?? Number.NEGATIVE_INFINITY;
  }

  add(first: number, last: number): void {
    const at = this.#firstReaching(first - 1);
    const touched = this.#slice(at, last + 1);
    const merged: Interval = [
      Math.min(first, touched[0]?.[0] ?? first),
      Math.max(last, touched.at(-1)?.[1] ?? last),
    ];
    this.#intervals.splice(at, touched.length, merged);
  }

  delete(value: number): void {
    const at = this.#firstReaching(value);
    const interval = this.#intervals[at];
    if (interval === undefined || interval[0] > value) return;
    const parts: readonly Interval[] = [
      [interval[0], value - 1],
      [value + 1, interval[1]],
    ];
    this.#intervals.splice(at, 1, ...parts.filter(([first, last]) => first <= last));
  }

  /** The members from `first` to `last`, in ascending order. */
  *between(first: number, last: number): Generator<number> {
    for (const [start, end] of this.#slice(this.#firstReaching(first), last))
      for (let value = Math.max(start, first); value <= Math.min(end, last); value += 1) yield value;
  }

  /** The intervals from position `at` that start no later than `last`. */
  #slice(at: number, last: number): readonly Interval[] {
    let end = at;
    while ((this.#intervals[end]?.[0] ?? Number.POSITIVE_INFINITY) <= last) end += 1;
    return this.#intervals.slice(at, end);
  }

  /** The position of the first interval that ends at or after the value. */
  #firstReaching(value: number): number {
    let [low, high] = [0, this.#intervals.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#intervals[middle] as Interval)[1] < value) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
