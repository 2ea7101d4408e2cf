import { join } from 'node:path';
import { temporaryDir } from '@synod/testing';
import { type TraceReport, validateTraces } from '@synod/validate';
import { describe, expect, it } from 'vitest';
import { assertSchedules, type ScheduleOptions, type ScheduleScenario } from '../src/index.js';
import { type Line, protocols, raftRun } from './consensus-runs.js';
import { outcome, silenceWarnings } from './steps.js';

silenceWarnings();

const anyOf =
  (...runs: (readonly Line[])[]): ScheduleScenario =>
  ({ choose, log }) => {
    for (const line of runs[choose([...runs.keys()])] ?? []) log(...line);
  };

const five = ['n-1', 'n-2', 'n-3', 'n-4', 'n-5'];
const [two, three] = [five.slice(0, 2), five.slice(0, 3)];

const ofThree = { constants: { Acceptor: three } };

const election =
  (votesBeforeWrite: boolean): ScheduleScenario =>
  ({ spawn, pause, log }) => {
    let votedFor: string | undefined;
    for (const candidate of ['s1', 's3'])
      void spawn(candidate, async () => {
        log('Vote', [candidate, candidate, 1]);
        await pause(`request of ${candidate}`);
        if (votedFor !== undefined) return;
        if (votesBeforeWrite) votedFor = candidate;
        await pause('write');
        votedFor = candidate;
        log('Vote', ['s2', candidate, 1]);
      });
  };

it('finds a second vote, and passes the fix', async () => {
  const constants = { Voters: ['s1', 's2', 's3'] };
  expect(await outcome(assertSchedules('ObservedRaft', election(false), { constants }))).toMatch(
    /^diverges: .* violates OneVotePerTerm/,
  );
  expect(
    await outcome(
      assertSchedules('ObservedRaft', election(true), { constants, allow: ['nothing-to-check'] }),
    ),
  ).toBe('passed');
});

it('reports a violation before a malformed line, and never passes with one', async () => {
  const check = (...lines: Line[]) =>
    outcome(assertSchedules('ObservedRaft', anyOf(lines), { constants: { Voters: three } }));
  const vote = (candidate: string): Line => ['Vote', ['n-1', candidate, 1]];
  const malformed: Line = ['Commit', ['n-1']];
  expect(await check(vote('n-2'), vote('n-3'), malformed)).toMatch(
    /^diverges.*OneVotePerTerm.*exactly the parameters/s,
  );
  expect(await check(vote('n-2'), malformed, vote('n-3'))).toMatch(/^inconclusive.*exactly the parameters/s);
});

it('orders the reads of different servers, and doubts a search without a commit', async () => {
  const check = (lines: readonly Line[]) =>
    outcome(assertSchedules('ObservedRaft', anyOf(lines), { constants: { Voters: three } }));
  const read = (index: number): Line[] => [
    ['StartRead', ['n-2', 1]],
    ['Read', ['n-2', 1, index]],
  ];
  expect(await check([...raftRun(three), ...read(0)])).toMatch(/^diverges/);
  expect(await check([...raftRun(three), ['Commit', ['n-2', 1]], ...read(1)])).toBe('passed');
  expect(await check(raftRun(three).slice(0, -2))).toMatch(/^inconclusive.*nothing-to-check/s);
});

describe.each(protocols)('$name', ({ name, constant, run }) => {
  const check = (runs: (readonly Line[])[], options?: ScheduleOptions) =>
    outcome(assertSchedules(name, anyOf(...runs), { constants: { [constant]: five }, ...options }));

  it('requires the members, and a quorum of them', async () => {
    expect(await check([run(two)], { constants: undefined })).toMatch(
      new RegExp(`^(options|inconclusive).*${constant}`, 's'),
    );
    expect(await check([run(two)], { constants: { [constant]: new Set(five) } })).toMatch(/^diverges/);
  });

  it('passes schedules that each mention only some members', async () => {
    expect(await check([run(three).slice(0, 1), run(three), run(five.slice(2)), []])).toBe('passed');
  });

  it('replays a failure, and saves a trace on which validate fails too', async () => {
    const runs = [run(five), [...run(three), ...run(three, 1, 'other')]];
    const saveTrace = join(temporaryDir(), 'run.ndjson');
    const message = await check(runs, { saveTrace });
    const [{ divergence }] = (await validateTraces([saveTrace])).executions as [TraceReport];
    const [title = ''] = message.split('\n');
    expect(title).toContain(divergence?.first.text);
    expect(title).toContain(divergence?.rule?.name ?? 'does not allow');
    expect(await check(runs, { replay: /replay: '(.*?)'/.exec(message)?.[1] ?? '' })).toContain(title);
  });

  it('passes nothing that it does not understand', async () => {
    const [action, params] = run(three)[0] as Line;
    const lines: Line[] = [['Unknown'], [action, { unknown: 1 }], [action, params ?? {}, { unknown: 1 }]];
    for (const line of lines)
      expect(await check([run(three), [line, ...run(three)]])).toMatch(/^inconclusive/);
    expect(await check([[]])).toMatch(/^inconclusive/);
    expect(await check([run(three)], { constants: { [constant]: five, Unknown: 1 } })).toMatch(
      /^inconclusive.*Unknown/s,
    );
    for (const options of [{ cfg: 'A.cfg' }, { maxStates: 5 }, { constants: { [constant]: () => {} } }])
      expect(await check([run(three)], options)).toMatch(/^options/);
  });
});

