import type { NativeAdapter } from '@synod/conformance';
import { FairLock } from './lock.js';
import type { Lock } from './lock-types.js';

export function adapter(create: () => FairLock = () => new FairLock()): NativeAdapter<Lock> {
  let lock = create();
  return {
    reset() {
      lock = create();
    },
    step(action, { c }) {
      if (action === 'Ask') return lock.ask(c);
      if (action === 'Grant') return lock.grant(c);
      if (action === 'Release') return lock.release(c);
      return lock.giveUp(c);
    },
    observe: () => ({
      owner: new Set(lock.owner === undefined ? [] : [lock.owner]),
      waiting: new Set(lock.queue),
    }),
  };
}
