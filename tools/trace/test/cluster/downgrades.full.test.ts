// Members stop at each point around each switch of the format, and start again as earlier releases.
import { join } from 'node:path';
import type { ServiceClient } from '@synod/services';
import { freeAddress } from '@synod/testing';
import { beforeAll, describe, expect, test } from 'vitest';
import { synod } from '../synod.js';
import {
  type Cluster,
  clusterOfReleases,
  directoryOf,
  type Release,
  type StartOptions,
  until,
} from './releases.js';

type Client = ServiceClient<unknown, never, unknown, never>;

const earlier = ['1.4.0', '1.5.0'] as const;
const three = ['a1', 'a2', 'a3'];

beforeAll(() => void earlier.map(directoryOf), 1_200_000);

interface Switch {
  readonly format: number;
  readonly oldestRelease: string;
  readonly before?: StartOptions;
  /** The options of a restart that causes the switch, if it takes one. */
  readonly after?: StartOptions;
  prepare?(client: Client): Promise<void>;
  cause?(client: Client): Promise<unknown>;
  /** A write that has another result without the switch. */
  write(client: Client, key: string): Promise<unknown>;
  keys(client: Client): Promise<readonly string[]>;
}

const put = (key: string, bytes = 1) => ({ type: 'put', key: Buffer.from(key), value: Buffer.alloc(bytes) });
const range = (prefix: string) => ({ key: Buffer.from(`${prefix}/`), rangeEnd: Buffer.from(`${prefix}0`) });

async function keys(client: Client): Promise<readonly string[]> {
  const { kvs }: { kvs: { key: Buffer }[] } = await client.read({ type: 'range', ...range('new') });
  return kvs.map(({ key }) => String(key));
}

function untilStatus(client: Client, status: object): Promise<void> {
  return until(async () => expect(await client.status()).toMatchObject(status));
}

const dropPrevious = {
  format: 6,
  oldestRelease: '1.5.0',
  before: { settings: { autoCompaction: false, quotaBytes: 100_000 } },
  async prepare(client) {
    await untilStatus(client, { formatVersion: 4, oldestRelease: '1.0.0' });
    for (const key of ['old/1', 'old/2', 'old/3']) await client.execute(put(key, 30_000));
  },
  async cause(client) {
    const { revision } = await client.execute({ type: 'delete', ...range('old') });
    await client.execute({ type: 'compact', revision });
  },
  write: (client, key) => client.execute(put(key, 30_000)),
  keys,
} satisfies Switch;

const switches: Record<string, Switch> = {
  'the first extended request': {
    format: 3,
    oldestRelease: '1.0.0',
    write: (client, key) => client.execute({ type: 'txn', success: [{ type: 'txn', success: [put(key)] }] }),
    keys,
  },
  'a raised limit': {
    format: 4,
    oldestRelease: '1.0.0',
    after: { settings: { maxTxnOps: 256 } },
    write: (client, key) =>
      client.execute({
        type: 'txn',
        success: [put(key), ...Array.from({ length: 200 }, (_, i) => put(`other/${i}`))],
      }),
    keys,
  },
  'a new version of the state machine': {
    format: 5,
    oldestRelease: '1.1.0',
    before: { machineVersion: 1 },
    after: { machineVersion: 2 },
    prepare: (client) => client.execute('old'),
    cause: (client) => untilStatus(client, { machineVersion: 2 }),
    write: (client, key) => client.execute(key),
    keys: async (client) =>
      Object.entries(await client.read(null)).flatMap(([key, version]) => (version === 2 ? [key] : [])),
  },
  'a compaction that drops previous values': dropPrevious,
};

async function startAll(cluster: Cluster, release: Release, options?: StartOptions) {
  for (const id of cluster.ids) await cluster.start(id, release, options);
}

/** Waits until each member knows that all support the latest format. */
const untilAnnounced = (cluster: Cluster) =>
  until(async () =>
    expect((await cluster.reports()).map(({ status }) => status?.ledger)).toEqual(cluster.ids.map(() => 6)),
  );

