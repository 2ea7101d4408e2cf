import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openProject } from '@synod/models/internal';
import { type ValidateTracesOptions, validateTraces } from '@synod/validate';
import { concludeTraces } from '@synod/validate/internal';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { main } from '../../synod.js';
import { linesOf } from './fixtures.js';
import { ballotLogs, paxosMapping } from './paxos-logs.js';

type Files = Record<string, string | readonly object[]>;

/** Writes each run to its own directory below `runs`. */
function setUp(runs: Record<string, Files>, mapping?: object) {
  const cwd = mkdtempSync(join(tmpdir(), 'synod-runs-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  for (const [run, files] of Object.entries(runs)) {
    mkdirSync(join(cwd, 'runs', run), { recursive: true });
    for (const [name, lines] of Object.entries(files)) {
      const text =
        typeof lines === 'string' ? lines : lines.map((line) => `${JSON.stringify(line)}\n`).join('');
      writeFileSync(join(cwd, 'runs', run, name), text);
    }
  }
  const map = mapping && join(cwd, 'map.json');
  if (map !== undefined) writeFileSync(map, JSON.stringify(mapping));
  return {
    cwd,
    synod: (command: string) =>
      spawnSync(process.execPath, [main, ...command.split(' ')], { cwd, encoding: 'utf8' }),
    validate: (options: ValidateTracesOptions) =>
      validateTraces([join(cwd, 'runs')], { map, allow: ['nothing-to-check'], ...options }),
  };
}

const paxosOptions = '--map map.json --engine model';
const started = [{ ts: 1, node: 'n3', event: 'started' }];
const [together, perDirectory] = [{ together: true }, { perDirectory: true }];

const [clockHeader = ''] = linesOf('paxos-clock/a1.ndjson');
const clocked: Files = Object.fromEntries(
  ['a1', 'a2', 'p0'].map((name) => [`${name}.log`, `${linesOf(`paxos-clock/${name}.ndjson`).join('\n')}\n`]),
);

const raft = { spec: 'ObservedRaft', constants: { Voters: ['a', 'b', 'c'] } };
const raftHeader = { trace: 1, ...raft };
const vote = (server: string, candidate = 'b') => ({ action: 'Vote', params: [server, candidate, 1] });
const election: Files = { 'b.log': [raftHeader, vote('b')], 'c.log': [raftHeader, vote('c')] };
const raftMapping = {
  map: 1,
  ...raft,
  lines: [{ when: { '$.event': 'vote' }, action: 'Vote', params: ['$.node', 'b', 1] }, { ignore: true }],
};
const raftLogs: Files = { 'b.log': [{ event: 'vote', node: 'b' }], 'c.log': [{ event: 'vote', node: 'c' }] };

const kitHeader = { trace: 1, spec: 'ObservedPaxos', constants: { Acceptor: ['a', 'b', 'c'] } };
const promise = (node: string) => [kitHeader, { action: 'Promise', params: { node, ballot: 1 } }];
const promises: Files = { 'b.log': promise('b'), 'c.log': promise('c') };

describe('a process that took no step', () => {
  it('is named in the output of a pass', () => {
    const { synod } = setUp({ down: { ...ballotLogs('red'), 'n3.log': started } }, paxosMapping);
    expect(synod(`validate runs/down --together ${paxosOptions}`)).toMatchObject({
      status: 0,
      stderr: expect.stringContaining('n3.log: no events'),
    });
  });

  describe.each([
    ['Paxos logs', ballotLogs('red'), started, paxosMapping, 'model'],
    ['Paxos traces', clocked, `${clockHeader}\n`, undefined, undefined],
    ['Paxos kit traces', promises, `${JSON.stringify(kitHeader)}\n`, undefined, undefined],
    ['Raft logs', raftLogs, started, raftMapping, undefined],
    ['Raft traces', election, `${JSON.stringify(raftHeader)}\n`, undefined, undefined],
  ] as const)('in %s', (_, others, silent, mapping, engine) => {
    const check = (run: Files, map: object | undefined = mapping) =>
      setUp({ run }, map).validate({ ...together, engine });

    it.each([[silent], [''], ['\n']])('passes with the file %j', async (content) => {
      const { verdict, executions, skippedFiles } = await check({ ...others, 'a.log': content });
      expect([verdict, skippedFiles]).toEqual(['conforms', []]);
      expect(executions[0]?.files).toContainEqual(expect.stringMatching(/a\.log$/));
      expect(executions[0]?.warnings).toContainEqual(expect.stringContaining('a.log: no events'));
    });

    it.each(['panic: oh\n', '{"action":"Vo'])('does not overlook the line %j', async (line) => {
      const start = typeof silent === 'string' ? silent : `${JSON.stringify(silent[0])}\n`;
      expect((await check({ ...others, 'a.log': line })).verdict).toBe('could not tell');
      const { verdict } = await check({ ...others, 'a.log': start + line });
      const isTornKitLine = others === promises && line.startsWith('{');
      expect(verdict).toBe(isTornKitLine ? 'conforms' : 'could not tell');
    });

    it('does not pass with a line that matches no rule, or with another header', async () => {
      const content = mapping === undefined ? [{ trace: 1, spec: 'Other' }] : started;
      const withoutIgnore = mapping && { ...mapping, lines: mapping.lines.slice(0, -1) };
      expect((await check({ ...others, 'a.log': content }, withoutIgnore)).verdict).toBe('could not tell');
    });

    it('does not pass if no other took one', async () => {
      expect((await check({ 'a.log': '', 'b.log': silent })).verdict).toBe('could not tell');
    });
  });

  it('is not believed if the clocks of the others have seen its steps', async () => {
    const { validate } = setUp({ run: { ...clocked, 'a2.log': '' } });
    expect((await validate(together)).verdict).toBe('could not tell');
  });

  it('is not inferred from an unrelated empty file', async () => {
    const { validate } = setUp({ run: { ...election, 'stderr.txt': '' } });
    expect((await validate(together)).skippedFiles).toHaveLength(1);
  });
});

describe('--per-directory', () => {
  const runs = { run1: ballotLogs('red'), run2: ballotLogs('blue', 99) };
  const elected = { ...election, 'a.log': '' };

  it.each(['runs', 'runs/run1 runs/run2', 'runs ./runs/run1/p.log'])('checks %s as two runs', (paths) => {
    const { synod, cwd } = setUp(runs, paxosMapping);
    expect(synod(`validate ${paths} --per-directory ${paxosOptions} --junit r.xml`).status).toBe(0);
    expect(readFileSync(join(cwd, 'r.xml'), 'utf8').match(/<testcase/g)).toHaveLength(2);
  });

  it('is suggested when --together fails on several directories', () => {
    expect(setUp(runs, paxosMapping).synod(`validate runs --together ${paxosOptions}`)).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('--per-directory'),
    });
  });

  it('chooses an engine for each run, and fails if one diverges', async () => {
    const twice = { ...election, 'a.log': [raftHeader, vote('a', 'a'), vote('a')] };
    const { verdict, executions } = await setUp({ clocked, elected, twice }).validate(perDirectory);
    expect(executions.map((report) => report.verdict)).toEqual(['conforms', 'conforms', 'diverges']);
    expect(verdict).toBe('diverges');
  });

  it.each<Files>([{}, { 'a.log': '' }, { 'a.log': [raftHeader] }, { core: 'x' }])(
    'does not pass the run %j',
    async (failed) => {
      expect((await setUp({ elected, failed }).validate(perDirectory)).verdict).toBe('could not tell');
    },
  );

  it('says in which runs something was not checked', () => {
    const { synod } = setUp({
      all: { ...promises, 'a.log': promise('a') },
      down: { ...promises, 'a.log': '' },
    });
    expect(synod('validate runs --per-directory --allow nothing-to-check').stdout).toMatch(
      /^not checked: .* \(in 1 of 2 runs: runs.down\)$/m,
    );
  });

  it('puts each run in exactly one shard', async () => {
    const { validate } = setUp(Object.fromEntries(Array.from({ length: 9 }, (_, n) => [`run${n}`, elected])));
    const shards = await Promise.all(
      [1, 2, 3].map((index) => validate({ ...perDirectory, shard: { index, count: 3 } })),
    );
    const files = shards.flatMap(({ executions }) => executions.flatMap((report) => report.files));
    expect([files.length, new Set(files).size]).toEqual([27, 27]);
    expect(shards.every(({ verdict, executions }) => verdict === 'conforms' && executions.length < 9)).toBe(
      true,
    );
  });

  it('compiles the specification once', async () => {
    const { cwd } = setUp({ one: clocked, two: clocked });
    const cacheFor = vi.fn<() => never>();
    const { executions } = await concludeTraces([cwd], perDirectory, {
      openProject: () => openProject(undefined),
      cacheFor,
    });
    expect(executions).toHaveLength(2);
    expect(cacheFor).toHaveBeenCalledOnce();
  });

  it('measures coverage', () => {
    const { synod } = setUp({ 'paxos/1': clocked, 'paxos/2': clocked, 'raft/1': elected, 'raft/2': elected });
    expect(JSON.parse(synod('coverage runs/raft --per-directory --json').stdout)).toMatchObject({ runs: 2 });
    expect(
      JSON.parse(synod('coverage runs/paxos --per-directory --model MCPaxosTiny --json').stdout),
    ).toMatchObject({
      traces: [{ verdict: 'conforms' }, { verdict: 'conforms' }],
    });
  });

  it('refuses --follow and standard input', async () => {
    await expect(validateTraces(['.'], { ...perDirectory, follow: true })).rejects.toMatchObject({
      code: 'options',
    });
    await expect(validateTraces(['-'], perDirectory)).rejects.toMatchObject({ code: 'options' });
  });
});

it('ends a long table with the number of runs that failed, by rule', () => {
  const header = { trace: 1, spec: 'ObservedPaxos', constants: { Acceptor: ['a'] } };
  const promise = { action: 'Promise', params: ['a', 1] };
  const lastLine = (failing: Files): string | undefined => {
    const passing = Array.from({ length: 11 }, (_, i) => [`${i}.ndjson`, [header, promise]]);
    const { synod } = setUp({ all: { ...Object.fromEntries(passing), ...failing } });
    return synod('validate runs/all --allow nothing-to-check').stdout.trimEnd().split('\n').at(-1);
  };
  const unfounded = [header, { action: 'Decide', params: ['a', 'red'] }];
  expect(
    lastLine({ 'x.ndjson': unfounded, 'y.ndjson': unfounded, 'z.ndjson': [header, { action: 'Typo' }] }),
  ).toBe('14 runs: 2 diverging (2 ChosenByQuorum), 1 inconclusive');
  expect(lastLine({})).toMatch(/^not checked: /);
});
