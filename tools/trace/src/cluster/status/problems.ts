import type { AlarmType, MemberReport, HealthWarning as Trouble } from '@synod/services';
import { divergenceProblems, resultProblems } from './divergence.js';
import type { Problem } from './problem.js';

/** The health of a store, derived from its members' reports. */
export interface ClusterHealth {
  /** 0: healthy. 1: there is a problem. 2: no member responds. */
  readonly exitCode: 0 | 1 | 2;
  readonly cluster?: string;
  /** The leader's ID. */
  readonly leader?: string;
  /** When the leader was elected, in milliseconds since the Unix epoch. Known only if the leader responded. */
  readonly since?: number;
  readonly alarms?: readonly AlarmType[];
  readonly problems: readonly Problem[];
  readonly members: readonly MemberReport[];
}

/** The fraction of its quota above which a store is reported as nearly full. */
const nearlyFullRatio = 0.9;

/** @param flags the connection flags for suggested commands, each preceded by a space */
export function assessHealth(members: readonly MemberReport[], flags = ''): ClusterHealth {
  const statuses = members.flatMap(({ status }) => (status === undefined ? [] : [status]));
  const [first] = statuses;
  if (first === undefined) {
    const reasons = members.map(({ address, problem = '' }) =>
      problem.includes(address) ? problem : `${address}: ${problem}`,
    );
    const text = `no member is reachable: ${reasons.join('; ')}`;
    const noResponse: Problem = { key: 'unreachable', text, resolved: 'members are reachable again' };
    return { exitCode: 2, problems: [noResponse], members };
  }
  // A deposed leader may not know yet that it was replaced, so prefer the highest ballot.
  const byBallot = statuses.toSorted((a, b) => b.ballot - a.ballot);
  const leaderSource = byBallot.find(({ role, leader }) => role === 'leading' || leader !== undefined);
  const leader = leaderSource?.role === 'leading' ? leaderSource.member : leaderSource?.leader;
  const { since } = statuses.find(({ member }) => member === leader) ?? {};
  // Do not take the membership from a node that is waiting to be added: its member list predates the loss of its
  // disk or the restore from a backup.
  const authoritative =
    statuses.find(({ member }) => member === leader) ??
    byBallot.find(({ configuration }) => configuration > 0);
  const alarms = activeAlarms(members);
  const divergence = divergenceProblems(statuses, flags);
  const problems = [
    ...(leader === undefined ? [{ key: 'leader', text: 'no leader' }] : []),
    ...members.flatMap((member) => memberProblems(member, authoritative?.addresses ?? {}, flags)),
    ...clusterProblems(members),
    ...divergence,
    ...resultProblems(statuses),
    // The advice on a divergence explains its alarm.
    ...alarms.map((alarm) => alarmProblem(alarm, divergence.length > 0, flags)),
  ];
  return {
    exitCode: problems.length === 0 ? 0 : 1,
    cluster: first.cluster,
    ...(leader !== undefined && { leader }),
    ...(since !== undefined && { since }),
    alarms,
    problems,
    members,
  };
}

/** A partitioned member may still report an alarm that has been cleared, so healthy members take precedence. */
function activeAlarms(members: readonly MemberReport[]): readonly AlarmType[] {
  const reporting = members.filter(({ status }) => status?.alarms !== undefined);
  const healthy = reporting.filter(({ problem }) => problem === undefined);
  return [
    ...new Set((healthy.length > 0 ? healthy : reporting).flatMap(({ status }) => status?.alarms ?? [])),
  ];
}

function alarmProblem(alarm: AlarmType, hasDiverged: boolean, flags: string): Problem {
  const advice: Readonly<Record<AlarmType, string>> = {
    NOSPACE: `puts and new leases from etcd clients are rejected. Delete keys and run "etcdctl compaction REVISION", revoke unused leases, or raise the quota with "synod kv quota BYTES${flags}". Then run "etcdctl alarm disarm"`,
    CORRUPT: hasDiverged
      ? 'the members named above reject key requests from etcd clients'
      : 'a client activated it, and key requests from etcd clients are rejected. Clear it with "etcdctl alarm disarm"',
  };
  return {
    key: alarm,
    text: `alarm ${alarm} is raised: ${advice[alarm]}`,
    resolved: `alarm ${alarm} is cleared`,
  };
}

const warningTexts: Readonly<Record<Trouble, readonly [text: string, resolved: string]>> = {
  'disk-slow': ['has a slow disk, which is delaying commands', 'no longer has a slow disk'],
  'far-behind': ['is far behind the leader', 'has caught up with the leader'],
};

