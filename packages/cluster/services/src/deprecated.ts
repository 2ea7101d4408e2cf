// Translates the names of earlier releases in what a program passes in. `index.ts` lists the deprecated exports.
/* oxlint-disable typescript/no-deprecated */
import type { ReplicateOptions } from './server/options.js';
import type { StateMachine } from './state/application.js';

/**
 * The methods that have two names, bound to their instance. The deprecated name wins: an existing state machine may use
 * the new one for something else, or wrap the store and override only the old one.
 */
export function optionalMethods(
  machine: StateMachine,
): Pick<StateMachine, 'subscribe' | 'allowedWhenDiskFull'> {
  const subscribe = machine.follow?.bind(machine) ?? machine.subscribe?.bind(machine);
  const allowedWhenDiskFull =
    machine.needsNoRoom?.bind(machine) ?? machine.allowedWhenDiskFull?.bind(machine);
  return { ...(subscribe && { subscribe }), ...(allowedWhenDiskFull && { allowedWhenDiskFull }) };
}

/** If an option is given under both names, the new one wins. */
export function withCurrentOptionNames(options: ReplicateOptions): ReplicateOptions {
  const { figures, remember, gauges = figures, sessionRetentionMs = remember, ...others } = options;
  return {
    ...others,
    ...(gauges && { gauges }),
    ...(sessionRetentionMs !== undefined && { sessionRetentionMs }),
  };
}
