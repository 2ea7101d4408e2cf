import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { main } from '../synod.js';
import { type Outcome, runAction } from './workflow.js';

const root = resolve(import.meta.dirname, '../../../..');

type Texts = Readonly<Record<string, string>>;

/** Runs the action in a new repository with these files. `synod` is the shell command that stands in for the installed one. */
function run(files: Texts, inputs: Texts, synod: string, links: Texts = {}): Outcome {
  const dir = mkdtempSync(join(tmpdir(), 'synod-action-'));
  onTestFinished(() => rmSync(dir, { recursive: true, force: true }));
  const texts = { ...files, '../runner/synod/node_modules/.bin/synod': `#!/bin/sh\n${synod}\n` };
  for (const [name, text] of Object.entries(texts)) {
    const file = join(dir, 'repository', name);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text, { mode: 0o755 });
  }
  for (const [name, target] of Object.entries(links)) symlinkSync(target, join(dir, 'repository', name));
  const job = { dir: join(dir, 'repository'), env: { RUNNER_TEMP: join(dir, 'runner') }, inputs };
  return runAction(join(root, 'action.yml'), { ...job, skippedStep: 'Install synod' });
}

const printArguments = `printf '%s\\n' "$@"`;

describe('the traces input', () => {
  const names = [
    't/a.json',
    't/unit/b.json',
    't/x y/deep/c d.json',
    't/.old/e.json',
    't/unit/f.log',
    '-g[1].json',
  ];
  const files = Object.fromEntries(names.map((name) => [name, '']));

  it.each([
    ['t/**/*.json', ['t/a.json', 't/unit/b.json', 't/x y/deep/c d.json', 't/.old/e.json']],
    ['**/unit/**', ['t/unit/b.json', 't/unit/f.log']],
    ['./*/**/deep/*.json', ['t/x y/deep/c d.json']],
    ['t/u*/**/*', ['t/unit/b.json', 't/unit/f.log']],
    ['t/*.json t/a.json\n  t/x*/*/*.json\n', ['t/a.json', 't/x y/deep/c d.json']],
    ['t/**.json', names.slice(0, 4)],
    ['t t/un*', ['t', 't/unit']],
    ['-g[1].json', ['-g[1].json']],
  ])('expands %j', (traces, expected) => {
    const { output } = run(files, { traces }, printArguments);
    expect(output.split('\n--\n')[1]?.trimEnd().split('\n').toSorted()).toEqual(expected.toSorted());
  });

  it('includes links to files, but does not enter links to directories', () => {
    const links = { 't/unit/link.json': '../a.json', 't/unit/up': '..' };
    const { output } = run(files, { traces: 't/unit/**' }, printArguments, links);
    expect(output.split('\n--\n')[1]).toBe('t/unit/b.json\nt/unit/f.log\nt/unit/link.json\n');
  });

  it.each([
    't/a.json t/**/*.txt',
    't/a.json missing/**',
    't/a.json --no-invariants',
    '$(echo t/a.json)',
    ' ',
  ])('fails for %j', (traces) => {
    expect(run(files, { traces }, printArguments)).toMatchObject({
      status: 2,
      output: expect.stringMatching(/^synod: /),
    });
  });
});

describe('the invariants input', () => {
  const files = {
    'Stock.tla': `---- MODULE Stock ----
EXTENDS Integers
VARIABLE n
Init == n = 0
Take == n' = n - 1
Next == Take
NeverNegative == n >= 0
====`,
    'Stock.cfg': 'INIT Init NEXT Next INVARIANT NeverNegative',
    'trace.ndjson': '{"trace":1,"spec":"Stock"}\n{"action":"Take","state":{"n":-1}}\n',
    'export/manifest.json': '',
  };
  const traces = 'trace.ndjson';

  it.each([
    [{}, 1],
    [{ invariants: 'false' }, 0],
  ])('with %j, a violation exits with %i', (inputs, status) => {
    const outcome = run(
      files,
      { traces, spec: 'Stock.tla', ...inputs },
      `exec '${process.execPath}' '${main}' "$@"`,
    );
    expect(outcome).toMatchObject({ status, output: expect.stringContaining('NeverNegative') });
  });

  it('does not fail the traces of the replicated log', () => {
    const synod = `'${process.execPath}' '${main}'`;
    const record = `${synod} simulate --log --seeds 1 --workers 1 --record runs >&2`;
    const outcome = run(
      { 'runs/.keep': '' },
      { traces: 'runs', strict: 'false' },
      `${record} && exec ${synod} "$@"`,
    );
    expect(outcome).toMatchObject({ status: 0, output: expect.stringContaining('window') });
  });

  it.each([{}, { map: 'map.json' }])('is passed for a bundled specification, with %j', (inputs) => {
    const { output } = run(files, { traces, 'per-directory': 'true', ...inputs }, printArguments);
    expect(output).toMatch(/--per-directory\s+--strict\s+--invariants/);
  });

  it.each([1, 2])('is not dropped after the exit code %i', (status) => {
    const synod = `case "$*" in *--invariants*) exit ${status} ;; esac`;
    expect(run(files, { traces }, synod).status).toBe(status);
  });

  it('is accepted by the engine for the segments of a store', () => {
    const segment = { [traces]: '{"segment":1,"spec":"ReplicatedLog"}\n' };
    const { output } = run(segment, { traces }, `exec '${process.execPath}' '${main}' "$@"`);
    expect(output).toMatch(/cannot be piped or renamed/);
  });

  it('is not dropped because of what a trace says', () => {
    const text = 'does not use a cfg file. Omit --invariants';
    const quoting = { [traces]: `{"trace":1,"spec":"Paxos"}\n${JSON.stringify({ [text]: 1 })}\n` };
    const { status, output } = run(quoting, { traces }, `exec '${process.execPath}' '${main}' "$@"`);
    expect([status, output.includes(text), output.includes('::warning::Validating')]).toEqual([
      2,
      true,
      false,
    ]);
  });

  it('must be true or false', () => {
    expect(run(files, { traces, invariants: 'no' }, printArguments).status).toBe(2);
  });

  it.each([
    [{ graph: 'export' }, false],
    [{ graph: 'export', spec: 'Stock.tla' }, true],
    [{ graph: 'dump.dot', spec: 'Stock.tla' }, false],
    [{ graph: 'dump.dot', spec: 'Stock.tla', cfg: 'Stock.cfg' }, true],
  ])('with %j, is either enforced or reported as not checked', (inputs, isEnforced) => {
    const { output } = run(files, { traces, ...inputs }, printArguments);
    expect([output.includes('--invariants'), output.includes('not checked')]).toEqual([
      isEnforced,
      !isEnforced,
    ]);
  });
});
