import { randomNumbers } from '@synod/spec';
import { EventLoop, type Job } from './event-loop.js';
import { captureStack, locationText } from './location.js';
import { ResourceTracker } from './resources.js';

/** What the runs of one search found that limits its verdict. */
export interface Doubts {
  /** The first reason why the runs cannot be trusted. It ends the search. */
  escape?: string | undefined;
  /** Where the program first read a time that could have been later. */
  clockRead?: Error;
  /** Where it first drew a random value. */
  randomDraw?: Error;
  /** The bound that kept a timer from firing. */
  timerBound?: 'maxRepeats' | 'maxTurns';
  /** Whether a rerun had the same history, but another number of callbacks. */
  retainsState?: boolean;
  /** Set once the search has passed, when it is too late to record a doubt. */
  hasPassed?: boolean;
}

/** A busy wait would never end, because time passes only between turns. */
const maxClockReads = 100_000;

/** The surroundings of the program during one run. The replaced globals act on the active sandbox. */
export class Sandbox {
  static active: Sandbox | undefined;

  readonly loop: EventLoop = new EventLoop();
  readonly resources: ResourceTracker = new ResourceTracker();
  readonly random: () => number = randomNumbers(1);
  /** The timers that the program has converted to numbers. */
  readonly numberedTimers: object[] = [];
  /** Everything that the scheduler has seen the program do. */
  readonly history: string[] = [];
  readonly errors: { readonly title: string; readonly cause: unknown }[] = [];
  readonly doubts: Doubts;
  readonly #expected: readonly string[];
  #clockReads = 0;

  /** @param expected how the history must start, because an earlier run made the same choices */
  constructor(doubts: Doubts, expected: readonly string[]) {
    this.doubts = doubts;
    this.#expected = expected;
  }

  escape(reason: string | undefined): void {
    this.doubts.escape ??= reason;
  }

  /** Adds to the history. Returns false if the run is over. */
  record(entry: string): boolean {
    if (Sandbox.active !== this) {
      const reason = `${entry}${locationText(captureStack())} came after its schedule had ended. Create all objects in the scenario, and mock their I/O`;
      if (this.doubts.hasPassed === true) throw new Error(`assertSchedules passed too early: ${reason}`);
      this.escape(reason);
      return false;
    }
    const expected = this.#expected[this.history.length] ?? entry;
    this.history.push(entry);
    if (entry !== expected)
      this.doubts.escape ??= `a rerun behaved differently: expected ${expected}, got ${entry}${locationText(captureStack())}. Create all state in the scenario, and use choose() for random decisions`;
    return true;
  }

  queue(job: Job): void {
    if (this.record(`"${job.label}"`)) this.loop.add(job);
  }

  /** The milliseconds since the run began. */
  readClock(): number {
    if (++this.#clockReads > maxClockReads) {
      this.doubts.escape ??= `the code${locationText(captureStack())} keeps reading the clock. Wait with a timer`;
      return this.loop.zone.read() + this.#clockReads - maxClockReads;
    }
    // I/O takes any time, and a real timer can be late.
    if (this.loop.turn > 0) this.doubts.clockRead ??= captureStack();
    return this.loop.zone.read();
  }
}
