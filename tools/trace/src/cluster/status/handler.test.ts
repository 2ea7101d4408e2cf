import type { MemberReport, ServiceStatus } from '@synod/services';
import pc from 'picocolors';
import { expect, it } from 'vitest';
import { createRedrawer, describeChanges } from './handler.js';
import { assessHealth, sizeText } from './problems.js';
import { stateText, statusJson, statusText, timeText } from './text.js';

const now = new Date(2026, 3, 5, 10, 30);
const since = new Date(2026, 3, 5, 10, 23, 5).getTime();
const gib = 1_073_741_824;

/** A healthy member's report, with `overrides` applied to its status. */
function member(id: string, overrides: Partial<ServiceStatus> = {}, problem?: string): MemberReport {
  const status: ServiceStatus = {
    member: id,
    cluster: 'shop',
    configuration: 1,
    role: id === 'a2' ? 'leading' : 'follower',
    leader: 'a2',
    ballot: 4,
    index: 12_345,
    applied: 12_345,
    slot: 9000,
    snapshot: 0,
    since: id === 'a2' ? since : since + 1,
    space: { free: 12 * gib, total: 40 * gib, data: 3_400_000 },
    program: '1.2.0',
    addresses: {},
    sessions: 3,
    ...overrides,
  };
  return { id, address: `${id}:7501`, status, ...(problem !== undefined && { problem }) };
}

const unreachable: MemberReport = { id: 'a3', address: 'a3:7501', problem: 'connection refused' };
const plain = pc.createColors(false);
const problemTexts = (reports: readonly MemberReport[]): readonly string[] =>
  assessHealth(reports).problems.map(({ text }) => text);

it('shows the leader, the progress of each member and the problems in 80 columns', () => {
  const health = assessHealth([member('a1', { applied: 12_000 }), member('a2'), unreachable]);
  expect(health.exitCode).toBe(1);
  expect(statusText(health, plain, now)).toBe(`shop: a2 is the leader (since 10:23:05).

member  state        applied  lag  data    free     version
a1      follower      12,000  345  3.4 MB  12.9 GB    1.2.0
a2      leader        12,345    –  3.4 MB  12.9 GB    1.2.0
a3      unreachable        –    –  –       –              –

a3 is unreachable: connection refused.`);
  expect(JSON.parse(statusJson(health))).toMatchObject({
    format: 1,
    exitCode: 1,
    verdict: 'not well',
    leader: 'a2',
    members: [{ id: 'a1', status: { applied: 12_000, sessions: 3 } }, {}, { problem: unreachable.problem }],
  });
});

it('reports each alarm once, with its remedy, until the healthy members have cleared it', () => {
  const full = assessHealth(
    ['a1', 'a2'].map((id) => member(id, { alarms: ['NOSPACE'] })),
    ' --config synod.json',
  );
  expect(JSON.parse(statusJson(full))).toMatchObject({
    exitCode: 1,
    alarms: ['NOSPACE'],
    problems: [expect.stringMatching(/^alarm NOSPACE .*kv quota BYTES --config synod.json.*alarm disarm/)],
  });
  const partitioned = member('a1', { alarms: ['CORRUPT'] }, 'no leader');
  expect(problemTexts([partitioned, member('a2')]).at(-1)).toMatch(/^alarm CORRUPT .*etcdctl alarm disarm/);
  expect(assessHealth([partitioned, member('a2', { alarms: [] })]).alarms).toEqual([]);
  expect(describeChanges(full, assessHealth([member('a1'), member('a2')]))).toContain(
    'alarm NOSPACE is cleared',
  );
});

it('has a short label for each state', () => {
  const label = (overrides: Partial<ServiceStatus>, problem?: string): string =>
    stateText(member('a1', overrides).status, problem);
  expect([
    label({}),
    label({ role: 'leading' }),
    label({ role: 'preparing' }),
    label({ leader: undefined }),
    label({ joining: { size: 200, here: 50 } }),
    label({ configuration: 0, joining: {} }),
    label({ waitsFor: 'a2' }),
    label({}, 'no quorum'),
    stateText(undefined),
  ]).toEqual([
    'follower',
    'leader',
    'candidate',
    'no leader',
    'joining (25%)',
    'waiting',
    'waiting',
    'waiting',
    'unreachable',
  ]);
});

it('shows the version of each member, as text and as JSON', () => {
  const health = assessHealth([member('a1', { program: '0.0.0' }), member('a2', { program: '1.2.0' })]);
  expect(statusText(health, plain, now)).toMatch(/ version\na1 .* 0\.0\.0\na2 .* 1\.2\.0\n/);
  expect(JSON.parse(statusJson(health)).members[1].status.program).toBe('1.2.0');
});

