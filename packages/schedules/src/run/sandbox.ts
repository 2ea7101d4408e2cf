import { randomNumbers } from '@synod/spec/internal';
import { EventLoop, Job } from './event-loop.js';
import { captureStack, locationText } from './location.js';
import type { Branch } from './plan.js';
import { ResourceTracker } from './resources.js';
import { errorText, isAssertionError, Tasks } from './tasks.js';

/** What the runs of one search found that limits its verdict. */
export interface Doubts {
  /** The first reason why the runs cannot be trusted. It ends the search. */
  escape?: string | undefined;
  /** Where the program first read a time that could have been later. */
  clockRead?: Error;
  /** Whether such a reading fixed the time while timers were pending, which can rule out some of their orders. */
  hasFixedTime?: boolean;
  /** The first order of two timers that lateness could change. */
  lateTimers?: string;
  /** The errors of tasks that something caught, one for each line that threw. */
  caughtFailures?: Map<string, string>;
  /** Where it first called a random function of `crypto`, and `Math.random`. */
  cryptoDraw?: Error;
  randomDraw?: Error;
  /** The bound that kept a timer from firing. */
  timerBound?: 'maxRepeats' | 'maxTurns';
  /** Whether a rerun had the same history, but another number of callbacks. */
  retainsState?: boolean;
  /** Whether a rerun had another history. */
  isNondeterministic?: boolean;
  /** The first `perform` whose caller got its result at once, while other work was waiting. */
  promptReply?: string;
  /** The labels of `perform`. */
  atomicSteps?: Set<string>;
  /** Set once the search has passed, when it is too late to record a doubt. */
  hasPassed?: boolean;
}

export interface SandboxOptions {
  readonly doubts: Doubts;
  readonly maxLatenessMs: number;
  /** Whether the random functions of `crypto` give the same values in every run. */
  readonly seedsCrypto: boolean;
  /** Whether to note where the program sets timers and reads the clock, which is slow. */
  readonly notesOrigins?: boolean;
  /** How far the clock runs ahead of the timers with each turn. */
  readonly driftMs?: number;
}

/** A busy wait would never end, because time passes only between turns. */
const maxClockReads = 100_000;
export const maxClockOrigins: number = 200;
const maxCaughtFailures = 20;
/** Labels may hold data, so their number can grow with the schedules. */
const maxAtomicSteps = 1000;

