import { describe, expect, it } from 'vitest';
import { createFixture, slow } from './fixtures.js';

const { write, read, validate } = createFixture();

const rule = (event: string, fields: object): object => ({ when: { '$.event': event }, ...fields });
const own = (path: string): object => ({ '$.node': path });
const steps = [
  rule('prepare', { action: 'Phase1a', params: { b: '$.ballot' } }),
  rule('promise', { action: 'Phase1b', params: { a: '$.node' }, state: { maxBal: own('$.ballot') } }),
  rule('propose', { action: 'Phase2a', params: { b: '$.ballot', v: '$.value' } }),
  rule('accepted', {
    action: 'Phase2b',
    params: { a: '$.node' },
    state: { maxVBal: own('$.ballot'), maxVal: own('$.value') },
  }),
];
const anyStep = { derived: { chosen: { '#set': ['$.value'] } } };
const decidedAs = (fields: object): object => ({ lines: [...steps, rule('decided', fields)] });

/** Validates lines of the form `node event ballot value`. Returns the exit code, followed by the output. */
async function run(
  lines: readonly string[],
  changes: object = {},
  ...args: readonly string[]
): Promise<string> {
  const records = lines.map((line) => {
    const [node, event, ballot = '', value] = line.split(' ');
    return `${JSON.stringify({ slot: 2, node, event, ballot: JSON.parse(ballot) as unknown, value })}\n`;
  });
  const mapping = {
    map: 1,
    spec: 'Paxos',
    constants: { Acceptor: ['n1', 'n2', 'n3'] },
    repeatable: ['Phase1b', 'Phase2a'],
    ...decidedAs({ step: false, ...anyStep }),
    ...changes,
  };
  const input = records.join('');
  const options = ['--map', write('map.json', JSON.stringify(mapping)), ...args];
  const { status, stdout, stderr } = await (args.includes('--follow')
    ? validate(['-', ...options], { input })
    : validate([write('run.log', input), ...options]));
  return `exit ${status}\n${stdout}${stderr}`;
}

const oneVote = ['p prepare 1', 'n1 promise 1', 'n2 promise 1', 'p propose 1 red', 'n1 accepted 1 red'];
const good = [...oneVote, 'n2 accepted 1 red', 'p decided 1 red'];
const early = [...oneVote, 'p decided 1 red'];
const two = [
  ...early,
  'q prepare 2',
  'n2 promise 2',
  'n3 promise 2',
  'q propose 2 blue',
  'n2 accepted 2 blue',
  'n3 accepted 2 blue',
  'q decided 2 blue',
];

describe.each([
  ['a file', {}, []],
  ['a partitioned log', { partitionBy: '$.slot' }, []],
  ['a followed log', {}, ['--follow']],
  ['a followed, partitioned log', { partitionBy: '$.slot' }, ['--follow']],
])('the decisions in %s', slow, (_, changes, args) => {
  it('must be chosen', async () => {
    for (const log of [early, two]) expect(await run(log, changes, ...args)).toMatch(/^exit 1\n.*:6: /);
    expect(await run(good, changes, ...args)).toMatch(/^exit 0(?!.*not checked: decisions)/s);
  });

  it('are listed if the mapping ignores them', async () => {
    const output = await run(two, { ...changes, ...decidedAs({ ignore: true }) }, ...args);
    expect(output).toMatch(/^exit 0.*\nnot checked: decisions: the trace has none.*"step":false/s);
    expect(output).not.toContain('--spec');
  });
});

it('does not pass decisions that may take a step, and lists those that name no value', async () => {
  expect(await run(early, decidedAs(anyStep))).toMatch(
    /^exit 2.*not checked: decisions: .*add "step": false/s,
  );
  const empty = decidedAs({ step: false, derived: { chosen: { '#contains': [] } } });
  expect(await run(early, empty)).toMatch(/^exit 0.*the trace has none/s);
});

it('rejects a rule with both an action and "step"', async () => {
  expect(await run(good, decidedAs({ step: false, action: 'Phase2b' }))).toMatch(/^exit 2.*rule 5: "step"/s);
});

it('checks the decision of a slot in MultiPaxos, although an earlier slot is open', async () => {
  const mapping = {
    spec: 'MultiPaxos',
    constants: { Acceptor: ['n1', 'n2', 'n3'], Command: ['red'], Slot: [1, 2] },
    let: { slot: '$.slot' },
    lines: [
      rule('prepare', { action: 'Phase1a', params: ['$.ballot'] }),
      rule('promise', { action: 'Phase1b', params: ['$.node', '$.ballot'] }),
      rule('propose', { action: 'Phase2a', params: ['$.ballot', '$.slot', '$.value'] }),
      rule('accepted', { action: 'Phase2b', params: ['$.node', '$.ballot', '$.slot', '$.value'] }),
      rule('decided', { step: false, derived: { 'Chosen($<slot>)': { '#set': ['$.value'] } } }),
    ],
  };
  expect(await run(good, mapping)).toMatch(/^exit 0(?!.*not checked: decisions)/s);
  expect(await run(early, mapping)).toMatch(/^exit 1\nrun.log:6: /);
  expect(await run(oneVote, mapping)).toMatch(/^exit 0.*not checked: decisions: .*Chosen\(SLOT\)/s);
});

it.each([
  ['node-1', 'node-2', 'node-3'],
  ['10.0.0.1', '10.0.0.2', '10.0.0.3'],
  ['a_1', 'b_1', 'c_1'],
  ['1', '2', '3'],
  ['TRUE', 'ü"', 'plain'],
])('explains the bugs of a proposer with the acceptors %s, %s and %s', slow, async (...Acceptor) => {
  const renamed = (lines: readonly string[], ...args: readonly string[]): Promise<string> =>
    run(
      lines.map((line) => line.replace(/^n(\d)/, (_, n) => Acceptor[Number(n) - 1] as string)),
      { constants: { Acceptor } },
      ...args,
    );
  const takeover = [...oneVote, 'q prepare 2', 'n1 promise 2', 'n3 promise 2'];
  expect(await renamed([...takeover, 'q propose 2 red'])).toMatch(/^exit 0/);
  expect(await renamed([...takeover, 'q propose 2 sky-blue'], '--html', 'report.html')).toMatch(
    /^exit 1\nrun.log:9: .*false: m.mval = v/s,
  );
  expect(read('report.html').includes('"text":"m.mval = v"')).toBe(true);
  expect(await renamed(['p prepare 1', 'n1 promise 1', 'p propose 1 red'])).toMatch(
    /^exit 1\nrun.log:3: .*false: m.acc = a/s,
  );
});

it('takes ballots that are pairs', async () => {
  const pairs = oneVote.map((line) => line.replace(' 1', ' [1,"p"]'));
  expect(await run(pairs)).toMatch(/^exit 0/);
  expect(await run(pairs.slice(1), { hidden: ['Phase1a'] })).toMatch(/^exit 0/);
});

describe('a divergence from Paxos.tla', slow, () => {
  const late = [...oneVote, 'n3 accepted 1 red', 'n3 promise 1'];

  it.each([[[]], [['--follow']]])('says that the kit would accept it, with %j', async (args) => {
    expect(await run([...late, 'p decided 1 red'], { repeatable: [] }, ...args)).toMatch(
      /^exit 1\n.*safe deviation\?/s,
    );
  });

  it.each(['p decided 1 blue', 'n3 promise 0'])('does not say so if it is followed by %s', async (line) => {
    expect(await run([...late, line], { repeatable: [] })).toMatch(/^exit 1\n(?!.*safe deviation)/s);
  });
});
