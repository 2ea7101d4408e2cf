const origin = 0;
const now = 1;
const firstDeadline = 2;

/**
 * The possible values of the current time and of the pending timers' deadlines, in whole milliseconds. Mocked I/O takes
 * any time, so a short timer that is set after it may expire before or after a long one that was set earlier. A single
 * virtual time would give only one of these orders. This is the zone of timed automata, as a difference bound matrix.
 *
 * Timers are numbered from 0, in the order in which they were added.
 */
export class Zone {
  /** The entry in row i and column j is the maximum of variable i minus variable j. */
  readonly #rows: number[][] = [
    [0, 0],
    [0, 0],
  ];

  /** Fixes the current time at its earliest possible value, and returns that. */
  read(): number {
    const earliest = Math.abs(this.#max(origin, now));
    this.#constrain(now, origin, earliest);
    return earliest;
  }

  add(delay: number): void {
    for (const row of this.#rows) row.push((row[now] as number) - delay);
    this.#rows.push(this.#row(now).map((max) => max + delay));
  }

  remove(timer: number): void {
    this.#rows.splice(firstDeadline + timer, 1);
    for (const row of this.#rows) row.splice(firstDeadline + timer, 1);
  }

  /** Lets any amount of time pass, up to the earliest deadline. */
  elapse(): void {
    const row = this.#row(now);
    for (let j = 0; j < row.length; j++) {
      let max = Infinity;
      for (let i = firstDeadline; i < row.length; i++) max = Math.min(max, this.#max(i, j));
      row[j] = j === now ? 0 : max;
    }
  }

  /** Whether a timer can be the next to expire. Of two with the same deadline, the older one is first. */
  canExpire(timer: number): boolean {
    const own = firstDeadline + timer;
    return this.#rows.every((_, i) => i < firstDeadline || this.#max(i, own) >= (i < own ? 1 : 0));
  }

  /** Advances to a timer's deadline, and keeps only the values in which that is the earliest. */
  expire(timer: number): void {
    const own = firstDeadline + timer;
    for (let i = firstDeadline; i < this.#rows.length; i++) this.#constrain(own, i, i < own ? -1 : 0);
    for (const row of this.#rows) row[now] = row[own] as number;
    this.#rows[now] = [...this.#row(own)];
  }

  /** Adds the constraint a - b <= max, and all that follow from it. */
  #constrain(a: number, b: number, max: number): void {
    if (this.#max(a, b) <= max) return;
    for (const [i, row] of this.#rows.entries()) {
      for (let j = 0; j < row.length; j++)
        row[j] = Math.min(this.#max(i, j), this.#max(i, a) + max + this.#max(b, j));
    }
  }

  #row(i: number): number[] {
    return this.#rows[i] as number[];
  }

  #max(i: number, j: number): number {
    return this.#row(i)[j] as number;
  }
}
