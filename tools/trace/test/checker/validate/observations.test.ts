import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { synod, withFolder } from '../../synod.js';

const header = { trace: 1, spec: 'Paxos', model: 'MCPaxosTiny' };
const oneVote = [
  { action: 'Phase1a', params: [1] },
  { action: 'Phase1b', params: ['a1'] },
  { action: 'Phase1b', params: ['a2'] },
  { action: 'Phase2a', params: [1, 'v1'] },
  { action: 'Phase2b', params: ['a1'] },
];
const secondVote = { action: 'Phase2b', params: ['a2'] };
const anyStep = { derived: { chosen: { '#set': ['v1'] } } };
const decision = { step: false, ...anyStep };

/** Returns the exit code, followed by the output. */
async function run(command: string, lines: readonly object[]): Promise<string> {
  let result = '';
  await withFolder(async (cwd) => {
    writeFileSync(join(cwd, 'run.ndjson'), lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
    const { status, stdout, stderr } = await synod([...command.split(' '), 'run.ndjson'], { cwd });
    result = `exit ${status}\n${stdout}${stderr}`;
  });
  return result;
}

describe.each(['graph', 'spec', 'model'])('"step": false with --engine %s', (engine) => {
  const command = `validate --shrink --engine ${engine}`;

  it('takes no step, unlike other events without an action', async () => {
    expect(await run(command, [header, ...oneVote, decision])).toMatch(
      /^exit 1\nrun.ndjson:7: .*match this state\n.*the specification has \{\}.*x observe chosen/s,
    );
    expect(await run(command, [header, ...oneVote, secondVote, decision])).toMatch(/^exit 0/);
    expect(await run(command, [header, ...oneVote, anyStep])).toMatch(/^exit 2.*add "step": false/s);
  });

  it('may follow hidden steps', async () => {
    expect(await run(command, [{ ...header, hidden: ['Phase2b'] }, ...oneVote, decision])).toMatch(/^exit 0/);
  });

  it.each([
    ['before', { p: 6, q: 1 }, /^exit 1/],
    ['concurrent with', { p: 4, q: 1 }, /^exit 2.*order-dependent/s],
  ])('in a partial order, %s the vote that it needs', async (_, clock, expected) => {
    const own = [...oneVote, decision].map((event, seq) => ({
      ...event,
      process: 'p',
      seq,
      clock: { p: seq + 1 },
    }));
    const lines = [{ ...header, order: 'clock' }, ...own, { ...secondVote, process: 'q', seq: 0, clock }];
    expect(await run(command, lines)).toMatch(expected);
  });
});

it('tells the two forms apart when their values are cached', async () => {
  const promised = { state: { maxBal: { a1: 1 } } };
  const idle = { state: { maxBal: { a2: -1 } } };
  const start = [header, { action: 'Phase1a', params: [1] }, { step: false, ...idle }];
  expect(await run('validate', [...start, { step: false, ...promised }])).toMatch(/^exit 1/);
  // The second observation of a2 may be a1's promise.
  expect(await run('validate', [...start, idle, { step: false, ...promised }])).toMatch(/^exit 0/);
});

it('covers no transition', async () => {
  const covered = async (...events: readonly object[]): Promise<readonly string[]> => {
    const output = await run('coverage --model MCPaxosTiny', [header, ...oneVote, secondVote, ...events]);
    expect(output).toMatch(/^exit 0/);
    return output.split('\n').filter((line) => /^\s*(?:states|transitions)\b/.test(line));
  };
  expect(await covered(decision)).toEqual(await covered());
  expect(await covered(anyStep)).not.toEqual(await covered());
});

it.each([
  [{ ...decision, step: true }, 'step must be false or absent'],
  [{ ...oneVote[0], step: false }, 'cannot be combined with "action"'],
  [{ step: false }, 'the event is empty'],
])('rejects %j', async (event, message) => {
  expect(await run('validate', [header, ...oneVote, event])).toMatch(
    new RegExp(`^exit 2.*:7: .*${message}`, 's'),
  );
});

it.each(['ReplicatedLog', 'ObservedRaft'])('is refused by the monitor of %s', async (spec) => {
  const constants =
    spec === 'ObservedRaft' ? { Voters: ['a'] } : { Acceptor: ['a'], Quorum: [['a']], Noop: 'noop' };
  expect(await run('validate', [{ trace: 1, spec, constants }, decision])).toMatch(/^exit 2.*:2: .*action/s);
});
