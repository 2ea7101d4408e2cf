// @module-tag linux
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { writeFiles } from '@synod/testing';
import { describe, expect, it, onTestFinished } from 'vitest';
import { main } from '../synod.js';
import { type Outcome, runAction } from './workflow.js';

const root = resolve(import.meta.dirname, '../../../..');

type Texts = Readonly<Record<string, string>>;

/** Runs the action in a new repository with these files. `synod` is the shell command that stands in for the installed one. */
function run(files: Texts, inputs: Texts, synod: string): Outcome {
  const dir = mkdtempSync(join(tmpdir(), 'synod-action-'));
  onTestFinished(() => rmSync(dir, { recursive: true, force: true }));
  const texts = { ...files, '../runner/synod/node_modules/.bin/synod': `#!/bin/sh\n${synod}\n` };
  for (const [name, text] of Object.entries(texts)) {
    const file = join(dir, 'repository', name);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text, { mode: 0o755 });
  }
  const env = { RUNNER_TEMP: join(dir, 'runner'), GITHUB_ACTION_PATH: root };
  const job = { dir: join(dir, 'repository'), env, inputs };
  return runAction(join(root, 'action.yml'), { ...job, skippedStep: 'Install synod' });
}

const printArguments = `printf '%s\\n' "$@"`;

const installed = `exec '${process.execPath}' '${main}' "$@"`;

describe('the traces and models inputs', () => {
  const trace = '{"trace":1,"spec":"Flag"}\n{"action":"Next"}\n';
  const cfg = 'INIT Init NEXT Next INVARIANT Off';
  const files = {
    'm/Flag.tla':
      "---- MODULE Flag ----\nVARIABLE on\nInit == on = FALSE\nNext == on' = ~on\nOff == ~on\n====",
    'm/Flag.cfg': 'INIT Init NEXT Next',
    'm/FlagOff.cfg': `\\* synod: expect Off\n${cfg}`,
    'bad/Flag.cfg': cfg,
    't/a.json': trace,
    't/x y/b.json': trace,
  };
  const spec = 'm/Flag.tla';
  const others = {
    'wrong.json': trace.replace('"Next"', '"Next","state":{"on":false}'),
    'twin/Flag.tla': files[spec],
    'twin/Flag.cfg': files['m/Flag.cfg'],
  };

  it('passes args as text', () => {
    const args = `--constant 'S={"a", b}'\n$(id) \`id\` $HOME * ~ ; ''`;
    const words = run(files, { models: 'm', args }, printArguments).output.split('\n');
    expect(words.slice(1, 10)).toEqual([
      '--constant',
      'S={"a", b}',
      '$(id)',
      '`id`',
      '$HOME',
      '*',
      '~',
      ';',
      '',
    ]);
  });

  it('passes models and traces to one command', () => {
    const inputs = { models: 'm/Flag.tla\n MCVoting', traces: 't/*.json', together: 'true' };
    const { output } = run(files, inputs, 'echo "$@"');
    expect(output).toMatch(/^check .* --together --models=m\/Flag.tla --models=MCVoting -- t\/\*.json\n$/);
  });

  it('uses no other action, which a repository may have to pin', () => {
    expect(run(files, { models: 'm' }, 'true').skipped).toEqual([]);
  });

  it.each([
    [{ traces: 't/**/*.json', spec }, 0, 't/x y/b.json'],
    [{ traces: 't/**.json', spec, report: 'a b/c' }, 0, 't/x y/b.json'],
    [{ models: 'm' }, 0, '2 passed'],
    [{ models: 'm', allow: 'cannot-fail TypeOK', deny: 'unused-allowance' }, 2, 'allow cannot-fail TypeOK'],
    [{ models: 'm/*.tla', traces: 't', spec, deny: 'never-enabled' }, 0, '4 passed'],
    [{ models: 'm', traces: 't' }, 0, '4 passed'],
    [{ models: 'm', traces: 't bad/Flag.cfg' }, 2, '1 inconclusive, 4 passed'],
    [{ models: 'm/Flag.tla', traces: 't' }, 0, '4 passed'],
    [{ models: 'm', traces: 't/a.json ./t/a.json t/*.json' }, 0, '3 passed, 3 total'],
    [{ models: '**/FlagOff.cfg', traces: 't' }, 0, 'conforms'],
    [{ traces: 'm' }, 2, 'No traces found'],
    [{ models: 'm', traces: 'wrong.json' }, 1, 'diverges'],
    [{ models: 'm twin', traces: 't' }, 2, 'the model of Flag may be'],
    [{ models: 'm', traces: 't', args: '--no-deadlock' }, 0, '4 passed'],
    [{ models: 'm', traces: 'wrong.json', args: '--timeout 60' }, 1, 'diverges'],
    [{ traces: 't', args: '--library m' }, 0, 'conforms'],
    [{ models: 'm', args: '"open' }, 2, 'unmatched quote'],
    [{ models: 'm bad' }, 1, '::error '],
    [{ models: 'm bad', traces: 't', spec }, 1, 'conforms'],
    [{ models: 'm', traces: 't', spec, cfg: 'bad/Flag.cfg' }, 1, 'diverges'],
    [{ models: 'm', traces: 't', cfg: 'm/Flag.cfg' }, 2, '::error title='],
    [{ models: 'm', spec }, 2, 'need the input traces'],
    [{ traces: 't/a.json t/**/*.txt', spec }, 2, 'no file matches'],
    [{ traces: 't/a.json --no-invariants', spec }, 2, 'synod: '],
    [{ traces: '$(echo t/a.json)', spec }, 2, 'synod: '],
    [{ traces: ' ' }, 2, 'set the input'],
  ])('%j exits with %i', (inputs, status, text) => {
    expect(run({ ...files, ...others }, inputs, installed)).toMatchObject({
      status,
      output: expect.stringContaining(text),
    });
  });
});