it('shows the oldest release that can open the data of all members, and names a member that is too old once', () => {
  const health = assessHealth([
    member('a1', { oldestRelease: '1.10.0', tooOld: ['a3'] }),
    member('a2', { oldestRelease: '1.5.0', tooOld: ['a3'] }),
    member('a3'),
  ]);
  expect(statusText(health, plain, now)).toContain('the data needs Synod 1.10.0 or later.');
  expect(health).toMatchObject({
    exitCode: 1,
    problems: [{ text: expect.stringMatching(/^a3 gets no entries/) }],
  });
});

it('is healthy only if every member can serve linearizable reads and there is no other problem', () => {
  expect(assessHealth([member('a1'), member('a2')])).toMatchObject({
    exitCode: 0,
    problems: [],
    leader: 'a2',
  });
  expect(assessHealth([unreachable])).toMatchObject({ exitCode: 2 });
  const partitioned = member('a1', {}, 'no quorum');
  expect(problemTexts([partitioned, member('a2')])).toEqual(['a1 cannot serve clients: no quorum']);
  const leaderless = { role: 'follower', leader: undefined } as const;
  expect(problemTexts([member('a1', leaderless)])).toEqual(['no leader']);
  expect(problemTexts([member('a1', { troubles: ['disk-slow', 'far-behind'] }), member('a2')])).toEqual([
    'a1 has a slow disk, which is delaying commands',
    'a1 is far behind the leader',
  ]);
  expect(problemTexts([member('a1', { migrationFailure: 'why' }), member('a2')])).toEqual([
    'a1 cannot switch versions: why',
  ]);
  expect(problemTexts([member('a1'), member('b1', { cluster: 'bank' })])).toEqual([
    'the members belong to different clusters: shop and bank',
  ]);
  const paused = member('a1', { full: true, paused: true }, 'its disk is nearly full');
  expect(problemTexts([paused, member('a2')])).toEqual(['a1 cannot serve clients: its disk is nearly full']);
  expect(problemTexts([member('a1', { full: true, short: true }), member('a2')])).toEqual([
    'a1 is low on disk space',
    expect.stringContaining('too few members have free disk space'),
  ]);
  const waiting = { configuration: 0, leader: undefined, ballot: -1 };
  const withAddresses = member('a2', { addresses: { a2: 'a2:7501', a3: 'a3:7501', a5: 'old:7501' } });
  // A node that is waiting to join reports the members from its configuration file, which may be out of date.
  const waitingWithAddresses = { ...waiting, addresses: { a2: 'a2:7501', a3: 'a3:7501', a4: 'a4:7501' } };
  expect(
    problemTexts([
      withAddresses,
      member('a3', waitingWithAddresses),
      member('a4', waitingWithAddresses),
      member('a5', waiting),
    ]),
  ).toEqual([
    'a3 is waiting to be added: run "synod member replace a3"',
    'a4 is waiting to be added: run "synod member add a4 a4:7501"',
    'a5 is waiting to be added: run "synod member replace a5 a5:7501"',
  ]);
  const [firstProblem] = assessHealth(
    [withAddresses, member('a3', waitingWithAddresses)],
    ' --config synod.json',
  ).problems;
  expect(firstProblem?.text).toMatch(/"synod member replace a3 --config synod.json"$/);
  const size = { revision: 1, compacted: 0, keys: 1, history: 0, historyQuota: 1 };
  const full = { ...member('a2'), store: { ...size, bytes: 0.95 * gib, quota: gib } };
  expect(problemTexts([full])).toEqual(['the store is nearly full: 1.0 GB of 1.1 GB used']);
});

it('advises deleting data only for a quarantined member', () => {
  const different = { in: 'answers', index: 7000, members: ['a3'] } as const;
  const alarms = ['CORRUPT'] as const;
  expect(problemTexts([member('a1', { different, quarantined: ['a3'], alarms }), member('a2')])).toEqual([
    'the state of a3 diverged at index 7,000',
    'a3 is quarantined: if a deployment caused this, roll it back. Otherwise stop it, move its data directory aside, start it again, and run "synod member replace a3"',
    'alarm CORRUPT is raised: the members named above reject key requests from etcd clients',
  ]);
  const disputed = { ...different, isFirst: false, members: ['a1', 'a2'], isDisputed: true } as const;
  const texts = [...problemTexts([member('a1', { different: disputed, alarms }), member('a2')])];
  expect(texts[0]).toMatch(
    /^the states of a1 and a2 came to differ at or before index 7,000, and there is no clear/,
  );
  // An earlier version names a member without a quarantine, and a client can raise the alarm by hand.
  texts.push(
    ...problemTexts([member('a1', { different, alarms })]),
    ...problemTexts([member('a1', { alarms })]),
  );
  expect(texts.filter((text) => text.includes('do not delete a data directory'))).toHaveLength(2);
  expect(texts.join('\n')).not.toMatch(/member replace|empty data directory/);
});

