import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  driveBehaviours,
  generateBehaviours,
  joinTraces,
  judgeTrace,
  type Model,
  openSpecification,
  processAdapter,
  readExecution,
  type TraceReport,
} from '@synod/conformance';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { root } from '../synod.js';

const python = spawnSync('python3', ['-c', 'import sys; sys.exit(sys.version_info < (3, 9))']).status === 0;
const lacking = python ? '' : ' (skipped: there is no python3, 3.9 or later)';

// The README's own commands are run by pages.test.ts. Here is what it says without showing it.
describe.skipIf(!python)(`Paxos, in Python,${lacking}`, () => {
  const example = join(root, 'examples/python-paxos');
  const place = mkdtempSync(join(tmpdir(), 'synod-python-'));
  const traces = join(place, 'traces');
  let model: Model;
  let behaviours: ReturnType<typeof generateBehaviours>['behaviours'];

  beforeAll(async () => {
    model = await openSpecification({
      graph: join(root, 'traces/tlc/MCPaxosTiny'),
      spec: join(root, 'specs/MCPaxosTiny.tla'),
      cfg: join(root, 'specs/MCPaxosTiny.cfg'),
    });
    ({ behaviours } = generateBehaviours(model.graph(), { cover: 'states' }));
  });
  afterAll(() => rmSync(place, { recursive: true }));

  const run = (...args: readonly string[]): string => {
    const env = { ...process.env, PYTHONDONTWRITEBYTECODE: '1', PYTHONPATH: example };
    const { status, stdout, stderr } = spawnSync('python3', args, { cwd: place, encoding: 'utf8', env });
    expect(status, stderr).toBe(0);
    return stdout;
  };
  const scenario = (...args: readonly string[]): string => run(join(example, 'run.py'), ...args);
  const driven = (...args: readonly string[]) =>
    processAdapter('python3', ['-B', join(example, 'driven.py'), '--restart', ...args]);

  /** All logs of the last run as one execution. */
  async function judged(): Promise<TraceReport> {
    const files = readdirSync(traces).filter((file) => file.endsWith('.ndjson'));
    const parts = files.map((file) =>
      readExecution({ chunks: [readFileSync(join(traces, file), 'utf8')], file, part: true }),
    );
    return judgeTrace(joinTraces(await Promise.all(parts)), model, files).report;
  }

  it.each(['calm', 'overtaken', 'restart', 'alone'])('conforms: %s', async (name) => {
    expect(scenario(name)).toMatch(/^ballot \d, prepare: promised by a1/);
    expect(await judged()).toMatchObject({ verdict: 'conforms', warnings: [] });
  });

  it('conforms when both ballots run at once and messages are lost', async () => {
    for (const seed of ['1', '2', '3']) {
      scenario('race', '--seed', seed);
      expect(await judged()).toMatchObject({ verdict: 'conforms' });
    }
  });

  it('goes on with the trace that it has after it was killed', () => {
    scenario('restart');
    const lines = readFileSync(join(traces, 'a1.ndjson'), 'utf8').trimEnd().split('\n').slice(1);
    expect(lines.map((line) => (JSON.parse(line) as { seq: number }).seq)).toEqual([0, 1]);
  });

  it('logs after a crash what was stored and not logged, and drops half a line', () => {
    scenario('takeover');
    const file = join(traces, 'a1.ndjson');
    const whole = readFileSync(file, 'utf8');
    writeFileSync(file, whole.slice(0, -20));
    const start = [
      'from pathlib import Path; from acceptor import Acceptor; from storage import File; from tracelog import Trace',
      "Acceptor('a1', Trace(Path('traces'), 'a1'), File(Path('traces/a1.json')))",
    ];
    expect(run('-c', start.join('; '))).toBe('');
    expect(readFileSync(file, 'utf8')).toBe(whole);
  });

  it.each([
    [
      'votes-below-promise',
      'the implementation takes Phase2b(a1), which the specification does not allow here',
    ],
    [
      'hides-vote',
      'after Phase1b(a1), the implementation shows a state that the specification does not have: msgs',
    ],
    ['ignores-votes', 'the implementation takes Phase2a(1, v2), which the specification does not allow here'],
  ])('is caught by generated tests alone: %s', async (mistake, reason) => {
    const adapter = driven('--broken', mistake);
    const { failure } = await driveBehaviours(model, adapter, behaviours);
    await adapter.close();
    expect(failure?.message).toContain(reason);
  });

  it('takes one behaviour in eight of those through every state, and refuses all that are not allowed there', async () => {
    // `npm run trials` has all steps.
    const adapter = driven();
    const some = behaviours.filter((_, index) => index % 8 === 0);
    const report = await driveBehaviours(model, adapter, some);
    await adapter.close();
    expect(report).toMatchObject({ verdict: 'conforms', refusals: 4857 });
  });

  it('has no mistake that neither the README nor this file tries', () => {
    const known = [
      'votes-below-promise',
      'forgets-promise',
      'hides-vote',
      'ignores-votes',
      'takes-any-majority',
    ];
    const names = run('-c', 'import broken; print(*broken.ACCEPTORS, *broken.PROPOSERS)').trim().split(' ');
    expect(names.toSorted()).toEqual(known.toSorted());
  });
});
