import { checkName } from './arguments.js';
import type { KeyValueClient } from './key-value.js';

/** A replicated string variable. */
export interface Variable {
  get(): Promise<string | undefined>;
  set(value: string): Promise<void>;
  /**
   * Sets the variable if it has the expected value. An `expected` of undefined requires the variable to be unset.
   *
   * @returns whether the new value was written
   */
  compareAndSet(expected: string | undefined, value: string): Promise<boolean>;
  /**
   * Proposes a write-once value, which never changes once it is decided. It is separate from the value of `get` and
   * `set`.
   *
   * @returns the decided value: this one, or one that another client proposed first
   */
  propose(value: string): Promise<string>;
  /** Returns the decided value, if there is one. */
  query(): Promise<string | undefined>;
}

export function createVariable(store: Pick<KeyValueClient, 'get' | 'put' | 'txn'>, name: string): Variable {
  checkName(name, 'a variable');
  const key = `var/${name}`;
  const decidedKey = `decided/${name}`;
  const readString = async (from: string): Promise<string | undefined> =>
    (await store.get(from))?.value.toString();
  return {
    get: () => readString(key),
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
        compare: [{ key: decidedKey, target: 'create', result: '=', value: 0 }],
        success: [{ type: 'put', key: decidedKey, value }],
        failure: [{ type: 'range', keys: decidedKey }],
      });
      const [existing] = responses;
      return existing?.type === 'range' ? String(existing.kvs[0]?.value) : value;
    },
    query: () => readString(decidedKey),
  };
}
