import type { StateMachine } from '../../state/application.js';
import { type QuotaPolicy, quotaPolicy, quotaPolicyOf } from '../../state/quota.js';

/** An application whose instance can be replaced, so that a start can try more than one way to its state. */
export interface Renewable {
  readonly application: StateMachine;
  /** Creates another instance, without the determinism check. */
  readonly createCopy: () => StateMachine;
  renew(): void;
  /** Lets the current instance answer all queries until the work is done. */
  whileServing<T>(work: () => Promise<T>): Promise<T>;
}

const methods = {
  apply: true,
  query: true,
  snapshot: true,
  restore: true,
  digestSnapshot: true,
  migrate: true,
  allowedWhenDiskFull: true,
  needsUpgrade: true,
  ended: true,
  renumber: true,
  subscribe: true,
} satisfies Record<Exclude<keyof StateMachine, 'machineVersion'> | 'migrate', true>;

/** @param create receives a signal that is aborted when its instance is replaced, or has failed */
export function renewable(
  create: (discarded: AbortSignal) => StateMachine,
  createCopy: () => StateMachine,
  failed: AbortSignal,
): Renewable {
  let discard = new AbortController();
  let current = create(discard.signal);
  let serving: StateMachine | undefined;
  failed.addEventListener('abort', () => discard.abort());
  const delegates = Object.keys(methods)
    .filter((name) => typeof Reflect.get(current, name) === 'function')
    .map((name) => [name, (...args: unknown[]): unknown => Reflect.get(current, name).apply(current, args)]);
  const policy = (): QuotaPolicy => quotaPolicyOf(current) as QuotaPolicy;
  const application: StateMachine = {
    ...Object.fromEntries(delegates),
    query: (...args) => (serving ?? current).query(...args),
    machineVersion: current.machineVersion,
    [quotaPolicy]: quotaPolicyOf(current) && {
      placeholder: policy().placeholder,
      usage: () => policy().usage(),
      demand: (command: unknown) => policy().demand(command),
    },
  };
  return {
    application,
    createCopy,
    whileServing(work) {
      serving = current;
      return work().finally(() => (serving = undefined));
    },
    renew() {
      discard.abort();
      discard = new AbortController();
      try {
        current = create(discard.signal);
      } catch {
        // The first instance may hold a lock or a port. The caller then resets it through `restore`.
      }
    },
  };
}