describe('doubts and readings', () => {
  const timed = (process: string, ...times: number[]) =>
    [
      { trace: 1, spec: 'Chair', order: 'interval' },
      ...times.map((start, seq) => ({
        process,
        seq,
        start,
        end: start,
        action: seq % 2 ? 'Resign' : 'Claim',
      })),
    ]
      .map((line) => `${JSON.stringify(line)}\n`)
      .join('');
  const files = {
    'm/Chair.tla':
      "---- MODULE Chair ----\nVARIABLE on\nInit == on = FALSE\nClaim == ~on /\\ on' = TRUE\nResign == on /\\ on' = FALSE\nNext == Claim \\/ Resign\n====",
    'm/Chair.cfg': 'INIT Init NEXT Next',
    'a.ndjson': timed('a', 0, 10),
    'b.ndjson': timed('b', 3, 5),
    'polite.ndjson': timed('a', 0, 1, 8, 10),
    'torn.ndjson': `${timed('a', 0, 10)}{"action":"Cl`,
  };

  it.each([
    [{ traces: 'torn.ndjson' }, 2, 'doubt skipped-lines'],
    [{ traces: 'torn.ndjson', allow: 'skipped-lines' }, 0, 'allowed skipped-lines'],
    [{ traces: 'a.ndjson b.ndjson' }, 2, '--separately'],
    [{ traces: 'a.ndjson b.ndjson', separately: 'true' }, 0, '3 passed'],
    [{ traces: 'a.ndjson b.ndjson', together: 'true' }, 1, 'diverges'],
    [{ traces: 'polite.ndjson b.ndjson' }, 0, '3 passed'],
    [{ traces: 'a.ndjson', separately: 'yes' }, 2, 'must be true or false'],
  ])('%j exits with %i', (inputs, status, text) => {
    expect(run(files, { models: 'm', ...inputs }, installed)).toMatchObject({
      status,
      output: expect.stringContaining(text),
    });
  });
});

