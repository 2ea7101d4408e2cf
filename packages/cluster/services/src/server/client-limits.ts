import { type NodeLog, RuntimeError } from '@synod/runtime';
import { connectionLimiter, shown } from '@synod/runtime/internal';

/** @throws RuntimeError `bad-option` unless the limit is a whole number from 1 to `max` */
export function checkLimit(name: string, limit: number, max: number): void {
  if (Number.isInteger(limit) && limit >= 1 && limit <= max) return;
  const message = `${name} must be a whole number from 1 to ${max}, but is ${shown(limit)}.`;
  throw new RuntimeError('bad-option', message);
}

/**
 * Applies `maxConnections` to this process.
 *
 * @returns a function that restores the previous limit
 */
export function limitConnections(maxConnections: number | undefined, log: NodeLog): () => void {
  if (maxConnections === undefined) return () => {};
  checkLimit('maxConnections', maxConnections, 1_000_000);
  const restore = connectionLimiter.override(maxConnections);
  const { limit } = connectionLimiter;
  // The same configuration runs on machines with different limits, so this is no reason not to start.
  if (limit < maxConnections) {
    const message = `maxConnections is ${maxConnections}, but this process can accept only ${limit}. Raise its file descriptor limit (ulimit -n, or LimitNOFILE in systemd).`;
    log({ level: 'warn', event: 'connection-limit-lowered', fields: { maxConnections, limit }, message });
  }
  return restore;
}
