import type { Effect, LedgerRecord } from '../role.js';

/** An effect that may take place, and its consensus. */
export interface Released<C> {
  readonly of: C;
  readonly effect: Exclude<Effect, { readonly type: 'persist' }>;
}

/** The effects of a node in their order. No effect overtakes a record that is not durable yet. */
export interface EffectQueue<C> {
  /** Adds the effects of a step. */
  push(of: C, effects: readonly Effect[]): void;
  /**
   * Takes out the effects that may take place now.
   *
   * @param durable the number of records, of all given to `append`, that are durable
   */
  release(durable: number): readonly Released<C>[];
  /** The number of effects that wait. */
  readonly size: number;
}

/**
 * Keeps the order in which a node must do things. A record goes to the ledger at once; every other effect
 * waits until all earlier records are durable.
 *
 * @typeParam C tells the consensuses of one node apart
 * @param append gives a record to the ledger; the record need not be durable when this returns
 */
export function effectQueue<C>(append: (of: C, record: LedgerRecord) => void): EffectQueue<C> {
  // The waiting effects, each with the number of records that must be durable first.
  let waiting: { readonly after: number; readonly released: Released<C> }[] = [];
  let appended = 0;
  return {
    push(of, effects) {
      for (const effect of effects) {
        if (effect.type === 'persist') {
          append(of, effect.record);
          appended += 1;
        } else {
          waiting.push({ after: appended, released: { of, effect } });
        }
      }
    },
    release(durable) {
      const first = waiting.findIndex(({ after }) => after > durable);
      const ready = first === -1 ? waiting : waiting.slice(0, first);
      waiting = first === -1 ? [] : waiting.slice(first);
      return ready.map(({ released }) => released);
    },
    get size() {
      return waiting.length;
    },
  };
}
