import { encodeEntry } from '../protocol/entry.js';
import { semaphore } from '../util/async.js';
import type { Send } from './command-queue.js';

/** A session that is being kept alive. */
export interface KeepAliveRegistration {
  readonly id: number;
  readonly ttl: number;
  /** When the last acknowledged keep-alive was sent. */
  readonly confirmedAt: number;
  /** Called when a keep-alive is acknowledged, with the time at which it was sent. */
  onAlive(sentAt: number): void;
  /** Called when the cluster reports that the session has ended, with the sequence number of its last command if known. */
  onEnded(lastExecuted: number | undefined): void;
}

/** Sends the keep-alives of all sessions of a client, batching many into one log entry. */
export interface KeepAliveBatcher {
  add(session: KeepAliveRegistration): void;
  delete(session: KeepAliveRegistration): void;
  /** Reports every session as ended. */
  end(): void;
  /**
   * Limits how many sessions are opened concurrently, because a session's TTL counts from when its request is sent,
   * including time spent in queues.
   */
  readonly limitConcurrentOpens: ReturnType<typeof semaphore>;
}

const maxConcurrentOpens = 32;

/** Caps the keep-alive interval, so that the end of a lease with a long TTL is detected reasonably soon. */
const maxIntervalMs = 60_000;

const batchers = new WeakMap<Send, KeepAliveBatcher>();

/** The batcher that all sessions with this `send` function share. */
export function keepAliveBatcherFor(send: Send): KeepAliveBatcher {
  const batcher = batchers.get(send) ?? createKeepAliveBatcher(send);
  batchers.set(send, batcher);
  return batcher;
}

function createKeepAliveBatcher(send: Send): KeepAliveBatcher {
  const registered = new Set<KeepAliveRegistration>();
  let timer: ReturnType<typeof setTimeout> | undefined;
  let nextCheckAt = Infinity;
  const scheduleCheck = (delayMs: number): void => {
    const dueAt = performance.now() + delayMs;
    if (dueAt >= nextCheckAt) return;
    clearTimeout(timer);
    nextCheckAt = dueAt;
    timer = setTimeout(check, delayMs).unref();
  };
  const check = (): void => {
    nextCheckAt = Infinity;
    const now = performance.now();
    const hasUsedTtlFraction = ({ confirmedAt, ttl }: KeepAliveRegistration, divisor: number): boolean =>
      now - confirmedAt >= Math.min(ttl, 3 * maxIntervalMs) / divisor;
    const sessions = [...registered];
    // Sessions that would be due at the next check join the batch.
    if (sessions.some((session) => hasUsedTtlFraction(session, 3)))
      void renew(sessions.filter((session) => hasUsedTtlFraction(session, 6)));
    const [first] = sessions;
    // Members that run an earlier release report only whether a batch's first session has ended, so rotate the order.
    if (first !== undefined) {
      registered.delete(first);
      registered.add(first);
    }
    scheduleCheck(sessions.reduce((min, { ttl }) => Math.min(min, ttl / 6), maxIntervalMs / 2));
  };
  const renew = async (sessions: readonly KeepAliveRegistration[]): Promise<void> => {
    const sentAt = performance.now();
    const outcome = await send(encodeEntry({ type: 'renew', sessions: sessions.map(({ id }) => id) }));
    if (outcome.type === 'open') for (const session of sessions) session.onAlive(sentAt);
    if (outcome.type !== 'ended') return;
    if (sessions.length === 1) sessions[0]?.onEnded(outcome.last);
    else {
      const half = Math.ceil(sessions.length / 2);
      await Promise.all([renew(sessions.slice(0, half)), renew(sessions.slice(half))]);
    }
  };
  return {
    add(session) {
      registered.add(session);
      scheduleCheck(Math.min(session.ttl / 6, maxIntervalMs / 2));
    },
    delete(session) {
      registered.delete(session);
      if (registered.size > 0) return;
      clearTimeout(timer);
      nextCheckAt = Infinity;
    },
    end() {
      for (const session of registered) session.onEnded(undefined);
    },
    limitConcurrentOpens: semaphore(maxConcurrentOpens),
  };
}
