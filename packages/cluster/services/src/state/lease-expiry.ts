// Lease expiry. Every lease is backed by a session, and this file decides when a session expires. Session types:
//
// - A client session deduplicates one client's commands. The client sends its keep-alives (client/keep-alive.ts).
// - A native lease (`client.lease()`, and each lock) is an additional session of a client. Its id is the session id.
// - A detached lease (etcd's LeaseGrant, or `client.grant()`) is a session that the store's commands open and renew.
//   It belongs to no client, and the store maps its 64-bit id to the session (store/state.ts).
//
// The leader proposes an `expire` entry here. Each member applies it in machine.ts and calls `StateMachine.ended`,
// where the store deletes the attached keys (`endLease`).

import type { Entry, ExpiryCandidate } from '../protocol/entry.js';
import type { Session } from './sessions.js';

export interface LeaseExpiryOptions {
  readonly sessions: ReadonlyMap<number, Pick<Session, 'ttl' | 'activity'>>;
  /** Ended sessions, in the order in which they ended. */
  readonly ended?: ReadonlyMap<number, unknown>;
  readonly isLeading: () => boolean;
  /** Uniquely identifies the election of the current leader. */
  readonly election?: () => string;
  /** Proposes a log entry. Resolves when it is applied or has failed. */
  readonly propose: (entry: Entry) => Promise<unknown>;
  readonly tickMs: number;
  /** How long the last sequence number of an ended session is retained. */
  readonly endedRetentionMs?: number;
}

export interface LeaseExpiry {
  tick(): void;
  /** The approximate milliseconds until a session expires without a keep-alive. Undefined if it is not open. */
  remainingMs(session: number): number | undefined;
}

/** The maximum number of sessions per `expire` or `forget` entry, because applying an entry blocks all other commands. */
const maxExpiredPerEntry = 100;
const maxForgottenPerEntry = 10_000;

/** Up to this many sessions are scanned on every tick. With more sessions, scans are proportionally less frequent. */
const sessionsPerTick = 10_000;

/**
 * The leader proposes expiry by its own clock, but log order decides: a keep-alive that precedes the `expire` entry
 * keeps the session open. Time is counted in ticks, so a process pause or a clock jump expires nothing.
 *
 * All members track elapsed time, so each can report a remaining TTL. Only the leader proposes entries.
 */
export function createLeaseExpiry(options: LeaseExpiryOptions): LeaseExpiry {
  const { sessions, isLeading, election = () => '', tickMs } = options;
  const lastActivity = new Map<number, { readonly activity: number; readonly sinceTick: number }>();
  const retention = createEndedRetention(options);
  let currentTick = 0;
  const leadership = (): string => `${election()} ${isLeading()}`;
  let lastLeadership = leadership();
  let isProposing = false;
  const propose = async (entries: readonly Entry[]): Promise<void> => {
    isProposing = true;
    for (const entry of entries) if (isLeading()) await options.propose(entry);
    isProposing = false;
  };
  const scan = (): void => {
    const expired: ExpiryCandidate[] = [];
    for (const [session, { ttl, activity }] of sessions) {
      const last = lastActivity.get(session);
      if (last?.activity !== activity) lastActivity.set(session, { activity, sinceTick: currentTick });
      else if ((currentTick - last.sinceTick) * tickMs > ttl) expired.push({ session, activity });
    }
    if (lastActivity.size > sessions.size)
      for (const session of lastActivity.keys()) if (!sessions.has(session)) lastActivity.delete(session);
    if (!isLeading() || isProposing) return;
    const forgettable = retention.forgettable(currentTick);
    const batches: Entry[] = [];
    for (let i = 0; i < expired.length; i += maxExpiredPerEntry)
      batches.push({ type: 'expire', sessions: expired.slice(i, i + maxExpiredPerEntry) });
    if (batches.length > 0) void propose(batches);
    else if (forgettable.length > 0) void propose([{ type: 'forget', sessions: forgettable }]);
  };
  return {
    tick() {
      currentTick += 1;
      if (lastLeadership !== leadership()) {
        lastLeadership = leadership();
        // A new leader resets all TTL timers, because clients may have been unable to reach a leader for a while.
        lastActivity.clear();
        retention.clear();
      }
      if (currentTick % Math.ceil((sessions.size + 1) / sessionsPerTick) === 0) scan();
    },
    remainingMs(session) {
      const record = sessions.get(session);
      const last = lastActivity.get(session);
      if (record === undefined) return undefined;
      const sinceTick = last?.activity === record.activity ? last.sinceTick : currentTick;
      return Math.max(0, record.ttl - (currentTick - sinceTick) * tickMs);
    },
  };
}

/** Finds the sessions that ended so long ago that no client will ask for their last sequence number. */
function createEndedRetention({
  ended = new Map(),
  tickMs,
  endedRetentionMs = 3_600_000,
}: LeaseExpiryOptions): {
  readonly forgettable: (currentTick: number) => readonly number[];
  readonly clear: () => void;
} {
  /** Periodic samples: `last` is the most recently ended session as of tick `at`. */
  let samples: { readonly at: number; readonly last: number }[] = [];
  const step = Math.ceil(endedRetentionMs / tickMs / 60);
  return {
    forgettable(currentTick) {
      const at = samples.at(-1)?.at ?? -Infinity;
      const last = currentTick - at < step ? undefined : [...ended.keys()].at(-1);
      if (last !== undefined) samples.push({ at: currentTick, last });
      const [first] = samples;
      if (first === undefined || (currentTick - first.at) * tickMs <= endedRetentionMs) return [];
      const endedIds = [...ended.keys()];
      const forgettable = endedIds.slice(0, endedIds.indexOf(first.last) + 1);
      // Keep the sample until all its sessions are forgotten, so that a later call returns those beyond the batch limit.
      if (forgettable.length === 0) samples = samples.slice(1);
      return forgettable.slice(0, maxForgottenPerEntry);
    },
    clear() {
      samples = [];
    },
  };
}
