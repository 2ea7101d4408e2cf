// @module-tag linux
import { chmodSync, chownSync, mkdirSync, readdirSync, type Stats, statSync } from 'node:fs';
import { join } from 'node:path';
import { type LogOptions, memoryNetwork } from '@synod/log';
import { createBackup, forceNewCluster } from '@synod/log/internal';
import { clusterOf } from '@synod/roles';
import { fileTraces, openLedger } from '@synod/runtime';
import { replicate, store } from '@synod/services';
import { temporaryDir } from '@synod/testing';
import { expect, test } from 'vitest';

/** Runs a member until it has written its log, a snapshot and its traces. */
async function run(data: string, options: Partial<LogOptions> = {}): Promise<void> {
  const members = ['a1'];
  const transport = memoryNetwork(members).transport('a1');
  const member = await replicate(store, {
    id: 'a1',
    members,
    data,
    transport,
    tick: 2,
    snapshotEvery: 1,
    ...options,
  });
  await member.execute({ type: 'put', key: Buffer.from('password'), value: Buffer.from('swordfish') });
  await member.stop();
}

const force = (data: string) => forceNewCluster({ folder: data, node: 'a1', cluster: 'log', address: '' });

const statsIn = (dir: string) =>
  ['', ...readdirSync(dir, { recursive: true, encoding: 'utf8' })].map((name) => statSync(join(dir, name)));

const modesIn = (dir: string): Set<string> =>
  new Set(statsIn(dir).map(({ mode }) => (mode & 0o777).toString(8)));

function existingDirectory(mode: number): string {
  const dir = temporaryDir();
  chmodSync(dir, mode);
  return dir;
}

test('everything that a member or a single-decree node creates is private', async () => {
  const dir = join(existingDirectory(0o750), 'new');
  await run(join(dir, 'a/data'), { trace: join(dir, 'trace') });
  await run(join(dir, 'b'), { rotatingTrace: { directory: join(dir, 'rotating') } });
  await force(join(dir, 'b'));
  await run(join(dir, 'b'));
  await (await openLedger(join(dir, 'node'), { cluster: 'synod', node: 'a1' })).close();
  const recorder = fileTraces(join(dir, 'paxos'), 'a1', clusterOf(['a1'])).open('law');
  recorder.record({ action: 'Phase1a', params: { b: 0 } });
  recorder.close();
  for (const name of ['trace', 'rotating', 'paxos/law']) expect(readdirSync(join(dir, name))).not.toEqual([]);
  expect(modesIn(dir)).toEqual(new Set(['700', '600']));
});

test('an existing directory is closed to others, and stays readable by its group', async () => {
  const [data, node] = [existingDirectory(0o755), existingDirectory(0o755)];
  await run(data);
  await force(data);
  await run(data);
  await (await openLedger(node, { cluster: 'synod', node: 'a1' })).close();
  // The umask may leave less, and a new directory shows what it leaves.
  const probe = join(temporaryDir(), 'probe');
  mkdirSync(probe, 0o750);
  const { mode } = statSync(probe);
  const expected = new Set([0o750, mode & 0o750, mode & 0o640].map((bits) => bits.toString(8)));
  expect(modesIn(data)).toEqual(expected);
  expect(modesIn(node)).toEqual(new Set(['750', (mode & 0o640).toString(8)]));
});

test('a directory that cannot be closed is logged, and the member starts', async () => {
  const data = existingDirectory(0o1777);
  const events: string[] = [];
  await run(data, { log: ({ event }) => void events.push(event) });
  expect(events).toContain('chmod-failed');
  expect(modesIn(data).difference(new Set(['700', '600']))).toEqual(new Set(['777']));
});

test.runIf(process.geteuid?.() === 0)(
  'root leaves its files to the owner and the group of the directory',
  { tags: 'optional' },
  async () => {
    const data = existingDirectory(0o750);
    chownSync(data, 1234, 4321);
    await run(data);
    await force(data);
    expect(new Set(statsIn(data).map(({ uid, gid }) => `${uid}:${gid}`))).toEqual(new Set(['1234:4321']));
  },
);

test.runIf(process.geteuid?.() === 0)(
  'root leaves a backup and a new data directory to the user who needs them',
  { tags: 'optional' },
  async () => {
    const dir = existingDirectory(0o750);
    const file = join(dir, 'backup');
    const backUp = async (): Promise<Partial<Stats>> => {
      await (await createBackup(file, { cluster: 'log', node: 'a1', configuration: 1, index: 1 })).commit();
      return statSync(file);
    };
    chownSync(dir, 1234, 4321);
    await run(join(dir, 'new/a1'));
    expect(new Set(statsIn(dir).map(({ uid }) => uid))).toEqual(new Set([1234]));
    expect(await backUp()).toMatchObject({ uid: 1234, mode: 0o100600 });
    chownSync(dir, 0, 0);
    expect(await backUp()).toMatchObject({ uid: 1234 });
    chmodSync(dir, 0o1777);
    expect(await backUp()).toMatchObject({ uid: 0 });
  },
);
