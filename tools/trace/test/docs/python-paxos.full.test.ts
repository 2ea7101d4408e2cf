// @module-tag python
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  checkTrace,
  driveBehaviours,
  generateBehaviours,
  joinTraces,
  type Model,
  openSpecification,
  processAdapter,
  readExecution,
  type TraceReport,
} from '@synod/conformance';
import { validateTraces } from '@synod/validate';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { root } from '../synod.js';

const hasPython =
  spawnSync('python3', ['-c', 'import sys; sys.exit(sys.version_info < (3, 15))']).status === 0;
const skipNote = hasPython ? '' : ' (skipped: needs Python 3.15)';

/** Each bug, its scenario, the rule and the node that the kit blames, and whether the run loses safety. */
const bugs = [
  ['votes-below-promise', 'overtaken', 'KeepsPromise', 'a1', false],
  ['forgets-promise', 'restart', 'PromisesIncrease', 'a1', false],
  ['hides-vote', 'takeover', 'ReportsHighestVote', 'a1', true],
  ['ignores-votes', 'takeover', 'KeepsEarlierValue', 'p1', true],
  ['takes-any-majority', 'alone', 'PromisedByQuorum', 'p0', false],
  ['adopts-placeholder', 'calm', 'WasRequested', 'p0', true],
  ['counts-duplicates', 'duplicate', 'ChosenByQuorum', 'learner', false],
  ['mixes-ballots', 'split', 'ChosenByQuorum', 'learner', false],
] as const;

// example-pages.full.test.ts runs the README's commands. This file tests the claims that the README does not
// demonstrate.
describe.skipIf(!hasPython)(`Paxos in Python${skipNote}`, () => {
  const example = join(root, 'examples/python-paxos');
  const scratch = mkdtempSync(join(tmpdir(), 'synod-python-'));
  const traces = join(scratch, 'traces');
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
  afterAll(() => rmSync(scratch, { recursive: true }));

  const run = (...args: readonly string[]): string => {
    const env = { ...process.env, PYTHONDONTWRITEBYTECODE: '1', PYTHONPATH: example };
    const { status, stdout, stderr } = spawnSync('python3', args, { cwd: scratch, encoding: 'utf8', env });
    expect(status, stderr).toBe(0);
    return stdout;
  };
  const scenario = (...args: readonly string[]): string => run(join(example, 'run.py'), ...args);
  const createAdapter = (...args: readonly string[]) =>
    processAdapter('python3', ['-B', join(example, 'driven.py'), '--restart', ...args]);

  /** Validates all traces of the last run as one execution. */
  async function validateLastRun(): Promise<TraceReport> {
    const files = readdirSync(traces).filter((file) => file.endsWith('.ndjson'));
    const parts = files.map((file) =>
      readExecution({ chunks: [readFileSync(join(traces, file), 'utf8')], file, part: true }),
    );
    return checkTrace(joinTraces(await Promise.all(parts)), model, files).report;
  }

  // Some scenarios end before a decision.
  const validateLogs = () =>
    validateTraces([join(scratch, 'logs')], { together: true, allow: ['nothing-to-check'] });

  it.each([...new Set(bugs.map(([, name]) => name))])('conforms in the scenario %s', async (name) => {
    expect(scenario(name)).toMatch(/^ballot \d, prepare: promised by a1/);
    expect(await validateLogs()).toMatchObject({ verdict: 'conforms' });
    expect(await validateLastRun()).toMatchObject({ verdict: 'conforms', warnings: [] });
  });

  it.each(bugs)('with the bug %s, the scenario %s violates %s', async (bug, name, rule, node, lost) => {
    scenario(name, '--broken', bug);
    expect((await validateLogs()).executions).toMatchObject([
      {
        verdict: 'diverges',
        divergence: { first: { process: node }, rule: { name: rule, safety: { lost } } },
      },
    ]);
    // The step-by-step traces have no decisions, and their model lacks the placeholder.
    if (node === 'learner' || rule === 'WasRequested') return;
    expect(await validateLastRun()).toMatchObject({ verdict: 'diverges' });
  });

  it('conforms and decides one value under loss, duplication and restarts', async () => {
    let outputs = '';
    for (const seed of ['1', '2', '3']) {
      const output = scenario('faults', '--seed', seed);
      expect(new Set(output.match(/v\d(?=.*decided)/g)).size).toBe(1);
      expect(await validateLogs()).toMatchObject({ verdict: 'conforms' });
      outputs += output;
    }
    for (const fault of [/no quorum/, /(a\d), \1/, /a\d is killed/]) expect(outputs).toMatch(fault);
  });

  it('conforms with concurrent ballots and message loss', async () => {
    for (const seed of ['1', '2', '3']) {
      scenario('race', '--seed', seed);
      expect(await validateLogs()).toMatchObject({ verdict: 'conforms' });
      expect(await validateLastRun()).toMatchObject({ verdict: 'conforms' });
    }
  });

  it('resumes its trace after being killed', () => {
    scenario('restart');
    const lines = readFileSync(join(traces, 'a1.ndjson'), 'utf8').trimEnd().split('\n').slice(1);
    expect(lines.map((line) => (JSON.parse(line) as { seq: number }).seq)).toEqual([0, 1]);
  });

  it('after a crash, drops a torn line and traces the step that was stored but not traced', () => {
    scenario('takeover');
    const file = join(traces, 'a1.ndjson');
    const intact = readFileSync(file, 'utf8');
    writeFileSync(file, intact.slice(0, -20));
    const start = [
      'from pathlib import Path; from acceptor import Acceptor; from storage import File; from tracelog import Trace',
      "Acceptor('a1', Trace(Path('traces'), 'a1'), File(Path('traces/a1.json')))",
    ];
    expect(run('-c', start.join('; '))).toBe('');
    expect(readFileSync(file, 'utf8')).toBe(intact);
  });

  it.each([
    [
      'votes-below-promise',
      'the implementation accepted Phase2b(a1), which the specification does not allow here',
    ],
    ['adopts-placeholder', 'Phase2a'],
    ['hides-vote', "after Phase1b(a1), the implementation's state does not match the specification: msgs"],
    [
      'ignores-votes',
      'the implementation accepted Phase2a(1, v2), which the specification does not allow here',
    ],
  ])('fails the generated tests with the seeded bug %s', async (bug, reason) => {
    const adapter = createAdapter('--broken', bug);
    const { failure } = await driveBehaviours(model, adapter, behaviours);
    await adapter.close();
    expect(failure?.message).toContain(reason);
  });

  it('conforms on every eighth behaviour of a state-covering test suite, and rejects all disabled steps', async () => {
    // `npm run trials` covers every transition.
    const adapter = createAdapter();
    const sample = behaviours.filter((_, index) => index % 8 === 0);
    const report = await driveBehaviours(model, adapter, sample);
    await adapter.close();
    expect(report).toMatchObject({ verdict: 'conforms', refusals: 4857 });
  });

  it('has only seeded bugs that this file tests', () => {
    const known = bugs.map(([bug]) => bug);
    const names = run('-c', 'import broken; print(*broken.ACCEPTORS, *broken.PROPOSERS, *broken.LEARNERS)')
      .trim()
      .split(' ');
    expect(names.toSorted()).toEqual(known.toSorted());
  });
});