it('takes the voters from a Configure line, and asks for them if they change', async () => {
  const check = (lines: Line[], constants = {}) =>
    outcome(assertSchedules('ObservedRaft', anyOf(lines), { constants }));
  expect(await check([['Configure', ['n-1', 0, three, []]], ...raftRun(two)])).toBe('passed');
  expect(await check([['Configure', ['n-1', 0, five, []]], ...raftRun(two)])).toMatch(/^diverges/);
  const change: Line[] = [...raftRun(two), ['Store', ['n-1', 2, 1, 'c']], ['Configure', ['n-1', 2, two, []]]];
  expect(await check(change)).toMatch(/^inconclusive.*in the options/s);
  expect(await check(change, { Voters: three })).toBe('passed');
});

it('does not fail a run because of servers that may be learners', async () => {
  const scenario = anyOf([
    ...raftRun(two),
    ...five.slice(2).map((server): Line => ['Store', [server, 1, 1, 'x']]),
  ]);
  expect(await outcome(assertSchedules('ObservedRaft', scenario))).toMatch(/^inconclusive/);
  expect(await outcome(assertSchedules('ObservedRaft', scenario, { constants: { Voters: two } }))).toBe(
    'passed',
  );
});

it.each(protocols.slice(1))('doubts $name only if no schedule decides', async ({ name, constant, run }) => {
  const check = (runs: (readonly Line[])[], options?: ScheduleOptions) =>
    outcome(assertSchedules(name, anyOf(...runs), { constants: { [constant]: three }, ...options }));
  const idle = [run(two).slice(0, 1), run(two).slice(0, 2)];
  expect(await check(idle)).toMatch(/^inconclusive.*allow: \['nothing-to-check'\]/s);
  expect(await check(idle, { allow: ['nothing-to-check'] })).toBe('passed');
  expect(await check([...idle, run(two)])).toBe('passed');
  expect(await check([run(two), ...idle])).toBe('passed');
});

it('allows a retransmission in Paxos only on request', async () => {
  const lines = protocols[0].run(three);
  const scenario = anyOf(lines, lines.toSpliced(1, 0, lines[1] as Line));
  expect(await outcome(assertSchedules('Paxos', scenario, ofThree))).toMatch(/^diverges/);
  expect(await outcome(assertSchedules('Paxos', scenario, { ...ofThree, repeatable: ['Phase1b'] }))).toBe(
    'passed',
  );
});

it('takes pairs as ballots of Paxos, and compares its values in full', async () => {
  const run = (b: unknown, voted: unknown): Line[] => [
    ['Phase1a', { b }],
    ...three.map((a): Line => ['Phase1b', { a }]),
    ['Phase2a', { b, v: { op: 'put', old: null } }],
    ['Phase2b', { a: three[0] }, { maxVal: { [three[0] as string]: voted } }],
  ];
  const right = [1, 2].map((round) => run([round, 'p'], { old: null, op: 'put' }));
  expect(await outcome(assertSchedules('Paxos', anyOf(...right), ofThree))).toBe('passed');
  const wrong = run([1, 'p'], { op: 'put' });
  expect(await outcome(assertSchedules('Paxos', anyOf(...right, wrong), ofThree))).toMatch(/^diverges/);
});

it('lists a promise without a report, even if only one schedule has it', async () => {
  const scenario: ScheduleScenario = async ({ log, spawn, pause }) => {
    let hasReported = false;
    const promise = (node: string) =>
      spawn(node, async () => {
        await pause('prepare');
        log('Promise', { node, ballot: 1, ...((node === 'a' || hasReported) && { reported: null }) });
        hasReported = true;
      });
    await Promise.all([promise('a'), promise('b')]);
  };
  const { unchecked } = await assertSchedules('ObservedPaxos', scenario, {
    constants: { Acceptor: ['a', 'b'] },
    allow: ['nothing-to-check'],
  });
  expect(unchecked.map(({ name }) => name)).toContain('the reports of some promises');
});