it('does not advise stopping a quarantined member whose vote the quorum needs', () => {
  const status = {
    different: { in: 'state', index: 7, members: ['a1'] },
    quarantined: ['a1'],
    addresses: { a1: 'a1:7501', a2: 'a2:7501', a3: 'a3:7501' },
  } as const;
  const running = [member('a1', status), member('a2', status)];
  expect(problemTexts([...running, unreachable]).join()).toContain('a1 is quarantined: keep it running');
  expect(problemTexts([...running, member('a3', status)]).join()).toContain('Otherwise stop it');
});

it('reports different results without advising a repair', () => {
  const differentResults = { in: 'answers', index: 7, members: ['a1'] } as const;
  expect(problemTexts([member('a1', { differentResults }), member('a2')])).toEqual([
    expect.stringMatching(/^a1 returned different results .* index 7: /),
  ]);
});

it('trusts the higher ballot if two members claim to be the leader', () => {
  const formerLeader = member('a1', { role: 'leading', leader: 'a1', ballot: 3 }, 'no quorum');
  expect(assessHealth([formerLeader, member('a2')]).leader).toBe('a2');
});

it('reports in watch mode that members are reachable after an outage', () => {
  const outage = assessHealth([unreachable]);
  const degraded = assessHealth([member('a1'), member('a2'), unreachable]);
  expect(describeChanges(outage, degraded)).toContain('members are reachable again');
});

it('reports each change once in watch mode', () => {
  const healthy = assessHealth([member('a1'), member('a2'), member('a3')]);
  const degraded = assessHealth([member('a1'), member('a2'), unreachable]);
  expect(describeChanges(undefined, healthy)).toEqual([
    expect.stringContaining('a2 is the leader'),
    'all members are healthy',
  ]);
  expect(describeChanges(healthy, degraded)).toEqual(['a3 is unreachable: connection refused']);
  expect(
    describeChanges(
      degraded,
      assessHealth([member('a1'), member('a2'), { ...unreachable, problem: 'late' }]),
    ),
  ).toEqual([]);
  expect(describeChanges(degraded, healthy)).toEqual(['a3 is reachable again', 'all members are healthy']);
  const replaced = assessHealth([member('a1'), member('a2'), member('a4')]);
  expect(describeChanges(healthy, replaced)).toEqual([
    'a4 was added to the cluster',
    'a3 was removed from the cluster',
  ]);
});

it('redraws over all terminal rows of the previous text', () => {
  const written: string[] = [];
  const draw = createRedrawer({ columns: 10, write: (text: string) => written.push(text) > 0 });
  draw('one\ntwelve letters');
  draw('two');
  expect(written).toEqual(['\x1b[Jone\ntwelve letters\n', '\x1b[3A\x1b[Jtwo\n']);
});

it('formats sizes and times compactly', () => {
  expect([0, 999, 1000, 99_940, 99_960, 3_400_000, 2e12].map(sizeText)).toEqual([
    '0 bytes',
    '999 bytes',
    '1.0 kB',
    '99.9 kB',
    '100 kB',
    '3.4 MB',
    '2.0 TB',
  ]);
  expect(timeText(new Date(2026, 3, 4, 9, 5, 1), now)).toBe('2026-04-04 09:05:01');
});

it('reports an unconfirmed state, with a command that reaches the cluster', () => {
  const members = [member('a1', { unconfirmed: 'run "synod member confirm a1"' }), member('a2')];
  expect(assessHealth(members, ' --config c.json')).toMatchObject({
    exitCode: 1,
    problems: [{ text: 'a1 has an unconfirmed state: run "synod member confirm a1 --config c.json"' }],
  });
});

it('does not advise replacing the only member whose state is not in doubt', () => {
  const found = { quarantined: ['a3'], different: { in: 'state', index: 9, members: ['a3'] } } as const;
  const doubting = ['a1', 'a2'].map((id) => member(id, { ...found, unconfirmed: 'why' }));
  const text = problemTexts([...doubting, member('a3', found)]).join('\n');
  expect(text).toContain('a3 is quarantined: keep its data directory');
  expect(text).not.toContain('member replace');
});
