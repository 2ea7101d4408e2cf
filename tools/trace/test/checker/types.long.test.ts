import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { root, synod } from '../synod.js';

const dir = mkdtempSync(join(tmpdir(), 'synod-types-'));
afterAll(() => rmSync(dir, { recursive: true }));

const example = 'examples/two-phase-commit';

describe('synod types', () => {
  it('writes the interface of a bundled model', async () => {
    const { status, stdout, stderr } = await synod(['types', '--model', 'MCPaxosTiny']);
    expect(stderr).toBe('');
    expect(stdout).toContain("| { readonly type: 'Phase2a'; readonly b: number; readonly v: 'v1' | 'v2' }");
    expect(stdout).toContain(
      `export interface Paxos {
  readonly actions: {
    readonly Phase1a: { readonly b: 0 | 1 };
    readonly Phase2a: { readonly b: 0 | 1; readonly v: 'v1' | 'v2' };
    readonly Phase1b: { readonly a: 'a1' | 'a2' | 'a3' };
    readonly Phase2b: { readonly a: 'a1' | 'a2' | 'a3' };
  };
  readonly variables: 'maxBal' | 'maxVBal' | 'maxVal' | 'msgs';
  readonly state: {
    readonly maxBal: Readonly<Record<'a1' | 'a2' | 'a3', -1 | 0 | 1>>;
    readonly maxVBal: Readonly<Record<'a1' | 'a2' | 'a3', -1 | 0 | 1>>;
    readonly maxVal: Readonly<Record<'a1' | 'a2' | 'a3', 'None' | 'v1' | 'v2'>>;
    readonly msgs: ReadonlySet<${[
      "{ readonly acc: 'a1' | 'a2' | 'a3'; readonly bal: 0 | 1; readonly mbal: -1 | 0; readonly mval: 'None' | 'v1' | 'v2'; readonly type: '1b' }",
      "{ readonly acc: 'a1' | 'a2' | 'a3'; readonly bal: 0 | 1; readonly type: '2b'; readonly val: 'v1' | 'v2' }",
      "{ readonly bal: 0 | 1; readonly type: '1a' }",
      "{ readonly bal: 0 | 1; readonly type: '2a'; readonly val: 'v1' | 'v2' }",
    ].join(' | ')}>;
  };
}
`,
    );
    expect(status).toBe(0);
  });

  it('generates an interface from a TLC export, and the output file compiles', async () => {
    const out = join(dir, 'two-phase.ts');
    const { status, stdout } = await synod(['types', '--graph', `${example}/export`, '--out', out]);
    expect([status, stdout]).toEqual([0, '']);
    // Without the module, the parameter names are unknown.
    expect(readFileSync(out, 'utf8')).toContain('readonly CountYes: { readonly [parameter: string]: Json };');
    const specArgs = ['--spec', `${example}/TwoPhase.tla`, '--out', out];
    expect((await synod(['types', '--graph', `${example}/export`, ...specArgs])).status).toBe(0);
    expect(readFileSync(out, 'utf8')).toMatch(/^export interface TwoPhase \{\n/);
    const tsc = spawnSync(
      join(root, 'node_modules/.bin/tsc'),
      ['--ignoreConfig', '--noEmit', '--strict', out],
      {
        encoding: 'utf8',
      },
    );
    expect(tsc.stdout).toBe('');
    expect(tsc.status).toBe(0);
  });

  it('derives the interface from a module alone', async () => {
    const { status, stdout, stderr } = await synod([
      'types',
      '--spec',
      'packages/checker/conformance/test/lock/Lock.tla',
    ]);
    expect([status, stderr]).toEqual([0, '']);
    expect(stdout).toBe(
      readFileSync(join(root, 'packages/checker/conformance/test/lock/lock-types.ts'), 'utf8'),
    );
  });

  it.each([
    [[], /no specification given: use --spec FILE\.tla/],
    [['--model', 'MCPaxosTiny', '--graph', 'x'], /not both/],
    [['--model', 'MCPaxosTiny', '--spec', 'x.tla'], /a bundled model has its own module/],
    [['--model', 'MCNothing'], /MCNothing/],
    [['--graph', 'nowhere'], /nowhere: No such file/],
    [['--model', 'MCConsensus', '--out', '/nowhere/x.ts'], /\/nowhere\/x\.ts: Cannot write the file/],
  ])('reports a one-line error for %j', async (args, message) => {
    const { status, stdout, stderr } = await synod(['types', ...args]);
    expect(stderr).toMatch(message);
    expect(stderr.trimEnd().split('\n')).toHaveLength(1);
    expect([status, stdout]).toEqual([2, '']);
  });
});
