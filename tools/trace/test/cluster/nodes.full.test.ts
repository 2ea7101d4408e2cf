import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openLedger } from '@synod/runtime';
import { freePorts, suiteScope, type TestProcess } from '@synod/testing';
import { beforeAll, describe, expect, it } from 'vitest';
import { type Run, synod } from '../synod.js';
import { type Nodes, run, threeNodes } from './nodes.js';

const scope = suiteScope();
let nodes: Nodes;
let started: readonly TestProcess[];
let metricsPort: number;

beforeAll(async () => {
  nodes = await threeNodes(scope);
  metricsPort = nodes.ports[3] as number;
  started = await Promise.all([
    nodes.start('a1', '--metrics', String(metricsPort)),
    nodes.start('a2'),
    nodes.start('a3'),
  ]);
});

const propose = (value: string, ...extraArgs: readonly string[]): Promise<Run> =>
  synod(['propose', value, '--config', nodes.config, ...extraArgs]);
const query = (...extraArgs: readonly string[]): Promise<Run> =>
  synod(['query', '--config', nodes.config, ...extraArgs]);

describe('nodes in separate processes', () => {
  it('report that they are ready', async () => {
    expect(await started[0]?.firstLine).toBe(`a1 of parliament is ready at 127.0.0.1:${nodes.ports[0]}`);
  });

  it('choose one value per instance, whichever node is asked', async () => {
    expect(await query('--instance', 'law')).toMatchObject({
      status: 1,
      stdout: 'law: no value is known to be chosen yet\n',
    });
    const first = await propose('A', '--instance', 'law');
    expect(first).toMatchObject({ status: 0, stdout: 'law: "A" is chosen\n', stderr: '' });
    const second = await propose('B', '--instance', 'law', '--node', 'a3');
    expect(second).toMatchObject({ status: 0, stdout: 'law: "A" is chosen, not "B"\n' });
    const third = await propose('B', '--instance', 'bill', '--node', 'a2', '--json');
    expect(JSON.parse(third.stdout)).toEqual({
      format: 1,
      exitCode: 0,
      verdict: 'done',
      instance: 'bill',
      chosen: 'B',
      node: 'a2',
    });
    for (const id of ['a1', 'a2', 'a3']) {
      expect(await query('--instance', 'law', '--node', id)).toMatchObject({
        status: 0,
        stdout: 'law: "A" is chosen\n',
      });
    }
    const queried = await query('--instance', 'bill', '--node', 'a2', '--json');
    expect(JSON.parse(queried.stdout)).toMatchObject({ instance: 'bill', chosen: 'B', node: 'a2' });
    expect(readdirSync(join(nodes.dir, 'traces', 'law'))).toEqual(['a1.ndjson', 'a2.ndjson', 'a3.ndjson']);
  });

  it('serve metrics', async () => {
    const response = await fetch(`http://127.0.0.1:${metricsPort}/metrics`);
    const text = await response.text();
    expect(text).toMatch(/^synod_actions_total\{action="Phase1b",node="a1"\} [1-9]/m);
    expect(text).toMatch(/^synod_sync_seconds_count\{node="a1"\} [1-9]/m);
    expect(text).toMatch(/^synod_instances_decided_total\{node="a1"\} 2$/m);
    expect(text).toMatch(/^synod_messages_total\{direction="sent",type="2b",node="a1"\} [1-9]/m);
    expect(text).toMatch(/^synod_refused_connections\{reason="malformed",node="a1"\} 0$/m);
  });

  it('tolerate the loss of one of three nodes, which recovers its promises on restart', async () => {
    started[2]?.child.kill('SIGKILL');
    await started[2]?.exited;
    expect(await propose('C', '--instance', 'decree')).toMatchObject({ status: 0 });
    // The client falls back to the next node.
    expect(await query('--instance', 'law')).toMatchObject({ status: 0 });
    const unreachable = await query('--node', 'a3');
    expect(unreachable).toMatchObject({ status: 2, stdout: '' });
    expect(unreachable.stderr).toMatch(/^synod: the request failed on every node: a3: .*\n$/);
    await nodes.start('a3');
    expect(await query('--instance', 'decree', '--node', 'a3')).toMatchObject({
      status: 0,
      stdout: 'decree: "C" is chosen\n',
    });
  });
});

