import type { ScheduleBounds } from '../options.js';
import type { Job } from './event-loop.js';
import { type Branch, jobBranch, type Plan } from './plan.js';
import type { Sandbox } from './sandbox.js';

/** The most turns of one run that only let time pass. They do not count towards `maxTurns`. */
export const maxTicks: number = 100_000;
/** The most repeats while a random run finishes. */
const finalRepeats = 3;
/** A random run may take `maxTurns` again for each job that was waiting, but at most this often. */
const maxExtensions = 20;

export interface SchedulerContext {
  readonly sandbox: Sandbox;
  readonly bounds: ScheduleBounds;
  readonly plan: Plan;
  readonly decide: (branch: Branch) => number;
}

/** Decides which job takes each turn. Every tick of a repeating timer is a decision of its own. */
export class Scheduler {
  /** The turns that count towards `maxTurns`. */
  turns = 0;
  /** Whether it gave up with work left. */
  isTruncated = false;
  /** Whether the current turn only lets time pass. */
  isTick = false;
  /** The turns in which a polling loop ran ahead of other work. */
  readonly polls: number[] = [];
  protected readonly context: SchedulerContext;
  #maxTurns: number;
  #maxRepeats: number;
  readonly #repeats = new Map<string, number>();

  constructor(context: SchedulerContext) {
    this.context = context;
    this.#maxTurns = context.bounds.maxTurns;
    this.#maxRepeats = context.bounds.maxRepeats;
  }

  /** Whether it ran out of turns because a polling loop kept other work waiting. */
  get isStarved(): boolean {
    return this.isTruncated && 2 * (this.polls.at(-1) ?? 0) > this.turns;
  }

  /** Begins the next turn, and returns its job. Returns undefined at the end of the run. */
  next(): Job | undefined {
    const ready = this.context.sandbox.loop.ready();
    this.isTick = this.#sleepsOn(ready);
    const job = this.isTick ? ready[0] : this.#decide(ready);
    if (job !== undefined) this.context.sandbox.beginTurn(job);
    return job;
  }

  /** Uses one of `maxTurns`. Returns false if none is left. */
  protected takeTurn(ready: readonly Job[]): boolean {
    const { sandbox, bounds, plan } = this.context;
    if (this.turns === bounds.maxTurns && plan.rules.isRandom === true) {
      this.#maxTurns += bounds.maxTurns * Math.min(ready.length + 1, maxExtensions);
      this.#maxRepeats = Math.min(bounds.maxRepeats, finalRepeats);
      this.#repeats.clear();
    }
    if (this.turns >= bounds.maxTurns) {
      const hasWork = sandbox.tasks.unfinished.length > 0 || ready.some((job) => !job.isTimer);
      if (!hasWork || this.turns === this.#maxTurns) {
        this.isTruncated = hasWork;
        sandbox.doubts.timerBound ??= 'maxTurns';
        return false;
      }
    }
    this.turns += 1;
    return true;
  }

  /**
   * Picks one of the jobs, within `maxRepeats`.
   *
   * @param counterOf names the counter that a job's turn adds to, if it is a repeat
   */
  protected pick(ready: readonly Job[], counterOf: (job: Job) => string | undefined): Job | undefined {
    const { sandbox, decide } = this.context;
    const jobs = ready.filter((job) => {
      const counter = counterOf(job);
      return counter === undefined || (this.#repeats.get(counter) ?? 0) < this.#maxRepeats;
    });
    if (jobs.length < ready.length) sandbox.doubts.timerBound ??= 'maxRepeats';
    const job = jobs[decide(jobBranch(jobs))];
    const counter = job && counterOf(job);
    if (counter !== undefined) this.#repeats.set(counter, (this.#repeats.get(counter) ?? 0) + 1);
    return job;
  }

  /** A repeat is free if only the passing of time can bring progress. */
  protected mustWait(ready: readonly Job[]): boolean {
    const { loop, tasks } = this.context.sandbox;
    return (
      ready.every((job) => job.isTimer) &&
      (tasks.unfinished.length > 0 ||
        loop.timers.some(({ kind, isRepeat }) => kind === 'timeout' || !isRepeat))
    );
  }

  #decide(ready: readonly Job[]): Job | undefined {
    if (ready.length === 0 || !this.takeTurn(ready)) return undefined;
    const isFree = this.mustWait(ready);
    const isPoll = (job: Job | undefined): boolean => !isFree && job?.isTimer === true && job.followsTimer;
    const { boundsPolls = false } = this.context.plan.rules;
    const picked = this.pick(ready, (job) =>
      isPoll(job) && (job.isRepeat || boundsPolls) ? 'all' : undefined,
    );
    if (isPoll(picked)) this.polls.push(this.turns);
    return picked;
  }

  /** Whether a task is waiting for a timeout beside a heartbeat, which must not use up its turns. */
  #sleepsOn(ready: readonly Job[]): boolean {
    const { sandbox, plan } = this.context;
    const { loop, tasks } = sandbox;
    return (
      !loop.hasEffect &&
      loop.io.length === 0 &&
      plan.rules.isLegacy !== true &&
      ready.length === 1 &&
      loop.turn - this.turns < maxTicks &&
      tasks.unfinished.length > 0 &&
      loop.timers.some((job) => job.kind === 'timeout' && job !== ready[0])
    );
  }
}
