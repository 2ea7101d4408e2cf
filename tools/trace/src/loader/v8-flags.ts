// V8 accepts cached bytecode only under the flags that made it, even those that do not affect bytecode.
import { setFlagsFromString } from 'node:v8';

/** If one of these is wrong for a version of Node, the code cache is not used once that flag has been set. */
const defaults = {
  // Maglev implies a higher count than `node --v8-options` prints.
  'invocation-count-for-turbofan': 16_000,
  'max-inlined-bytecode-size-cumulative': 920,
  'turbo-inline-array-builtins': true,
  'heap-growing-percent': 0,
  'allocation-site-pretenuring': true,
};
type Flags = Partial<typeof defaults>;

/** The flags that this thread has set. */
const changed: Flags = {};

/** Sets flags for the whole process. Threads that start later compile Node's own modules from their source. */
export function setV8Flags(flags: Flags): void {
  apply(Object.assign(changed, flags));
}

export function withDefaultFlags<T>(action: () => T): T {
  apply(defaults);
  try {
    return action();
  } finally {
    apply(changed);
  }
}

function apply(values: Flags): void {
  for (const name of Object.keys(changed) as (keyof Flags)[]) {
    const value = values[name];
    setFlagsFromString(typeof value === 'number' ? `--${name}=${value}` : `--${value ? '' : 'no-'}${name}`);
  }
}
