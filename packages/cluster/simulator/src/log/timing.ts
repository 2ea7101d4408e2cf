import type { TimingOptions } from '@synod/replica/internal';

/** A replica's intervals and timeouts in ticks, under the names that schedule files store. */
export interface ReplicaTiming {
  readonly heartbeat: number;
  /** The range of the election timeout. */
  readonly patience: { readonly least: number; readonly most: number };
  readonly startup?: number;
  readonly resend: number;
  /** The request timeout. */
  readonly outcome: number;
}

export function toTimingOptions({ patience, outcome, ...timing }: Partial<ReplicaTiming>): TimingOptions {
  return {
    ...timing,
    ...(patience && { electionTimeout: { min: patience.least, max: patience.most } }),
    ...(outcome !== undefined && { requestTimeout: outcome }),
  };
}
