import type { Effect, LedgerRecord } from './role.js';

/** An effect that is ready to run, and the Paxos instance (`of`) that it belongs to. */
export interface ReadyEffect<C> {
  readonly of: C;
  readonly effect: Exclude<Effect, { readonly type: 'persist' }>;
}

/** A node's pending effects, in order. No effect runs until all earlier records are durable. */
export interface EffectQueue<C> {
  /** Adds the effects of a step. */
  push(instance: C, effects: readonly Effect[]): void;
  /**
   * Removes and returns the effects that are ready to run.
   *
   * @param durable how many of the records passed to `append` are durable
   */
  release(durable: number): readonly ReadyEffect<C>[];
  /** The number of pending effects. */
  readonly size: number;
}

/**
 * Enforces the order of a node's effects. A record is appended to the write-ahead log (WAL) immediately, and every
 * other effect waits until all earlier records are durable.
 *
 * @typeParam C identifies a Paxos instance
 * @param append appends a record to the WAL; it need not be durable when this returns
 */
export function effectQueue<C>(append: (instance: C, record: LedgerRecord) => void): EffectQueue<C> {
  // The pending effects, each with the number of records that must be durable first.
  let waiting: { readonly requiredRecords: number; readonly ready: ReadyEffect<C> }[] = [];
  let appended = 0;
  return {
    push(instance, effects) {
      for (const effect of effects) {
        if (effect.type === 'persist') {
          append(instance, effect.record);
          appended += 1;
        } else {
          waiting.push({ requiredRecords: appended, ready: { of: instance, effect } });
        }
      }
    },
    release(durable) {
      const first = waiting.findIndex(({ requiredRecords }) => requiredRecords > durable);
      const runnable = first === -1 ? waiting : waiting.slice(0, first);
      waiting = first === -1 ? [] : waiting.slice(first);
      return runnable.map(({ ready }) => ready);
    },
    get size() {
      return waiting.length;
    },
  };
}
