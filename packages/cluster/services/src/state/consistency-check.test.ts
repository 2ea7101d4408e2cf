import type { LogStatus } from '@synod/log';
import { expect, test } from 'vitest';
import { type ContentDigest, decodeCheckEntry, decodeEntry, encodeEntry } from '../protocol/entry.js';
import { Quarantine } from '../server/quarantine.js';
import { ConsistencyCheck } from './consistency-check.js';
import { memberNumber } from './reports.js';

type Digests = (
  member: string,
  index: number,
) => {
  readonly results: number;
  readonly state?: number;
  readonly version?: number;
  readonly content?: ContentDigest;
};

const command = encodeEntry({ type: 'renew', sessions: [] });
const compare = encodeEntry({ type: 'compare', state: true });

/** Members that apply the same log. `digests` returns a member's digests after an entry; by default, its state follows its results. */
function createCluster(running: readonly string[], digests: Digests, ids = ['a1', 'a2', 'a3']) {
  const log: Uint8Array[] = [];
  const proposed: Uint8Array[] = [];
  const disks = Object.fromEntries(ids.map((id) => [id, { disk: 'first' }]));
  const cluster = { configuration: 1, startIndex: 0, members: disks };
  const stateAt = (id: string, index: number) => {
    const { results, version = 1 } = digests(id, index);
    return { version, digest: results, recentDigest: results };
  };
  const start = (id: string) => {
    const status = () =>
      ({ ...cluster, member: id, disk: disks[id]?.disk, index: 0 }) as unknown as LogStatus;
    const quarantine = new Quarantine(
      { status, takeSnapshot() {} },
      { onDivergence() {}, onDifferentResults() {}, report() {} },
    );
    const check = new ConsistencyCheck({
      id,
      self: quarantine.self,
      record: quarantine.record,
      membership: () => quarantine.membership(),
      propose: (entry) => proposed.push(encodeEntry(entry)),
      supported: () => 1,
      hasFixedWording: false,
      async stateDigests() {
        const { results, state = results, content } = digests(id, log.length);
        return { state, legacyState: 100 + state, ...(content && { content }) };
      },
      onChange: () => quarantine.onChange(),
      retainedDigests: 200,
    });
    check.freshAfter = log.length;
    const apply = (index: number, entry: Uint8Array) =>
      check.onApplied(index, decodeCheckEntry(entry), stateAt(id, index));
    return { quarantine, check, apply };
  };
  const members = new Map(running.map((id) => [id, start(id)]));
  const member = (id: string) => members.get(id) as ReturnType<typeof start>;
  /** Starts a member from the snapshot of another, or from its own, and replays the entries after it. */
  const restart = (id: string, { from = id, index = log.length } = {}): void => {
    const { quarantine } = member(from);
    const stored = quarantine.record.store(quarantine.self);
    members.set(id, start(id));
    member(id).quarantine.onRestore(stored, index);
    member(id).check.restart(index, stateAt(id, index));
    for (const [i, entry] of log.slice(index).entries()) member(id).apply(index + i + 1, entry);
  };
  return {
    log,
    cluster,
    member,
    restart,
    start: (id: string) => void members.set(id, start(id)),
    replace: (id: string, from: string): void => {
      disks[id] = { disk: `after ${log.length}` };
      Object.assign(cluster, { configuration: cluster.configuration + 1, startIndex: log.length });
      restart(id, { from });
    },
    append: async (entry: Uint8Array): Promise<void> => {
      for (let next: Uint8Array | undefined = entry; next !== undefined; next = proposed.shift()) {
        log.push(next);
        for (const { apply } of members.values()) apply(log.length, next);
        if (next !== command) for (let turn = 0; turn < 5; turn += 1) await Promise.resolve();
      }
    },
    /** What all members report, once their findings have settled. It fails if they disagree. */
    finding: () => {
      const findings = [...members.values()].map(({ quarantine }) => {
        quarantine.tick(60_000);
        return { quarantined: quarantine.members(), ...quarantine.divergence() };
      });
      for (const other of findings) expect(other).toEqual(findings[0]);
      return findings[0];
    },
  };
}

