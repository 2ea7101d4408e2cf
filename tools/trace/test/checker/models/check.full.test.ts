// @module-tag linux
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeFiles } from '@synod/testing';
import { describe, expect, it } from 'vitest';
import { main, spawnSynod, synod } from '../../synod.js';

const read = (...path) => readFileSync(join(...path), 'utf8');
const text = (name) => read(import.meta.dirname, 'specs', name);
const specs = Object.fromEntries(
  readdirSync(join(import.meta.dirname, 'specs')).map((name) => [`specs/${name}`, text(name)]),
);
const dock = { 'Dock.tla': text('Dock.tla'), 'Dock.cfg': text('Dock.cfg') };
const expecting = (name, cfg) => `\\* synod: expect ${name}\n${cfg}`;

const counter = String.raw`---- MODULE C ----
EXTENDS Naturals, TLC
VARIABLE n
Init == n = 0
Stops == n < 2 /\ n' = n + 1
Cycles == n' = (n + 1) % 3
Grows == n' = n + 1
Raises == n' = 1 \div n
Asserts == Assert(n > 0, "Small") /\ Cycles
Fills == n' = <<n, [i \in 1..300000 |-> <<i, n>>]>>
Spec == Init /\ [][Cycles]_n
Small == n < 2
Zero == n = 0
Natural == n >= 0
Moves == <>(n = 1)
====`;
const counting = (next, invariants = 'Natural') => `INIT Init NEXT ${next} INVARIANT ${invariants}`;

async function check(files, args, env = {}) {
  const cwd = writeFiles(files);
  const run = await synod(['check', ...args.split(' '), '--json'], { cwd, env });
  const json = JSON.parse(run.stdout);
  const codes = Object.fromEntries(
    (json.models ?? []).map(({ cfg, module, exitCode }) => [cfg ?? module, exitCode]),
  );
  return { ...run, cwd, json, codes };
}