describe('invariants', () => {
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
  };
  const traces = 'trace.ndjson';

  it.each([
    [{}, 1],
    [{ args: '--no-invariants' }, 0],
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
    const outcome = run({ 'runs/.keep': '' }, { traces: 'runs/*.ndjson' }, `${record} && exec ${synod} "$@"`);
    expect(outcome).toMatchObject({ status: 0, output: expect.stringMatching(/window .* conforms/) });
  });

  it('is accepted by the engine for the segments of a store', () => {
    const segment = { [traces]: '{"segment":1,"spec":"ReplicatedLog"}\n' };
    const { output } = run(segment, { traces }, `exec '${process.execPath}' '${main}' "$@"`);
    expect(output).toMatch(/cannot be piped or renamed/);
  });

  it('refuse a switch that is neither true nor false', () => {
    expect(run(files, { traces, together: 'no' }, printArguments).status).toBe(2);
  });

  const graph = join(root, 'traces/tlc/MCConsensus');
  const spec = join(root, 'specs/MCConsensus.tla');

  it.each([
    [{ graph }, false],
    [{ graph, spec }, true],
    [{ graph: 'dump.dot', spec }, false],
    [{ graph: 'dump.dot', spec, cfg: join(root, 'specs/MCConsensus.cfg') }, true],
  ])('with %j, is either enforced or reported as not checked', (inputs, isEnforced) => {
    const texts = {
      [traces]: '{"trace":1,"spec":"Consensus"}\n{"state":{"chosen":{"#set":["v1"]}}}\n',
      'dump.dot': gunzipSync(readFileSync(join(graph, 'steps.dot.gz'))).toString(),
    };
    const { status, output } = run(texts, { traces, ...inputs }, installed);
    expect([status, /not checked: .*invariants/.test(output)], output).toEqual([0, !isEnforced]);
  });
});

it('builds once per job', () => {
  const dir = mkdtempSync(join(tmpdir(), 'synod-action-'));
  onTestFinished(() => rmSync(dir, { recursive: true, force: true }));
  const npm =
    '#!/bin/sh\n[ $1 = pack ] && exit; echo >> installs; bin=$3/node_modules/.bin; mkdir -p $bin; echo : > $bin/synod; chmod +x $bin/synod';
  writeFileSync(join(dir, 'npm'), npm, { mode: 0o755 });
  mkdirSync(join(dir, 'action'));
  const use = (job: string, source: string, inputs: Texts = {}): number => {
    writeFileSync(join(dir, 'action/source'), source);
    const env = {
      PATH: `${dir}:${process.env['PATH']}`,
      RUNNER_TEMP: join(dir, job),
      GITHUB_ACTION_PATH: join(dir, 'action'),
    };
    expect(
      runAction(join(root, 'action.yml'), { dir, env, inputs: { models: 'm', ...inputs } }),
    ).toMatchObject({ status: 0 });
    return readFileSync(join(dir, 'installs'), 'utf8').length;
  };
  expect([use('a', 'old'), use('a', 'old'), use('b', 'old'), use('c', 'new')]).toEqual([1, 1, 2, 3]);
  expect([use('c', 'new', { package: 'x.tgz' }), use('c', 'new', { package: 'x.tgz' })]).toEqual([4, 5]);
});

it("brings its own Node if the runner's is too old, and leaves the runner's to later steps", () => {
  const dir = writeFiles({
    'action/package.json': '{"name":"synod","version":"1.0.0","bin":"a.js"}',
    'action/a.js': '#!/usr/bin/env node\nconsole.log(process.version);',
  });
  const runner = join(dir, 'runner');
  execFileSync('npm', ['install', '--prefix', runner, '--ignore-scripts', `node-linux-${process.arch}@24`]);
  const later = { GITHUB_PATH: join(dir, 'path'), GITHUB_ENV: join(dir, 'env') };
  const job = { ...later, RUNNER_TEMP: join(dir, 'temp'), GITHUB_ACTION_PATH: join(dir, 'action') };
  mkdirSync(job.RUNNER_TEMP);
  const use = (PATH: string) =>
    runAction(join(root, 'action.yml'), { dir, env: { ...job, PATH }, inputs: { models: 'm' } });
  const { PATH = '' } = process.env;
  expect(use(PATH)).toMatchObject({ status: 0, output: `${process.version}\n` });
  expect(existsSync(join(job.RUNNER_TEMP, 'synod-node'))).toBe(false);
  for (const _ of ['installs', 'reuses'])
    expect(use(`${runner}/node_modules/.bin:${PATH}`)).toMatchObject({
      status: 0,
      output: expect.stringMatching(/^v26\./),
    });
  expect(Object.values(later).filter(existsSync)).toEqual([]);
});