describe('invalid setups and requests', () => {
  it.each<readonly [string, () => Promise<readonly string[]> | readonly string[], RegExp]>([
    ['the data directory of a running node', () => nodes.args('a1'), /^synod: .*a1/],
    [
      'a second node with the same id: its address is in use',
      () => nodes.args('a1', { data: join(nodes.dir, 'second') }),
      /^synod: .*127\.0\.0\.1:\d+/,
    ],
    [
      'the data directory of another node',
      async () => nodes.args('a1', { data: await createDataDir('a2') }),
      /^synod: .* belongs to a2, not to a1\. /,
    ],
    [
      'the data directory of another cluster',
      async () => {
        const config = nodes.writeConfig('other.json', { cluster: 'senate' });
        return nodes.args('a2', { data: await createDataDir('a2'), config });
      },
      /^synod: .* belongs to cluster "parliament", .*"senate"/,
    ],
    [
      'a data directory from another configuration, whose ballots may belong to other nodes',
      async () => nodes.args('a2', { data: await createDataDir('a2', '0123456789abcdef') }),
      /^synod: .* was written with a different configuration of cluster "parliament": expected [0-9a-f]{16}, got 0123456789abcdef\. /,
    ],
    [
      'quorums that do not intersect',
      () => {
        const quorums = { type: 'explicit', quorums: [['a1'], ['a2', 'a3']] };
        return nodes.args('a1', { config: nodes.writeConfig('apart.json', { quorums }) });
      },
      /^synod: .*apart\.json.* quorums \{a1\} and \{a2, a3\} do not intersect/,
    ],
    [
      'a data directory whose parent is a regular file',
      () => {
        writeFileSync(join(nodes.dir, 'file'), '');
        return nodes.args('a1', { data: join(nodes.dir, 'file', 'data') });
      },
      /^synod: .*file/,
    ],
    ['an empty --data', () => nodes.args('a1', { data: '' }), /^synod: --data is empty: /],
    ['an unknown node', () => nodes.args('a9'), /node a9 is not in .*, which lists a1, a2, a3\.$/m],
    [
      'a missing configuration file',
      () => nodes.args('a1', { config: '/nowhere.json' }),
      /^synod: cannot read configuration file \/nowhere\.json/,
    ],
    [
      'the reserved value None',
      () => ['propose', 'None', '--config', nodes.config],
      /"None" cannot be proposed/,
    ],
    [
      'a value that is too long',
      () => ['propose', 'x'.repeat(70_000), '--config', nodes.config],
      /the value is 70000 bytes, which exceeds the limit of 65536/,
    ],
    [
      'an instance name that is a path',
      () => ['query', '--instance', '../x', '--config', nodes.config],
      /invalid instance name "\.\.\/x"/,
    ],
  ])('rejects %s with a one-line error', async (_, args, message) => {
    const { status, stdout, stderr } = await synod(await args());
    expect(stderr).toMatch(message);
    expect(stderr.trimEnd().split('\n')).toHaveLength(1);
    expect([status, stdout]).toEqual([2, '']);
  });

  it('a duplicate node id at another address is detected by the peers, and the duplicate exits', async () => {
    const [port] = await freePorts(1);
    const addresses = ['a1', 'a2', 'a3'].map((id, index) => ({
      id,
      address: `127.0.0.1:${id === 'a2' ? port : nodes.ports[index]}`,
    }));
    const config = nodes.writeConfig('second.json', { nodes: addresses });
    const second = nodes.args('a2', { data: join(nodes.dir, 'third'), config }).toSpliced(-4, 2);
    const { status, stderr } = await run(...second);
    const lines = stderr.trimEnd().split('\n');
    expect(lines.pop()).toMatch(
      /^synod: another process is running as a2: a[13] at 127\.0\.0\.1:\d+ has a live connection to it/,
    );
    // Each log line names its node and the peer concerned.
    for (const line of lines)
      expect(JSON.parse(line)).toMatchObject({ node: 'a2', peer: expect.stringMatching(/^a[13]$/) });
    expect(lines.length).toBeGreaterThan(0);
    expect(status).toBe(2);
  });

  it('leave the running cluster unaffected', async () => {
    expect(await query('--instance', 'law')).toMatchObject({ status: 0, stdout: 'law: "A" is chosen\n' });
    expect(await propose('D', '--instance', 'later')).toMatchObject({ status: 0 });
  });
});

it('stops a node that runs with --with-parent when its standard input closes', async () => {
  const cluster = await threeNodes();
  // The node's standard input is /dev/null, so it is at its end from the start.
  const node = await cluster.start('a1', '--with-parent');
  expect(await node.firstLine).toContain('is ready');
  expect((await node.exited).status).toBe(0);
});

/** Creates the data directory of a node that is not running. */
async function createDataDir(node: string, configuration?: string): Promise<string> {
  const dir = join(nodes.dir, `stopped-${node}-${configuration}`);
  const ledger = await openLedger(dir, {
    cluster: 'parliament',
    node,
    ...(configuration !== undefined && { configuration }),
  });
  await ledger.close();
  return dir;
}