describe('a folder of models', () => {
  it.each(['specs', 'specs/Crane.tla specs/Dock.tla', 'specs/*.cfg specs'])(
    'check %s goes on after a failure',
    async (args) => {
      const { status, codes, cwd } = await check(
        { ...specs, 'specs/Lost.cfg': '' },
        `${args} --junit reports/models.xml --html a/b/models.html`,
      );
      expect(codes).toEqual({
        'specs/Crane.cfg': 1,
        'specs/Dock.cfg': 0,
        'specs/DockCareless.cfg': 1,
        'specs/Lost.cfg': 2,
      });
      expect(status).toBe(1);
      expect(read(cwd, 'reports/models.xml')).toContain('tests="4" failures="2" errors="1"');
      for (const cfg of Object.keys(codes)) expect(read(cwd, 'a/b/models.html')).toContain(cfg);
    },
  );

  it('prints the rows, then the failures, then one summary', () => {
    const { stdout } = spawnSynod(['check', 'specs'], { cwd: writeFiles(specs) });
    expect(stdout).toMatch(
      /failed: violates Light\n.*passed.*\n.*failed: violates Fits\n\nFAILED specs\/Crane.cfg\ninvariant Light/,
    );
    expect(stdout).toMatch(/\n\n2 failed, 1 passed, 3 total\n$/);
  });

  it('a module stands for all its cfg files, and with --cfg it is one model', async () => {
    expect((await check(specs, 'specs/Dock.tla')).status).toBe(1);
    const { json, cwd } = await check(specs, 'specs/Dock.tla --cfg specs/Dock.cfg --junit reports/dock.xml');
    expect(json).toMatchObject({ exitCode: 0, model: 'Dock' });
    expect(read(cwd, 'reports/dock.xml')).toContain('tests="1" failures="0"');
  });

  it('pairs each cfg file with its module', async () => {
    const cfg = counting('Cycles');
    const files = {
      'C.TLA': counter,
      'CLong.tla': '---- MODULE CLong ----\nEXTENDS C\n====',
      'C1.cfg': cfg,
      'CLong1.cfg': cfg,
      'CLong2.cfg': Buffer.from(`\ufeff\\* synod: module C\r\n${cfg}`, 'utf16le'),
      'CLong3.cfg': `\\* synod: module Missing\n${cfg}`,
      'a/C2.cfg': cfg,
      'a/b/other.cfg': `\\* synod: module ../../CLong.tla\n${cfg}`,
      'node_modules/x.cfg': '',
      'package.json': '{"name":"x"}',
    };
    const { json } = await check(files, '.');
    expect(json.models.map(({ module, exitCode }) => `${module} ${exitCode}`)).toEqual([
      'C.TLA 0',
      'CLong.tla 0',
      'C.TLA 0',
      'undefined 2',
      'C.TLA 0',
      'CLong.tla 0',
    ]);
    expect(json.executions).toEqual([]);
  });

  it.each([
    ['module C', 'C.tla', 0],
    ['module Other', 'C.tla', 2],
    ['module Other', 'C.tla --cfg C.cfg', 0],
    ['module Other', 'C.cfg', 1],
    ['module Missing\n\\* synod: expect deadlock', 'C.tla', 2],
  ])('with "%s" in C.cfg, check %s exits with %i', async (directive, args, status) => {
    const files = {
      'C.tla': counter,
      'Other.tla': counter.replace('MODULE C', 'MODULE Other').replace('n >= 0', 'n < 1'),
      'C.cfg': `\\* synod: ${directive}\n${counting(directive.includes('deadlock') ? 'Stops' : 'Cycles')}`,
    };
    expect((await check(files, args)).status).toBe(status);
  });

  it.each([
    ['run.ndjson', '', 2],
    ['run.ndjson', '{"trace":1,"spe', 2],
    ['run.log', '', 0],
  ])('with only %s beside the models, which holds %j, it exits with %i', async (name, content, status) => {
    expect((await check({ ...dock, [name]: content }, '.')).status).toBe(status);
  });

  it.each([
    [[], 0],
    [['other.ndjson'], 2],
  ])('counts the log that a model reads as used, and leaves out %j', async (others, exitCode) => {
    const module = counter.replace('TLC', 'TLC, Json\nASSUME ndJsonDeserialize("./log.ndjson")[1].n = 1');
    const logs = Object.fromEntries(['log.ndjson', ...others].map((name) => [name, '{"n":1}\n']));
    const { json } = await check({ 'C.tla': module, 'C.cfg': counting('Cycles'), ...logs }, '.');
    expect(json).toMatchObject({ exitCode, ignoredFiles: others });
  });

  it('doubts an ITF trace, which names no module', async () => {
    const itf = JSON.stringify({ '#meta': { format: 'ITF' }, vars: ['x'], states: [{ x: 0 }] });
    const { json } = await check({ ...dock, 'run.itf.json': itf, 'package.json': '{"name":"x"}' }, '.');
    expect(json).toMatchObject({
      exitCode: 2,
      ignoredFiles: ['run.itf.json'],
      unchecked: [{ waiver: 'left-out' }],
    });
    for (const option of ['--allow left-out', '--exclude run.itf.json'])
      expect((await check({ ...dock, 'run.itf.json': itf }, `. ${option} --deny suspicious`)).status).toBe(0);
  });

  it('a nearer module does not hide one with the exact name', async () => {
    const files = {
      'C.tla': counter,
      'x/C2.tla': counter.replace('MODULE C', 'MODULE C2').replace('n >= 0', 'n < 1'),
    };
    const cfg = counting('Cycles');
    expect((await check({ ...files, 'm/C2.cfg': cfg, 'C2.cfg': cfg }, '.')).codes).toEqual({
      'm/C2.cfg': 1,
      'C2.cfg': 2,
    });
    expect((await check({ ...files, 'm/C2.cfg': cfg }, 'm --library x')).status).toBe(1);
    expect((await check({ ...files, 'x/C2.cfg': cfg, 'C2.cfg': cfg }, '.')).codes).toEqual({
      'x/C2.cfg': 1,
      'C2.cfg': 0,
    });
  });

  it('lists a cfg file without a module beside the named ones, and a log without a header', async () => {
    const files = {
      ...specs,
      'specs/C.tla': counter,
      'specs/Lost.cfg': '',
      'specs/log.ndjson': '{"action":"x"}',
    };
    expect((await check(files, 'specs/Crane.tla specs/Dock.tla')).json.ignoredFiles).toEqual([
      'specs/Lost.cfg',
    ]);
    expect((await check(files, 'specs')).json).toMatchObject({
      executions: [],
      ignoredFiles: ['specs/C.tla', 'specs/log.ndjson'],
    });
  });

  it('a named module needs a model, or a module that uses it', async () => {
    const files = { ...dock, 'C.tla': counter };
    expect((await check(files, 'C.tla Dock.tla')).codes).toEqual({ 'Dock.cfg': 0, 'C.tla': 2 });
    expect((await check(files, '.')).json).toMatchObject({ exitCode: 0, ignoredFiles: ['C.tla'] });
    const used = { ...files, 'M.tla': '---- MODULE M ----\nEXTENDS C\n====', 'M.cfg': counting('Cycles') };
    expect((await check(used, '*.tla')).codes).toEqual({ 'Dock.cfg': 0, 'M.cfg': 0 });
  });

  it.each([
    ['specs missing', 'missing'],
    ['specs empty', 'no cfg file or trace in empty'],
    ['specs --cfg specs/Dock.cfg', '--cfg applies to modules that you name'],
    ['specs --save-trace out.ndjson', '--save-trace'],
    ['specs/Dock.tla extra', 'extra is no module, cfg file or directory'],
    ['specs/Dock.tla --zzz', 'synod check --help'],
    ['run.ndjson --zzz', 'synod check --help'],
    ['specs --strict', 'that is always checked'],
    ['--json', 'missing required argument'],
    ['MCPaxosTiny', 'synod conform MCPaxosTiny'],
    ['run.ndjson --workers 2', '--workers is for models'],
    ['specs --fresh', '--fresh does not apply to models'],
    ['specs --tlc', 'synod conform --tlc'],
    ['specs --duration 3', '--duration requires --simulate'],
    ['specs --walks 3', '--walks requires --simulate'],
    ['specs --junit specs/Dock.cfg/out.xml', 'cannot write the report'],
    ['specs/Dock.tla --html specs', 'cannot write the report'],
  ])('check %s fails before any search', async (args, error) => {
    const { json } = await check({ ...specs, 'empty/.gitkeep': '' }, args);
    expect(json).toMatchObject({ exitCode: 2, error: expect.stringContaining(error) });
  });

  it('simulates each model for a duration, and an expected violation must be found', async () => {
    const files = {
      'C.tla': counter,
      'CHolds.cfg': counting('Grows'),
      'CFails.cfg': counting('Grows', 'Small'),
      'CFound.cfg': expecting('Small', counting('Grows', 'Small')),
      'CMissed.cfg': expecting('Natural', counting('Grows')),
    };
    const { codes, json } = await check(files, '. --simulate --duration 9999 --walks 2 --workers 2 --seed 7');
    expect(codes).toEqual({ 'CHolds.cfg': 0, 'CFails.cfg': 1, 'CFound.cfg': 0, 'CMissed.cfg': 2 });
    const { result } = json.models.find(({ cfg }) => cfg === 'CHolds.cfg');
    expect(result).toMatchObject({ threads: 2, walks: { seed: 7, steps: 198, neverTaken: [] } });
  });

  it('the shards have each model once, and an empty one passes', async () => {
    const shards = [];
    for (const index of [1, 2, 3, 4]) shards.push(await check(specs, `specs --shard ${index}/4`));
    expect(shards.flatMap(({ codes }) => Object.keys(codes)).toSorted()).toEqual(
      Object.keys(specs).filter((name) => name.endsWith('.cfg')),
    );
    for (const { status, codes } of shards) expect(status).toBe(Math.max(0, ...Object.values(codes)));
  });
});

