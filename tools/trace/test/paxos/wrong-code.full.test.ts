import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { expectOneLine, root, synod, synodWith, withProject } from '../synod.js';

const slow = { timeout: 120_000 };

/** An edit of a source file, such as `paxos/Phase2a`, and the place that a report must name. */
function edit(path: string, from: string, to: string) {
  const [name = '', ...rest] = path.split('/');
  const source = `packages/${name}/src/${rest.join('/')}.ts`;
  const lines = readFileSync(join(root, source), 'utf8').split('\n');
  const place = `${source}:${lines.findIndex((line) => line.includes(from)) + 1}`;
  return { package: name, file: `${rest.join('/')}.js`, from, to, place };
}

const highest = 'forAll(Q1bv, (mm) => m.mbal >= mm.mbal)';
const highestInSlot = 'forAll(R, (q) => r.bal >= q.bal)';

describe('a classic bug', () => {
  it.each([
    ['the lowest vote', 'MCPaxosSampled', edit('paxos/Phase2a', 'm.mbal >= mm.mbal', 'm.mbal <= mm.mbal')],
    ['any vote', 'MCPaxosSampled', edit('paxos/Phase2a', `&& ${highest}`, '')],
    ['only the first report', 'MCPaxosSampled', edit('paxos/Phase2a', highest, 'm === Q1bv.elements[0]')],
    [
      'only votes of the previous ballot',
      'MCPaxosSampled',
      edit('paxos/Phase2a', 'm.mbal >= 0', 'm.mbal >= 0 && m.mbal === b - 1'),
    ],
    [
      "a promise's ballot reported as the vote's",
      'MCPaxosSampled',
      edit('paxos/Phase1b', 'mbal: at(s.maxVBal, a)', 'mbal: at(s.maxVBal, a) < 0 ? -1 : at(s.maxBal, a)'),
    ],
    [
      'the lowest vote of a slot',
      'MCMultiPaxosSampled',
      edit('multipaxos/MultiPaxos/leader', 'r.bal >= q.bal', 'r.bal <= q.bal'),
    ],
    [
      'any vote of a slot',
      'MCMultiPaxosSampled',
      edit('multipaxos/MultiPaxos/leader', ` && ${highestInSlot}`, ''),
    ],
    [
      'only the first report of a slot',
      'MCMultiPaxosSampled',
      edit('multipaxos/MultiPaxos/leader', highestInSlot, 'r === R.elements[0]'),
    ],
    [
      'two promises as any quorum',
      'MCMultiPaxosSampled',
      edit(
        'multipaxos/MultiPaxos/leader',
        'return forAll(Q, (a) =>',
        'return Promises(state, b, Q).size >= 2 || forAll(Q, (a) =>',
      ),
    ],
    [
      'the lowest vote in the replicated log',
      'MCReplicatedLogSampled',
      edit('multipaxos/ReplicatedLog/leader', 'r.bal >= q.bal', 'r.bal <= q.bal'),
    ],
    [
      'a vote that overrides compaction',
      'MCReplicatedLogSampled',
      edit(
        'multipaxos/ReplicatedLog/leader',
        'if (Forgotten(k, state, b, Q, s))',
        'if (R.size === 0 && Forgotten(k, state, b, Q, s))',
      ),
    ],
    [
      'a log beyond its bound',
      'MCLogByOne',
      edit('multipaxos/Log/definitions', 's.log.length < k', 's.log.length <= k'),
    ],
    [
      'a log that stops early',
      'MCLogByOne',
      edit('multipaxos/Log/definitions', 's.log.length < k', 's.log.length + 1 < k'),
    ],
    [
      'a gap in ShowsSafeAt',
      'MCVoting',
      edit('voting/safety', 'ballots(c + 1, b - 1)', 'ballots(c + 2, b - 1)'),
    ],
    [
      'a strict guard, from INIT Inv',
      'MCVotingInductive',
      edit('voting/actions', 'at(s.maxBal, a) <= b', 'at(s.maxBal, a) < b'),
    ],
    ['an invariant that throws', 'MCPaxosOne', edit('paxos/Inv', "!(m.type === '1b')", "!(m.type === '2a')")],
    ['a step to an ill-formed state', 'MCPaxosOne', edit('paxos/Phase2b', 'acc: a, ', '')],
  ])('%s: %s diverges, and the report opens and closes with the line', slow, async (_, model, change) => {
    const { status, stdout, stderr } = await synodWith(change, ['conform', model]);
    expect(status, stdout + stderr).toBe(1);
    const paragraphs = stdout.trimEnd().split('\n\n');
    expect(paragraphs[0]).toMatch(
      /^\S+ is not the same formula as its TLA\+:\n.*\n {2}specs\/\w+\.tla:\d+ .*(?:\n {2}\(.*)?$/,
    );
    expect(paragraphs[0]).toContain(`\n  ${change.place} `);
    expect(paragraphs.at(-1)).toBe(paragraphs[0]);
    expect(stdout.match(new RegExp(`^${model}: `, 'gm'))).toHaveLength(1);
    expect(stdout.split('\n').length).toBeLessThan(50);
  });

  it('the lowest vote is shown as a proposal that only the code makes', slow, async () => {
    const { stdout } = await synodWith(edit('paxos/Phase2a', 'm.mbal >= mm.mbal', 'm.mbal <= mm.mbal'), [
      'conform',
      'MCPaxosSampled',
    ]);
    expect(stdout).toMatch(
      /the TypeScript code allows the step Phase2a\(\d, v\d\), but TLC .*\n {2}in a sampled reachable state\n/,
    );
  });
});

describe('a difference that no model confirms', () => {
  const change = edit('paxos/Phase2a', 'm.mbal >= 0', 'm.mbal >= 0 && m.mbal !== 1000');

  it('is listed with both lines beside a pass, if it is allowed', slow, async () => {
    const { status, stdout } = await synodWith(change, [
      'conform',
      'MCPaxosOne',
      '--allow',
      'different-formula',
    ]);
    expect(status).toBe(0);
    expect(stdout).toContain(
      `allowed different-formula: formula Paxos!Phase2a: ${change.place} is not shown to equal specs/Paxos.tla:`,
    );
    expect(stdout).toContain('For other states and constants, it is not shown to match the TLA+.');
  });

  it('is a doubt', slow, async () => {
    const { status, stdout } = await synodWith(change, ['conform', 'MCPaxosOne', '--json']);
    expect(status).toBe(2);
    expect(JSON.parse(stdout)).toMatchObject({
      unchecked: [{ waiver: 'different-formula' }],
      models: [{ verdict: 'conforms' }],
    });
  });
});

it('code that only throws diverges, at the call and the state', slow, async () => {
  const change = edit(
    'multipaxos/ReplicatedLog/execution',
    "!(m.type === 'snapshot')",
    "!(m.log.length === s && m.type === 'snapshot')",
  );
  const { status, stdout } = await synodWith(change, ['conform', 'MCReplicatedLogAlone']);
  expect(status).toBe(1);
  expect(stdout).toMatch(
    /: Install\(a1, 1\) has a different value .*\n {2}after 1 step:\n[^]*TypeScript: throws: /,
  );
});

it('a harmless edit passes', slow, async () => {
  const change = edit('paxos/Phase2b', '!(m.bal >= at(s.maxBal, a))', 'm.bal < at(s.maxBal, a)');
  const { status, stdout } = await synodWith(change, ['conform', 'MCPaxosOne']);
  expect(status, stdout).toBe(0);
});

it('an edited module is compared as a formula, although its export is stale', slow, async () => {
  await withProject(async (project) => {
    const file = join(project, 'specs/Paxos.tla');
    writeFileSync(file, readFileSync(file, 'utf8').replace('m.mbal >= mm.mbal', 'm.mbal <= mm.mbal'));
    const { status, stdout } = await synod(['--project', project, 'conform', 'MCPaxosOne']);
    expect(status).toBe(2);
    expect(stdout).toMatch(/^Paxos!Phase2a is not the same .*\n.*Phase2a\.ts:21 .*\n.*m\.mbal <= mm\.mbal\n/);
  });
});

it('a sampled model validates no trace, because it has no behaviours', slow, async () => {
  const input = '{"trace":1,"spec":"Paxos"}\n{"action":"Phase1a","params":[0]}\n';
  expectOneLine(
    await synod(['validate', '-', '--model', 'MCPaxosSampled'], { input }),
    /only single steps from sampled states/,
  );
});
