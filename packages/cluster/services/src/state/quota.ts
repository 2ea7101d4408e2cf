// What leases, sessions and cached results count against a quota. No command result depends on these figures: a member
// uses them to refuse a request before it proposes it (server/admission.ts), so they may differ between versions.

import type { CommandRejectedError } from '../protocol/errors.js';
import type { Session, SessionState } from './sessions.js';

/** The property under which an application with a quota has its `QuotaPolicy`. Only the key-value store has one. */
export const quotaPolicy: unique symbol = Symbol('quota policy');

export interface WithQuota {
  readonly [quotaPolicy]?: QuotaPolicy | undefined;
}

export function quotaPolicyOf(application: object): QuotaPolicy | undefined {
  return (application as WithQuota)[quotaPolicy];
}

export interface QuotaPolicy {
  usage(): Usage;
  /** What a command would need in the current state. It must not change the state. */
  demand(command: unknown): Demand;
  /** A command that changes nothing, and that all versions reject with a result that no growing command has. */
  readonly placeholder: { readonly command: Uint8Array; readonly result: Uint8Array };
}

export interface Usage {
  readonly quota: number;
  /** The application's own data. It enforces the quota on these bytes itself. */
  readonly dataBytes: number;
  readonly detachedLeases: number;
  /** A command of at most this encoded size is not too large. */
  readonly maxRequestBytes: number;
  /** Whether a data structure is so large that `Demand.exceedsCapacity` may be true. */
  readonly isNearCapacity: boolean;
}

export interface Demand {
  readonly dataBytes: number;
  /** The memory of the sessions and leases that it opens. */
  readonly sessionBytes: number;
  /** The size of the stored values in its result. */
  readonly resultBytes: number;
  /** Whether it could overflow a data structure, whatever the quota. */
  readonly exceedsCapacity: boolean;
  /** The application's rejection, if the command itself is too large. */
  readonly oversize?: CommandRejectedError;
}

export const noDemand: Demand = { dataBytes: 0, sessionBytes: 0, resultBytes: 0, exceedsCapacity: false };

/**
 * Heap memory, measured and rounded up. It includes the expiry timer, the temporary copy for a snapshot
 * and, for a detached lease, its session and the set of its keys. A result also takes its own length.
 */
export const overheadBytes = { session: 768, detachedLease: 1280, result: 256 } as const;

/**
 * A working cluster always has some sessions and unacknowledged results. They are not charged, because a store with a
 * small quota would otherwise be full or not depending on who is connected.
 */
const freeSessions = 16;
export const freeResultBytes = 16_777_216;

/** The memory of all cached results. @param except a session to leave out */
export function cachedResultBytes({ cached }: SessionState, except?: Session): number {
  const count = cached.count - (except?.results.size ?? 0);
  return cached.bytes - (except?.resultBytes ?? 0) + count * overheadBytes.result;
}

/** The bytes that count against the quota. @param except a session whose results are not counted */
export function chargedSessionBytes(state: SessionState, detachedLeases: number, except?: Session): number {
  return (
    Math.max(0, state.sessions.size - detachedLeases - freeSessions) * overheadBytes.session +
    detachedLeases * overheadBytes.detachedLease +
    Math.max(0, cachedResultBytes(state, except) - freeResultBytes)
  );
}

/** The part that is on the JavaScript heap, which has its own limit. */
export function sessionHeapBytes({ sessions, cached }: SessionState, detachedLeases: number): number {
  return (
    (sessions.size - detachedLeases) * overheadBytes.session +
    detachedLeases * overheadBytes.detachedLease +
    cached.count * overheadBytes.result
  );
}
