import { openProject } from '@synod/models/internal';
import { readTrace } from '@synod/trace-validation/internal';
import { describe, expect, it } from 'vitest';
import { stepChecker } from '../../src/paxos/from-steps.js';
import { bugs, type Event, reportingRun } from './reporting-runs.js';
import { acceptors, check, chosen, messageOf, ndjson, outcomeOf, parse, proposed, trace } from './traces.js';

const rule = 'ReportsHighestVote';

/** A text has lines without a report. */
const run = (...parts: readonly (string | Event)[]) =>
  trace([]) +
  ndjson(
    parts.flatMap((part): unknown[] =>
      typeof part === 'string' ? parse(part).map(([action, ...params]) => ({ action, params })) : [part],
    ),
  );

const promise = (node: string, ballot: unknown, reported: unknown, rest = {}) => ({
  action: 'Promise',
  params: { node, ballot, reported, ...rest },
});

const promiseAll = (node: string, ballot: number, reported: unknown, rest = {}) => ({
  ...promise(node, ballot, reported, rest),
  action: 'PromiseAll',
});

const vote = (ballot: unknown, value: unknown, slot?: unknown) => ({ slot, ballot, value });

const twoVotes = `${proposed}; Accept a 1 x; Promise b 2; Promise c 2; Propose q 2 y; Accept a 2 y`;
const overwritten = `${proposed}; Promise b 3; Promise c 3; Propose q 3 y; Accept a 3 y; Accept a 1 x`;

describe('a report of one slot', () => {
  it.each([
    ['no vote', proposed, promise('a', 2, null)],
    ['the highest vote', twoVotes, promise('a', 3, vote(2, 'y'))],
    ['the highest vote, although a lower one came later', overwritten, promise('a', 4, vote(3, 'y'))],
    ['a vote above the promise', overwritten, promise('a', 2, vote(3, 'y'))],
    ['the first reply again', chosen, promise('a', 1, null)],
    ['a newer reply to a repeated prepare', chosen, promise('a', 1, vote(1, 'x'))],
    ['an earlier reply again, after a higher vote', twoVotes, promise('a', 1, vote(1, 'x'))],
    ['every vote', twoVotes, promise('a', 3, [vote(1, 'x'), vote(2, 'y')])],
    ['nothing, after its own decision', `${chosen}; Decide a x`, promise('a', 2, null)],
    ['a value that it has only learned', `${chosen}; Decide c x`, promise('c', 2, vote(99, 'x'))],
  ])('passes with %s', async (_, before, last) => {
    expect(outcomeOf(await check(run(before, last)))).toBe('conforms');
  });

  it.each([
    ['a lost vote', chosen, promise('a', 2, null)],
    ['an empty list', chosen, promise('a', 2, [])],
    ['an older vote', twoVotes, promise('a', 3, vote(1, 'x'))],
    ['a lower vote that overwrote a higher one', overwritten, promise('a', 4, vote(1, 'x'))],
    ['the same, below the higher vote', overwritten, promise('a', 2, vote(1, 'x'))],
    ['the ballot of the promise', chosen, promise('a', 2, vote(2, 'x'))],
    ['another value', chosen, promise('a', 2, vote(1, 'z'))],
    ["another acceptor's vote", chosen, promise('c', 2, vote(1, 'x'))],
    ['a vote that is lost before a repeated promise', `${chosen}; Promise a 2`, promise('a', 2, null)],
    ["nothing, after another node's decision", `${chosen}; Decide b x`, promise('a', 2, null)],
    ['another value than it has decided', `${chosen}; Decide a x`, promise('a', 2, vote(1, 'z'))],
  ])('fails with %s', async (_, before, last) => {
    const report = await check(run(before, last));
    expect([outcomeOf(report), report.matched]).toEqual([rule, parse(before).length]);
  });

  it('cites the vote that was lost', async () => {
    const report = await check(run(twoVotes, promise('a', 3, vote(1, 'x'))));
    expect(messageOf(report)).toBe(
      'a promises ballot 3, but it reports a vote for "x" in ballot 1, although its highest is for "y" in ballot 2',
    );
    expect(report.divergence?.rule?.evidence).toMatchObject([{ line: 9 }]);
  });

  it('suggests a late Decide only where that could be the cause', async () => {
    const advice = 'log Decide then';
    expect(messageOf(await check(run(chosen, promise('a', 2, null))))).toContain(advice);
    expect(messageOf(await check(run(chosen, promise('a', 2, vote(1, 'z')))))).not.toContain(advice);
  });

  it('compares ballots and values as in other lines', async () => {
    const ballot = [2 ** 40, 'p'];
    const before = [
      { action: 'Propose', params: { node: 'p', ballot, value: { k: 1, v: null } } },
      { action: 'Accept', params: { node: 'a', ballot, value: { k: 1, v: null } } },
    ];
    const outcome = async (value: unknown) =>
      outcomeOf(
        await check(
          trace([], { FirstBallot: ballot }) +
            ndjson([...before, promise('a', [2 ** 41, 'p'], vote(ballot, value))]),
        ),
      );
    expect([await outcome({ v: null, k: 1 }), await outcome({ k: 1 })]).toEqual(['conforms', rule]);
  });
});

