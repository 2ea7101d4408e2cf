import { describe, expect, it } from 'vitest';
import { type Run, synod } from '../synod.js';

const python = ['--', 'python3', 'examples/python-paxos/driven.py'];

/** Drives the Python Paxos example through behaviours of MCPaxosTiny. */
async function drive(options: readonly string[], ...bugArgs: readonly string[]): Promise<Run> {
  return await synod(['drive', '--model', 'MCPaxosTiny', ...options, ...python, ...bugArgs]);
}

const randomOptions = ['--random', '8', '--seed', '3', '--length', '30'];

describe('synod drive', () => {
  it('accepts a conforming implementation in another language and reports the number of steps', async () => {
    const { status, stdout, stderr } = await drive(randomOptions);
    expect(stderr).toBe('');
    expect(status).toBe(0);
    expect(stdout).toMatch(/^Paxos \(MCPaxosTiny\): conforms\n/);
    expect(stdout).toContain('8 generated at random; reproduce with --random 8 --seed 3 --length 30');
    expect(stdout).toMatch(/ 240 executed, covering \d+ of 22,994 transitions/);
    expect((await drive(randomOptions)).stdout).toBe(stdout);
  });

  it('shows the shortest counterexample for a disallowed step, and the false conjunct', async () => {
    const { status, stdout } = await drive([], '--broken', 'votes-below-promise');
    expect(status).toBe(1);
    expect(stdout).toMatch(
      /^the implementation accepted Phase2b\(a\d\), which the specification does not allow here\n/,
    );
    expect(stdout).toContain('false: m.bal >= maxBal[a]  at specs/Paxos.tla:117');
    // A ballot starts, two acceptors promise, a value is proposed, a higher ballot is promised, and then comes the
    // vote.
    expect(stdout).toMatch(/\n {2}7 {2}Phase2b\(a\d\)\n\nevent 7: /);
    expect(stdout).toContain('(6 of 7 events match)');
  });

  it('works with a compiled specification, without an export', async () => {
    const tiny = ['--spec', 'specs/MCPaxosTiny.tla', '--cfg', 'specs/MCPaxosTiny.cfg'];
    const compiled = (...bugArgs: readonly string[]): Promise<Run> =>
      synod(['drive', ...tiny, ...randomOptions, ...python, ...bugArgs]);
    const { status, stdout, stderr } = await compiled();
    expect([status, stderr]).toEqual([0, '']);
    expect(stdout).toMatch(/^MCPaxosTiny \(specs\/MCPaxosTiny\.tla\): conforms\n/);
    expect(stdout).toMatch(/ 240 executed, covering \d+ of 22,994 transitions/);
    const wrong = await compiled('--broken', 'votes-below-promise');
    expect(wrong.status).toBe(1);
    expect(wrong.stdout).toMatch(
      /^the implementation accepted Phase2b\(a\d\), which the specification does not allow here\n/,
    );
    expect(wrong.stdout).toContain('(6 of 7 events match)');
  });

  it('reports a divergence as JSON', async () => {
    const { status, stdout } = await drive(
      ['--cover', 'actions', '--json'],
      '--broken',
      'takes-any-majority',
    );
    expect(status).toBe(1);
    const report: unknown = JSON.parse(stdout);
    expect(report).toMatchObject({
      verdict: 'diverges',
      failure: { kind: 'not-allowed', report: { verdict: 'diverges' } },
      graphSteps: { total: 22_994 },
    });
  });

  it.each([
    [['--model', 'MCPaxosTiny', '--graph', 'x'], 'specify either --model or --graph, not both'],
    [['--model', 'MCPaxosTiny', '--max-states', '9'], '--max-states requires --snapshot'],
    [['--model', 'MCPaxosTiny', '--snapshot', '--random', '1'], 'cannot be used with --snapshot'],
    [['--model', 'MCPaxosTiny', '--seed', '1'], '--seed and --length require --random'],
    [
      ['--model', 'MCPaxosTiny', '--random', '1', '--cover', 'steps'],
      '--cover and --max-length cannot be used with --random',
    ],
    [
      ['--model', 'MCPaxosTiny', '--spec', 'x.tla'],
      '--spec and --cfg cannot be used with --model: a bundled model has its own module',
    ],
    [[], 'no specification given: use --spec FILE.tla'],
    [['--random', '0'], 'Expected a positive integer.'],
  ])('rejects %j with a one-line error', async (options, message) => {
    const { status, stdout, stderr } = await synod(['drive', ...options, ...python]);
    expect([status, stdout]).toEqual([2, '']);
    expect(stderr).toContain(message);
    expect(stderr.trim().split('\n')).toHaveLength(1);
  });

  it('rejects a program that does not follow the protocol with a one-line error', async () => {
    const run = (...command: readonly string[]): Promise<Run> =>
      synod(['drive', '--model', 'MCConsensus', '--random', '1', '--', ...command]);
    expect(await run('no-such-program')).toMatchObject({ status: 2, stdout: '' });
    const { status, stderr } = await run(process.execPath, '-p', '"hello"');
    expect(status).toBe(2);
    expect(stderr).toMatch(/^synod: .* replied with hello, which is not JSON\. The adapter must .*\n$/);
  });
});
