// @module-tag unshare
// The remedies of "Full disks" and "A full store" in docs/store/operations.md, on real file systems.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { connectStore, type StoreClient } from '@synod/services';
import { freePorts, temporaryDir } from '@synod/testing';
import { describe, expect, it } from 'vitest';
import { main } from '../synod.js';
import { createMachine, eventually, type Machine, mayMount, mib } from './small-disks.js';

const reason = mayMount ? '' : ' (skipped: unshare is not permitted here)';

/** A member resumes with 320 MiB free, plus its next snapshot. */
const [smallDiskBytes, largeDiskBytes] = [330 * mib, 420 * mib];

const base64 = (text: string): string => Buffer.from(text).toString('base64');
const rangeOf = (prefix: string) => ({ key: base64(`${prefix}/`), range_end: base64(`${prefix}0`) });
const megabyteFor = (key: string): string => base64(key.padEnd(1_000_000, '.'));

interface Reply {
  readonly header: { readonly revision: string };
  readonly kvs?: readonly { readonly key: string; readonly value: string }[];
  readonly alarms?: readonly object[];
}

async function createMember(id: string, members: Record<string, string>, diskBytes: number) {
  const machine = await createMachine(diskBytes);
  const [http, etcd] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
  const config = join(temporaryDir(), 'synod.json');
  writeFileSync(config, JSON.stringify({ cluster: 'shop', members, data: machine.data, http, etcd }));
  const count = (event: string): number => machine.log.split(`"event":"${event}"`).length - 1;
  return Object.assign(machine, {
    serve: () => machine.start([main, 'serve', '--config', config, '--id', id, '--election-timeout', '1000']),
    isReady: async () => (await fetch(`http://${http}/ready`)).ok,
    isFull: () => count('disk-full') > count('disk-free'),
    hasPostponed: () => count('snapshot-postponed') > 0,
    /** Calls the etcd API through its JSON gateway. */
    async call(path: string, body: object = {}): Promise<Reply> {
      const response = await fetch(`http://${etcd}/v3/${path}`, {
        method: 'POST',
        body: JSON.stringify(body),
      });
      if (!response.ok) throw new Error(await response.text());
      return (await response.json()) as Reply;
    },
  });
}

type Member = Awaited<ReturnType<typeof createMember>>;

const dataBytes = (machine: Machine): number => machine.files().reduce((sum, { size }) => sum + size, 0);
const snapshotsOf = (machine: Machine): readonly string[] =>
  machine.files().flatMap(({ name }) => (/^snapshot\.\d+$/.test(name) ? [name] : []));

