// Records when each expired lease was granted, last renewed and expired. It reads the monotonic clock and the session
// table, and shares nothing with state/lease-expiry.ts, which it checks.
//
// The time at which a member applies a renewal proves nothing, because the member may lag or replay its log. Its own
// proposals do: no member can apply an entry before all earlier entries were proposed. So the time at which this member
// proposed an entry is a lower bound for that entry and all later ones.
//
// The table may have missed a renewal, so the recorder also notes the renewals that it sees by itself.

import { decodeEntryOf } from '../protocol/entry.js';
import type { SessionStateMachine } from '../state/machine.js';
import type { Session } from '../state/sessions.js';
import type { TraceRecords } from './trace-records.js';

export interface LeaseRecorder {
  /** Call this when a proposal of this member has its index. @param sentAt `performance.now()` before it was proposed */
  onProposed(index: number, sentAt: number): void;
  /** Call this when a client is told that its lease is renewed. @param arrivedAt `performance.now()` at its request */
  onAcknowledged(session: number, arrivedAt: number): void;
  /** @returns a function to call once the entry is applied, if it may expire leases */
  beforeApply(index: number, entry: Uint8Array): (() => void) | undefined;
}

/** This member's proposals from index `first` to `last`. The first was sent at `sentAt`, the others within `burstMs`. */
interface Burst {
  readonly first: number;
  last: number;
  readonly sentAt: number;
}

type SessionsAtIndex = Pick<SessionStateMachine, 'sessions' | 'index'>;

const burstMs = 10;

/** Bursts are pruned when there are this many more than the open sessions can need. */
const spareBursts = 1024;

/** A smaller step of the wall clock is ignored. */
const suspendMs = 100;

export function createLeaseRecorder(
  state: SessionsAtIndex,
  trace: Pick<TraceRecords, 'write'>,
): LeaseRecorder {
  const { sessions } = state;
  let bursts: Burst[] = [];
  /** The index of each session's last `renew` entry, and the arrival of its last acknowledged keep-alive. */
  const renewals = new WeakMap<Session, number>();
  const acknowledgements = new WeakMap<Session, number>();
  let wallOffset = Date.now() - performance.now();
  let resumedAt = -Infinity;
  /** The monotonic clock stops while the machine is suspended, so a lease would seem to expire early afterwards. */
  const forgetIfSuspended = (): void => {
    const now = performance.now();
    const previous = wallOffset;
    wallOffset = Date.now() - now;
    if (wallOffset - previous <= suspendMs) return;
    bursts = [];
    resumedAt = now;
  };
  const record = (index: number, lease: number, session: Session): void => {
    const activity = Math.max(session.activity, renewals.get(session) ?? 0);
    // A session's ID is the index of the entry that opened it.
    const [grant, renewal] = [burstAt(bursts, lease), burstAt(bursts, activity)];
    const acknowledgedAt = acknowledgements.get(session) ?? -Infinity;
    const renewedAt =
      acknowledgedAt > Math.max(resumedAt, renewal?.sentAt ?? 0) ? acknowledgedAt : renewal?.sentAt;
    const fields = {
      lease,
      index,
      ttl: session.ttl,
      grantedAt: grant && Math.floor(grant.sentAt),
      renewedAt: renewedAt && Math.floor(renewedAt),
      expiredAt: Math.ceil(performance.now()),
      exact: renewal !== undefined && activity <= renewal.last,
    };
    trace.write('LeaseExpired', JSON.stringify(fields).slice(1, -1));
  };
  return {
    onProposed(index, sentAt) {
      forgetIfSuspended();
      const latest = bursts.at(-1);
      if (sentAt < resumedAt || index <= (latest?.last ?? 0)) return;
      if (latest !== undefined && sentAt < latest.sentAt + burstMs) latest.last = index;
      else if (bursts.push({ first: index, last: index, sentAt }) > 3 * sessions.size + spareBursts)
        bursts = neededBursts(bursts, state);
    },
    onAcknowledged(lease, arrivedAt) {
      const session = sessions.get(lease);
      if (session !== undefined)
        acknowledgements.set(session, Math.max(arrivedAt, acknowledgements.get(session) ?? 0));
    },
    beforeApply(index, entry) {
      for (const lease of decodeEntryOf('renew', entry)?.sessions ?? []) {
        const session = sessions.get(lease);
        if (session !== undefined) renewals.set(session, index);
      }
      // Use the table's last activity, not the entry's: the two differ if a renewal has overtaken the entry.
      const candidates = decodeEntryOf('expire', entry)?.sessions.map(
        ({ session }) => [session, sessions.get(session)] as const,
      );
      if (candidates === undefined) return undefined;
      return () => {
        forgetIfSuspended();
        for (const [lease, session] of candidates)
          if (session !== undefined && !sessions.has(lease)) record(index, lease, session);
      };
    },
  };
}

/** The bursts that the open sessions and the entries still to be applied refer to. */
function neededBursts(bursts: readonly Burst[], { sessions, index = 0 }: SessionsAtIndex): Burst[] {
  const needed = new Set([burstAt(bursts, index)]);
  for (const [session, { activity }] of sessions)
    needed.add(burstAt(bursts, session)).add(burstAt(bursts, activity));
  return bursts.filter((burst) => needed.has(burst) || burst.first > index);
}

/** The latest burst that starts at or before this index. */
function burstAt(bursts: readonly Burst[], index: number): Burst | undefined {
  let [low, high] = [0, bursts.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((bursts[middle] as Burst).first <= index) low = middle + 1;
    else high = middle;
  }
  return bursts[low - 1];
}
