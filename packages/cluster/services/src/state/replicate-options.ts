import type { LogOptions } from '@synod/log';
import { namesOf, needOptions, refuseUnknown } from '@synod/runtime/internal';
import { checkLimit } from '../server/client-limits.js';
import type { Figures } from '../server/http.js';
import type { Difference } from './comparison.js';

/** Options of a member: those of its log, but for what the replicated state does itself. */
export interface ReplicateOptions
  extends Omit<LogOptions, 'snapshot' | 'snapshotAside' | 'onRequest' | 'onLeader' | 'metrics'> {
  /** The version of the program. `status()` tells it: so one sees which members have a new one. */
  readonly program?: string;
  /** After so many milliseconds, a caller is told that the outcome is unknown (default 30000). */
  readonly timeout?: number;
  /** `HOST:PORT`, at which the member tells over HTTP whether it is well, and its metrics (default: none). */
  readonly http?: string;
  /** Returns numbers of the application for the metrics: `{ bytes: 7 }` becomes `synod_state_bytes`. */
  readonly figures?: () => Figures;
  /**
   * Whether each command runs again a little later, on a second application of `create`, and must have the same answer
   * (default: unless `NODE_ENV` is `production`). Now and then that one takes back a snapshot. It takes twice the time and three
   * times the memory, and ends where a state has more than 16 MiB.
   */
  readonly check?: boolean;
  /** Members compare their answers after so many milliseconds with commands, and now and then their states (default 10000). */
  readonly compareEvery?: number;
  /** The last command of a session that has ended is remembered for so many milliseconds (default: an hour). */
  readonly remember?: number;
  /** The maximum number of watches that clients have open on this member (default 200000). */
  readonly maxWatches?: number | undefined;
}

/** Those of the log, and those that only a replicated state has. */
const ofLog = namesOf<Pick<ReplicateOptions, keyof ReplicateOptions & keyof LogOptions>>()(
  'id members cluster data snapshotEvery unread reserve maxCommandBytes listen tls trace transport tick timing limits log',
);
const own = namesOf<Omit<ReplicateOptions, keyof LogOptions>>()(
  'program timeout http figures check compareEvery remember maxWatches',
);

/** The options that the log gets. @throws RuntimeError `unknown-option`, or `bad-option` if there are none */
export function logOptionsIn(options: ReplicateOptions): LogOptions {
  needOptions(options, 'replicate');
  refuseUnknown(options, { ...ofLog, ...own }, 'replicate');
  if (options.maxWatches !== undefined) checkLimit('maxWatches', options.maxWatches, 10_000_000);
  return Object.fromEntries(
    Object.entries(options).filter(([name]) => !Object.hasOwn(own, name)),
  ) as unknown as LogOptions;
}

/** The events of a member, with what listeners get. */
export interface ServiceEvents {
  /** It follows another leader, or itself; undefined if it knows of none any more. */
  leader: [leader: string | undefined];
  /** A session has ended: closed by its client, or without a sign of life. */
  ended: [session: number];
  /** Members have come to different states. */
  different: [difference: Difference];
}
