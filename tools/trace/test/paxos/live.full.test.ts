// @module-tag tlc
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { InputError } from '@synod/tla';
import { findTlc } from '@synod/tlc';
import { describe, expect, it } from 'vitest';
import { type Run, root, synod, synodWith, withoutExcerpt, withProject } from '../synod.js';

const slow = { timeout: 120_000 };

interface Row {
  readonly dropped: string | null;
  readonly text: string | null;
  readonly explorer: {
    readonly holds: boolean;
    readonly states: number;
    readonly lasso?: { readonly steps: string[] };
  };
  readonly tlc?: { readonly exitCode: number; readonly holds: boolean };
  readonly asClaimed: boolean;
}

function parseModels(
  text: string,
): readonly { readonly model: string; readonly states: number; readonly rows: readonly Row[] }[] {
  return (JSON.parse(text) as { models: ReturnType<typeof parseModels> }).models;
}

/** The conjuncts of a definition: the items of its outermost conjunction list. */
function conjuncts(file: string, definition: string): readonly string[] {
  const text = readFileSync(join(root, 'specs', file), 'utf8');
  const body = new RegExp(`^${definition} ==(.*?)\\n(?:\\n|=====)`, 'ms').exec(text)?.[1] ?? '';
  const listed = body.trim().startsWith('/\\') ? body.split(/^ {3}\/\\ /m) : body.split('/\\');
  return listed.map((item) => item.replace(/\s+/g, ' ').trim()).filter((item) => item !== '');
}

/** Asserts that the dropped conjuncts match those of the module and of the model that TLC checks. */
function expectSameConjuncts(module: string, rows: readonly Row[] = []): void {
  const texts = rows.map(({ text }) => text);
  expect(conjuncts(`${module}.tla`, 'LiveSpec\\(b, Q\\)')).toEqual(['Spec', ...texts]);
  const inModel = rows.map(({ dropped, text }) => {
    const substituted = text?.replaceAll(/\bb\b/g, 'LiveBallot').replaceAll(/\bQ\b/g, 'LiveQuorum') ?? '';
    return `"${dropped}" \\notin Dropped => ${substituted}`;
  });
  const noHigherBallot = inModel.at(-1)?.replace('=> [][', '=> ');
  expect(conjuncts(`MC${module}Live.tla`, 'WeakenedLiveSpec')).toEqual([
    'Init',
    `[][/\\ Next /\\ ${noHigherBallot}`,
    ...inModel.slice(0, -1),
  ]);
}

