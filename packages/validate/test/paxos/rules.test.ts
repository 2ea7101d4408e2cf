import { describe, expect, it } from 'vitest';
import { rules } from '../../src/paxos/rules.js';
import { check, chosen, messageOf, outcomeOf, parse, proposed, split, trace } from './traces.js';

const takeover = 'Promise a 2; Promise c 2';
const twoVotes = `${proposed}; Accept a 1 x; Promise b 2; Promise c 2; Propose q 2 y; Accept b 2 y`;
const leader = 'PromiseAll a 1; PromiseAll b 1; Propose p 7 1 x';
const inOld = `${leader}; Accept a 7 1 x; Accept b 7 1 x`;
const moved = 'Configure p 7 a,d,e; PromiseAll a 1; PromiseAll d 1; Propose p 7 1 x; Accept a 7 1 x';
const inNew = `${moved}; Accept d 7 1 x`;

/** A rule, a correct prefix, a line that violates the rule, its correct twin, and the lines that the report quotes. */
const faults: readonly [string, string, string, string, readonly number[], object?][] = [
  ['PromisesIncrease', 'Promise a 2', 'Promise a 1', 'Promise a 3', [2]],
  ['PromisesIncrease', 'PromiseAll a 2', 'PromiseAll a 1', 'PromiseAll b 1', [2]],
  ['PromisesIncrease', 'Promise a 7 1; Promise a 8 2', 'Promise a 8 1', 'Promise a 9 1', [3]],
  [
    'PromisedByQuorum',
    'Promise a 1; Promise a 1; Promise b 2; Promise c 2',
    'Propose p 1 x',
    'Propose p 2 x',
    [2],
  ],
  ['PromisedByQuorum', 'Promise a 7 1; Promise b 7 1', 'Propose p 8 1 x', 'Propose p 7 1 x', []],
  ['PromisedByQuorum', 'Promise a 2', 'Propose p 2 x', 'Propose p 1 x', [2], { FirstBallot: 1 }],
  [
    'PromisedByQuorum',
    `${takeover}; Promise b 3`,
    'Propose p 2 x',
    'Propose p 3 x',
    [2, 3],
    { Quorum: [['b']] },
  ],
  ['FirstBallotIsLowest', 'Propose p 5 x', 'Promise a 4', 'Promise a 6', [], { FirstBallot: 5 }],
  ['OneValuePerBallot', proposed, 'Propose p 1 y', 'Propose q 1 x', [4]],
  [
    'KeepsEarlierValue',
    `${proposed}; Accept a 1 x; ${takeover}`,
    'Propose q 2 y',
    'Propose q 2 x',
    [5, 6, 7],
  ],
  [
    'KeepsEarlierValue',
    `${twoVotes}; Promise a 3; Promise b 3`,
    'Propose p 3 x',
    'Propose p 3 y',
    [5, 9, 10, 11],
  ],
  [
    'KeepsEarlierValue',
    `${leader}; Accept a 7 1 x; PromiseAll a 2; PromiseAll c 2`,
    'Propose q 7 2 y',
    'Propose q 8 2 y',
    [5, 6, 7],
  ],
  ['WasProposed', proposed, 'Accept a 1 y', 'Accept c 1 x', [4]],
  ['KeepsPromise', `${proposed}; Promise a 2`, 'Accept a 1 x', 'Accept b 1 x', [5]],
  ['KeepsPromise', `${leader}; PromiseAll a 2; Promise b 8 2`, 'Accept a 7 1 x', 'Accept b 7 1 x', [5]],
  ['ChosenByQuorum', chosen, 'Decide p y', 'Decide p x', [5, 6]],
  [
    'ChosenByQuorum',
    `${proposed}; Accept a 1 x; Accept a 1 x`,
    'Decide p x',
    'Accept c 1 x; Decide p x',
    [5],
  ],
  [
    'ChosenByQuorum',
    `${proposed}; Accept a 1 x; ${takeover}; Propose q 2 x; Accept c 2 x`,
    'Decide p x',
    'Accept a 2 x; Decide p x',
    [5, 9],
  ],
  ['ChosenByQuorum', chosen, 'Decide p x', 'Accept c 1 x; Decide p x', [5, 6], { Quorum1: 1, Quorum2: 3 }],
  ['WasRequested', `Request k x; ${takeover}`, 'Propose p 2 y', 'Propose p 2 x', []],
  ['WasRequested', `Request k x; ${takeover}`, 'Propose p 2 y', 'Propose p 2 nop', [], { NoOp: ['nop'] }],
  [
    'Agreement',
    'Accept a 1 x; Accept b 1 x; Accept b 2 y',
    'Accept c 2 y',
    'Accept c 1 x',
    [2, 3],
    { Waived: ['WasProposed'] },
  ],
  // A decision, and an election, by a majority of the old members.
  ['ChosenByQuorum', `${moved}; Accept b 7 1 x`, 'Decide p 7 x', 'Accept e 7 1 x; Decide p 7 x', [2, 6, 7]],
  ['PromisedByQuorum', `${leader}; Configure p 9 a,d,e`, 'Propose p 9 1 x', 'Propose p 8 1 x', [2, 5]],
  [
    'ChosenByQuorum',
    `Configure a 8 a,d,e; ${leader}; Accept d 7 1 x; Accept e 7 1 x`,
    'Decide p 7 x',
    'Accept a 7 1 x; Accept b 7 1 x; Decide p 7 x',
    [6, 7],
  ],
  // A configuration that takes effect one slot early: on a follower, and on the leader.
  ['KeepsAcceptors', inOld, 'Configure b 7 a,d,e', 'Configure b 8 a,d,e', [5, 6]],
  [
    'NoOutdatedQuorum',
    `${leader}; Configure a 7 a,d,e; Accept a 7 1 x`,
    'Accept b 7 1 x',
    'Accept d 7 1 x',
    [4, 5, 6],
  ],
  ['ConfigurationAgreement', 'Configure a 7 a,d,e', 'Configure b 7 a,b,e', 'Configure b 7 e,d,a', [2]],
  ['KeepsAcceptors', inOld, 'Configure b 5 a,d,e', 'Configure b 5 a,b,c', [5, 6]],
  [
    'KeepsAcceptors',
    inOld.replaceAll('7', '7000000000'),
    'Configure b 5 a,d,e',
    'Configure b 6 a,b,c; Configure b 5 a,d,e',
    [5, 6],
  ],
  [
    'OneConfigurationPerBallot',
    `${leader}; Configure p 7 a,b,d`,
    'Propose p 7 1 x',
    'Propose p 8 1 x',
    [4, 5],
  ],
  [
    'Agreement',
    'Configure p 7 a,b,c; Propose p 7 1 x; Accept a 7 1 x; Accept b 7 1 x; PromiseAll c 2; PromiseAll d 2; PromiseAll e 2; Propose q 7 2 y; Accept b 7 2 y',
    'Accept c 7 2 y',
    'Accept d 7 2 y',
    [4, 5],
    { Acceptor: ['a', 'b', 'c', 'd', 'e'], FirstBallot: 1 },
  ],
  [
    'GroupsAgree',
    'Accept a 7 1 x g; Accept b 7 1 x g; Decide a 7 x g',
    'Accept a 7 1 y h; Accept b 7 1 y h; Decide b 7 y h',
    'Accept a 8 1 y h; Accept b 8 1 y h; Decide b 8 y h',
    [4],
    { OneLog: true, Waived: ['WasProposed'] },
  ],
  // Groups share nothing but requests.
  ['PromisesIncrease', 'PromiseAll a 5 g', 'PromiseAll a 2 g', 'PromiseAll a 2 h', [2]],
  [
    'PromisedByQuorum',
    'Request k x; PromiseAll a 1 g; PromiseAll b 1 g; Configure p 0 d,e h',
    'Propose p 7 1 x i',
    'Propose p 7 1 x g',
    [],
  ],
  ['ChosenByQuorum', `${inOld.replaceAll(';', ' g;')} g`, 'Decide p 7 x h', 'Decide p 7 x g', []],
];