/** A UUID from a database or from a library's pool cannot be seeded, so schedules are compared without them. */
export function withoutUuids(text: string): string {
  return text.replaceAll(/[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/gi, 'UUID');
}

function runUnscheduled(job: Job): void {
  void Promise.resolve(job.work?.()).then(job.callback);
}

/** The surroundings of the program during one run. The replaced globals act on the active sandbox. */
export class Sandbox {
  static active: Sandbox | undefined;

  readonly loop: EventLoop;
  readonly tasks: Tasks = new Tasks();
  readonly resources: ResourceTracker = new ResourceTracker();
  readonly random: () => number = randomNumbers(1);
  /** A sequence of its own, so that adding a UUID does not change the values of `Math.random`. */
  readonly cryptoRandom: (() => number) | undefined;
  /** The timers that the program has converted to numbers. */
  readonly numberedTimers: object[] = [];
  readonly adoptedTimers: NodeJS.Timeout[] = [];
  /** Everything that the scheduler has seen the program do. */
  readonly history: string[] = [];
  /** Those that may be failed assertions. */
  readonly createdErrors: Set<object> = new Set();
  readonly timerOrigins: Map<Job, Error> = new Map();
  readonly clockOrigins: Error[] = [];
  readonly doubts: Doubts;
  readonly #options: SandboxOptions;
  readonly #expected: readonly string[];
  readonly #decide: (branch: Branch) => number;
  /** Set while the work of `perform` runs. The sandbox is not active then. */
  isPerforming = false;
  /** Set while an escaped run finishes on the real event loop, so that it releases the locks that it holds. */
  isWindingDown = false;
  /** Set once the run has its verdict, so that nothing more is recorded. */
  isAbandoned = false;
  /** In this turn. */
  clockReads = 0;

  /** @param expected how the history must start, because an earlier run made the same choices */
  constructor(options: SandboxOptions, expected: readonly string[], decide: (branch: Branch) => number) {
    const { doubts, maxLatenessMs, seedsCrypto } = options;
    this.#options = options;
    this.loop = new EventLoop(maxLatenessMs);
    this.cryptoRandom = seedsCrypto ? randomNumbers(2) : undefined;
    this.#decide = decide;
    this.doubts = doubts;
    this.#expected = expected;
  }

  /** Whether other work is waiting for the current turn to end. */
  get isContended(): boolean {
    const { io, current, turn } = this.loop;
    return this.tasks.liveCount > 1 || io.some((job) => job !== current && job.queuedIn < turn);
  }

  escape(reason: string | undefined): void {
    if (!this.isAbandoned) this.doubts.escape ??= reason;
  }

  /** Call it when the run has ended. */
  finish(): void {
    for (const timer of this.adoptedTimers) timer.close();
    this.tasks.isOver = true;
    for (const [cause, label] of this.tasks.throwers) {
      const caught = (this.doubts.caughtFailures ??= new Map());
      const text = errorText(cause).split('\n', 1)[0] as string;
      const key = `${text.split(':', 1)[0]}${locationText(cause)}`;
      if (!caught.has(key) && caught.size < maxCaughtFailures) caught.set(key, `${label} (${text})`);
    }
    this.escape(this.resources.finish());
  }

  /** Adds to the history. Returns false if the run is over. */
  record(entry: string): boolean {
    if (Sandbox.active !== this && !this.isPerforming) {
      const reason = `${entry}${locationText(captureStack())} came after its schedule had ended. Create all objects in the scenario, and mock their I/O`;
      if (this.doubts.hasPassed === true) throw new Error(`assertSchedules passed too early: ${reason}`);
      this.doubts.escape ??= reason;
      // The active run may belong to another search.
      Sandbox.active?.escape(reason);
      return false;
    }
    if (this.isAbandoned) return true;
    const expected = this.#expected[this.history.length] ?? entry;
    this.history.push(entry);
    if (entry !== expected && withoutUuids(entry) !== withoutUuids(expected)) {
      this.doubts.isNondeterministic = true;
      this.doubts.escape ??= `a rerun behaved differently: expected ${expected}, got ${entry}${locationText(captureStack())}. Create all state in the scenario, use choose() for random decisions, and keep IDs from counters or nanoid out of labels and events`;
    }
    return true;
  }

  queue(job: Job): void {
    if (this.#options.notesOrigins === true && job.isTimer) this.timerOrigins.set(job, captureStack());
    if (this.isWindingDown && !job.isTimer) setImmediate(runUnscheduled, job);
    else if (this.isPerforming && !job.isTimer) {
      const place = locationText(captureStack());
      this.escape(
        `the work of perform() calls spawn, pause or perform${place}. Wrap only the innermost calls`,
      );
      // That work may wait for the job.
      runUnscheduled(job);
    } else if (this.record(`"${job.label}"`)) this.loop.add(job);
  }

  pause(label: string, callback: () => void): void {
    this.queue(new Job('pause', `complete ${label}`, callback));
  }

  /** Queues real work, and settles as that does. */
  perform<Result>(label: string, work: () => Result): Promise<Awaited<Result>> {
    return new Promise((resolve, reject) => {
      let settle: (() => void) | undefined;
      const job = new Job('pause', `perform ${label}`, () => settle?.());
      job.work = async () => {
        const steps = (this.doubts.atomicSteps ??= new Set());
        if (steps.size < maxAtomicSteps) steps.add(withoutUuids(job.label.slice('perform '.length)));
        try {
          const result = await work();
          settle = () => resolve(result);
        } catch (error) {
          settle = () =>
            isAssertionError(error) ? this.tasks.fail(`${job.label} failed`, error) : reject(error);
        }
      };
      this.queue(job);
    });
  }

  beginTurn(job: Job): void {
    const older = this.doubts.lateTimers === undefined ? this.loop.overtakenBy(job) : undefined;
    if (older !== undefined) this.doubts.lateTimers = `the ${older.label} could fire before the ${job.label}`;
    this.clockReads = 0;
    this.loop.beginTurn(job);
  }

  /** The milliseconds since the run began. */
  readClock(): number {
    const { notesOrigins = false, driftMs = 0 } = this.#options;
    if (notesOrigins && this.clockOrigins.length < maxClockOrigins) this.clockOrigins.push(captureStack());
    return this.#timerTime() + driftMs * this.loop.turn;
  }

  #timerTime(): number {
    const { zone, turn, timers } = this.loop;
    if (++this.clockReads > maxClockReads) {
      this.escape(`the code${locationText(captureStack())} keeps reading the clock. Wait with a timer`);
      return zone.earliest + this.clockReads - maxClockReads;
    }
    // I/O takes any time, and a real timer can be late.
    if (turn > 0) this.doubts.clockRead ??= captureStack();
    if (zone.earliest === zone.latest) return zone.earliest;
    if (timers.length > 0) this.doubts.hasFixedTime = true;
    const count = zone.lateness > 0 ? 2 : 1;
    const isLate =
      this.#decide({ kind: 'lateness', count, nameOf: (i) => (i === 0 ? 'on time' : 'late') }) === 1;
    return zone.fix(zone.earliest + (isLate ? zone.lateness * turn : 0));
  }
}
