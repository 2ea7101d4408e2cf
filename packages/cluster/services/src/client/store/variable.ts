import type { KeyValueClient } from './key-value-client.js';
import { checkName } from './keys.js';

/** A text that all machines see alike. */
export interface Variable {
  get(): Promise<string | undefined>;
  set(value: string): Promise<void>;
  /**
   * Sets it if it has the expected value, where undefined stands for none.
   *
   * @returns whether it had
   */
  compareAndSet(expected: string | undefined, value: string): Promise<boolean>;
  /**
   * Proposes a value that is decided once, and never changes. It stands beside the others: `set` does not touch it.
   *
   * @returns the decided value: this one, or one that somebody else proposed first
   */
  propose(value: string): Promise<string>;
  /** Returns the decided value, if there is one. */
  query(): Promise<string | undefined>;
}

export function variable(store: Pick<KeyValueClient, 'get' | 'put' | 'txn'>, name: string): Variable {
  // A number has always done as a name.
  if (typeof name !== 'number') checkName(name, 'a variable');
  const key = `var/${name}`;
  const decided = `decided/${name}`;
  const textAt = async (from: string): Promise<string | undefined> =>
    (await store.get(from))?.value.toString();
  return {
    get: () => textAt(key),
    async set(value) {
      await store.put(key, value);
    },
    async compareAndSet(expected, value) {
      const { succeeded } = await store.txn({
        compare: [
          expected === undefined
            ? { key, target: 'create', result: '=', value: 0 }
            : { key, target: 'value', result: '=', value: expected },
        ],
        success: [{ type: 'put', key, value }],
      });
      return succeeded;
    },
    async propose(value) {
      const { responses } = await store.txn({
        compare: [{ key: decided, target: 'create', result: '=', value: 0 }],
        success: [{ type: 'put', key: decided, value }],
        failure: [{ type: 'range', keys: decided }],
      });
      const [found] = responses;
      return found?.type === 'range' ? String(found.kvs[0]?.value) : value;
    },
    query: () => textAt(decided),
  };
}