describe('the rules of ObservedPaxos', () => {
  it.each(faults)(
    '%s: after %s, rejects %s and accepts %s',
    async (rule, prefix, fault, twin, quoted, constants) => {
      const [bad, good] = [parse(`${prefix}; ${fault}`), parse(`${prefix}; ${twin}`)];
      expect((await check(trace(bad, constants))).divergence).toMatchObject({
        first: { line: bad.length + 1 },
        rule: { name: rule, evidence: quoted.map((line) => ({ line })) },
      });
      expect(outcomeOf(await check(split(bad, constants)))).toBe(rule);
      expect(outcomeOf(await check(trace(good, constants)))).toBe('conforms');
      expect(outcomeOf(await check(split(good, constants)))).toBe('conforms');
    },
  );

  it('each have a planted fault', () => {
    const elsewhere = ['AdoptsHighestVote', 'VotesIncrease', 'ReportsHighestVote'];
    expect(new Set([...faults.map(([rule]) => rule), ...elsewhere])).toEqual(new Set(Object.keys(rules)));
  });

  it.each([trace, split])(
    'allow a leader to adopt a whole log only if AdoptsHighestVote is waived',
    async (write) => {
      const run = `${leader}; Accept a 7 1 x; PromiseAll b 2; PromiseAll c 2; PromiseAll a 3; PromiseAll c 3`;
      const outcome = async (text: string, Waived: string[] = []) =>
        outcomeOf(await check(write(parse(text), { Waived })));
      expect(await outcome(`${run}; Propose c 7 3 y`)).toBe('AdoptsHighestVote');
      expect(await outcome(`${run}; Propose c 7 3 y`, ['AdoptsHighestVote'])).toBe('conforms');
      expect(await outcome(`${run}; Propose c 7 3 x`)).toBe('conforms');
      expect(await outcome(`${run.replace(leader, inOld)}; Propose c 7 3 y`)).toBe('KeepsEarlierValue');
    },
  );

  it('still count a vote whose proposal is not logged', async () => {
    const lines = parse(`Accept a 1 x; ${takeover}; Propose q 2 y`);
    expect(outcomeOf(await check(trace(lines, { Waived: ['WasProposed'] })))).toBe('KeepsEarlierValue');
  });

  it('list a node that starts a configuration later than another', async () => {
    const names = async (text: string) =>
      (await check(trace(parse(text)))).unchecked?.map(({ name }) => name);
    expect(await names(`${inNew}; Configure a 8 a,d,e`)).toContain('the first slot of a configuration');
    expect(await names(`${inNew}; Configure p 8 a,d,e`)).not.toContain('the first slot of a configuration');
  });

  it.each([
    ['a prepare that arrives after its accept', `${proposed}; Accept c 1 x; Promise c 1`],
    ['the same, after another promise', `Promise c 0; ${proposed}; Accept c 1 x; Promise c 1`],
    [
      'a deposed leader that has missed a change',
      `${inNew}; PromiseAll b 0; PromiseAll c 0; Propose q 7 0 y; Accept c 7 0 y`,
    ],
    ['a vote of a node that never joins', `${inNew}; Accept z 7 1 x`],
    ['a learner that has skipped a configuration', `${inNew}; Decide z 7 x; Configure z 8 a,b`],
    ['a snapshot after an early decision', `${inNew}; Decide a 7 x; Configure a 8 a,d,e`],
    ['a decision below a snapshot', `${inNew}; Configure a 8 a,d,e; Decide a 7 x`],
    ['cached replies', `${chosen}; Promise a 2; Promise a 1; Accept a 1 x`],
    ['a value learned from a rejection', `${twoVotes}; Promise a 3; Promise c 3; Propose p 3 y`],
  ])('allow %s', async (_, text) => {
    expect(outcomeOf(await check(trace(parse(text))))).toBe('conforms');
  });

  it('allow a change under a vote that is never chosen, if AdoptsHighestVote is waived', async () => {
    const text = `${leader}; Accept a 7 1 x; Configure q 7 a,d,e; PromiseAll a 2; PromiseAll d 2; Propose q 7 2 y`;
    expect(outcomeOf(await check(trace(parse(text), { Waived: ['AdoptsHighestVote'] })))).toBe('conforms');
  });

  const late = `${proposed}; Promise a 2; Promise b 2; Propose q 2 y; Accept c 2 y; Accept c 1 x`;
  const inSlots = 'PromiseAll a 5; PromiseAll b 5; Propose p 7 5 x; Accept c 7 5 x; PromiseAll c';

  it.each([
    [late, 'VotesIncrease', 'conforms'],
    [`${chosen}; Accept c 1 x; Promise c 0`, 'VotesIncrease', 'conforms'],
    [`${chosen}; Accept c 1 x; Promise c 2`, 'conforms', 'conforms'],
    [`${inSlots} 3`, 'VotesIncrease', 'conforms'],
    [`${inSlots} 5`, 'conforms', 'conforms'],
    [`${late}; Promise a 3; Promise c 3; Propose p 3 x`, 'KeepsEarlierValue', 'KeepsEarlierValue'],
  ])('take a vote for a promise: %s gives %s, and if that is waived %s', async (text, usual, waived) => {
    for (const write of [trace, split]) {
      expect(outcomeOf(await check(write(parse(text))))).toBe(usual);
      expect(outcomeOf(await check(write(parse(text), { Waived: ['VotesIncrease'] })))).toBe(waived);
    }
  });

  it.each([
    [{ ballot: 1, value: 'x' }, 'conforms'],
    [null, 'ReportsHighestVote'],
  ])('let a promise below a vote report %j: %s', async (reported, outcome) => {
    const promise = { action: 'Promise', params: { node: 'c', ballot: 0, reported } };
    const text = `${trace(parse(`${chosen}; Accept c 1 x`))}${JSON.stringify(promise)}\n`;
    expect(outcomeOf(await check(text))).toBe(outcome);
  });
});

