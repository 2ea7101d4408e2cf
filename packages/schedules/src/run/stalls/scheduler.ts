import { Job } from '../event-loop.js';
import type { Decision } from '../plan.js';
import { maxTicks, Scheduler, type SchedulerContext } from '../scheduler.js';
import { Tickers } from './tickers.js';
import { Timeline } from './timeline.js';

/** A task hangs if the slowest ticker has had no effect for this many times `maxTurns`. */
const hangFactor = 10;

/** A timer that was picked, but could fire next only if the earlier steps took other times. */
export interface Conflict {
  /** The number of decisions up to and including that one. */
  readonly depth: number;
  readonly times: readonly number[];
}

/**
 * Decides as if the program had no tickers and read no clock, so that neither can hide an order. Picking a timeout stalls
 * all I/O until its deadline, and the ticks on the way fire without a decision. The time is always one number, and every
 * job is one that the event loop has ready, so each run is possible in Node.
 */
export class StallScheduler extends Scheduler {
  readonly tickers: Tickers = new Tickers();
  conflict: Conflict | undefined;
  /** Whether a task was unfinished, with nothing left but ticks without an effect. */
  mayHang = false;
  readonly #decisions: readonly Decision[];
  readonly #timeline: Timeline;
  readonly #deadlines = new Map<Job, number>();
  /** For each of `turns`, the step of the timeline that it led to. */
  readonly #steps: number[] = [];
  /** The option of letting ticks pass until one has an effect. */
  readonly #wait = new Job('interval', 'ticks', () => undefined);
  readonly #jobs = this.#schedule();
  #now = 0;
  #hasWaitedInVain = false;

  constructor(context: SchedulerContext, decisions: readonly Decision[]) {
    super(context);
    this.#decisions = decisions;
    this.#timeline = new Timeline(context.sandbox.loop.zone.lateness);
  }

  override next(): Job | undefined {
    const { loop, doubts } = this.context.sandbox;
    this.#noteTimers();
    if (loop.turn - this.turns < maxTicks) return this.#jobs.next().value;
    doubts.timerBound ??= 'maxTurns';
    this.isTruncated = true;
    return undefined;
  }