const threeSlots = `PromiseAll a 1; PromiseAll b 1; ${[3, 1, 2].map((s) => `Propose p ${s} 1 x; Accept a ${s} 1 x`).join('; ')}`;
const decided = `${threeSlots}; Accept b 2 1 x; Decide a 2 x`;
const votes = (...slots: readonly unknown[]) => slots.map((slot) => vote(1, 'x', slot));

describe('a report of all slots', () => {
  it.each([
    ['conforms', threeSlots, votes(1, '2', 3), {}],
    ['conforms', threeSlots, votes(2, 3), { from: 2 }],
    ['conforms', threeSlots, votes(1, 2), { to: 2 }],
    ['conforms', threeSlots, [], { from: 4 }],
    ['conforms', decided, votes(1, 3), {}],
    ['conforms', threeSlots, null, { from: 4 }],
    [rule, threeSlots, [], {}],
    [rule, threeSlots, null, {}],
    ['conforms', threeSlots, votes(1), { from: 1, to: 1 }],
    [rule, threeSlots, [], { from: 1, to: 1 }],
    [rule, threeSlots, votes(2), { from: 2, to: null }],
    [rule, threeSlots, votes(2), { from: 2, to: 2 ** 63 }],
    [rule, threeSlots, votes(1, 3), {}],
    [rule, threeSlots, votes(3), { from: 2 }],
    [rule, threeSlots, [], { from: 3 }],
    [rule, threeSlots, votes(1), { to: 2 }],
    [rule, threeSlots, votes(1, 2, 3, 4), {}],
    [rule, threeSlots, [vote(1, 'y', 1)], { from: 4 }],
    [rule, decided, votes(1), {}],
  ])('gives %s in case %#', async (outcome, before, reported, range) => {
    expect(outcomeOf(await check(run(before, promiseAll('a', 2, reported, range))))).toBe(outcome);
  });

  it('names "from" first if the report starts after the slot, and otherwise only a late Decide', async () => {
    const allChosen = `${threeSlots}; Accept b 1 1 x; Accept b 2 1 x; Accept b 3 1 x`;
    const message = async (reported: unknown, range = {}) =>
      messageOf(await check(run(allChosen, promiseAll('a', 2, reported, range))));
    for (const reported of [votes(2, 3), votes(3), []])
      expect(await message(reported)).toMatch(/"from".*log Decide then/);
    for (const text of [await message(votes(1, 3)), await message(votes(3), { from: 2 })]) {
      expect(text).toContain('log Decide then');
      expect(text).not.toContain('"from"');
    }
  });

  it('may list every vote of a slot', async () => {
    const before = `${threeSlots}; PromiseAll a 2; PromiseAll b 2; Propose q 3 2 x; Accept a 3 2 x`;
    const outcome = async (reported: unknown) =>
      outcomeOf(await check(run(before, promiseAll('a', 3, reported, { from: 3 }))));
    expect([await outcome([...votes(3), vote(2, 'x', 3)]), await outcome(votes(3))]).toEqual([
      'conforms',
      rule,
    ]);
  });

  it('names the slot, which may be a key', async () => {
    const before = 'PromiseAll a 1; PromiseAll b 1; Propose p k 1 x; Accept a k 1 x';
    expect(outcomeOf(await check(run(before, promiseAll('a', 2, votes('k')))))).toBe('conforms');
    expect(messageOf(await check(run(before, promiseAll('a', 2, []))))).toBe(
      'a promises ballot 2 for all slots, but in slot k it reports no vote, although its highest is for "x" in ballot 1',
    );
  });

  it('concerns only its group', async () => {
    const before = 'PromiseAll a 1 g; PromiseAll b 1 g; Propose p 1 1 x g; Accept a 1 1 x g';
    const outcome = async (group: string) =>
      outcomeOf(await check(run(before, promiseAll('a', 2, [], { group }))));
    expect([await outcome('h'), await outcome('g')]).toEqual(['conforms', rule]);
  });

  it('covers the slots of every configuration', async () => {
    const before = `${threeSlots}; Configure p 4 a,d,e; PromiseAll d 1; Propose p 4 1 x; Accept d 4 1 x`;
    const outcome = async (reported: unknown) =>
      outcomeOf(await check(run(before, promiseAll('d', 2, reported))));
    expect([await outcome(votes(4)), await outcome([])]).toEqual(['conforms', rule]);
  });
});

