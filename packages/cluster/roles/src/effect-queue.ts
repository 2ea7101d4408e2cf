import type { Effect, LedgerRecord } from './role.js';

/** An effect that is ready to run, and the Paxos instance that it belongs to. */
export interface ReadyEffect<C> {
  readonly of: C;
  readonly effect: Exclude<Effect, { readonly type: 'persist' }>;
}

/** A node's pending effects, in order. No effect overtakes a record that is not yet durable. */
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
 * Enforces the order of a node's effects. A record is appended to the ledger immediately, and every other effect waits
 * until all earlier records are durable.
 *
 * @typeParam C identifies a Paxos instance
 * @param append appends a record to the ledger; it need not be durable when this returns
 */
export function effectQueue<C>(append: (instance: C, record: LedgerRecord) => void): EffectQueue<C> {
  // The pending effects, each with the number of records that must be durable first.
  let waiting: { readonly requiredRecords: number; readonly released: ReadyEffect<C> }[] = [];
  let appended = 0;
  return {
    push(instance, effects) {
      for (const effect of effects) {
        if (effect.type === 'persist') {
          append(instance, effect.record);
          appended += 1;
        } else {
          waiting.push({ requiredRecords: appended, released: { of: instance, effect } });
        }
      }
    },
    release(durable) {
      const first = waiting.findIndex(({ requiredRecords }) => requiredRecords > durable);
      const ready = first === -1 ? waiting : waiting.slice(0, first);
      waiting = first === -1 ? [] : waiting.slice(first);
      return ready.map(({ released: readyEffect }) => readyEffect);
    },
    get size() {
      return waiting.length;
    },
  };
}