async function expectFormat(
  cluster: Cluster,
  { format, oldestRelease }: Pick<Switch, 'format' | 'oldestRelease'>,
) {
  const status = { formatVersion: format, oldestRelease };
  expect(await cluster.reports()).toMatchObject(cluster.ids.map(() => ({ status })));
}

/** @returns the writes that were acknowledged before the members stopped, and whether the switch had ended by then */
async function runSwitch(cluster: Cluster, change: Switch, stopAt: NonNullable<StartOptions['stopAt']>) {
  await startAll(cluster, 'current', { ...change.before, stopAt });
  await untilAnnounced(cluster);
  const client = await cluster.connect();
  await change.prepare?.(client);
  if (change.after) await cluster.stopAll('SIGTERM');
  else cluster.holdSnapshots();
  cluster.arm();
  if (change.after) await startAll(cluster, 'current', { ...change.after, stopAt });
  const acknowledged: string[] = [];
  const work = async () => {
    await change.cause?.(client);
    for (const key of ['new/1', 'new/2']) await change.write(client, key).then(() => acknowledged.push(key));
  };
  const anyExit = Promise.race(Array.from(cluster.processes.values(), ({ exited }) => exited));
  // The store stays full if a member stops before the switch.
  const working = work().catch((error: { code?: string }) => {
    if (error.code !== 'no-space') throw error;
  });
  await Promise.race([working, anyExit]);
  cluster.releaseSnapshots();
  const hasEnded = await until(async () => {
    if (cluster.ids.some(cluster.hasExited)) return false;
    await expectFormat(cluster, change);
    return true;
  });
  await cluster.stopAll(stopAt.signal as NodeJS.Signals);
  // The client must not repeat a command on the next release.
  await cluster.move();
  return { acknowledged: [...acknowledged], hasEnded };
}

/**
 * Starts all members with a release. Like an operator, it goes back to the current one on each member that refuses.
 *
 * @returns the members that have refused
 */
async function expectRefusalOrWrites(
  cluster: Cluster,
  release: Release,
  change: Switch,
  { acknowledged, hasEnded }: Awaited<ReturnType<typeof runSwitch>>,
) {
  const options = change.after ?? change.before;
  await startAll(cluster, release, options);
  const refused: string[] = [];
  await until(async () => {
    for (const id of cluster.ids.filter(cluster.hasExited)) {
      refused.push(`${id}: ${(await cluster.processes.get(id)?.exited)?.stderr}`);
      await cluster.start(id, 'current', options);
    }
    // The status had named the oldest release.
    const expected = release < change.oldestRelease ? cluster.ids.length : 0;
    expect(refused).toHaveLength(hasEnded ? expected : refused.length);
    const reports = await cluster.reports();
    const isExcluded = (id = '', tooOld: readonly string[] = []) =>
      tooOld.length > 1 || reports.some(({ status }) => status?.tooOld?.includes(id));
    expect(reports.filter(({ id, status, problem }) => problem && !isExcluded(id, status?.tooOld))).toEqual(
      [],
    );
    expect(reports.filter(({ problem }) => !problem).length).toBeGreaterThan(cluster.ids.length / 2);
  });
  for (const message of refused) expect(message).toMatch(/format version/);
  const client = await cluster.connect();
  expect(await change.keys(client)).toEqual(expect.arrayContaining(acknowledged));
  await client.close();
  await cluster.stopAll();
  return refused;
}

