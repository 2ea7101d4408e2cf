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

/** The `timing` option. If both a deprecated field and its replacement are set, the replacement wins. */
export interface TimingOptions extends Partial<ResolvedTiming> {
  /** @deprecated Use `electionTimeout`. */
  readonly patience?: ReplicaTiming['patience'];
  /** @deprecated Use `requestTimeout`. */
  readonly outcome?: number;
}

/** `ResolvedTiming` with the field names that the simulator's schedule files store. */
export interface ReplicaTiming extends Omit<ResolvedTiming, 'electionTimeout' | 'requestTimeout'> {
  /** The minimum and maximum of `electionTimeout`. */
  readonly patience: { readonly least: number; readonly most: number };
  /** `requestTimeout`. */
  readonly outcome: number;
}

export const defaultReplicaTiming: ReplicaTiming = {
  heartbeat: 1,
  patience: { least: 6, most: 12 },
  resend: 4,
  outcome: 100,
};

/** Fills in the defaults, and translates the deprecated names. */
export function resolveTiming(options: TimingOptions = {}): ResolvedTiming {
  // oxlint-disable-next-line typescript/no-deprecated -- kept for compatibility
  const { patience, outcome, ...timing }: ReplicaTiming & Partial<ResolvedTiming> = {
    ...defaultReplicaTiming,
    ...options,
  };
  return {
    ...timing,
    electionTimeout: timing.electionTimeout ?? { min: patience.least, max: patience.most },
    requestTimeout: timing.requestTimeout ?? outcome,
  };
}