describe('generated runs', () => {
  const layouts = {
    'one file': (events: readonly Event[]) => run(...events),
    'a file per node': (events: readonly Event[]) =>
      Object.fromEntries(
        [...acceptors, 'p'].map((node) => [
          `${node}.ndjson`,
          run(...events.filter(({ params }) => params.node === node)),
        ]),
      ),
    'vector clocks': (events: readonly Event[]) => {
      const clock: Record<string, number> = {};
      const stamp = (process: string) => {
        clock[process] = (clock[process] ?? 0) + 1;
        return { process, seq: clock[process] - 1, clock: { ...clock } };
      };
      return (
        trace([], {}, { order: 'causal' }) +
        ndjson(events.map((event) => ({ ...event, ...stamp(event.params.node) })))
      );
    },
  };

  it.each(Object.entries(layouts))('fail exactly if a report is false, with %s', async (name, layout) => {
    const caught = new Set();
    for (let seed = 0; seed < 28; seed++) {
      const bug = bugs[seed % 7];
      const { events, first } = reportingRun(seed, bug);
      const report = await check(layout(events));
      expect(outcomeOf(report)).toBe(first === undefined ? 'conforms' : rule);
      expect(name === 'a file per node' || report.matched === (first ?? events.length)).toBe(true);
      if (first !== undefined) caught.add(bug);
    }
    expect(caught).toEqual(new Set(bugs));
  });
});

describe('a pass', () => {
  const listed = async (text: string) =>
    (await check(text)).unchecked?.map(({ name }) => name).filter((name) => name.includes('reports'));
  const reported = [
    promise('a', 1, null),
    promise('b', 1, null),
    'Propose p 1 x; Accept a 1 x; Accept b 1 x; Decide a x',
  ];

  it('lists the reports that it could not compare', async () => {
    expect(await listed(run(chosen))).toEqual([]);
    expect(await listed(run(...reported, promise('a', 2, vote(1, 'x'))))).toEqual([]);
    expect(await listed(run(...reported, 'Promise a 2'))).toEqual(['the reports of some promises']);
    expect(await listed(run(...reported, promise('a', 2, null)))).toEqual(['the reports for decided slots']);
  });

  it('counts the promises that report a vote', async () => {
    const { situations } = await check(
      run(...reported, promise('b', 2, vote(1, 'x')), promise('c', 2, null)),
    );
    expect(situations).toContainEqual({ name: 'a promise that reports a vote', count: 1 });
  });
});

it.each([
  [promise('a', 2, 'None'), 'or null for no vote'],
  [promise('a', 2, { ballot: 1 }), 'or null for no vote'],
  [promise('a', 2, vote(null, null)), 'or null for no vote'],
  [promise('a', 2, { ...vote(1, 'x'), node: 'a' }), 'or null for no vote'],
  [promise('a', 2, vote('1', 'x')), 'ballot must be'],
  [promise('a', 2, vote([1, 'p'], 'x')), 'form'],
  [promise('a', 2, null, { from: 1 }), 'by name, reported;'],
  [promiseAll('a', 2, vote(1, 'x', 1)), 'must be an array'],
  [promiseAll('a', 2, [vote(1, 'x')]), 'but has {"ballot":1,"value":"x"}'],
  [promiseAll('a', 2, undefined, { from: 1 }), 'need the parameter reported'],
  [promiseAll('a', 2, [], { to: 1.5 }), 'must be integer slots'],
  [promiseAll('a', 2, votes('k'), { from: 1 }), 'every slot must be an integer'],
])('refuses the malformed report %j', async (event, problem) => {
  const { verdict, reason } = await check(run(event));
  expect([verdict, reason]).toEqual(['could not tell', expect.stringContaining(problem)]);
});

