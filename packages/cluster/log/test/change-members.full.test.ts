import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connectLog, type LogOptions, type MemberChange, openLog, type ReplicatedLog } from '@synod/log';
import { freePorts, settled, slowElections } from '@synod/testing';
import { expect, onTestFinished, test } from 'vitest';
import { forceNewCluster } from '../src/storage/bootstrap.js';

/** Members connected over TCP. The state of each is a string, to which commands are appended. */
interface TestCluster {
  readonly dir: string;
  readonly members: Readonly<Record<string, string>>;
  start(id: string, overrides?: Partial<LogOptions>): Promise<ReplicatedLog>;
  /** Starts a node that is not a member yet, or has lost its disk. Resolves when it logs that it is waiting to join. */
  startJoining(id: string): Promise<string>;
  loseDisk(id: string): void;
  /** Sends a membership change to the current leader, and returns the new configuration number. */
  change(change: MemberChange): Promise<number>;
  /** Resolves when a member's state equals this string. */
  waitForState(id: string, text: string): Promise<void>;
}

async function createCluster(count: number): Promise<TestCluster> {
  const dir = mkdtempSync(join(tmpdir(), 'synod-members-'));
  onTestFinished(() => rmSync(dir, { recursive: true, force: true }));
  const ports = await freePorts(count);
  const members = Object.fromEntries(ports.map((port, i) => [`a${i + 1}`, `127.0.0.1:${port}`]));
  const texts = new Map<string, string>();
  const read = async (id: string, log: ReplicatedLog, set: (text: string) => void): Promise<void> => {
    let text = '';
    for await (const entry of log.entries()) {
      if (entry.type === 'command') text += Buffer.from(entry.command).toString();
      else {
        text = '';
        for await (const chunk of entry.chunks) text += Buffer.from(chunk).toString();
      }
      set(text);
      texts.set(id, text);
    }
  };
  const cluster: TestCluster = {
    dir,
    members,
    async start(id, overrides = {}) {
      let text = '';
      const log = await openLog({
        id,
        members,
        data: join(dir, id),
        tick: 10,
        // Half a minute, so that a slow machine does not cause timeouts.
        timing: { ...slowElections, requestTimeout: 3000 },
        snapshot: () => [text],
        ...overrides,
      });
      onTestFinished(() => log.stop().catch(() => {}));
      void read(id, log, (now) => {
        text = now;
      }).catch(() => {});
      return log;
    },
    startJoining: (id) =>
      new Promise((resolve, reject) => {
        const log: LogOptions['log'] = ({ event, message = '' }) => {
          if (event === 'joining') resolve(message);
        };
        cluster.start(id, { log }).catch(reject);
      }),
    loseDisk(id) {
      rmSync(join(dir, id), { recursive: true });
      texts.delete(id);
    },
    async change(change) {
      let latest = 0;
      for (;;) {
        for (const address of Object.values(members)) {
          const client = await connectLog(address).catch(() => undefined);
          try {
            // A removed member responds briefly before it exits.
            const { configuration = 0, role } = (await client?.status()) ?? {};
            latest = Math.max(latest, configuration);
            if (client !== undefined && role === 'leading' && configuration === latest)
              return (await client.changeMembers(change)).number;
          } catch (error) {
            if ((error as { readonly code?: unknown }).code !== 'not-executed') throw error;
          } finally {
            await client?.close();
          }
        }
      }
    },
    async waitForState(id, text) {
      while (texts.get(id) !== text) await new Promise((resolve) => setTimeout(resolve, 20));
    },
  };
  return cluster;
}

