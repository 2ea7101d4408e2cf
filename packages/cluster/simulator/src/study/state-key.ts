import { className, contentKey, type KeyRules } from '@synod/options/internal';

const rules: KeyRules = {
  byClass: true,
  byOrder: true,
  opaque(value) {
    const { toJSON } = value as { readonly toJSON?: unknown };
    if (typeof toJSON === 'function') return stateKey(toJSON.call(value));
    throw new TypeError(
      `cannot compare states that contain an instance of ${className(value)}; use plain data, or define toJSON`,
    );
  },
};

/** Identifies the state of a user's program by its contents. */
export function stateKey(state: unknown): string {
  return contentKey(state, rules);
}