/** Starts a1, a2 and a3. The last `fullCount` of them have the disks that will be full. */
async function startCluster(fullCount: number, diskBytes = largeDiskBytes) {
  const ports = await freePorts(3);
  const addresses = Object.fromEntries(ports.map((port, n) => [`a${n + 1}`, `127.0.0.1:${port}`]));
  const all: Member[] = [];
  for (const id of Object.keys(addresses))
    all.push(await createMember(id, addresses, all.length < 3 - fullCount ? 1024 * mib : diskBytes));
  const [a1, , a3] = all as [Member, Member, Member];
  const full = all.slice(-fullCount);
  const until = <T>(check: () => T | Promise<T>): Promise<T> => eventually(all, check);
  const each = async (members: readonly Member[], check: (member: Member) => unknown): Promise<void> => {
    for (const member of members) await until(() => check(member));
  };
  const acknowledged = new Set<string>();
  const put = async (key: string, member = a1): Promise<void> => {
    await member.call('kv/put', { key: base64(key), value: megabyteFor(key) });
    if (key.startsWith('keep/')) acknowledged.add(key);
  };
  const expectData = (members: readonly Member[]) =>
    each(members, async (member) => {
      const { kvs = [] } = await member.call('kv/range', rangeOf('keep'));
      const intact = kvs.flatMap(({ key, value }) => (value === megabyteFor(atob(key)) ? [atob(key)] : []));
      expect(intact).toEqual([...acknowledged].toSorted());
    });
  const withClient = <T>(work: (client: StoreClient) => Promise<T>): Promise<T> =>
    until(async () => {
      const client = await connectStore(Object.values(addresses));
      return work(client).finally(() => client.close());
    });
  const expectFull = () => each(full, (member) => expect(member.isFull()).toBe(true));
  const expectReady = () => each(all, async (member) => expect(await member.isReady()).toBe(true));
  for (const member of all) member.serve();
  await expectReady();
  // The etcd API raises the format, and the snapshot for that restarts the count towards the next one.
  await each(all, ({ log }) => expect(log).toContain('"oldestRelease":"1.0.0"'));
  return {
    all,
    full,
    a1,
    a3,
    /** The members that participate while the disks are full. */
    active: fullCount === 1 ? all.slice(0, 2) : all,
    until,
    each,
    put,
    withClient,
    expectData,
    expectFull,
    async write(prefix: string, megabytes: number) {
      for (let n = 0; n < megabytes; n += 1) await until(() => put(`${prefix}/${n}`));
    },
    defragment: (members = all) => each(members, (member) => member.call('maintenance/defragment')),
    async leaveFree(bytes: number) {
      for (const member of full) member.leaveFree(bytes);
      await expectFull();
    },
    async restart(members: readonly Member[], signal: NodeJS.Signals) {
      await Promise.all(members.map((member) => member.stop(signal)));
      for (const member of members) member.serve();
    },
    async deleteAndCompact(prefix: string, api: 'native' | 'etcd') {
      // An attempt that timed out may have succeeded.
      const expectCompacted = (error: unknown): void => expect(String(error)).toContain('compacted');
      if (api === 'etcd') {
        const { header } = await until(() => a1.call('kv/deleterange', rangeOf(prefix)));
        await until(() => a1.call('kv/compaction', { revision: header.revision }).catch(expectCompacted));
        return;
      }
      const { revision } = await withClient((client) => client.delete({ prefix: `${prefix}/` }));
      await withClient((client) => client.compact(revision).catch(expectCompacted));
    },
    async expectRecovery() {
      await each(all, (member) => expect(member.isFull()).toBe(false));
      await expectReady();
      await each(all, (member) => member.call('kv/put', { key: base64('probe') }));
      await expectData(all);
      await each(all, (member) =>
        expect(member.files().filter(({ name }) => name.endsWith('.new'))).toEqual([]),
      );
    },
  };
}

type Cluster = Awaited<ReturnType<typeof startCluster>>;

const expectRefusal = (put: Promise<unknown>) => expect(put).rejects.toThrow('space exceeded');
const ignoreRefusal = (error: unknown): void => expect(String(error)).toContain('space exceeded');

const expectDefragToFail = ({ each, full }: Cluster) =>
  each(full, (member) =>
    expect(member.call('maintenance/defragment')).rejects.toThrow('the disk has no space for a snapshot'),
  );

/** Frees the disks, and expects each of these members to take the snapshot that it has postponed. */
async function expectPostponedSnapshots(cluster: Cluster, members: readonly Member[]): Promise<void> {
  await cluster.each(members, (member) => expect(member.hasPostponed()).toBe(true));
  const before = new Map(members.map((member) => [member, snapshotsOf(member)]));
  for (const member of cluster.full) member.removeOtherFile();
  await cluster.each(members, (member) => expect(snapshotsOf(member)).not.toEqual(before.get(member)));
  await cluster.expectRecovery();
}

