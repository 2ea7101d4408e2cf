import type { Job } from './event-loop.js';

/** A point at which a run can continue in several ways. Option 0 is the simplest. */
export type Branch = {
  readonly count: number;
  /** Identifies an option across different schedules. */
  readonly nameOf: (option: number) => string;
} & (
  | { readonly kind: 'job'; readonly jobs: readonly Job[] }
  | { readonly kind: 'value'; readonly first: unknown }
  | { readonly kind: 'overlap' | 'lateness' }
);

export interface Decision {
  readonly branch: Branch;
  readonly option: number;
  readonly historyLength: number;
  readonly storyLength: number;
  /** Whether the run has since shown that the other options add nothing. */
  isRedundant?: boolean;
}

/** Which options a run has. Replay tokens number the options, so the meaning of released rules must never change. */
export interface Rules {
  /** For a token of 1.1.0, in which `spawn` returned nothing, and no task overlapped a timer. */
  readonly isLegacy?: boolean;
  /** A random strategy may starve a job, so the run gets further turns after `maxTurns` in which to finish. */
  readonly isRandom?: boolean;
  /** Whether `maxRepeats` has the default of an exhaustive search, although this one is random. */
  readonly hasFewRepeats?: boolean;
  /** Whether a timer is also a repeat if I/O lies between it and the timer before. */
  readonly boundsPolls?: boolean;
  /** Selects the `StallScheduler`, and names the tickers whose ticks are still decisions. */
  readonly foreground?: readonly string[];
  /** Whether that scheduler also stalls the I/O of ticks, and can stall without a deadline, until a tick has an effect. */
  readonly awaitsTicks?: boolean;
}

/** Determines a schedule. */
export interface Plan {
  readonly rules: Rules;
  /** @param turn how many of `maxTurns` the run has used */
  readonly pick: (branch: Branch, depth: number, turn: number) => number;
  /** The earliest time of each step of a `StallScheduler`. */
  readonly times?: readonly number[] | undefined;
  /** How the run's history must start. */
  readonly expected?: readonly string[] | undefined;
}

export function jobBranch(jobs: readonly Job[]): Branch {
  return { kind: 'job', jobs, count: jobs.length, nameOf: (option) => (jobs[option] as Job).label };
}
