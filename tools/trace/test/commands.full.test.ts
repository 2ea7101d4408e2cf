import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from '@synod/testing';
import { afterAll, describe, expect, it } from 'vitest';
import { program } from '../src/program.js';
import { start, threeNodes } from './cluster/nodes.js';
import { expectChecked } from './paxos/check-table.js';
import { type RunOptions, synod } from './synod.js';

const dir = mkdtempSync(join(realpathSync(tmpdir()), 'synod-commands-'));
const traces = 'traces/executions';
const noJava = { env: { PATH: '/nowhere', JAVA_HOME: undefined } };

/** One run of each command on this repository: its arguments, its exit code, and a line of its output. */
const runs: readonly (readonly [string, readonly string[], number, RegExp, RunOptions?])[] = [
  ['live', ['MCConsensusLive'], 0, /violated, lasso of 1 state +as expected$/m],
  ['explore', ['MCPaxosOne'], 0, /^ {2}states +25 distinct, 82 generated, depth 9$/m],
  ['eval', ['2 + 3'], 0, /^5$/m],
  ['prove', ['specs/Consensus.tla'], 0, /^ {2}proved .* Spec => \[\]Inv$/m],
  ['validate', [`${traces}/consensus.ndjson`], 0, / conforms$/m],
  ['coverage', [`${traces}/consensus.ndjson`, '--model', 'MCConsensus'], 0, /^transitions +3 +1 /m],
  ['generate', ['--model', 'MCPaxosOne', '--cover', 'steps'], 0, /^ {2}covered +81 of 81 transitions$/m],
  ['drive', ['--model', 'MCPaxosOne', '--roles'], 0, /covering 81 of 81 transitions \(100%\)$/m],
  ['simulate', ['--seeds', '1..20', '--workers', '1'], 0, /^runs +20 with 3 nodes;/m],
  ['page', ['duel', '--out', join(dir, 'duel.html')], 0, /duel\.html$/m],
  ['story', ['duel'], 0, /ballot/],
  ['study', ['OneLeader', 'Majority'], 0, /^majority voting +yes +yes +yes +no, 3 +no, 3$/m],
  ['valence', ['Majority'], 0, /^The next step of n\d determines the outcome:$/m],
  ['models', [], 0, /^MCPaxosTiny +Paxos /m],
  ['show', ['MCPaxosOne', '1'], 0, /^ {4}Phase1b\(a1\) to \d+$/m],
  ['export', ['--compare', '--or-manifests', 'MCPaxosOne'], 0, /25 states, matches its manifest$/m, noJava],
  ['tlc', ['-help'], 2, /^synod: .*Java/m, noJava],
  ['translate', ['packages/checker/compiler/test/pluscal/Mail.tla'], 2, /^synod: .*Java/m, noJava],
  ['tlc-worker', ['127.0.0.1', '--bind', '127.0.0.1'], 2, /^synod: .*Java/m, noJava],
  ['graph', ['traces/tlc/MCPaxosOne', '--stats'], 0, /^distinct labelled transitions +81$/m],
  ['types', ['--model', 'MCConsensus'], 0, /^export interface Consensus \{$/m],
  ['completion', ['bash'], 0, /^complete .* synod$/m],
  ['complete', ['--', 'expl'], 0, /^explore\b/m],
  ['history', [join(dir, 'register.ndjson')], 0, /linearizable/],
  ['learn', ['course', '--write'], 0, /\b1\.1\b/, { cwd: dir }],
  ['init', ['tickets'], 0, /tickets\/Tickets\.tla/, { cwd: dir }],
];

/** A history in which one client writes a value and reads it back. */
writeFileSync(
  join(dir, 'register.ndjson'),
  ['invoke write 1', 'ok write 1', 'invoke read null', 'ok read 1']
    .map((line) => line.split(' '))
    .map(([type, f, value]) => `{"process":0,"type":"${type}","f":"${f}","value":${value}}\n`)
    .join(''),
);

const slow = { timeout: 600_000 };

describe('smoke test of each command', () => {
  for (const [command, args, exitCode, line, options] of runs) {
    it(`synod ${command}`, async () => {
      const { status, stdout, stderr } = await synod([command, ...args], options);
      expect(status, stderr).toBe(exitCode);
      expect(exitCode === 0 ? stdout : stderr).toMatch(line);
    });
  }

  it.each(['large', 'others'] as const)(
    'synod conform: the committed models conform: %s',
    slow,
    async (group) => {
      await expectChecked(group);
    },
  );

  it('covers every command', () => {
    const testedSeparately = [
      'check',
      'conform',
      'transcribe',
      'cluster',
      'ledger',
      'node',
      'propose',
      'query',
      'serve',
      'member',
      'kv',
      'lock',
      'locks',
      'var',
      'backup',
      'restore',
      'import-etcd',
      'status',
    ];
    const allCommands = program(() => {}).commands.map((command) => command.name());
    expect(allCommands.toSorted()).toEqual([...runs.map(([name]) => name), ...testedSeparately].toSorted());
  });
});

it.each([
  [['help', 'kv', 'put'], /^Usage: synod kv put /],
  [['help', 'kv'], /^Usage: synod kv /],
  [['tlc', '--help'], /^Usage: synod tlc /],
])('synod %j prints the help of a command', async (args, expected) => {
  const { status, stdout } = await synod(args, noJava);
  expect(stdout).toMatch(expected);
  expect(status).toBe(0);
});

it.each([
  ['help', 'nothing', 'of'],
  ['help', 'kv', 'nothing'],
])('synod %s %s %s: an unknown command exits with 2', async (...args) => {
  const { status, stderr } = await synod(args, noJava);
  expect(stderr).toMatch(/^synod: .*unknown command 'nothing'/);
  expect(status).toBe(2);
});

describe('cluster commands', () => {
  it('a node chooses a value, returns it to a query, and stores it in its write-ahead log', async () => {
    const nodes = await threeNodes();
    const address = `127.0.0.1:${nodes.ports[0]}`;
    const config = nodes.writeConfig('one.json', { nodes: [{ id: 'a1', address }] });
    const { child, firstLine, exited } = start(nodes.args('a1', { config }));
    expect(await firstLine).toContain('is ready');
    const flags = ['--instance', 'law', '--config', config];
    const chosen = { status: 0, stdout: 'law: "A" is chosen\n', stderr: '' };
    expect(await synod(['propose', 'A', ...flags])).toEqual(chosen);
    expect(await synod(['query', ...flags])).toEqual(chosen);
    child.kill('SIGTERM');
    await exited;
    const { status, stdout } = await synod(['ledger', join(nodes.dir, 'a1')]);
    expect(stdout).toContain('law');
    expect(status).toBe(0);
  });

  it('synod cluster starts a cluster and chooses a value', async () => {
    const data = join(dir, 'cluster');
    const { status, stdout } = await synod(['cluster', '--nodes', '1', '--propose', 'A', '--data', data]);
    expect(stdout).toMatch(/"A" is chosen\n$/);
    expect(status).toBe(0);
    expect(JSON.parse(readFileSync(join(data, 'cluster.json'), 'utf8'))).toMatchObject({ nodes: [{}] });
  });
});

it('a server stores keys, locks and variables', async () => {
  const [port, http] = await freePorts(2);
  const config = join(dir, 'synod.json');
  const members = { a1: `127.0.0.1:${port}` };
  const data = join(dir, 'store');
  writeFileSync(config, JSON.stringify({ cluster: 'shop', members, data, http: `127.0.0.1:${http}` }));
  const server = start(['serve', '--config', config]);
  try {
    expect(await server.firstLine).toContain('a1');
    const configFlag = ['--config', config];
    const success = { status: 0, stdout: '', stderr: '' };
    expect(await synod(['kv', 'put', 'pears', '3', ...configFlag])).toEqual(success);
    expect(await synod(['lock', ...configFlag, 'basket', '--', 'true'])).toEqual(success);
    expect(await synod(['locks', 'leader', 'basket', ...configFlag])).toMatchObject({
      status: 1,
      stdout: '',
    });
    expect(await synod(['var', 'propose', 'cook', 'Ada', ...configFlag])).toEqual({
      ...success,
      stdout: 'Ada\n',
    });
    server.child.kill('SIGTERM');
    expect((await server.exited).status).toBe(0);
  } finally {
    server.child.kill('SIGKILL');
  }
});

afterAll(() => rmSync(dir, { recursive: true, force: true }));
