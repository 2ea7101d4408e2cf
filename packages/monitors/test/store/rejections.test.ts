import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { fromCheckpoints, fromStart, Script } from './segment-script.js';

/** The state of `a2` in `fromStart`. */
const voted = { maxBal: 0, votes: [[1, 1, 0, 0]] };
const inconclusive = (text: string) => ({ verdict: 'could not tell', reason: expect.stringContaining(text) });

describe('checkpoints', () => {
  /** The ballot of a vote, and the ballot in which its batch was first proposed. */
  type Vote = readonly [ballot: number, origin: number];
  const withVote = (vote: Vote) => ({ maxBal: 4, base: 50, done: 100, votes: [[101, 101, ...vote]] });

  test.each([
    [3, 'conforms'],
    [0, 'a3:1 OneCommandPerBallot'],
  ])('that are trusted must agree on the batch of a ballot (batch %i.101)', async (origin, outcome) => {
    const script = new Script()
      .header('a1', 'rotation', withVote([3, 3]))
      .header('a2', 'rotation', withVote([3, 3]))
      .header('a3', 'rotation', withVote([3, origin]));
    script
      .elect('a1', 'a2', 6)
      .event('a1', 'Execute', { s: 101, v: '3.101' })
      .choose('a1', 'a2', 6, 101, '3.101');
    expect(await script.commit('a1', 'a2', 6, 102).outcome()).toBe(outcome);
  });

  test.each([
    [3, 'could not tell'],
    [4, 'a2:1 Agreement'],
  ])('after a gap must not show a second chosen batch (batch %i.101)', async (origin, outcome) => {
    const script = new Script()
      .header('a1', 'rotation', withVote([3, 3]))
      .header('a2', 'rotation', withVote([3, 3]))
      .header('a3', 'rotation', withVote([4, origin]));
    expect(await script.header('a2', 'gap', withVote([4, origin])).outcome()).toBe(outcome);
  });

  test.each([
    [50, 'conforms'],
    [49, 'a3:1 VotesKept'],
  ])('must keep the snapshot of 50 slots across a restart (base %i)', async (base, outcome) => {
    const script = fromCheckpoints().commit('a1', 'a2', 3, 101);
    expect(await script.header('a3', 'start', { maxBal: 3, base, done: 100 }).outcome()).toBe(outcome);
  });
});

test.each([
  ['a1', 'conforms'],
  ['a2', 'a2:5 Leads(read.bal)'],
])('only the owner of a ballot may answer a read in it (%s)', async (member, outcome) => {
  const script = fromStart();
  const asked = script.event(member, 'Ask', {}).count(member);
  script.send(member, 'a3').event('a3', 'Confirm', { b: 0 }).send('a3', member);
  expect(await script.event(member, 'Answer', { b: 0, asked, seen: 1, index: 1 }).outcome()).toBe(outcome);
});

test.each([
  [0, 'conforms'],
  [-1, 'a3:1 OneCommandPerBallot'],
])(
  'a vote that is recovered after a crash must be for the proposed batch (origin %i)',
  async (origin, outcome) => {
    const script = fromStart().header('a3', 'start', { maxBal: 0, votes: [[1, 1, 0, origin]] });
    expect(await script.outcome()).toBe(outcome);
  },
);

test('an execution with too few votes is inconclusive if the trace of a possible voter is missing', async () => {
  const vote = { b: 0, s: 2, v: '0.2' };
  const script = fromStart().event('a1', 'Phase2a', vote).event('a1', 'Phase2b', vote);
  script.event('a1', 'Execute', { s: 2, v: '0.2' });
  expect((await script.validate()).verdict).toBe('diverges');
  const list = () => ['a1', 'a2'].map((member) => script.fileOf(member));
  expect(await script.validate({ list })).toMatchObject(inconclusive('the trace of a3 is missing'));
});

test('a configuration that is missing between two others is inconclusive', async () => {
  const report = await fromStart().configuration(3).validate();
  expect(report).toMatchObject(inconclusive('the traces of configuration 2 are missing'));
});

test('an execution that precedes one of its votes names the voter', async () => {
  const vote = { b: 0, s: 2, v: '0.2' };
  const script = fromStart().event('a1', 'Phase2a', vote).event('a1', 'Phase2b', vote);
  script.event('a1', 'Execute', { s: 2, v: '0.2' }).send('a1', 'a3').event('a3', 'Phase2b', vote);
  const { divergence } = await script.validate();
  expect(divergence?.first).toMatchObject({ process: 'a1', line: 9 });
  expect(JSON.stringify(divergence?.prefixes[0]?.next[0]?.conjuncts)).toContain('a3');
});

