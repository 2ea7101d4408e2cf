import { firstVersion, type StateMachine } from './application.js';
import { supportedVersion } from './versions.js';

/** A witness, and two copies for each of a switch's two rehearsals. */
const spareCount = 5;

/**
 * Creates the instances for rehearsals before the live one, because a program may hold on to the last instance that its
 * factory has returned, as in `replicate(() => (shop = new Shop()))`.
 */
export function reserveInstances(create: () => StateMachine): {
  readonly createLive: () => StateMachine;
  readonly createCopy: () => StateMachine;
} {
  const spares: StateMachine[] = [];
  let last = create();
  try {
    while (supportedVersion(last) > firstVersion && spares.length < spareCount) {
      const next = create();
      if (next === last) break;
      spares.push(last);
      last = next;
    }
  } catch {
    // The first instance may hold a lock or a port.
  }
  const unused = [last];
  return { createLive: () => unused.pop() ?? create(), createCopy: () => spares.pop() ?? create() };
}