describe.skipIf(!mayMount).each([1, 2, 3])(`with %i of 3 disks full${reason}`, (fullCount) => {
  it('a format switch and a defrag wait until the files of another program are removed', async () => {
    const cluster = await startCluster(fullCount);
    await cluster.write('keep', 6);
    await cluster.write('old', 5);
    await cluster.defragment();
    // This write makes the snapshots out of date.
    await cluster.write('old', 1);
    await cluster.expectData(cluster.all);
    await cluster.leaveFree(4 * mib);

    // The compaction of more than 4 MiB switches the format.
    await cluster.deleteAndCompact('old', 'etcd');
    await cluster.each(cluster.active, ({ log }) => expect(log).toContain('format version 6'));
    await expectDefragToFail(cluster);
    await cluster.restart(cluster.full, fullCount === 2 ? 'SIGKILL' : 'SIGTERM');
    await cluster.expectFull();
    await cluster.expectData(cluster.active);
    if (fullCount > 1) {
      await cluster.until(() => expectRefusal(cluster.a1.call('kv/put', { key: base64('probe') })));
      // Together, these writes would not fit in the log.
      for (let n = 0; n < 6; n += 1) await cluster.until(() => expectRefusal(cluster.put('refused')));
    }
    await expectDefragToFail(cluster);
    await expectPostponedSnapshots(cluster, cluster.full);
  });

  it("deleting and compacting frees the disks that the store's own data has filled", async () => {
    const cluster = await startCluster(fullCount, smallDiskBytes);
    const { all, full, a1 } = cluster;
    await cluster.write('keep', 1);
    // A disk is full with less than 256 MiB free, plus the size of the data.
    for (let n = 0; n < 42; n += 1) await cluster.until(() => cluster.put(`event/${n}`).catch(ignoreRefusal));
    // Once two disks are full, the third may get no more data.
    await cluster.until(() =>
      expect(full.filter((member) => member.isFull()).length).toBeGreaterThanOrEqual(Math.min(fullCount, 2)),
    );
    await cluster.deleteAndCompact('event', 'native');
    await cluster.expectRecovery();

    // This time, the store reaches its quota, and another program takes the reserve.
    await cluster.write('event', 8);
    await cluster.withClient((client) => client.quota({ bytes: 9_500_000 }));
    await cluster.until(() => expect(cluster.put('event/8')).rejects.toThrow('space exceeded'));
    await cluster.until(async () => expect((await a1.call('maintenance/alarm')).alarms).toBeDefined());
    await cluster.expectData(all);
    await cluster.leaveFree(4 * mib);
    await cluster.restart(full, 'SIGTERM');
    await cluster.expectFull();
    await cluster.deleteAndCompact('event', 'etcd');
    await cluster.each(full, (member) => expect(dataBytes(member)).toBeLessThan(4 * mib));
    await cluster.defragment(all);
    const { alarms = [] } = await cluster.until(() => a1.call('maintenance/alarm'));
    for (const alarm of alarms)
      await cluster.until(() => a1.call('maintenance/alarm', { ...alarm, action: 'DEACTIVATE' }));
    for (const member of full) member.removeOtherFile();
    await cluster.expectRecovery();
  });

  it('a member that is far behind catches up once the snapshot or the log fits', async () => {
    const cluster = await startCluster(fullCount);
    const { all, full, a3 } = cluster;
    const fallBehind = async (prefix: string, source: 'log' | 'snapshot'): Promise<void> => {
      await a3.stop('SIGTERM');
      await cluster.write(prefix, 6);
      await cluster.defragment(all.slice(0, 2));
      // Until they restart, the others can still send the commands that their snapshots cover.
      if (source === 'snapshot') await cluster.restart(all.slice(0, 2), 'SIGTERM');
      // One of them may have missed the last slot of the other's snapshot, and then needs space to receive that.
      await cluster.expectData(all.slice(0, 2));
      for (const member of full) member.leaveFree(4 * mib);
      a3.serve();
      await cluster.expectFull();
      await cluster.expectData(all.slice(0, 2));
    };
    await cluster.write('event', 1);
    await cluster.write('keep', 1);
    await cluster.expectData(all);
    await fallBehind('event', 'snapshot');
    const before = snapshotsOf(a3);
    await cluster.deleteAndCompact('event', 'native');
    await cluster.until(() => expect(snapshotsOf(a3)).not.toEqual(before));
    for (const member of full) member.removeOtherFile();
    await cluster.expectRecovery();

    for (const source of ['log', 'snapshot'] as const) {
      await fallBehind(`keep/${source}`, source);
      for (const member of full) member.removeOtherFile();
      await cluster.expectRecovery();
    }
  });
});

