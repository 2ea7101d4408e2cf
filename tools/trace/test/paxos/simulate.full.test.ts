import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openProject } from '@synod/models/internal';
import type { Input } from '@synod/roles';
import { type Protocol, productionProtocol } from '@synod/simulator';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { simulateCommand } from '../../src/paxos/simulate/handler.js';
import type { SimulateOptions } from '../../src/paxos/simulate/options.js';
import { exitCodeOf } from '../../src/terminal/conclusion.js';
import { synod } from '../synod.js';

let dir: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'simulate-'));
});
afterEach(() => {
  rmSync(dir, { recursive: true });
  vi.restoreAllMocks();
});

/** A faulty protocol whose proposers ignore the votes reported in 1b messages. */
const ignoresVotes: Protocol = {
  ...productionProtocol,
  node: (id, cluster) => {
    const role = productionProtocol.node(id, cluster);
    return { ...role, step: (state, input) => role.step(state, withoutVote(input)) };
  },
};

function withoutVote(input: Input): Input {
  if (input.type !== 'message' || input.message.type !== '1b') return input;
  return { ...input, message: { ...input.message, mbal: -1, mval: undefined } };
}

/** Runs the command in this thread, optionally with another protocol, and returns its exit code and output. */
async function runSimulate(
  options: Partial<SimulateOptions>,
  protocol?: Protocol,
): Promise<[number, string]> {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  const allOptions = { seeds: '1..200', faults: 'all', color: false, workers: 1, ...options };
  const exitCode = exitCodeOf(await simulateCommand(() => openProject(undefined), allOptions, protocol));
  const text = log.mock.calls.flat().join('\n');
  log.mockRestore();
  return [exitCode, text];
}

/** Parses the output and removes the duration and the worker count. */
function stableFields(text: string): unknown {
  const { seconds: _, workers: __, ...rest } = JSON.parse(text) as Record<string, unknown>;
  return rest;
}

describe('synod simulate', () => {
  it('gives the same result with one thread and with two', async () => {
    // A second thread starts only for more than 50 seeds.
    const args = ['simulate', '--seeds', '1..60', '--model', 'MCPaxosTiny', '--coverage', '--json'];
    const [one, two] = await Promise.all(['1', '2'].map((workers) => synod([...args, '--workers', workers])));
    expect(one?.stderr).toBe('');
    expect([one?.status, two?.status]).toEqual([0, 0]);
    const result = stableFields(one?.stdout ?? '');
    expect(stableFields(two?.stdout ?? '')).toEqual(result);
    expect(result).toMatchObject({ verdict: 'conforms', tally: { runs: 60 }, model: 'MCPaxosTiny' });
    const { coverage } = result as { readonly coverage: { readonly states: { readonly taken: number } } };
    expect(coverage.states.taken).toBeGreaterThan(200);
  });

  it('fails if state coverage is below --min-states', async () => {
    const args = ['simulate', '--seeds', '1..50', '--model', 'MCPaxosTiny', '--coverage'];
    const { status, stdout, stderr } = await synod([...args, '--min-states', '95']);
    expect(status).toBe(1);
    expect(stdout).toContain('conforms: ');
    expect(stderr).toMatch(
      /^synod: states: \d+\.\d% covered \(\d+ of 3,921\), below the threshold of 95%\.\n$/u,
    );
    expect((await synod([...args, '--min-states', '2'])).status).toBe(0);
  });

  it('prints statistics, and checks the whole mapped state with --mapping', async () => {
    const [exitCode, text] = await runSimulate({ seeds: '5..64', nodes: 5, mapping: true });
    expect(exitCode).toBe(0);
    expect(text).toMatch(/^runs {5}60 with 5 nodes; quorums: majority; learning: all; faults: all\n/u);
    expect(text).toMatch(/\nfaults {3}.*\n(?: .*\n)* +\d+ crashes\n/u);
    expect(text).toContain(
      '\nconforms: every run maps to a behaviour of Paxos; agreement and validity hold.',
    );
  });

  it('records traces that validate accepts, with and without a model', async () => {
    const [inModel, withoutModel] = [join(dir, 'model'), join(dir, 'free')];
    await runSimulate({ seeds: '1..12', model: 'MCPaxosTiny', record: inModel });
    await runSimulate({ seeds: '1..4', record: withoutModel });
    expect(readdirSync(withoutModel)).toHaveLength(4);
    const validated = await synod(['validate', inModel]);
    expect(validated.stderr).toBe('');
    expect(validated.status).toBe(0);
    expect((await synod(['validate', withoutModel, '--engine', 'model'])).status).toBe(0);
  });

  it('shrinks a failing run, saves it and replays it', async () => {
    const save = join(dir, 'found.ndjson');
    const [exitCode, text] = await runSimulate({ save, faults: 'none' }, ignoresVotes);
    expect(exitCode).toBe(1);
    expect(text).toMatch(/\nseed \d+ failed\. Shrunk schedule with the same failure \(\d+ of \d+ moves, /u);
    expect(text).toMatch(/\n {3}1 {2}a client proposes v\d to n\d\n/u);
    expect(text).toMatch(/Phase2a\(/u);
    expect(text).toContain('at specs/Paxos.tla:');
    expect(text).toContain(`To replay it: synod simulate --replay ${save}`);
    const lines = readFileSync(save, 'utf8').trimEnd().split('\n');
    expect(lines.length).toBeLessThan(40);

    const [replayExitCode, replayOutput] = await runSimulate({ replay: save }, ignoresVotes);
    expect(replayExitCode).toBe(1);
    expect(replayOutput).toContain('at specs/Paxos.tla:');
    const withCorrectProtocol = await synod(['simulate', '--replay', save]);
    expect(withCorrectProtocol.stderr).toBe('');
    expect(withCorrectProtocol.stdout).toContain('conforms: the run is a behaviour of Paxos.');
    expect(withCorrectProtocol.status).toBe(0);
  });

  it('also finds a bug when --model bounds the runs', async () => {
    const save = join(dir, 'found.ndjson');
    const [exitCode, text] = await runSimulate(
      { seeds: '1..2000', save, model: 'MCPaxosTiny', json: true },
      ignoresVotes,
    );
    expect(exitCode).toBe(1);
    expect(JSON.parse(text)).toMatchObject({
      verdict: 'fails',
      failure: { file: save, report: { verdict: 'diverges', against: 'MCPaxosTiny' } },
    });
  });

  it('rejects bad input with a one-line error', async () => {
    const file = join(dir, 'bad.ndjson');
    writeFileSync(file, '{"schedule":1}\n');
    for (const [args, message] of [
      [['--replay', file], `synod: ${file}:1: `],
      [
        ['--replay', join(dir, 'none')],
        `synod: ${join(dir, 'none')}: cannot read the schedule: no such file`,
      ],
      // An endless file.
      [['--replay', '/dev/zero'], 'synod: /dev/zero: not a regular file'],
      [['--seeds', '9..1'], 'synod: --seeds 9..1 is an empty range'],
      [['--model', 'MCPaxosTini'], 'synod: '],
      // The parent exists and is writable, but is not a directory.
      [['--record', join(file, 'runs')], `synod: ${join(file, 'runs')}: cannot create the directory: `],
    ] as const) {
      const { status, stdout, stderr } = await synod(['simulate', ...args]);
      expect([status, stdout]).toEqual([2, '']);
      expect(stderr).toContain(message);
      expect(stderr.trimEnd().split('\n')).toHaveLength(1);
    }
  });
});