describe('synod live', () => {
  it('confirms the liveness of Consensus, and shows a lasso without fairness', async () => {
    const { status, stdout, stderr } = await synod(['live', 'MCConsensusLive']);
    expect(stdout.replace(/in \d+\.\d s/, 'in 0.0 s')).toBe(`MCConsensusLive: LiveSpec => Success
3 states and 2 transitions of Spec, checked in 0.0 s

dropped  formula          states  Synod
nothing                        3  holds                       as expected
Next     WF_chosen(Next)       3  violated, lasso of 1 state  as expected

Counterexample without Next (Success is never reached):
  in the initial state
    /\\ chosen = {}
  the behaviour stutters forever
`);
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  });

  it('shows that Paxos needs each LiveSpec conjunct, given lower and higher ballots', slow, async () => {
    // Use one value. `npm run trials` uses two, which triples the number of states.
    let run: Run | undefined;
    await withProject(async (project) => {
      const file = join(project, 'specs', 'MCPaxosLive.cfg');
      writeFileSync(file, readFileSync(file, 'utf8').replace('Value = {v1, v2}', 'Value = {v1}'));
      run = await synod(['--project', project, 'live', 'MCPaxosLive', '--json']);
    });
    expect(run?.status).toBe(0);
    const paxos = parseModels(run?.stdout ?? '').at(0);
    expect(paxos?.states).toBe(68_921);
    expect(paxos?.rows.map((row) => [row.dropped, row.explorer.holds, row.explorer.states])).toEqual([
      [null, true, 1681],
      ['Phase1a', false, 1681],
      ['Phase1b', false, 1681],
      ['Phase2a', false, 1681],
      ['Phase2b', false, 1681],
      ['NoHigherBallot', false, 68_921],
    ]);
    expect(paxos?.rows.at(-1)?.explorer.lasso?.steps).toEqual([
      'Phase1a(1)',
      'Phase1a(2)',
      'Phase1b(a1)',
      'Phase1b(a2)',
    ]);

    expectSameConjuncts('Paxos', paxos?.rows.slice(1));
  });

  it('confirms the conditions under which MultiPaxos chooses a command in each slot', slow, async () => {
    const { status, stdout } = await synod(['live', 'MCMultiPaxosLive', '--json']);
    expect(status).toBe(0);
    const model = parseModels(stdout).at(0);
    expect(model?.rows.map((row) => [row.dropped, row.explorer.holds, row.explorer.states])).toEqual([
      [null, true, 841],
      ['Phase1a', false, 841],
      ['Phase1b', false, 841],
      ['Phase2a', false, 841],
      ['Phase2b', false, 841],
      ['NoHigherBallot', false, 24_389],
    ]);
    expectSameConjuncts('MultiPaxos', model?.rows.slice(1));
  });

  it('drops exactly the conjuncts of LiveSpec in Consensus', () => {
    expect(conjuncts('Consensus.tla', 'LiveSpec')).toEqual(['Spec', 'WF_chosen(Next)']);
    expect(conjuncts('MCConsensusLive.tla', 'WeakenedLiveSpec')).toEqual([
      'Spec',
      '"Next" \\notin Dropped => WF_chosen(Next)',
    ]);
  });

  it('exits with 1 if LiveSpec does not imply Success', async () => {
    const change = {
      package: 'consensus',
      file: 'definitions.js',
      from: 's.chosen.size === 0',
      to: 's.chosen.size === 1',
    };
    const { status, stdout } = await synodWith(change, ['live', 'MCConsensusLive']);
    expect(status).toBe(1);
    expect(stdout).toMatch(/^nothing .* violated, lasso of 1 state {2}Success does not follow$/m);
    expect(stdout).toContain('Counterexample with all conjuncts');
  });

  it.each([
    ['a mistyped model', ['live', 'MCPaxosLife'], 'did you mean MCPaxosLive?', { from: '', to: '' }],
    [
      'a cfg without Dropped',
      ['live'],
      'MCPaxosLive.cfg: must contain the line Dropped = {}',
      { from: '    Dropped = {}\n', to: '' },
    ],
    [
      'a non-empty Dropped',
      ['live'],
      'must contain the line Dropped = {}',
      { from: 'Dropped = {}', to: 'Dropped = {"Phase1a"}' },
    ],
    [
      'no higher ballot',
      ['live', 'MCPaxosLive'],
      'no ballot is higher than LiveBallot (1)',
      { from: 'LiveBallot = 0', to: 'LiveBallot = 1' },
    ],
    [
      'a LiveQuorum that is not a quorum',
      ['live', 'MCPaxosLive'],
      'LiveQuorum must be an element of Quorum',
      { from: 'LiveQuorum = {a1, a2}', to: 'LiveQuorum = {a1}' },
    ],
    [
      'a constant that is overridden by an operator',
      ['live'],
      'is overridden by an operator',
      { from: 'Ballot = {0, 1}', to: 'Ballot <- Nat' },
    ],
  ])('exits with 2 for %s', slow, async (_, args, message, change) => {
    await withProject(async (project) => {
      const file = join(project, 'specs', 'MCPaxosLive.cfg');
      // Use a small model, because some errors are detected only after the exploration.
      const text = readFileSync(file, 'utf8')
        .replace('Value = {v1, v2}', 'Value = {v1}')
        .replace('Ballot = {0, 1, 2}', 'Ballot = {0, 1}')
        .replace('LiveBallot = 1', 'LiveBallot = 0');
      const { from, to } = change;
      expect(text).toContain(from);
      writeFileSync(file, text.replace(from, to));
      const { status, stdout, stderr } = await synod(['--project', project, ...args]);
      expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
      expect(stderr).toContain(message);
      expect(withoutExcerpt(stderr).trim().split('\n')).toHaveLength(1);
    });
  });

  it('rejects a project without the model, and --tlc without Java', async () => {
    await withProject(async (project) => {
      rmSync(join(project, 'specs', 'MCPaxosLive.cfg'));
      const { status, stderr } = await synod(['--project', project, 'live']);
      expect(status).toBe(2);
      expect(stderr).toContain('cannot read the cfg file of model MCPaxosLive');
    });
    const { status, stderr } = await synod(['live', '--tlc', 'MCConsensusLive'], {
      env: { PATH: '', JAVA_HOME: '' },
    });
    expect(status).toBe(2);
    expect(stderr).toMatch(/^synod: .*[Jj]ava/);
  });
});

// These tests are skipped if the jar is not available locally. They never download it.
const tlc = await findTlc({ offline: true }).catch((error: unknown) => {
  if (error instanceof InputError && (error.code === 'no-tlc' || error.code === 'no-java')) return undefined;
  throw error;
});

describe.skipIf(tlc === undefined)('synod live --tlc, with the real TLC', slow, () => {
  // TLC takes over a minute on MCPaxosLive, so `npm run trials` covers that model.
  it('agrees with TLC on every conjunct', async () => {
    const { status, stdout } = await synod(['live', '--tlc', '--json', 'MCConsensusLive']);
    const rows = parseModels(stdout).flatMap((model) => model.rows);
    expect(rows.map((row) => [row.dropped, row.tlc?.exitCode, row.asClaimed])).toEqual([
      [null, 0, true],
      ['Next', 13, true],
    ]);
    expect(status).toBe(0);
  });

  it('exits with 1 if TLC and the explorer disagree', async () => {
    await withProject(async (project) => {
      const file = join(project, 'specs', 'MCConsensusLive.tla');
      writeFileSync(file, readFileSync(file, 'utf8').replace('WF_chosen(Next)', 'TRUE'));
      const { status, stdout } = await synod(['--project', project, 'live', '--tlc', 'MCConsensusLive']);
      expect(status).toBe(1);
      expect(stdout).toMatch(/^nothing .* holds .* violated, lasso of 1 state .* Synod and TLC disagree$/m);
    });
  });

  it('exits with 2 and the reason if TLC reaches no verdict', async () => {
    await withProject(async (project) => {
      const file = join(project, 'specs', 'MCConsensusLive.tla');
      writeFileSync(file, readFileSync(file, 'utf8').replace('{"Next"}', '{}'));
      const { status, stdout, stderr } = await synod([
        '--project',
        project,
        'live',
        '--tlc',
        'MCConsensusLive',
      ]);
      expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
      expect(stderr).toMatch(/^synod: TLC could not check MCConsensusLive \(an ASSUME is false\): .*\n$/);
    });
  });
});