// A single full member applies nothing, so no snapshot becomes due.
describe.skipIf(!mayMount).each([2, 3])(`with %i of 3 disks full and still in use${reason}`, (fullCount) => {
  it('a periodic snapshot is postponed', async () => {
    const cluster = await startCluster(fullCount);
    await cluster.write('keep', 15);
    await cluster.expectData(cluster.all);
    await cluster.leaveFree(16 * mib);
    // Only deletions still extend the log. The snapshots of a1, a2 and a3 are due after 17, 23 and 28 MB.
    for (const [n, megabytes] of [2, 6, 5].entries()) {
      for (let sent = 0; sent < megabytes; sent += 1)
        await cluster.until(() => cluster.a1.call('kv/deleterange', { key: megabyteFor('absent') }));
      const due = cluster.full.filter((member) => member === cluster.all[n]);
      await cluster.each(due, (member) => expect(member.hasPostponed()).toBe(true));
    }
    await expectPostponedSnapshots(cluster, cluster.full);
  });
});

it.skipIf(!mayMount)(`a user's state machine outlasts snapshots that do not fit${reason}`, async () => {
  const machine = await createMachine(64 * mib);
  const [port, memberPort] = await freePorts(2);
  const until = <T>(check: () => T | Promise<T>): Promise<T> => eventually([machine], check);
  const start = (machineVersion: number): void => {
    const members = { a1: `127.0.0.1:${memberPort}` };
    // Without a reserve, the disk does not count as full before a snapshot has failed.
    const options = { id: 'a1', members, data: machine.data, reserve: 0, snapshotEvery: 100_000 };
    const script = fileURLToPath(new URL('./growing-machine.mjs', import.meta.url));
    machine.start([script, JSON.stringify({ ...options, machineVersion, port })]);
  };
  const call = async (path: string): Promise<unknown> =>
    (await fetch(`http://127.0.0.1:${port}/${path}`)).json();
  const expectState = (bytes: number) => until(async () => expect(await call('read')).toBe(bytes));
  let stateBytes = 0;
  const growAndFill = async (): Promise<void> => {
    await expectState(stateBytes);
    stateBytes += 3 * mib;
    expect(await call(`grow/${3 * mib}`)).toBe(stateBytes);
    machine.leaveFree(stateBytes - mib);
  };
  const expectPostponedSnapshot = async (cause: () => unknown): Promise<void> => {
    const [before, { length }] = [snapshotsOf(machine), machine.log];
    await cause();
    await until(() => expect(machine.log.slice(length)).toContain('snapshot-postponed'));
    await expectState(stateBytes);
    machine.removeOtherFile();
    await until(() => expect(snapshotsOf(machine)).not.toEqual(before));
    await until(() => call('grow/0'));
  };
  start(1);
  for (const action of ['pad/200000', 'snapshot']) {
    await growAndFill();
    await expectPostponedSnapshot(() => call(action));
  }

  await growAndFill();
  expect(await machine.stop('SIGTERM')).toMatchObject({ status: 0 });
  start(2);
  await until(async () => expect(await call('status')).toMatchObject({ machineVersion: 2 }));
  await expectState(stateBytes);
  machine.removeOtherFile();
  await until(() => call('grow/0'));
  expect(await machine.stop('SIGTERM')).toMatchObject({ status: 0 });
  expect(machine.files().filter(({ name }) => name.endsWith('.new'))).toEqual([]);
  start(2);
  await expectState(stateBytes);
});