  *#schedule(): Generator<Job, undefined> {
    const { sandbox, plan } = this.context;
    const { loop } = sandbox;
    for (;;) {
      const ready = [...loop.ready(this.#timeline.expirable)];
      const isForced = ready.length === 0;
      const isFree = this.mustWait(ready);
      const mayWait = isForced || (plan.rules.awaitsTicks === true && !isFree && !this.#hasWaitedInVain);
      if (mayWait && this.#nextTick() !== undefined) ready.push(this.#wait);
      if (ready.length === 0 || !this.takeTurn(ready)) return;
      const job = this.pick(ready, (option) => (isFree ? undefined : this.#counterOf(option)));
      if (job === undefined) return;
      if (job !== this.#wait) yield* this.#stallUntil(job);
      else if (!(yield* this.#awaitEffect(isForced, isFree))) {
        this.#hasWaitedInVain = true;
        sandbox.doubts.timerBound ??= 'maxTurns';
        if (isForced) break;
      }
    }
    this.mayHang = sandbox.tasks.unfinished.length > 0;
    this.isTruncated = this.mayHang;
  }

  /** Each ticker has its own `maxRepeats`, so that it cannot use up those of another. */
  #counterOf(job: Job): string | undefined {
    if (job === this.#wait) return job.label;
    return job.isRepeat ? this.tickers.originOf(job) : undefined;
  }

  /** Runs the timers that come before a job, and then the job, unless one of them has cleared or restarted it. */
  *#stallUntil(job: Job): Generator<Job, void> {
    const { loop } = this.context.sandbox;
    const { queuedIn } = job;
    const stallsAll = this.context.plan.rules.awaitsTicks === true;
    const first = this.#firstDeadline();
    // A pending immediate lets each ticker fire only once, so the stall must come before it.
    const isHeldUp = loop.hasImmediates && !loop.ready().includes(job) && this.#deadlineOf(job) > this.#now;
    if (job.isTimer && (job !== first || isHeldUp)) this.#noteConflict(job);
    const latest = this.#deadlineOf(first) + loop.zone.lateness;
    const time = Math.min(this.context.plan.times?.[this.turns - 1] ?? 0, latest);
    while (!job.isCancelled && job.queuedIn === queuedIn) {
      const ready = loop.ready();
      const timer = ready.find(({ isTimer }) => isTimer);
      const isOverdue = timer !== job && timer !== first && this.#deadlineOf(timer) < time;
      if (ready.includes(job) && !isOverdue) {
        this.#timeline.take(job, loop.hasImmediates);
        this.#steps[this.turns - 1] = this.#timeline.step;
        yield this.#begin(job, time);
        return;
      }
      yield this.#begin(timer ?? (ready.find(({ kind }) => kind === 'immediate') as Job));
      yield* this.#finishTick(!stallsAll);
    }
  }

  /** Runs what the last tick has queued, such as a logger's immediate or a ping. Returns whether the tick had an effect. */
  *#finishTick(completesIo: boolean): Generator<Job, boolean> {
    const { sandbox, bounds } = this.context;
    const { loop } = sandbox;
    const { turn } = loop;
    const isOwn = ({ kind, queuedIn }: Job): boolean =>
      queuedIn >= turn && (kind === 'immediate' || (completesIo && kind === 'pause'));
    for (let hasEffect = false; ;) {
      hasEffect ||=
        loop.hasEffect || loop.timers.some((job) => job.queuedIn === loop.turn && !this.#isBackground(job));
      const next = loop.turn - turn < bounds.maxTurns ? loop.ready([]).find(isOwn) : undefined;
      if (next === undefined) return hasEffect;
      yield this.#begin(next);
    }
  }

  /** Runs ticks until one has an effect, or a timeout is next. Returns false if it gives up. */
  *#awaitEffect(isForced: boolean, isNeeded: boolean): Generator<Job, boolean> {
    const { sandbox, bounds } = this.context;
    const { loop, tasks } = sandbox;
    const [unfinished, timers] = [tasks.unfinished.length, loop.timers.length];
    const period = Math.max(
      ...loop.timers.filter((job) => this.#isBackground(job)).map(({ delay }) => delay),
    );
    const hasChain = loop.timers.some(({ kind }) => kind === 'timeout');
    let periods = bounds.maxTurns;
    if (isNeeded && unfinished > 0) periods *= hangFactor;
    else if (isForced && !hasChain) periods = Math.min(periods, bounds.maxRepeats + 1);
    const end = this.#now + periods * period;
    for (let tick = this.#nextTick(); tick !== undefined; tick = this.#nextTick()) {
      if (this.#deadlineOf(tick) > end) return false;
      yield this.#begin(tick);
      const hasEffect = yield* this.#finishTick(!isNeeded && isForced);
      if (hasEffect || tasks.unfinished.length !== unfinished || loop.timers.length !== timers) break;
    }
    this.#timeline.takeAt(this.#now);
    return true;
  }

  #begin(job: Job, time?: number): Job {
    const { sandbox } = this.context;
    this.isTick = time === undefined;
    sandbox.beginTurn(job);
    this.#now = sandbox.loop.zone.fix(time ?? 0);
    return job;
  }

  #noteConflict(timer: Job): void {
    const solved =
      this.conflict === undefined
        ? this.#timeline.timesFor(timer, this.context.sandbox.loop.hasImmediates)
        : undefined;
    if (solved === undefined) return;
    const times = Array.from(this.#steps, (step: number | undefined) => solved[step ?? 0] as number);
    this.conflict = { depth: this.#decisions.length, times };
  }

  /** Brings the timeline up to date with the turn that has just ended. */
  #noteTimers(): void {
    const { timers, turn, current } = this.context.sandbox.loop;
    const added = timers.filter(({ queuedIn }) => queuedIn === turn);
    this.tickers.add(added, current);
    this.#timeline.retain(timers);
    for (const job of added) {
      this.#deadlines.set(job, this.#now + job.delay);
      if (this.#isBackground(job)) continue;
      if (this.isTick) this.#timeline.takeAt(this.#now);
      this.#timeline.add(job);
    }
  }

  #isBackground(job: Job): boolean {
    const ticker = this.tickers.tickerOf(job);
    return ticker !== undefined && this.context.plan.rules.foreground?.includes(ticker) !== true;
  }

  #nextTick(): Job | undefined {
    return this.context.sandbox.loop.ready().find((job) => job.isTimer && this.#isBackground(job));
  }

  #firstDeadline(): Job | undefined {
    let first: Job | undefined;
    for (const job of this.context.sandbox.loop.timers)
      if (!this.#isBackground(job) && this.#deadlineOf(job) < this.#deadlineOf(first)) first = job;
    return first;
  }

  #deadlineOf(job: Job | undefined): number {
    return job === undefined ? Infinity : (this.#deadlines.get(job) as number);
  }
}
