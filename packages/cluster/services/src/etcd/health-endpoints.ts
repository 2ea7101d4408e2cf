import { withTimeout } from '../util/async.js';
import { activeAlarms } from './alarms.js';
import { version } from './maintenance.js';
import type { EtcdMember } from './member.js';
import { etcdError } from './wire/errors.js';

/** Serves `/health`, `/livez`, `/readyz` and `/version` as etcd does. @param member undefined while it is starting */
export async function serveEndpoint(
  member: EtcdMember | undefined,
  path: string,
  query: URLSearchParams,
): Promise<readonly [status: number, body: object | string] | undefined> {
  if (path === '/version') return [200, { etcdserver: version, etcdcluster: version, storage: version }];
  if (path === '/livez') return [200, 'ok\n'];
  if (path === '/metrics') return [404, 'Synod serves metrics at the "http" address in its configuration.\n'];
  if (path !== '/health' && path !== '/readyz') return undefined;
  const reason = member === undefined ? 'STARTING' : await unhealthyReason(member, query, path === '/readyz');
  if (path === '/readyz') return reason === '' ? [200, 'ok\n'] : [503, `${reason}\n`];
  return [reason === '' ? 200 : 503, { health: String(reason === ''), reason }];
}

async function unhealthyReason(
  member: EtcdMember,
  query: URLSearchParams,
  mayBeFull: boolean,
): Promise<string> {
  const excluded = new Set([...query.getAll('exclude'), ...(mayBeFull ? ['NOSPACE'] : [])]);
  const active = activeAlarms(member).find(({ alarm }) => !excluded.has(alarm));
  if (active !== undefined) return `ALARM ${active.alarm}`;
  if (query.get('serializable') === 'true') return '';
  if (member.refreshStatus().leader === undefined) return 'RAFT NO LEADER';
  return withTimeout(member.timeouts.healthCheckMs, member.parts.service.readBarrier(), () => undefined).then(
    () => '',
    () => `RANGE ERROR:${etcdError('timed-out').message}`,
  );
}
