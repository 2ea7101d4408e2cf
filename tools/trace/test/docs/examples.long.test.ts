import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { checkTrace, joinTraces, type Model, openSpecification, readExecution } from '@synod/conformance';
import { divergenceText, noColours } from '@synod/conformance/text';
import { buildSync } from 'esbuild';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { root } from '../synod.js';

// example-pages.full.test.ts runs the README's commands, and installed.full.test.ts tests a copy of the example.
describe('two-phase commit as separate processes', () => {
  const example = join(root, 'examples/two-phase-commit');
  const scratch = mkdtempSync(join(tmpdir(), 'synod-processes-'));
  const program = join(scratch, 'run.mjs');
  const out = join(scratch, 'traces');
  let model: Model;

  beforeAll(async () => {
    // Bundled, each process starts ten times faster than with tsx.
    buildSync({
      entryPoints: [join(example, 'src/run.ts')],
      outfile: program,
      bundle: true,
      format: 'esm',
      platform: 'node',
    });
    model = await openSpecification({
      graph: join(example, 'export'),
      spec: join(example, 'TwoPhase.tla'),
      cfg: join(example, 'MCTwoPhase.cfg'),
    });
  });
  afterAll(() => rmSync(scratch, { recursive: true }));

  const run = (...args: readonly string[]) => {
    const command = [program, '--out', out, ...args];
    const { status, stderr } = spawnSync(process.execPath, command, { encoding: 'utf8' });
    return { status, stderr };
  };

  /** Validates the traces of the last run as one execution. */
  async function validateLastRun(): Promise<string> {
    const files = readdirSync(out);
    const parts = files.map((file) =>
      readExecution({ chunks: [readFileSync(join(out, file), 'utf8')], file, part: true }),
    );
    const { report } = checkTrace(joinTraces(await Promise.all(parts)), model, files);
    return divergenceText(report, noColours) ?? report.verdict;
  }

  it.each([
    ['all participants vote yes', []],
    ['one participant votes no', ['--unable', 'p2']],
    ['all participants vote no', ['--unable', 'p1', '--unable', 'p2', '--unable', 'p3']],
  ])('conforms when %s', async (_, options) => {
    expect(run(...options)).toEqual({ status: 0, stderr: '' });
    expect(readdirSync(out)).toHaveLength(4);
    expect(await validateLastRun()).toBe('conforms');
  });

  it.each([
    [
      'optimistic-participant',
      [],
      'does not allow Finish(',
      'false: [type |-> "decision", is |-> d] \\in mail ',
    ],
    ['hasty-coordinator', [], 'Decide(commit)', 'false: d = "commit" => yes = Participant '],
    [
      'deaf-coordinator',
      ['--unable', 'p2'],
      'CountYes(p2)',
      'false: [type |-> "yes", from |-> p] \\in mail ',
    ],
  ])('detects the bug %s', async (bug, options, step, conjunct) => {
    expect(run('--broken', bug, ...options)).toEqual({ status: 0, stderr: '' });
    const text = await validateLastRun();
    expect(text).toContain(step);
    expect(text).toContain(conjunct);
  });

  it('prints a one-line usage message', () => {
    const { status, stderr } = run('--broken', 'everything');
    expect(stderr).toMatch(/^usage: run\.ts [^\n]*\n$/);
    expect(status).toBe(2);
  });
});