const all = ['a1', 'a2', 'a3'];

/** The digests of members with equal results, of which those in `wrong` have the same wrong state. */
const statesOf =
  (wrong: readonly string[]): Digests =>
  (member, index) => ({ results: index, state: wrong.includes(member) ? 5 : 6 });

test('all members quarantine the member that diverged, and report the first command with different results', async () => {
  const { append, finding } = createCluster(all, (member, index) => ({
    results: member === 'a3' && index >= 12 ? 7 : index,
  }));
  await append(command);
  await append(compare);
  expect(finding()).toEqual({ quarantined: [] });
  for (let count = 0; count < 9; count += 1) await append(command);
  await append(compare);
  expect(finding()).toEqual({ in: 'answers', index: 12, members: ['a3'], quarantined: ['a3'] });
});

test.each([
  ['the divergence predates the retained digests', 320, undefined, 0, { index: 125, isFirst: false }],
  ['the diverged member has restarted', 198, 'a3', 150, { index: 150, isFirst: false }],
  ['another member has restarted', 198, 'a1', 150, { index: 100 }],
  ['the divergence is at the first index after a snapshot', 198, 'a3', 99, { index: 100 }],
])(
  'reports an index as exact only if it is known to be the first divergence: %s',
  async (_, count, restartedMember, index, expected) => {
    const { append, finding, restart } = createCluster(all, (member, at) => ({
      results: member === 'a3' && at >= 100 ? 1_000_000 + at : at,
    }));
    for (let i = 0; i < count; i += 1) await append(command);
    if (restartedMember !== undefined) restart(restartedMember, { index });
    await append(compare);
    expect(finding()).toEqual({ in: 'answers', ...expected, members: ['a3'], quarantined: ['a3'] });
  },
);

test('compares the states if all results agree', async () => {
  const { append, finding } = createCluster(all, statesOf(['a1']));
  await append(command);
  await append(compare);
  expect(finding()).toEqual({ in: 'state', index: 2, isFirst: false, members: ['a1'], quarantined: ['a1'] });
});

test('a quarantine survives restarts and the replacement of others, and ends with the replacement of the member', async () => {
  const wrong = ['a1'];
  const { append, finding, restart, replace } = createCluster(all, statesOf(wrong));
  await append(compare);
  for (const id of all) restart(id);
  replace('a3', 'a2');
  expect(finding()).toMatchObject({ quarantined: ['a1'] });
  await append(compare);
  expect(finding()).toMatchObject({ quarantined: ['a1'], members: ['a1'] });
  wrong.pop();
  replace('a1', 'a2');
  // The reports of the former a1 are replayed, and must not be held against its replacement.
  restart('a2', { index: 0 });
  await append(compare);
  expect(finding()).toEqual({ quarantined: [] });
});

test('a member that has missed its quarantine learns of it at the next comparison', async () => {
  const { append, start, member } = createCluster(all, statesOf(['a1']));
  await append(compare);
  start('a1');
  await append(compare);
  expect(member('a1').quarantine.isActive).toBe(true);
});

test('blames nobody without a majority, until the third member decides', async () => {
  const { append, finding, start, restart } = createCluster(['a1', 'a2'], statesOf(['a1']));
  await append(compare);
  restart('a2');
  expect(finding()).toMatchObject({ members: ['a1', 'a2'], isDisputed: true, quarantined: [] });
  start('a3');
  await append(compare);
  expect(finding()).toEqual({ in: 'state', index: 1, isFirst: false, members: ['a1'], quarantined: ['a1'] });
});

