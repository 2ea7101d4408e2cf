import type { AlarmType, MemberReport, Trouble } from '@synod/services';
import { thousands } from '@synod/tla';

/** Something that is wrong with a store. */
export interface Problem {
  /** It is the same for as long as the problem lasts. */
  readonly key: string;
  readonly text: string;
  /** The sentence for when it is over, unless another one says so. */
  readonly over?: string;
}

/** All that a look at the members of a store has shown. */
export interface Judged {
  /** 0: all is well. 1: something is wrong. 2: nobody answers. */
  readonly exitCode: 0 | 1 | 2;
  readonly cluster?: string;
  /** The member that leads, and the time since when, in milliseconds since 1970, if it says so itself. */
  readonly leader?: string;
  readonly since?: number;
  readonly alarms?: readonly AlarmType[];
  readonly problems: readonly Problem[];
  readonly members: readonly MemberReport[];
}

/** A store is nearly full when so much of what it may have is used. */
const nearlyFull = 0.9;

/** @param where the options with which other commands reach the store, too, each after a blank */
export function judge(members: readonly MemberReport[], where = ''): Judged {
  const known = members.flatMap(({ status }) => (status === undefined ? [] : [status]));
  const [first] = known;
  if (first === undefined) {
    const reasons = members.map(({ address, problem = '' }) =>
      problem.includes(address) ? problem : `${address}: ${problem}`,
    );
    const text = `no member answers: ${reasons.join('; ')}`;
    const nobody = { key: 'nobody', text, over: 'members answer again' };
    return { exitCode: 2, problems: [nobody], members };
  }
  // One that led before may not know yet that it does no more.
  const latest = known.toSorted((one, other) => other.ballot - one.ballot);
  const leading = latest.find(({ role, leader }) => role === 'leading' || leader !== undefined);
  const leader = leading?.role === 'leading' ? leading.member : leading?.leader;
  const { since } = known.find(({ member }) => member === leader) ?? {};
  // A node that waits still names those who were there before it lost its disk, or before a backup was restored.
  const place =
    known.find(({ member }) => member === leader) ?? latest.find(({ configuration }) => configuration > 0);
  const alarms = activeAlarms(members);
  const problems = [
    ...(leader === undefined ? [{ key: 'leader', text: 'nobody leads' }] : []),
    ...members.flatMap((member) => problemsOf(member, place?.addresses ?? {}, where)),
    ...commonProblems(members),
    ...alarms.map((alarm) => alarmProblem(alarm, where)),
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

/** A member that is cut off may still report an alarm that has been cleared, so healthy members take precedence. */
function activeAlarms(members: readonly MemberReport[]): readonly AlarmType[] {
  const reporting = members.filter(({ status }) => status?.alarms !== undefined);
  const healthy = reporting.filter(({ problem }) => problem === undefined);
  return [
    ...new Set((healthy.length > 0 ? healthy : reporting).flatMap(({ status }) => status?.alarms ?? [])),
  ];
}

function alarmProblem(alarm: AlarmType, where: string): Problem {
  const advice: Readonly<Record<AlarmType, string>> = {
    NOSPACE: `puts and new leases of etcd clients are rejected. Delete keys and run "etcdctl compaction REVISION", or raise the quota with "synod kv quota BYTES${where}". Then run "etcdctl alarm disarm"`,
    CORRUPT: `key requests of etcd clients are rejected. Restart the affected member with an empty data directory and run "synod member replace ID${where}". If the alarm remains, run "etcdctl alarm disarm"`,
  };
  return {
    key: alarm,
    text: `alarm ${alarm} is raised: ${advice[alarm]}`,
    over: `alarm ${alarm} is cleared`,
  };
}

const troubles: Readonly<Record<Trouble, readonly [begun: string, over: string]>> = {
  'disk-slow': ['has a slow disk: commands wait for it', 'has a disk that is fast enough again'],
  'far-behind': ['is far behind the leader', 'has caught up with the leader'],
};

/** All that is wrong with one member. @param addresses those of the members that the leader knows */
function problemsOf(
  { id, address, status, problem }: MemberReport,
  addresses: Readonly<Record<string, string>>,
  where: string,
): readonly Problem[] {
  const name = id ?? address;
  const make = (kind: string, text: string, over: string): Problem => ({
    key: `${name} ${kind}`,
    text: `${name} ${text}`,
    over: `${name} ${over}`,
  });
  if (status === undefined) return [make('answer', `does not answer: ${problem ?? ''}`, 'answers again')];
  if (status.configuration === 0) {
    const known = addresses[name];
    const change =
      known === undefined
        ? `add ${name} ${address}`
        : `replace ${name}${known === address ? '' : ` ${address}`}`;
    return [
      make('waiting', `waits to be added to the store: "synod member ${change}${where}"`, 'is a member'),
    ];
  }
  if (status.joining !== undefined)
    return [make('joining', 'has no state yet, and takes no part: it is on its way', 'has the state')];
  return [
    ...(problem === undefined
      ? []
      : [make('clients', `can answer no clients: ${problem}`, 'answers clients again')]),
    // One that leaves the work to others can answer no clients.
    ...(status.full === true && status.paused !== true
      ? [make('disk-full', 'has a disk that is nearly full', 'has room on its disk again')]
      : []),
    ...(status.troubles ?? []).map((trouble) => make(trouble, ...troubles[trouble])),
  ];
}

/** All that is wrong with the members together. */
function commonProblems(members: readonly MemberReport[]): readonly Problem[] {
  const problems: Problem[] = [];
  const known = members.flatMap(({ status }) => (status === undefined ? [] : [status]));
  const clusters = new Set(known.map(({ cluster }) => cluster));
  if (clusters.size > 1) {
    const names = [...clusters].join(' and ');
    problems.push({
      key: 'clusters',
      text: `these are members of several clusters: ${names}`,
      over: 'all members are of one cluster',
    });
  }
  if (known.some(({ short }) => short === true)) {
    const text = 'too few members have room on their disks: the store takes only what makes it no larger';
    problems.push({ key: 'room', text, over: 'enough members have room on their disks again' });
  }
  const different = known.find((status) => status.different !== undefined)?.different;
  if (different !== undefined) {
    const who = different.members.join(' and ');
    // States are compared now and then: nobody knows when they became different.
    const isFirst = different.isFirst !== false && different.in !== 'state';
    const text = `members have come to different states: ${who}, ${isFirst ? 'since' : 'at or before'} command ${thousands(different.index)}`;
    problems.push({ key: 'different', text, over: 'no member knows of different states any more' });
  }
  const store = members.find((member) => member.store !== undefined)?.store;
  if (store !== undefined && store.bytes > nearlyFull * store.quota) {
    const text = `the store is nearly full: it has ${sizeText(store.bytes)} of ${sizeText(store.quota)}`;
    problems.push({ key: 'store', text, over: 'the store has room again' });
  }
  return problems;
}

/** `3.4 MB`. */
export function sizeText(bytes: number): string {
  const units = ['bytes', 'kB', 'MB', 'GB', 'TB'];
  const step = Math.min(units.length - 1, Math.max(0, Math.floor(Math.log10(Math.max(1, bytes)) / 3)));
  const value = bytes / 1000 ** step;
  return `${step === 0 || value >= 99.95 ? Math.round(value) : value.toFixed(1)} ${units[step]}`;
}