describe('limits', () => {
  const around = (cfg) => ({
    'C.tla': counter,
    'C1.cfg': counting('Cycles'),
    'C2.cfg': cfg,
    'C3.cfg': counting('Cycles'),
  });

  it('a model that runs out of memory costs only its row', async () => {
    const { codes, json } = await check(around('INIT Init NEXT Fills'), '.', {
      NODE_OPTIONS: '--max-old-space-size=64',
    });
    expect(codes).toEqual({ 'C1.cfg': 0, 'C2.cfg': 2, 'C3.cfg': 0 });
    expect(json.models[1].says).toBe('out of memory');
  });

  it('each model has its own timeout, which is no expected violation', async () => {
    const { codes } = await check(around(expecting('Natural', counting('Grows'))), '. --timeout 4');
    expect(codes).toEqual({ 'C1.cfg': 0, 'C2.cfg': 2, 'C3.cfg': 0 });
  });

  it.each([
    ['a limit', counting('Grows'), 'C: inconclusive: the number of states exceeds --limit'],
    [
      'a limit before an expected violation',
      expecting('Natural', counting('Grows')),
      'not checked: invariant',
    ],
    ['an error', counting('Raises'), 'C.tla:8:'],
  ])('prints the reason once after %s', (_, cfg, reason) => {
    const { stdout } = spawnSynod(['check', '.', '--limit', '9'], { cwd: writeFiles(around(cfg)) });
    expect(stdout.split(reason)).toHaveLength(2);
  });

  it.each(['SIGINT', 'SIGTERM'])('%s keeps the rows so far', async (signal) => {
    const cwd = writeFiles(around(counting('Grows')));
    const child = spawn(process.execPath, [main, 'check', '.', '--junit', 'out.xml'], { cwd });
    child.stdout.on(
      'data',
      (chunk) => String(chunk).includes('C1.cfg') && !child.killed && child.kill(signal),
    );
    expect(await once(child, 'close')).toEqual([130, null]);
    expect(read(cwd, 'out.xml')).toContain('tests="3" failures="0" errors="2"');
  });

  it.runIf(process.platform === 'linux')('a full disk adds no JSON error to the result', async () => {
    const { status, json, stderr } = await check(dock, '. --html /dev/full');
    expect([status, json.verdict]).toEqual([2, 'conforms']);
    expect(stderr).toContain('cannot write the report');
  });

  it.runIf(process.platform === 'linux')('learned deltas reserve no large address space', () => {
    const command = [
      '-c',
      'ulimit -v 8000000 && exec "$@"',
      'sh',
      process.execPath,
      main,
      'check',
      'C.tla',
      '--cfg',
      'C1.cfg',
    ];
    const env = { ...process.env, SYNOD_TEST_DELTAS: 'Infinity' };
    const run = spawnSync('sh', command, { cwd: writeFiles(around('')), env, encoding: 'utf8' });
    expect(run).toMatchObject({ status: 0, stdout: expect.stringContaining('learned deltas') });
  });
});