test('a dispute about states ends when all states are equal again', async () => {
  const wrong = ['a1'];
  const { append, finding } = createCluster(['a1', 'a2'], statesOf(wrong), ['a1', 'a2']);
  await append(compare);
  wrong.pop();
  await append(encodeEntry({ type: 'compare', state: false }));
  expect(finding()).toMatchObject({ isDisputed: true });
  await append(compare);
  expect(finding()).toEqual({ quarantined: [] });
});

test('the copy of a wrong state does not outvote the correct member, even after restarts', async () => {
  const { append, finding, replace, restart } = createCluster(all, statesOf(['a1', 'a3']));
  replace('a3', 'a1');
  for (let round = 0; round < 2; round += 1) {
    await append(encodeEntry({ type: 'compare', state: false }));
    await append(compare);
    expect(finding()).toMatchObject({ members: all, isDisputed: true, quarantined: [] });
    for (const id of all) restart(id);
  }
});

test('a copy becomes an independent witness once a comparison has confirmed it', async () => {
  const wrong: string[] = [];
  const { append, finding, replace, log } = createCluster(all, statesOf(wrong));
  replace('a3', 'a1');
  await append(compare);
  expect(log.slice(1).map(decodeEntry)).toMatchObject([
    { origins: [] },
    { origins: [] },
    { origins: [expect.any(Number)] },
  ]);
  wrong.push('a2');
  await append(compare);
  expect(finding()).toMatchObject({ quarantined: ['a2'] });
});

test('a second fault in a cluster of five is quarantined too', async () => {
  const five = [...all, 'a4', 'a5'];
  const { append, finding } = createCluster(
    five,
    (member, index) => ({
      results: (member === 'a1' && index > 1) || (member === 'a4' && index > 40) ? 0 : index,
    }),
    five,
  );
  for (let round = 0; round < 2; round += 1) {
    for (let i = 0; i < 20; i += 1) await append(command);
    await append(compare);
  }
  expect(finding()).toEqual({ in: 'answers', index: 2, members: ['a1', 'a4'], quarantined: ['a1', 'a4'] });
});

test('a member that replays its old log while it joins a later configuration does not blame a replacement', async () => {
  const { append, cluster, log, member, replace, start } = createCluster(all, statesOf(['a1']));
  await append(compare);
  replace('a1', 'a2');
  // a3 has missed the change, so it does not know at which index the new configuration starts.
  Object.assign(cluster, { startIndex: 0, joining: {} });
  start('a3');
  for (const [i, entry] of log.entries()) member('a3').apply(i + 1, entry);
  expect(member('a3').quarantine.members()).toEqual([]);
});

test('a snapshot that records a quarantine settles the dispute of a lagging member', async () => {
  const five = [...all, 'a4', 'a5'];
  const { append, member, start, log } = createCluster(all, statesOf(['a1']), five);
  await append(compare);
  const lagging = member('a3').quarantine;
  expect(lagging.isDisputed).toBe(true);
  for (const id of ['a3', 'a4']) start(id);
  await append(compare);
  const { record, self } = member('a2').quarantine;
  lagging.onRestore(record.store(self), log.length);
  expect([lagging.members(), lagging.isDisputed]).toEqual([['a1'], false]);
});

test('a quarantine ends when independent witnesses agree, and a late announcement does not renew it', async () => {
  const wrong = ['a1'];
  const { append, finding, restart, log } = createCluster(all, statesOf(wrong));
  await append(compare);
  const announcement = log.find((entry) => decodeEntry(entry)?.type === 'quarantine') as Uint8Array;
  for (const id of all) restart(id);
  wrong.pop();
  await append(encodeEntry({ type: 'compare', state: false }));
  expect(finding()).toMatchObject({ quarantined: ['a1'] });
  await append(compare);
  await append(announcement);
  expect(finding()).toEqual({ quarantined: [] });
});