test.each<[string, (script: Script) => unknown]>([
  ['the clock of a2 goes backwards', (s) => s.skip('a2', -1).header('a2', 'rotation', voted)],
  [
    'form a causal cycle',
    (s) =>
      s
        .skip('a2', 1)
        .send('a2', 'a1')
        .event('a1', 'Ask', {})
        .send('a1', 'a2')
        .skip('a2', -1)
        .event('a2', 'Ask', {}),
  ],
  [
    'a2.c1.000002.ndjson: this file does not belong',
    (s) => s.header('a2', 'start', voted, { members: ['a1', 'a2', 'a4'] }),
  ],
  [
    'a4.c1.000001.ndjson: this file does not belong',
    (s) => writeFileSync(join(s.directory, 'a4.c1.000001.ndjson'), ''),
  ],
  [
    'expected the header of a trace segment',
    (s) => writeFileSync(join(s.directory, 'a1.c2.000001.ndjson'), '{}\n'),
  ],
  ['cannot read the trace', (s) => mkdirSync(join(s.directory, 'a2.c1.000002.ndjson'))],
  ['a2.c1.000001.ndjson:4: this line is corrupt', (s) => s.line('a2', 'null')],
  ['a3.c1.000001.ndjson:2: this line is corrupt', (s) => s.event('a3', 'Ask', { wallTime: 'noon' })],
])('a run is inconclusive: %s', async (reason, damage) => {
  const script = fromStart();
  damage(script);
  expect(await script.validate()).toMatchObject(inconclusive(reason));
});

test.each<[string, (script: Script) => Script]>([
  ['the previous file is corrupt', (s) => s.line('a2', '{').header('a2', 'start', voted)],
  [
    'it ran without recording a trace',
    (s) => s.event('a1', 'Untraced', { member: 'a2' }).header('a2', 'start', voted),
  ],
])('a restart follows a gap if %s', async (reason, run) => {
  const { verdict, covered } = await run(fromStart()).validate();
  expect(verdict).toBe('could not tell');
  expect(covered?.gaps).toContainEqual(expect.stringContaining(reason));
});

test.each([
  ['retries', 'Commands', { runs: [[7, 1, 3]] }],
  ['watches', 'Watch', { watch: 4, protocol: 'etcd', start: -1, from: 1, through: 2, matched: [], sent: [] }],
])('a malformed record of %s is inconclusive', async (name, action, fields) => {
  const script = new Script().configuration(1, { records: [name] }).event('a3', action, fields);
  expect(await script.validate()).toMatchObject(inconclusive('a3.c1.000001.ndjson:2'));
});

test('no files, a repeated file and a timeout are inconclusive', async () => {
  expect(await new Script().validate()).toMatchObject(inconclusive('no member has written a trace'));
  const script = fromStart();
  const list = () => ['a1', 'a2', 'a3', 'a3'].map((member) => script.fileOf(member));
  expect(await script.validate({ list })).toMatchObject(inconclusive('has the same name'));
  expect(await script.validate({ expired: () => true })).toMatchObject(inconclusive('timed out'));
});

test('events in slots that have left the window are inconclusive, and do not hide a later violation', async () => {
  const script = fromStart();
  for (let s = 2; s <= 6; s += 1) script.commit('a1', 'a2', 0, s);
  for (const s of [1, 2]) script.send('a1', 'a3').event('a3', 'Execute', { s, v: `0.${s}` });
  const limits = { spare: 0, most: 2 };
  expect(await script.outcome()).toBe('conforms');
  expect(await script.validate({ limits })).toMatchObject(inconclusive('this event cannot be checked'));
  script.event('a3', 'Snapshot', { s: 5 });
  expect((await script.validate({ limits })).divergence?.first).toMatchObject({ process: 'a3', line: 4 });
});

test('a recovered slot without votes is inconclusive if the other files may end before the restart', async () => {
  const script = fromCheckpoints().commit('a1', 'a2', 3, 101);
  const restart = { recovered: 102, started: script.count('a3') + 1000 };
  script.header('a3', 'start', { maxBal: 3, base: 100, done: 100 }, restart);
  for (const s of [101, 102]) script.event('a3', 'Execute', { s, v: `3.${s}` });
  expect(await script.validate()).toMatchObject(inconclusive('not enabled, unless it depends on events of'));
});

describe('while following', () => {
  /** Makes a change after the third poll, when the validator has read everything, and stops two polls later. */
  function followWithChange(script: Script, change: () => unknown) {
    const stop = new AbortController();
    let polls = 0;
    const progress = (): void => {
      polls += 1;
      if (polls === 3) change();
      if (polls === 5) stop.abort();
    };
    return script.validate({ follow: stop.signal, progress, graceMs: 0 });
  }

  test('events that arrive after those that depend on them leave a gap', async () => {
    const script = fromStart().skip('a2', 1).send('a2', 'a1').commit('a1', 'a3', 0, 2);
    const report = await followWithChange(script, () => script.skip('a2', -1).event('a2', 'Ask', {}));
    expect(report.verdict).toBe('could not tell');
    expect(report.covered?.gaps).toContainEqual(expect.stringContaining('arrived too late'));
  });

  test('a restart after a missing end leaves a gap', async () => {
    const script = fromStart().skip('a2', 1).send('a2', 'a1').commit('a1', 'a3', 0, 2);
    const report = await followWithChange(script, () => script.header('a2', 'start', voted));
    expect(report.verdict).toBe('could not tell');
    expect(report.covered?.gaps).toContainEqual(expect.stringContaining('its trace ended early'));
  });

  test('a segment that grows after its successor was read is inconclusive', async () => {
    const script = fromStart();
    const file = script.fileOf('a2');
    script.header('a2', 'rotation', voted);
    const report = await followWithChange(script, () => writeFileSync(file, '{}\n', { flag: 'a' }));
    expect(report).toMatchObject(inconclusive('grew after a later segment was read'));
  });
});
