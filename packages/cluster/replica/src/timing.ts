/** Intervals and timeouts, in ticks. */
export interface ResolvedTiming {
  /** The heartbeat interval. */
  readonly heartbeat: number;
  /**
   * The election timeout, drawn at random from this range. A follower starts a pre-vote when it expires. A member that
   * has heard from a leader within the last `min` ticks rejects the pre-vote.
   */
  readonly electionTimeout: { readonly min: number; readonly max: number };
  /**
   * The minimum election timeout until the member first hears from a leader or candidate; the maximum is twice
   * this value. It lets a cluster with a long timeout start quickly. If it is unset, `electionTimeout` applies.
   */
  readonly startup?: number;
  /** The retransmission interval for unacknowledged messages. */
  readonly resend: number;
  /** The request timeout. When it expires, the outcome of a proposed command is reported as `unknown`. */
  readonly requestTimeout: number;
}

/** The `timing` option. */
export type TimingOptions = Partial<ResolvedTiming>;

const defaults: ResolvedTiming = {
  heartbeat: 1,
  electionTimeout: { min: 6, max: 12 },
  resend: 4,
  requestTimeout: 100,
};

/** Fills in the defaults. @throws TypeError for an unknown option */
export function resolveTiming(options: TimingOptions = {}): ResolvedTiming {
  const unknown = Object.keys(options).find((name) => name !== 'startup' && !Object.hasOwn(defaults, name));
  if (unknown !== undefined) throw new TypeError(`Unknown option "timing.${unknown}".`);
  const { electionTimeout = defaults.electionTimeout, requestTimeout = defaults.requestTimeout } = options;
  return { ...defaults, ...options, electionTimeout, requestTimeout };
}