describe('an expected violation', () => {
  const cases = {
    invariant: [0, 'Small', counting('Cycles', 'Natural Small')],
    deadlock: [0, 'deadlock', counting('Stops')],
    liveness: [0, 'Moves', 'SPECIFICATION Spec PROPERTY Moves'],
    none: [1, 'Natural', counting('Cycles')],
    noDeadlock: [1, 'deadlock', counting('Cycles')],
    other: [1, 'Small', counting('Cycles', 'Small Zero')],
    deadlockInstead: [1, 'Natural', counting('Stops')],
    assertion: [1, 'Small', counting('Asserts', 'Small')],
    error: [2, 'Small', counting('Raises', 'Small')],
    limit: [2, 'Natural', counting('Grows')],
    unlisted: [2, 'Small', counting('Cycles')],
    unchecked: [2, 'deadlock', `${counting('Stops')} CHECK_DEADLOCK FALSE`],
  };

  it.each(['', ' --continue'])('is the only way to pass%s', async (option) => {
    const entries = Object.entries(cases).map(([name, row]) => [`C_${name}.cfg`, row]);
    const files = Object.fromEntries(entries.map(([file, [, name, cfg]]) => [file, expecting(name, cfg)]));
    const { codes } = await check({ 'C.tla': counter, ...files }, `. --limit 100${option}`);
    expect(codes).toEqual(Object.fromEntries(entries.map(([file, [code]]) => [file, code])));
  });

  it.each([
    ['check', 'expect Small', 'Small', 0],
    ['check', 'expect Natural', 'Natural', 1],
    ['check', 'expct Natural', 'Natural', 2],
    ['explore', 'expect Small', 'Small', 0],
    ['explore', 'expect Natural', 'Natural', 1],
  ])('%s of one module with "%s"', (command, directive, invariant, status) => {
    const cwd = writeFiles({
      'C.tla': counter,
      'C.cfg': `\\* synod: ${directive}\n${counting('Cycles', invariant)}`,
    });
    const run = spawnSynod([command, 'C.tla'], {
      cwd,
      env: { GITHUB_ACTIONS: 'true', GITHUB_STEP_SUMMARY: 'summary.md' },
    });
    expect(run.status).toBe(status);
    expect(/^::error /m.test(run.stderr)).toBe(status !== 0);
    expect(read(cwd, 'summary.md')).toContain(`: 1 ${['passed', 'failed', 'inconclusive'][status]}\n`);
  });
});