test('a lost disk is replaced with an empty one; then a majority is lost, and one member forces a new cluster', async () => {
  const cluster = await createCluster(3);
  const [a1, a2, a3] = await Promise.all([cluster.start('a1'), cluster.start('a2'), cluster.start('a3')]);
  await a1.propose('x');
  await settled([a1, a2, a3]);
  await a3.stop();
  cluster.loseDisk('a3');
  expect(await cluster.startJoining('a3')).toContain('synod member replace a3');
  expect(await cluster.change({ type: 'replace', id: 'a3' })).toBe(2);
  await a2.propose('y');
  await cluster.waitForState('a3', 'xy');

  await Promise.all([a1.stop(), a2.stop()]);
  const survivor = {
    folder: join(cluster.dir, 'a1'),
    node: 'a1',
    cluster: 'log',
    address: cluster.members['a1'] ?? '',
  };
  const { known, voted, configuration } = await forceNewCluster(survivor, true);
  expect({ commands: known + voted, number: configuration.number }).toEqual({ commands: 2, number: 3 });
  await forceNewCluster(survivor);
  const soleMember = await cluster.start('a1');
  await soleMember.propose('z');
  await cluster.waitForState('a1', 'xyz');
  expect(Object.keys(soleMember.status().members ?? {})).toEqual(['a1']);
});

test('a node that started with an empty directory while no peer was up also waits to be added', async () => {
  const cluster = await createCluster(3);
  const first = await Promise.all([cluster.start('a1'), cluster.start('a2'), cluster.start('a3')]);
  await first[0].propose('x');
  await settled(first);
  for (const log of first) await log.stop();
  cluster.loseDisk('a3');
  const waiting = cluster.startJoining('a3');
  await Promise.all([cluster.start('a1'), cluster.start('a2')]);
  expect(await waiting).toContain('synod member replace a3');
  expect(await cluster.change({ type: 'replace', id: 'a3' })).toBe(2);
  await cluster.waitForState('a3', 'x');
});

test('a node that waits to be added while no member is up writes no trace file for the first configuration', async () => {
  const cluster = await createCluster(2);
  const { a1: first = '', a2: address = '' } = cluster.members;
  const directory = join(cluster.dir, 'traces');
  const rotatingTrace = { directory, digests: () => ({ results: 0 }) };
  const early = await cluster.start('a2', { rotatingTrace });
  const a1 = await cluster.start('a1', { members: { a1: first }, rotatingTrace });
  await a1.propose('x');
  while (early.status().joining === undefined) await new Promise((resolve) => setTimeout(resolve, 20));
  await cluster.change({ type: 'add', id: 'a2', address });
  await cluster.waitForState('a2', 'x');
  await settled([a1, early]);
  await Promise.all([a1.stop(), early.stop()]);
  const files = readdirSync(directory).toSorted();
  expect(files).toEqual(['a1.c1.000001.ndjson', 'a1.c2.000001.ndjson', 'a2.c2.000001.ndjson']);
  for (const file of files)
    expect(readFileSync(join(directory, file), 'utf8')).toContain(`"identity":"${a1.status().identity}"`);
});

test('a member that was down during two membership changes finds its peers and catches up', async () => {
  const cluster = await createCluster(5);
  const logs = await Promise.all(Object.keys(cluster.members).map((id) => cluster.start(id)));
  const [a1, , , , a5] = logs;
  await a1?.propose('x');
  await settled(logs);
  await a5?.stop();
  expect(await cluster.change({ type: 'remove', id: 'a4' })).toBe(2);
  expect(await cluster.change({ type: 'remove', id: 'a3' })).toBe(3);
  while ((await a1?.propose('y').catch(() => undefined)) === undefined);
  // The operator has updated the options in the meantime.
  const { a3: _, a4: __, ...members } = cluster.members;
  const restarted = await cluster.start('a5', { members });
  await cluster.waitForState('a5', 'xy');
  expect(Object.keys(restarted.status().members ?? {})).toEqual(['a1', 'a2', 'a5']);
});

test('a member that has just joined accepts messages above 1 MiB', async () => {
  const cluster = await createCluster(2);
  const { a1: first = '', a2: address = '' } = cluster.members;
  const a1 = await cluster.start('a1', { members: { a1: first } });
  await a1.propose('x');
  await cluster.startJoining('a2');
  await cluster.change({ type: 'add', id: 'a2', address });
  await cluster.waitForState('a2', 'x');
  const large = 'y'.repeat(2_000_000);
  await a1.propose(large);
  await cluster.waitForState('a2', `x${large}`);
  expect(a1.status().index).toBeGreaterThanOrEqual(2);
});