it.each([
  [
    '{"action":"Accept","params":{"node":"c","ballot":1,"val',
    promise('c', 2, vote(1, 'x')),
    'could not tell',
  ],
  ['{"action":"Accept","params":{"node":"b","ballot":1,"val', promise('c', 2, vote(1, 'x')), 'diverges'],
  ['{"action":"Accept","params":{"node":"a","ballot":1,"val', promise('a', 2, null), 'diverges'],
  ['{"action":"Decide","params":{"node":"a","val', promise('a', 2, null), 'could not tell'],
  [
    '{"action":"Promise","params":{"node":"c","reported":null,"bal',
    'Promise a 2; Propose q 2 x',
    'could not tell',
  ],
])('weighs the torn line %s', async (torn, last, verdict) => {
  const rest = run(last).slice(trace([]).length);
  expect((await check(`${run(chosen)}${torn}\n${rest}`)).verdict).toBe(verdict);
});

it('reads reports through a mapping', async () => {
  const reported = { '#from': '$.log', each: { slot: '@.i', ballot: '@.b', value: '@.cmd' } };
  const slotLine = { node: '$.n', slot: '$.i', ballot: '$.b', value: '$.cmd' };
  const lines = [
    {
      when: { '$.e': '1b' },
      action: 'PromiseAll',
      params: { node: '$.n', ballot: '$.b', from: '$.i', reported },
    },
    { when: { '$.e': '2a' }, action: 'Propose', params: slotLine },
    { when: { '$.e': '2b' }, action: 'Accept', params: slotLine },
  ];
  const map = JSON.stringify({
    map: 1,
    spec: 'ObservedPaxos',
    constants: { Acceptor: acceptors, FirstBallot: 1 },
    lines,
  });
  const entry = { i: 7, b: 1, cmd: 'x' };
  const outcome = async (log: unknown) => {
    const records = [
      { e: '2a', n: 'p', ...entry },
      { e: '2b', n: 'a', ...entry },
      { e: '1b', n: 'a', b: 2, i: 7, log },
    ];
    return outcomeOf(await check({ 'map.json': map, 'run.log': ndjson(records) }));
  };
  expect([await outcome([entry]), await outcome([])]).toEqual(['conforms', rule]);
});

it('lets the mapping of a text log say that there is no vote', async () => {
  const number = (name: string) => ({ '#from': '$.rest', match: `${name}=(\\d+)`, as: 'int' });
  const value = { '#from': '$.rest', match: 'value=(\\w+)' };
  const params = { node: '$.node', ballot: number('ballot') };
  const reported = { '#from': { ballot: number('voted'), value }, else: null };
  const map = JSON.stringify({
    map: 1,
    spec: 'ObservedPaxos',
    format: { pattern: '^(?<node>\\w+) (?<event>\\w+) (?<rest>.*)$' },
    constants: { Acceptor: acceptors, FirstBallot: 1 },
    lines: [
      { when: { '$.event': 'promise' }, action: 'Promise', params: { ...params, reported } },
      { when: { '$.event': 'propose' }, action: 'Propose', params: { ...params, value } },
      { when: { '$.event': 'accept' }, action: 'Accept', params: { ...params, value } },
    ],
  });
  const before = 'p propose ballot=1 value=x\na accept ballot=1 value=x\nb promise ballot=2\n';
  const outcome = async (last: string) =>
    outcomeOf(await check({ 'map.json': map, 'run.log': `${before}${last}\n` }));
  expect(await outcome('a promise ballot=2 voted=1 value=x')).toBe('conforms');
  expect(await outcome('a promise ballot=2')).toBe(rule);
});

it('takes the report from the message in a trace of Paxos.tla', async () => {
  const checkSteps = await stepChecker(await openProject(undefined));
  const phase1b = (acc: string, bal: number, mbal: number, mval: string) => ({
    action: 'Phase1b',
    params: [acc],
    state: { maxBal: { [acc]: bal }, msgs: { '#contains': [{ type: '1b', acc, bal, mbal, mval }] } },
  });
  const outcome = async (last: object) => {
    const text = ndjson([
      { trace: 1, spec: 'Paxos', constants: { Acceptor: acceptors } },
      phase1b('a', 0, -1, 'None'),
      phase1b('b', 0, -1, 'None'),
      { action: 'Phase2a', params: [0, 'x'] },
      { action: 'Phase2b', params: ['a'], state: { maxVBal: { a: 0 }, maxVal: { a: 'x' } } },
      last,
    ]);
    const report = checkSteps(await readTrace({ chunks: [text], file: 'run' }), ['run']);
    return report && outcomeOf(report);
  };
  expect(await outcome(phase1b('a', 1, 0, 'x'))).toBe('conforms');
  expect(await outcome(phase1b('a', 1, -1, 'None'))).toBe(rule);
});