describe('a folder of traces', () => {
  const trace = (spec, ...actions) =>
    [{ trace: 1, spec }, ...actions.map((action) => ({ action }))]
      .map((line) => `${JSON.stringify(line)}\n`)
      .join('');
  const folder = { ...dock, 'README.md': '# Runs', 'dock.ndjson': trace('Dock', 'Hail') };

  it('may hold a README and the specification', async () => {
    expect((await check(folder, '. --spec Dock.tla')).status).toBe(0);
    expect((await check(folder, '* --spec Dock.tla')).status).toBe(0);
    expect((await check(folder, '. --engine spec')).status).toBe(0);
    expect((await check({ ...folder, 'run.out': '' }, '. --spec Dock.tla')).status).toBe(2);
  });

  it.each([
    [{}, 0],
    [{ 'b/node.cfg': '' }, 2],
    [{ 'b/Dock.tla': dock['Dock.tla'], 'b/README.md': '' }, 2],
  ])('counts a directory without a trace as a run that wrote nothing: %j', async (extra, status) => {
    const files = { ...specs, 'a/run.ndjson': trace('Dock', 'Hail'), 'a/node.cfg': '', ...extra };
    expect((await check(files, '. --per-directory --no-models --spec specs/Dock.tla')).status).toBe(status);
  });

  it.each([
    [['Lift'], 0],
    [['Drop'], 1],
    [['Lift', 'Lift', 'Lift'], 1],
  ])('may name different modules: %j exits with %i', async (actions, status) => {
    const files = {
      ...specs,
      'runs/a.ndjson': trace('Dock', 'Hail'),
      'runs/b.ndjson': trace('Crane', ...actions),
    };
    const { json } = await check(files, 'runs --library specs');
    expect(json).toMatchObject({ exitCode: status, executions: [{ spec: 'Dock' }, { spec: 'Crane' }] });
  });

  it.each([
    [{}, 0],
    [{ 'bad.ndjson': trace('Dock', 'Leave') }, 1],
    [{ 'DockCareless.cfg': text('DockCareless.cfg') }, 1],
    [{ 'empty.ndjson': '' }, 2],
    [{ 'dock.ndjson.1': trace('Dock', 'Leave') }, 1],
    [{ 'a.json': trace('Dock', 'Hail'), 'b.json': '' }, 2],
    [{ 'a.json': trace('Dock', 'Hail'), 'package.json': '{"name":"x"}' }, 0],
    [{ 'c/C.tla': counter, 'c/C.cfg': counting('Cycles'), 'runs/c.ndjson': trace('C', 'Cycles') }, 0],
  ])('is checked together with its models: %j', async (extra, status) => {
    expect((await check({ ...folder, ...extra }, '.')).status).toBe(status);
  });

  it('keeps long paths apart', async () => {
    const names = ['a', 'b'].map((name) => `${'deep/'.repeat(12)}${name}.ndjson`);
    const cwd = writeFiles({
      ...dock,
      ...Object.fromEntries(names.map((name) => [name, trace('Dock', 'Hail')])),
    });
    const { stdout } = await synod(['check', 'deep', '--spec', 'Dock.tla'], { cwd });
    for (const name of names) expect(stdout).toContain(name);
  });
});
