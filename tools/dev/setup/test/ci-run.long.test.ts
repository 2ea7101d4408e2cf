import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { type RunResult, root, run } from './run.js';

// The logic of .ci/run, with small stages. A prerequisite is a file in the working directory.
const script = String.raw`
source '${root}/.ci/runner.sh'
prepare() { [ ! -e broken-build ]; }
prerequisite free 'advice on free'
has_free() { [ -e free ]; }
prerequisite rare 'advice on rare'
has_rare() { [ -e rare ]; }
install_prerequisites() { touch free; false; }
gate_prerequisites=free
gate_first() { stage_first; }
gate_group() { echo "ran a part of group"; [ ! -e broken-group ]; }
gate_side() { echo "ran a part of side"; [ ! -e broken-side ]; }

stage first 'free' 'the first stage'
stage_first() { echo "ran first, missing [$SYNOD_CI_MISSING]"; }
stage second 'free rare' 'the second stage'
stage_second() { echo "ran second, missing [$SYNOD_CI_MISSING]"; }
stage group:a '' 'a part of a group'
stage group:b 'rare' 'another part'
stage_group() { echo "ran group $1"; [ ! -e broken-group ]; }
background_stage side '' 'a background stage'
stage_side() { source ./side.sh; }
stage last '' 'the last stage'
stage_last() { source ./last.sh; }
main "$@"
`;

let dir = '';
const write = (name: string, text = ''): void => writeFileSync(join(dir, name), text);
const ci = (...args: string[]): Promise<RunResult> => run('bash', ['ci', ...args], dir);
const ran = ({ output }: RunResult): readonly string[] => output.match(/(?<=^ran ).*/gm) ?? [];

beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'synod-ci-'));
  write('ci', script);
  for (const name of ['side', 'last']) write(`${name}.sh`, `echo ran ${name}`);
});
afterEach(() => rmSync(dir, { recursive: true }));

describe('a prerequisite', () => {
  it('is installed if possible', async () => {
    const result = await ci('first');
    expect([result.status, ran(result)]).toEqual([0, ['first, missing []']]);
  });

  it.each([[[]], [['--allow-missing', 'free']]])('that is missing stops all stages: %j', async (args) => {
    const result = await ci('--full', ...args);
    expect([result.status, ran(result)]).toEqual([2, []]);
    expect(result.output).toContain('the prerequisite rare is missing: advice on rare');
    expect(result.output).toContain('pass --allow-missing rare\n');
  });

  it('may be missing if the option names it, which the tests are told', async () => {
    const result = await ci('second', '--allow-missing=free,rare');
    expect([result.status, ran(result)]).toEqual([0, ['second, missing [rare,]']]);
    expect(result.output).toMatch(/^missing: rare$/m);
  });
});

describe('the stages', () => {
  it('all run with --full, and their times are printed', async () => {
    write('rare');
    const result = await ci('--full');
    expect([result.status, ran(result)]).toEqual([
      0,
      ['first, missing []', 'second, missing []', 'group a,b', 'last', 'side'],
    ]);
    expect(result.output.match(/^\w+(?= +\d+ s +\d+ s {2}passed$)/gm)).toEqual([
      'prepare',
      'first',
      'second',
      'group',
      'side',
      'last',
    ]);
  });

  it('are charged the CPU time of their own processes', async () => {
    write('side.sh', `node -e 'while (process.cpuUsage().user + process.cpuUsage().system < 1e6);'`);
    write('last.sh', 'sleep 1');
    const { output } = await ci('side', 'last');
    expect(output).toMatch(
      /^side +\d+ s +[1-9] s {2}passed\nlast +\d+ s +0 s {2}passed\ntotal +\d+ s +[1-9] s$/m,
    );
  });

  it.each([
    [['group'], 'group a,b'],
    [['group:b', 'group:a'], 'group a,b'],
    [['group:b'], 'group b'],
  ])('of a group share one job: %j', async (args, expected) => {
    write('rare');
    expect(ran(await ci(...args))).toEqual([expected]);
  });

  it('after a failure are named, or run with --keep-going', async () => {
    write('broken-group');
    const stopped = await ci('group:a', 'side', 'last');
    expect([stopped.status, ran(stopped)]).toEqual([1, ['group a']]);
    expect(stopped.output).toMatch(/^not run, because the run ended early: side last$/m);
    const continued = await ci('--keep-going', 'group:a', 'side', 'last');
    expect([continued.status, ran(continued)]).toEqual([1, ['group a', 'last', 'side']]);
  });

  it.each([
    ['true', 0],
    ['false; true', 1],
  ])('in the background count with --keep-going: `%s`', async (command, status) => {
    write('side.sh', command);
    expect((await ci('--keep-going', 'side', 'last')).status).toBe(status);
  });

  it('do not run if the build fails', async () => {
    write('broken-build');
    const result = await ci('--keep-going', 'last');
    expect([result.status, ran(result)]).toEqual([1, []]);
  });

  it.each([
    ['last', '(exit 2); echo ran on'],
    ['last', 'false | cat; echo ran on'],
    ['last', 'kill -KILL 0'],
    ['side', 'false; echo ran on'],
  ])('fail the run if %s does `%s`', async (name, command) => {
    write(`${name}.sh`, command);
    const result = await ci('side', 'last');
    expect(result.status).toBe(1);
    expect(ran(result)).not.toContain('on');
    expect(result.output).toMatch(new RegExp(`^${name} .* FAILED$`, 'm'));
  });

  it('can handle SIGINT, which a plain background job would ignore', async () => {
    write('last.sh', `sh -c 'kill -INT $$; echo ran on' || true`);
    expect(ran(await ci('last'))).toEqual([]);
  });
});

