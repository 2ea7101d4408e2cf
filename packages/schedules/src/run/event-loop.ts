import { AsyncResource } from 'node:async_hooks';
import { Zone } from './zone.js';

type JobKind = 'task' | 'pause' | 'immediate' | 'timeout' | 'interval';

/** A callback that waits for its turn. As in Node, it runs in the AsyncLocalStorage context in which it was created. */
export class Job extends AsyncResource {
  readonly kind: JobKind;
  readonly label: string;
  readonly callback: () => void;
  readonly delay: number;
  /** The turn in which it was last queued. */
  queuedIn = 0;
  /** Whether a timer queued it. */
  isRepeat = false;
  /** Whether a timer led to it, perhaps by way of I/O, as in a polling loop. */
  followsTimer = false;
  isCancelled = false;
  /** A digest of how much its turn did, which tells most paths through the code apart. */
  path = 0;
  /** The same for its real work, which may vary between reruns. */
  workPath = '';
  /** The first job that a turn queues continues the thread of that turn's job. */
  thread: Job = this;
  /** Real work that must finish before the callback runs. */
  work: (() => Promise<unknown>) | undefined;

  constructor(kind: JobKind, label: string, callback: () => void, delay = 0) {
    super('SynodJob', { requireManualDestroy: true });
    this.kind = kind;
    this.label = label;
    this.callback = callback;
    this.delay = delay;
  }

  get isTimer(): boolean {
    return this.kind === 'timeout' || this.kind === 'interval';
  }
}

/** The orders that Node's event loop allows. It cycles through timers, I/O (`poll`) and immediates (`check`). */
export class EventLoop {
  readonly zone: Zone;
  /** Spawned tasks and pauses, which count as I/O. */
  readonly io: Job[] = [];
  readonly timers: Job[] = [];
  readonly #immediates: Job[] = [];
  turn = 0;
  /** The job whose turn it is. */
  current: Job | undefined;
  /** How many jobs this turn has queued. */
  #queued = 0;
  /** Whether the program has logged a step or started I/O in this turn. */
  hasEffect = false;
  /** Anything can follow this phase, as it can follow a main module. */
  #phase: 'timers' | 'poll' | 'check' = 'check';
  #phaseStart = 0;

  constructor(lateness: number) {
    this.zone = new Zone(lateness);
  }

  get hasImmediates(): boolean {
    return this.#immediates.length > 0;
  }

  /**
   * Whether this turn has called `pause('reply')`. Any other pause may come after the result has been used.
   * Released verdicts depend on this label. Do not give others a meaning.
   */
  get delaysReply(): boolean {
    return this.io.some(({ label, queuedIn }) => queuedIn === this.turn && /^complete .*reply/i.test(label));
  }

  /** Whether the program is waiting, and has not merely deferred work with an immediate or a zero timeout. */
  get isIdle(): boolean {
    return (
      this.#immediates.length === 0 &&
      !this.timers.some(({ kind, delay }) => kind === 'timeout' && delay === 1)
    );
  }

  /** Queues a job, or restarts a timer. */
  add(job: Job): void {
    if (job.isCancelled) return;
    this.#remove(job);
    job.queuedIn = this.turn;
    if (this.#queued++ === 0) job.thread = this.current?.thread ?? job;
    job.isRepeat = job.isTimer && this.#phase === 'timers';
    job.followsTimer = this.#phase === 'timers' || this.current?.followsTimer === true;
    this.#queueOf(job).push(job);
    if (job.isTimer) this.zone.add(job.delay);
    else if (job.kind !== 'immediate') this.hasEffect = true;
  }

  cancel(job: Job): void {
    job.isCancelled = true;
    this.#remove(job);
  }

  /** The jobs that can take the next turn. */
  ready(timers: readonly Job[] = this.timers.filter((_, i) => this.zone.canExpire(i))): readonly Job[] {
    const immediate = this.#immediates[0];
    if (immediate === undefined) return [...this.io, ...timers];
    if (this.#phase === 'poll') return [...this.io, immediate];
    if (this.#phase === 'timers')
      return [...this.io, immediate, ...timers.filter((timer) => this.#precedesPhase(timer))];
    return this.#precedesPhase(immediate) ? [immediate] : [...this.io, immediate, ...timers];
  }

  /** An older timer that must fire after this one only because no timer was late when this one was set. */
  overtakenBy(job: Job): Job | undefined {
    if (!job.isTimer) return undefined;
    return this.timers.find((older, index) => older.queuedIn < job.queuedIn && !this.zone.canExpire(index));
  }

  /** Moves to the phase and the time of a ready job. */
  beginTurn(job: Job): void {
    this.turn += 1;
    this.current = job;
    this.#queued = 0;
    this.hasEffect = false;
    const phase = job.isTimer ? 'timers' : job.kind === 'immediate' ? 'check' : 'poll';
    const continuesPhase = phase === this.#phase && this.#precedesPhase(job);
    // With no immediate pending, the loop may have gone round unnoticed.
    if (!continuesPhase || this.#immediates.length === 0) this.#phaseStart = this.turn;
    this.#phase = phase;
    if (job.isTimer) this.zone.expire(this.timers.indexOf(job));
    else this.zone.elapse();
  }

  run(job: Job): void {
    this.#remove(job);
    job.runInAsyncScope(job.callback);
    if (job.kind === 'interval') this.add(job);
  }

  #precedesPhase(job: Job): boolean {
    return job.queuedIn < this.#phaseStart;
  }

  #remove(job: Job): void {
    const queue = this.#queueOf(job);
    const index = queue.indexOf(job);
    if (index < 0) return;
    queue.splice(index, 1);
    if (job.isTimer) this.zone.remove(index);
  }

  #queueOf(job: Job): Job[] {
    if (job.isTimer) return this.timers;
    return job.kind === 'immediate' ? this.#immediates : this.io;
  }
}
