import type { Service } from './service.js';

/**
 * Makes a service refuse all work once an entry has failed to apply. The member's log takes a moment longer to stop,
 * because it first transfers leadership.
 */
export function withFailStop(service: Service): Service {
  const { failed } = service.machine;
  return {
    ...service,
    send: (entry, connection) =>
      failed.aborted ? Promise.resolve({ type: 'not-executed' }) : service.send(entry, connection),
    readBarrier: () => (failed.aborted ? Promise.reject(failed.reason as Error) : service.readBarrier()),
  };
}

/** Like `stopped`, but rejects as soon as an entry fails to apply, so that no timer reads the state afterwards. */
export function stoppedOrFailed(stopped: Promise<void>, failed: AbortSignal): Promise<void> {
  const ended = new Promise<void>((resolve, reject) => {
    failed.addEventListener('abort', () => reject(failed.reason as Error));
    stopped.then(resolve, reject);
  });
  ended.catch(() => {});
  return ended;
}