describe('the gate', () => {
  it('runs by default, needs only its own prerequisites, and names the other stages', async () => {
    const result = await ci();
    expect([result.status, ran(result)]).toEqual([
      0,
      ['first, missing []', 'a part of group', 'a part of side'],
    ]);
    expect(result.output).toMatch(/^this was the gate; .*: second last$/m);
  });

  it.each(['group', 'side'])('fails if its part of %s does', async (name) => {
    write(`broken-${name}`);
    expect((await ci()).status).toBe(1);
  });

  it('does not shorten a stage that is named', async () => {
    expect(ran(await ci('group:a', 'side'))).toEqual(['group a', 'side']);
  });
});

describe('the descendants of a stage are stopped', () => {
  const sleeper = 'sleep 1000 & echo $! >pid.new; mv pid.new pid; wait';
  const expectStopped = (): void => {
    const pid = readFileSync(join(dir, 'pid'), 'utf8').trim();
    expect(spawnSync('ps', ['-o', 'stat=', '-p', pid], { encoding: 'utf8' }).stdout.trim()).toMatch(
      /^(?:Z.*)?$/,
    );
  };

  it('if another stage fails', async () => {
    write('side.sh', sleeper);
    write('last.sh', 'until [ -e pid ]; do sleep 0.05; done; false');
    const { status, output } = await ci('side', 'last');
    expect(status).toBe(1);
    expect(output).toMatch(/^side .* stopped$/m);
    expectStopped();
  });

  it.each([
    ['SIGINT', 130],
    ['SIGTERM', 143],
  ] as const)('on %s', async (signal, status) => {
    write('last.sh', sleeper);
    const child = spawn('bash', ['ci', 'last'], { cwd: dir, stdio: 'ignore' });
    await vi.waitUntil(() => existsSync(join(dir, 'pid')), 120_000);
    child.kill(signal);
    expect(await once(child, 'exit')).toEqual([status, null]);
    expectStopped();
  });
});

describe('.ci/run', () => {
  it('lists its stages, each of which it defines', async () => {
    const { status, output } = await run('bash', ['.ci/run', '--list']);
    expect(status).toBe(0);
    const defined = readFileSync(join(root, '.ci/run'), 'utf8').match(/(?<=^stage_)\w+/gm);
    expect([...new Set(output.match(/^\w+/gm))]).toEqual(defined);
    expect(defined).toEqual(expect.arrayContaining(['lint', 'tests', 'long']));
  });

  // With --list, a check that wrongly accepts the arguments does not start a run.
  it.each([
    [['lnt'], 'unknown stage "lnt"'],
    [['lint tests'], 'unknown stage "lint tests"'],
    [[''], 'unknown stage ""'],
    [['long:chekcer'], 'unknown stage "long:chekcer"'],
    [['--lits'], 'unknown option "--lits"'],
    [['--allow-missing', 'tlc,rust'], 'unknown prerequisite "rust"'],
    [['--allow-missing'], '--allow-missing needs'],
  ])('rejects %j in one line', async (args, message) => {
    const { status, output } = await run('bash', ['.ci/run', '--list', ...args]);
    expect(status).toBe(2);
    expect(output).toMatch(/^synod: [^\n]+\n$/);
    expect(output).toContain(message);
  });
});