describe('a report', () => {
  const early = `${proposed}; Accept a 1 x; Decide p x`;
  const second = 'Promise b 2; Promise c 2; Propose q 2 y; Accept b 2 y; Accept c 2 y';

  it.each([
    [early, false, /no two values/],
    [`${early}; ${second}; Decide q y`, true, /p decides "x" .*:6\), and q decides "y" .*:12\)/],
    [`${chosen}; ${second}`, true, /chooses "x" in ballot 1 .* chooses "y" in ballot 2/],
    [`Request k y; ${chosen}; Decide p x`, true, /p decides "x" .* no client requested/],
    ['Request a y; Promise a 1; Accept a 1 x; Decide a x', false, /^no two values/],
    [`Request k z; ${proposed}; ${second}; Decide q y`, true, /q decides "y" .* no client requested/],
  ])('says whether agreement was lost in %s', async (text, lost, reason) => {
    const { divergence } = await check(trace(parse(text)));
    expect(divergence?.rule?.safety).toMatchObject({ lost, reason: expect.stringMatching(reason) });
  });

  it('suggests FirstBallot only for a ballot that may be the lowest', async () => {
    expect(messageOf(await check(trace([['Propose', 'p', [0, 'p'], 'x']])))).toContain(
      '"FirstBallot": [0,"p"]',
    );
    expect(messageOf(await check(trace(parse('Promise a 7 1; Propose p 8 2 x'))))).not.toContain(
      'FirstBallot',
    );
  });

  it('lists a waived rule, and no waiver hides two decisions', async () => {
    const report = await check(trace(parse('Promise a 2; Promise a 1'), { Waived: ['PromisesIncrease'] }));
    expect(report.verdict).toBe('conforms');
    expect(report.unchecked).toContainEqual(expect.objectContaining({ name: 'the rule PromisesIncrease' }));
    const Waived = Object.entries(rules).flatMap(([name, { isWaivable }]) => (isWaivable ? name : []));
    const lines = parse(`${chosen}; Decide p x; ${second}; Decide q y`);
    expect(outcomeOf(await check(trace(lines, { Waived })))).toBe('Agreement');
  });

  it('lists what a conforming run did not show', async () => {
    const names = async (text: string) =>
      (await check(trace(parse(text)))).unchecked?.map(({ name }) => name);
    expect(await names(chosen)).toEqual(['the decisions', 'the validity of the values', 'the acceptor c']);
    expect(await names(`Request k x; ${chosen}; Promise c 1; Decide p x`)).toEqual([]);
    expect((await check(trace(parse(chosen)), { allow: [] })).verdict).toBe('could not tell');
  });

  it('counts the situations that a run reaches', async () => {
    const reached = async (text: string) => {
      const { situations = [] } = await check(trace(parse(text)));
      return Object.fromEntries(
        situations.filter(({ count }) => count > 0).map(({ name, count }) => [name, count]),
      );
    };
    expect(await reached(`${chosen}; Decide p x`)).toEqual({ 'a decision': 1 });
    const rest =
      'Accept c 2 y; Promise a 3; Promise b 3; Propose p 3 y; Accept c 3 y; Accept c 3 y; Promise a 3';
    expect(await reached(`${twoVotes}; ${rest}; Decide p y; Decide q y`)).toEqual({
      'a decision': 1,
      'decisions of several nodes': 1,
      'competing ballots': 1,
      'competing values': 1,
      'adopting an earlier value': 1,
      'a choice between conflicting votes': 1,
      'a proposal above a chosen ballot': 1,
      'a proposal that no quorum accepts': 2,
      'a vote without a promise': 1,
      'a repeated promise': 1,
      'a repeated vote': 1,
    });
  });
});
