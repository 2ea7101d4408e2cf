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

  /** How long after its deadline a timer may fire. */
  readonly lateness: number;

  constructor(lateness: number) {
    this.lateness = lateness;
  }

  get earliest(): number {
    return Math.abs(this.#max(origin, now));
  }

  get latest(): number {
    return this.#max(now, origin);
  }

  /** Fixes the current time at the possible value that is nearest to `time`, and returns that. */
  fix(time: number): number {
    const nearest = Math.min(Math.max(time, this.earliest), this.latest);
    this.#constrain(now, origin, nearest);
    this.#constrain(origin, now, -nearest);
    return nearest;
  }

  add(delay: number): void {
    for (const row of this.#rows) row.push((row[now] as number) - delay);
    this.#rows.push(this.#row(now).map((max) => max + delay));
  }

  remove(timer: number): void {
    this.#rows.splice(firstDeadline + timer, 1);
    for (const row of this.#rows) row.splice(firstDeadline + timer, 1);
  }

  /** Lets any amount of time pass, until some timer must fire. */
  elapse(): void {
    const row = this.#row(now);
    for (let j = 0; j < row.length; j++) {
      let max = Infinity;
      for (let i = firstDeadline; i < row.length; i++) max = Math.min(max, this.#max(i, j));
      row[j] = j === now ? 0 : max + this.lateness;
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
    this.elapse();
    this.#constrain(own, now, 0);
  }

  /** Adds the constraint a - b <= max, and all that follow from it. */
  #constrain(a: number, b: number, max: number): void {
    if (this.#max(a, b) <= max) return;
    const fromB = this.#row(b);
    for (const row of this.#rows) {
      const toB = (row[a] as number) + max;
      if (toB >= (row[b] as number)) continue;
      for (let j = 0; j < row.length; j++) row[j] = Math.min(row[j] as number, toB + (fromB[j] as number));
    }
  }

  #row(i: number): number[] {
    return this.#rows[i] as number[];
  }

  #max(i: number, j: number): number {
    return this.#row(i)[j] as number;
  }
}