describe.each(['SIGKILL', 'SIGTERM'])('after %s at each write around', (signal) => {
  test.each([
    ...Object.entries(switches).map(([name, change]) => [name, ['a1'], change] as const),
    ['that compaction on three members', three, dropPrevious] as const,
  ])(
    '%s, an earlier release refuses the data or serves it all',
    { timeout: 1_800_000 },
    async (_, ids, change) => {
      let refusals = 0;
      for (let point = 1, isLast = false; !isLast; point += 1) {
        const cluster = await clusterOfReleases(ids);
        const stopped = await runSwitch(cluster, change, { point, signal });
        isLast = stopped.hasEnded;
        const restore = cluster.save();
        for (const release of earlier) {
          refusals += (await expectRefusalOrWrites(cluster, release, change, stopped)).length;
          restore();
        }
      }
      // A graceful stop may let the snapshot finish at every point.
      expect(refusals).toBeGreaterThanOrEqual(signal === 'SIGKILL' ? 1 : 0);
    },
  );
});

test('a member that stops just before a switch gets nothing as 1.4.0, and catches up as 1.5.0', async () => {
  const cluster = await clusterOfReleases(three);
  await startAll(cluster, 'current', dropPrevious.before);
  await untilAnnounced(cluster);
  const client = await cluster.connect();
  await dropPrevious.prepare(client);
  // 1.4.0 would refuse the directory of a member that has not taken the snapshot after the previous switch yet.
  await until(() => expectFormat(cluster, { format: 4, oldestRelease: '1.0.0' }));
  const { leader = '' } = await client.status();
  const stopped = three.find((id) => id !== leader) ?? '';
  await cluster.processes.get(stopped)?.stop();
  // The command of a member that had not noticed the stop yet.
  await client.execute({ type: 'quota', dropPrevious: true });
  await dropPrevious.cause(client);
  await dropPrevious.write(client, 'new/1');

  await cluster.start(stopped, '1.4.0', dropPrevious.before);
  const reportOf = async (id: string) => (await cluster.reports()).find((report) => report.id === id);
  await until(async () => expect((await reportOf(leader))?.status?.tooOld).toEqual([stopped]));
  const { index = 0 } = (await reportOf(stopped))?.status ?? {};
  await dropPrevious.write(client, 'new/2');
  const status = await synod(['status', '--config', join(cluster.dir, 'a1.json')]);
  expect(status).toMatchObject({ status: 1, stdout: expect.stringContaining(`${stopped} gets no entries`) });
  expect(await reportOf(stopped)).toMatchObject({ status: { index }, problem: expect.any(String) });
  await cluster.processes.get(stopped)?.stop();

  await cluster.start(stopped, '1.5.0', dropPrevious.before);
  await until(async () =>
    expect((await synod(['status', '--config', join(cluster.dir, 'a1.json')])).stdout).toMatch(
      /needs Synod 1\.5\.0 or later[^]*all 3 members are healthy/,
    ),
  );
  expect(await reportOf(stopped)).toMatchObject({ store: { keys: 2 } });
  const { stderr } = (await cluster.processes.get(leader)?.stop('SIGTERM')) ?? {};
  expect(stderr).toMatch(new RegExp(`member-too-old.*${stopped} gets no entries`));
  expect(stderr).toMatch(/format-version.*needs Synod 1\.5\.0 or later/);
});

test.each(earlier)(
  'a store that serves the etcd API can be upgraded from %s, and downgraded again',
  async (release) => {
    const cluster = await clusterOfReleases(three);
    const start = async (id: string, next: Release) =>
      cluster.start(id, next, { settings: { etcd: await freeAddress(), maxTxnOps: 256 } });
    for (const id of three) await start(id, release);
    const client = await cluster.connect();
    const written: string[] = [];
    for (const next of ['current', release] as const) {
      for (const id of three) {
        await until(async () =>
          expect((await cluster.reports()).filter(({ problem }) => problem)).toEqual([]),
        );
        written.push(`new/${written.length}`);
        await until(() => switches['a raised limit']?.write(client, written.at(-1) ?? ''));
        await cluster.processes.get(id)?.stop('SIGTERM');
        await start(id, next);
      }
      if (next === 'current') await until(() => expectFormat(cluster, { format: 4, oldestRelease: '1.0.0' }));
    }
    await until(async () => expect((await cluster.reports()).filter(({ problem }) => problem)).toEqual([]));
    expect(await keys(client)).toEqual(written);
  },
);
