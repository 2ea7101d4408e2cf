import type { Job } from '../event-loop.js';
import { Zone } from '../zone.js';

interface Deadline {
  readonly job: Job;
  /** The step that set the timer. */
  readonly step: number;
  readonly queuedIn: number;
}

/** The time of step `to` is at least that of step `from` plus `gap`. */
type Constraint = readonly [from: number, to: number, gap: number];

/**
 * The steps of a run as if it had no background ticks and read no clock, both of which fix the time. It knows which other
 * orders of the timers would then be possible, and how long each step must take to get one. Step 0 is the scenario.
 */
export class Timeline {
  step = 0;
  readonly #zone: Zone;
  readonly #deadlines: Deadline[] = [];
  readonly #constraints: Constraint[] = [];
  /** Dropped if they cannot be met. */
  readonly #preferences: Constraint[] = [];

  constructor(lateness: number) {
    this.#zone = new Zone(lateness);
  }

  /** The timers that can be the next to fire, if the earlier steps take suitable times. */
  get expirable(): readonly Job[] {
    return this.#deadlines.filter((_, index) => this.#zone.canExpire(index)).map(({ job }) => job);
  }

  add(job: Job): void {
    this.#deadlines.push({ job, step: this.step, queuedIn: job.queuedIn });
    this.#zone.add(job.delay);
  }

  /** Forgets the timers that have fired, or were cleared or restarted. */
  retain(timers: readonly Job[]): void {
    for (let index = this.#deadlines.length - 1; index >= 0; index--) {
      const { job, queuedIn } = this.#deadlines[index] as Deadline;
      if (job.queuedIn === queuedIn && timers.includes(job)) continue;
      this.#deadlines.splice(index, 1);
      this.#zone.remove(index);
    }
  }

  /** @param isPrompt whether the step should follow at once, because a pending immediate would hold up the ticks */
  take(job: Job, isPrompt: boolean): void {
    this.#constraints.push(...this.#constraintsOf(job));
    if (isPrompt) this.#preferences.push([this.step + 1, this.step, 0]);
    this.step += 1;
    const index = this.#indexOf(job);
    if (index < 0) this.#zone.elapse();
    else this.#zone.expire(index);
  }

  /** Adds a step at a fixed time, for a tick that had an effect. */
  takeAt(time: number): void {
    this.#constraints.push(...this.#constraintsOf(undefined));
    this.step += 1;
    this.#constraints.push([0, this.step, time], [this.step, 0, -time]);
    this.#zone.elapse();
    this.#zone.fix(time);
  }

  /** The earliest times of the steps so far with which the timer fires next. */
  timesFor(timer: Job, isPrompt: boolean): readonly number[] | undefined {
    const required = [...this.#constraints, ...this.#constraintsOf(timer)];
    const preferred = [...required, ...this.#preferences];
    if (isPrompt) preferred.push([this.step + 1, this.step, 0]);
    return solve(preferred, this.step + 2) ?? solve(required, this.step + 2);
  }

  #constraintsOf(next: Job | undefined): readonly Constraint[] {
    const step = this.step + 1;
    const own = this.#indexOf(next);
    const fired = this.#deadlines[own];
    const constraints: Constraint[] = [[this.step, step, 0]];
    if (fired !== undefined) constraints.push([fired.step, step, fired.job.delay]);
    for (const [index, other] of this.#deadlines.entries()) {
      constraints.push([step, other.step, -other.job.delay - this.#zone.lateness]);
      // Of two timers with the same deadline, the older one is first.
      if (fired !== undefined)
        constraints.push([fired.step, other.step, fired.job.delay - other.job.delay + Number(index < own)]);
    }
    return constraints;
  }

  #indexOf(job: Job | undefined): number {
    return this.#deadlines.findIndex((deadline) => deadline.job === job);
  }
}

/** The least solution of difference constraints in which step 0 has time 0, by Bellman-Ford. */
function solve(constraints: readonly Constraint[], steps: number): readonly number[] | undefined {
  const times = new Array<number>(steps).fill(0);
  for (let round = 0; round <= steps && times[0] === 0; round++) {
    let isStable = true;
    for (const [from, to, gap] of round % 2 === 0 ? constraints : constraints.toReversed()) {
      const earliest = (times[from] as number) + gap;
      if ((times[to] as number) >= earliest) continue;
      times[to] = earliest;
      isStable = false;
    }
    if (isStable) return times;
  }
  return undefined;
}
