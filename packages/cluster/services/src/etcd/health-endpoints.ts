import { withTimeout } from '../util/async.js';
import { activeAlarms } from './alarms.js';
import type { Dispatcher } from './dispatcher.js';
import { version } from './maintenance.js';
import type { EtcdMember } from './member.js';
import { etcdError } from './wire/errors.js';

/** `member` is undefined while the node is starting, and `learner` is set if the node is waiting to join the cluster. */
type NodeState = Pick<Dispatcher, 'member' | 'learner'>;
type Response = readonly [status: number, body: object | string];

/** Returns why the check fails, or undefined if it passes. */
type Check = (node: NodeState) => string | undefined | Promise<string | undefined>;

/** etcd's named health checks, grouped by endpoint. */
const probes: Readonly<Record<string, Readonly<Record<string, Check>>>> = {
  livez: {
    // A member that is still loading its state passes, because a restart would only make it start over.
    serializable_read: ({ member }) => void member?.size(),
  },
  readyz: {
    data_corruption: ({ member }) =>
      member !== undefined && activeAlarms(member).some(({ alarm }) => alarm === 'CORRUPT')
        ? 'alarm activated: CORRUPT'
        : undefined,
    serializable_read: ({ member, learner }) =>
      (member === undefined ? learner?.handlers !== undefined : member.hasCaughtUp) ? undefined : 'STARTING',
    linearizable_read: ({ member }) => (member === undefined ? 'STARTING' : checkLinearizableRead(member)),
    non_learner: ({ member, learner }) =>
      member === undefined && learner !== undefined ? 'not supported for learner' : undefined,
  },
};

/** Serves `/health`, `/livez`, `/readyz` and `/version` as etcd does. @returns undefined for any other path */
export async function serveEndpoint(
  node: NodeState,
  path: string,
  query: URLSearchParams,
): Promise<Response | undefined> {
  if (path === '/version') return [200, { etcdserver: version, etcdcluster: version, storage: version }];
  if (path === '/health') {
    const reason = node.member === undefined ? 'STARTING' : await unhealthyReason(node.member, query);
    return [reason === undefined ? 200 : 503, { health: String(reason === undefined), reason: reason ?? '' }];
  }
  const [, probe, checkName] = /^\/(livez|readyz)(?:\/(\w+))?$/.exec(path) ?? [];
  if (probe === undefined) return undefined;
  const checks = Object.entries(probes[probe] ?? {}).filter(([name]) =>
    checkName === undefined ? !isExcluded(name, query) : name === checkName,
  );
  if (checkName !== undefined && checks.length === 0) return undefined;
  const reasons = await Promise.all(checks.map(async ([, check]) => check(node)));
  const report = checks
    .map(([name], i) => (reasons[i] === undefined ? `[+]${name} ok\n` : `[-]${name} failed: ${reasons[i]}\n`))
    .join('');
  if (reasons.some((reason) => reason !== undefined)) return [503, report];
  return [200, `${query.has('verbose') ? report : ''}ok\n`];
}

/** Whether the query excludes a check. For backward compatibility, `/readyz` also accepts the parameters of `/health`. */
function isExcluded(name: string, query: URLSearchParams): boolean {
  const excluded = query.getAll('exclude');
  return (
    excluded.includes(name) ||
    (name === 'data_corruption' && excluded.includes('CORRUPT')) ||
    (name === 'linearizable_read' && query.get('serializable') === 'true')
  );
}

async function unhealthyReason(member: EtcdMember, query: URLSearchParams): Promise<string | undefined> {
  const excluded = query.getAll('exclude');
  const active = activeAlarms(member).find(({ alarm }) => !excluded.includes(alarm));
  if (active !== undefined) return `ALARM ${active.alarm}`;
  return query.get('serializable') === 'true' ? undefined : checkLinearizableRead(member);
}

async function checkLinearizableRead(member: EtcdMember): Promise<string | undefined> {
  if (member.refreshStatus().leader === undefined) return 'RAFT NO LEADER';
  return withTimeout(
    member.timeouts.healthCheckMs,
    member.context.service.readBarrier(),
    () => undefined,
  ).then(
    () => undefined,
    () => `RANGE ERROR:${etcdError('timed-out').message}`,
  );
}
