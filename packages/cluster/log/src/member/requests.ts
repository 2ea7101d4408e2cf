import type { Outcome } from '@synod/replica';

/** Called once with the outcome of a request. */
export type OutcomeCallback = (outcome: Outcome) => void;

/** The pending requests of this member's clients, both in-process and over TCP. */
export interface PendingRequests {
  /** Registers a request, and returns an ID that is higher than all earlier ones. */
  add(settle: OutcomeCallback): number;
  complete(id: number, outcome: Outcome): void;
  /** Whether any request is pending. */
  readonly isBusy: boolean;
  /** Completes all pending requests with the outcome `unknown`. */
  abandonAll(): void;
}

export function createPendingRequests(): PendingRequests {
  const pending = new Map<number, OutcomeCallback>();
  let lastId = 0;
  const complete = (id: number, outcome: Outcome): void => {
    const settle = pending.get(id);
    pending.delete(id);
    settle?.(outcome);
  };
  return {
    add(settle) {
      lastId += 1;
      pending.set(lastId, settle);
      return lastId;
    },
    complete,
    get isBusy() {
      return pending.size > 0;
    },
    abandonAll() {
      for (const id of pending.keys()) complete(id, { type: 'unknown' });
    },
  };
}