test('a copy of a quarantined state does not end the quarantine', async () => {
  const wrong = ['a1'];
  const { append, finding, replace } = createCluster(all, statesOf(wrong));
  await append(compare);
  wrong.push('a3');
  replace('a3', 'a1');
  await append(compare);
  expect(finding()).toMatchObject({ quarantined: ['a1'], isDisputed: true });
});

test('a member that was down does not add its report to an old comparison', async () => {
  const newFormat: string[] = [];
  const { append, finding, start, restart } = createCluster(['a1', 'a2'], statesOf(newFormat));
  await append(compare);
  newFormat.push(...all);
  start('a3');
  for (const id of all) restart(id, { index: 0 });
  await append(encodeEntry({ type: 'compare', state: false }));
  expect(finding()).toEqual({ quarantined: [] });
});

test('a member of 1.0.0 that has ignored a switch of the version is quarantined', async () => {
  const { append, finding } = createCluster(['a1', 'a2'], () => ({ results: 1, version: 2 }));
  await append(compare);
  await append(
    encodeEntry({ type: 'digest', member: memberNumber('a3'), checkpoint: 1, results: 2, state: 5 }),
  );
  expect(finding()).toMatchObject({ quarantined: ['a3'] });
});

test.each([
  ['agrees gets witnesses', { results: 1, state: 106 }, [], 2],
  ['has another state is quarantined', { results: 1, state: 105 }, ['a3'], 0],
  ['may only have another wording is left alone', { results: 2, state: 105 }, [], 0],
])('a member of 1.0.0 that %s', async (_, digests, quarantined, echoes) => {
  const { append, finding, log } = createCluster(['a1', 'a2'], statesOf([]));
  await append(compare);
  await append(encodeEntry({ type: 'digest', member: memberNumber('a3'), checkpoint: 1, ...digests }));
  expect(finding()).toMatchObject({ quarantined });
  expect(log.filter((entry) => decodeEntry(entry)?.type === 'digest')).toHaveLength(1 + echoes);
});

const bytesOnly = (state: number, results = 1) => ({ results, state });
const inJson = (state: number, digest?: number, results = 1) => ({
  results,
  state,
  content: { digest, isOwn: false },
});
const withOwn = (state: number, digest?: number) => ({ results: 1, state, content: { digest, isOwn: true } });

test.each([
  ['other orders of keys', [inJson(1, 7), inJson(2, 7), inJson(3, 7)], [], 0],
  ['another value', [inJson(1, 8), inJson(2, 7), inJson(3, 7)], ['a1'], 0],
  ['a state without keys', [inJson(1), inJson(2, 7), inJson(3, 7)], ['a1'], 0],
  ['a digest that is being deployed', [withOwn(1, 7), inJson(2), inJson(2)], [], 0],
  ['a digest that fails', [withOwn(1), withOwn(2, 7), withOwn(3, 7)], ['a1'], 0],
  ['the bytes of 1.3.0', [inJson(1, 7), bytesOnly(1), bytesOnly(1)], [], 1],
  ['other bytes than 1.3.0', [inJson(1, 7), bytesOnly(2), bytesOnly(2)], [], 0],
  ['other bytes and results than 1.3.0', [inJson(1, 7, 2), bytesOnly(2), bytesOnly(2)], ['a1'], 1],
  ['other opaque bytes than 1.3.0', [inJson(1), bytesOnly(2), bytesOnly(2)], ['a1'], 1],
  ['another value than a twin of 1.3.0', [inJson(1, 8), inJson(2, 7), bytesOnly(2)], ['a1'], 1],
])('compares states with %s', async (_, reports, quarantined, echoes) => {
  const { append, member, log } = createCluster(all, (id) => reports[all.indexOf(id)] ?? bytesOnly(0));
  await append(compare);
  const { quarantine } = member('a2');
  expect([quarantine.members(), quarantine.isDisputed]).toEqual([quarantined, false]);
  expect(log.filter((entry) => decodeEntry(entry)?.type.endsWith('report'))).toHaveLength(3 + echoes);
});
