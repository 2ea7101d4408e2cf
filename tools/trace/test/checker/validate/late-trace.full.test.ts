import { join } from 'node:path';
import { memoryNetwork, openLog } from '@synod/log';
import { memoryLogDisk } from '@synod/log/internal';
import { clusterOf } from '@synod/roles';
import { fileTraces, memoryDisk, memoryNetwork as nodeNetwork, openLedger, startNode } from '@synod/runtime';
import { settled, slowElections } from '@synod/testing';
import { describe, expect, it } from 'vitest';
import { createFixture, linesOf, slow } from './fixtures.js';

const { dir, read, write, validate } = createFixture();

/** For each start of a cluster, the members that write a trace. The disks survive from one start to the next. */
type Runs = readonly (readonly string[])[];

const bothMembers = ['a1', 'a2'];
const engine = ['--model', 'MCPaxosTiny', '--engine', 'model'];

async function runLog(
  name: string,
  members: readonly string[],
  runs: Runs,
  snapshotWhenUntraced: boolean = false,
): Promise<void> {
  const disks = members.map((id) => ({ id, data: memoryLogDisk() }));
  for (const traced of runs) {
    const network = memoryNetwork(members);
    const logs = await Promise.all(
      disks.map(({ id, data }) =>
        openLog({
          id,
          members,
          transport: network.transport(id),
          data,
          tick: 10,
          timing: slowElections,
          snapshot: () => ['no state'],
          ...(traced.includes(id) && { trace: join(dir, name) }),
        }),
      ),
    );
    for (const log of logs) {
      void (async () => {
        for await (const _ of log.entries());
      })().catch(() => {});
    }
    await settled(logs);
    for (const log of logs) {
      await log.applied(await log.propose('command'));
      if (!snapshotWhenUntraced || traced.length > 0) continue;
      log.takeSnapshot();
      await expect.poll(() => log.status().snapshot, slow).toBeGreaterThan(0);
    }
    await settled(logs);
    await Promise.all(logs.map((log) => log.stop()));
  }
}

async function runNodes(name: string, runs: Runs): Promise<void> {
  const cluster = clusterOf(bothMembers);
  const disk = memoryDisk();
  for (const traced of runs) {
    const network = nodeNetwork(bothMembers);
    const nodes = await Promise.all(
      bothMembers.map(async (id) =>
        startNode({
          id,
          cluster,
          ledger: await openLedger(id, { cluster: cluster.name, node: id, disk }),
          transport: network.transport(id),
          ...(traced.includes(id) && { traces: fileTraces(join(dir, name), id, cluster) }),
        }),
      ),
    );
    await network.client('a1').propose('law', 'v1');
    await Promise.all(nodes.map((node) => node.stop()));
  }
}

async function expectInconclusive(args: readonly string[], location: string = '.ndjson:'): Promise<void> {
  const { status, stderr } = await validate(['--together', ...args]);
  expect(status).toBe(2);
  expect(stderr).toContain(location);
  expect(stderr).toContain('steps before this line were not traced');
}

describe('a replicated log', slow, () => {
  it.each([
    ['starts late', ['a1'], [[], ['a1']]],
    ['is switched off and on again', ['a1'], [['a1'], [], ['a1']]],
    ['is never enabled on one member', bothMembers, [['a2']]],
  ])('is inconclusive if tracing %s', async (title, members, runs) => {
    const name = `log ${title}`;
    await runLog(name, members, runs);
    await expectInconclusive([name]);
  });

  it.each([
    ['late', [[], ['a1']]],
    ['resumed', [['a1'], [], ['a1']]],
  ])(
    'is inconclusive if the votes missing from a %s trace were compacted into a snapshot',
    async (name, runs) => {
      await runLog(name, ['a1'], runs, true);
      await expectInconclusive([name]);
    },
  );

  it('conforms after a restart, and diverges if its trace is then altered', async () => {
    await runLog('log', bothMembers, [bothMembers, bothMembers]);
    expect((await validate(['--together', 'log'])).status).toBe(0);
    write('log/a1.ndjson', read('log/a1.ndjson').replace(/("Execute".*"s":)1\b/, '$12'));
    expect((await validate(['--together', 'log'])).status).toBe(1);
  });
});

describe('single-decree nodes', slow, () => {
  it.each([
    ['starts late', [[], bothMembers]],
    ['is switched off and on again', [bothMembers, [], bothMembers]],
    ['is never enabled on one node', [['a2']]],
  ])('are inconclusive if tracing %s', async (title, runs) => {
    const name = `nodes ${title}`;
    await runNodes(name, runs);
    await expectInconclusive([`${name}/law`, ...engine]);
  });

  it('conform after a restart, and mark no gap', async () => {
    await runNodes('nodes', [bothMembers, bothMembers]);
    expect(read('nodes/law/a1.ndjson') + read('nodes/law/a2.ndjson')).not.toContain('midRun');
    expect((await validate(['--together', 'nodes/law', ...engine])).status).toBe(0);
  });
});

it('honours a gap marker (midRun) in the header of any file, not only the first', slow, async () => {
  const [header = ''] = linesOf('paxos-clock-forgotten-promise/a1.ndjson');
  const event = (process: string): string =>
    JSON.stringify({ process, seq: 0, clock: { [process]: 1 }, action: 'Phase2b', params: { a: process } });
  const first = write('first.ndjson', [header, event('a1')]);
  const late = JSON.stringify({ ...(JSON.parse(header) as object), meta: { midRun: true } });
  await expectInconclusive([first, write('second.ndjson', [late, event('a2')])], 'second.ndjson:1:');
  expect((await validate([first])).status).toBe(1);
});