/** The problems of one member. @param addresses the members' addresses, according to the leader */
function memberProblems(
  { id, address, status, problem }: MemberReport,
  addresses: Readonly<Record<string, string>>,
  flags: string,
): readonly Problem[] {
  const name = id ?? address;
  const createProblem = (kind: string, text: string, resolved: string): Problem => ({
    key: `${name} ${kind}`,
    text: `${name} ${text}`,
    resolved: `${name} ${resolved}`,
  });
  if (status === undefined)
    return [createProblem('unreachable', `is unreachable: ${problem ?? ''}`, 'is reachable again')];
  if (status.configuration === 0) {
    const knownAddress = addresses[name];
    const change =
      knownAddress === undefined
        ? `add ${name} ${address}`
        : `replace ${name}${knownAddress === address ? '' : ` ${address}`}`;
    return [
      createProblem(
        'waiting',
        `is waiting to be added: run "synod member ${change}${flags}"`,
        'is now a member',
      ),
    ];
  }
  if (status.joining !== undefined)
    return [
      createProblem(
        'joining',
        'is joining, and cannot participate until it has received the state',
        'has received the state',
      ),
    ];
  return [
    ...(problem === undefined
      ? []
      : [createProblem('clients', `cannot serve clients: ${problem}`, 'is serving clients again')]),
    // A paused member is already reported as unable to serve clients.
    ...(status.full === true && status.paused !== true
      ? [createProblem('disk-full', 'is low on disk space', 'has enough disk space again')]
      : []),
    ...(status.migrationFailure === undefined
      ? []
      : [
          createProblem(
            'migration',
            `cannot switch versions: ${status.migrationFailure}`,
            'no longer reports a failed migration',
          ),
        ]),
    ...(status.unconfirmed === undefined
      ? []
      : [
          createProblem(
            'unconfirmed',
            `has an unconfirmed state: ${status.unconfirmed.replaceAll(`confirm ${name}`, (command) => command + flags)}`,
            'no longer has an unconfirmed state',
          ),
        ]),
    ...(status.troubles ?? []).map((warning) => createProblem(warning, ...warningTexts[warning])),
  ];
}

/** The problems of the cluster as a whole. */
function clusterProblems(members: readonly MemberReport[]): readonly Problem[] {
  const problems: Problem[] = [];
  const statuses = members.flatMap(({ status }) => (status === undefined ? [] : [status]));
  const clusters = new Set(statuses.map(({ cluster }) => cluster));
  if (clusters.size > 1) {
    const names = [...clusters].join(' and ');
    problems.push({
      key: 'clusters',
      text: `the members belong to different clusters: ${names}`,
      resolved: 'all members belong to the same cluster',
    });
  }
  if (statuses.some(({ short: isLowOnSpace }) => isLowOnSpace === true)) {
    const text = 'too few members have free disk space: writes that would grow the store are rejected';
    problems.push({ key: 'disk-space', text, resolved: 'enough members have free disk space again' });
  }
  for (const id of new Set(statuses.flatMap(({ tooOld = [] }) => tooOld))) {
    const text = `${id} gets no entries, because its release is too old for the data. Upgrade ${id}`;
    problems.push({ key: `${id} too-old`, text, resolved: `${id} no longer runs a release that is too old` });
  }
  const store = members.find((member) => member.store !== undefined)?.store;
  const usedBytes = (store?.bytes ?? 0) + (store?.sessionBytes ?? 0);
  if (store !== undefined && usedBytes > nearlyFullRatio * store.quota) {
    const share =
      store.sessionBytes === undefined ? '' : `, ${sizeText(store.sessionBytes)} by leases and sessions`;
    const text = `the store is nearly full: ${sizeText(usedBytes)} of ${sizeText(store.quota)} used${share}`;
    problems.push({ key: 'store', text, resolved: 'the store is no longer nearly full' });
  }
  return problems;
}

/** Formats a size, such as `3.4 MB`. */
export function sizeText(bytes: number): string {
  const units = ['bytes', 'kB', 'MB', 'GB', 'TB'];
  const exponent = Math.min(units.length - 1, Math.max(0, Math.floor(Math.log10(Math.max(1, bytes)) / 3)));
  const value = bytes / 1000 ** exponent;
  return `${exponent === 0 || value >= 99.95 ? Math.round(value) : value.toFixed(1)} ${units[exponent]}`;
}
