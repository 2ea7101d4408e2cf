import { chmodSync, cpSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { bootstrapLog, createBackup, forceNewCluster, openBackup } from '@synod/log/internal';
import { backUp, importEtcd, restoreBackup, store } from '@synod/services';
import { temporaryDir } from '@synod/testing';
import * as fc from 'fast-check';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { replaceBackup } from '../src/client/replace-backup.js';
import { revisionLead } from '../src/restore-backup.js';
import { createStateMachine } from '../src/state/machine.js';
import { storeV2 } from '../src/store/state-machine.js';
import { servedMembers } from './etcd/served-members.js';

/** A store of one member, and what an operator can do to it. */
async function operatedStore() {
  const { dir, members, start, initialMembers } = await servedMembers('a1');
  let [member] = initialMembers;
  const [data, address] = [join(dir, 'a1'), members['a1'] ?? ''];
  const target = { id: 'a1', data, address, cluster: 'test' };
  const restart = async (change: () => unknown): Promise<void> => {
    await member.stop();
    await change();
    member = await start('a1');
  };
  const rebuild = (fill: () => unknown): Promise<void> =>
    restart(() => {
      rmSync(data, { recursive: true });
      return fill();
    });
  const survivor = { folder: data, node: 'a1', cluster: 'test', address };
  const forceNow = () => forceNewCluster({ ...survivor, leadOf: revisionLead });
  return {
    dir,
    data,
    restart,
    lose: () => rebuild(() => {}),
    restore: (name: string) => rebuild(() => restoreBackup(store, join(dir, name), target)),
    importFrom: (url: string) => rebuild(() => importEtcd(url, target)),
    url: () => member.etcd ?? '',
    /** Starts over with a revision that is far from the index, as after an import by 1.6.0. */
    startAt: (revision: number, index: number) =>
      rebuild(() => {
        const machine = createStateMachine(storeV2());
        machine.skip(revision, 'force');
        machine.index = index;
        return bootstrapLog(survivor, { index, state: machine.snapshot() });
      }),
    force: () => restart(forceNow),
    forceCopy: (name: string) =>
      rebuild(() => {
        cpSync(join(dir, name), data, { recursive: true });
        return forceNow();
      }),
    backUp: (name: string) => backUp([address], join(dir, name)),
    async put(value = ''): Promise<number> {
      return (await member.execute({ type: 'put', key: Buffer.from('k'), value: Buffer.from(value) }))
        .revision;
    },
  };
}

const keptIn = (dir: string): string[] => readdirSync(dir).filter((name) => name.startsWith('nightly.'));

test('a nightly job keeps one copy for each empty start, restore and forced recovery', async () => {
  const shop = await operatedStore();
  await shop.put('forty-crates');
  await shop.backUp('nightly');
  for (const [i, event] of [shop.lose, () => shop.restore('nightly'), shop.force].entries()) {
    const old = readFileSync(join(shop.dir, 'nightly'));
    await event();
    // The empty cluster passes the index of the old backup.
    for (let n = 0; n < 10; n += 1) await shop.put();
    const { warning = '' } = await shop.backUp('nightly');
    expect(readFileSync(warning.split('kept as ')[1] ?? '')).toEqual(old);
    await shop.put();
    expect(await shop.backUp('nightly')).not.toHaveProperty('warning');
    expect(keptIn(shop.dir)).toHaveLength(i + 1);
  }
});

describe('replacing a backup', () => {
  const info = { cluster: 'shop', member: 'a1', configuration: 1, index: 5 };
  const own = { ...info, identity: 'own' };
  const write = async (file: string, header: Parameters<typeof replaceBackup>[1]): Promise<string> => {
    const writer = await createBackup(file, { ...header, node: header.member });
    return replaceBackup(file, header, () => writer.commit());
  };

  test.each([
    ['the same index', own, 0],
    ['a later index', { ...own, index: 6 }, 1],
    ['no identity', info, 1],
    ['an unverified state', { ...own, isUnverified: true as const }, 1],
  ])('with %s', async (_, old, copies) => {
    const dir = temporaryDir();
    for (const header of [old, own, own]) await write(join(dir, 'nightly'), header);
    expect(keptIn(dir)).toHaveLength(copies);
  });

  test('loses nothing if jobs of several clusters run at once', async () => {
    const dir = temporaryDir();
    const identities = ['a', 'b', 'c', 'd'];
    await Promise.all(identities.map((identity) => write(join(dir, 'nightly'), { ...info, identity })));
    const backups = await Promise.all(readdirSync(dir).map((name) => openBackup(join(dir, name))));
    for (const backup of backups) await backup.close();
    expect(new Set(backups.map(({ identity }) => identity))).toEqual(new Set(identities));
  });

  test('keeps a stricter mode, and is private in a directory of a group', async () => {
    const dir = temporaryDir();
    const file = join(dir, 'nightly');
    chmodSync(dir, 0o750);
    await write(file, own);
    for (const [before, after] of [
      [0o644, 0o600],
      [0o400, 0o400],
    ] as const) {
      chmodSync(file, before);
      await write(file, own);
      expect(statSync(file).mode & 0o777).toBe(after);
    }
  });
});

test('revisions rise across any sequence of restores, forced recoveries and imports', async () => {
  const shop = await operatedStore();
  const [source] = (await servedMembers('a1')).initialMembers;
  let last = await shop.put();
  await shop.backUp('first');
  await shop.restart(() => cpSync(shop.data, join(shop.dir, 'copy'), { recursive: true }));
  const restoreFirst = () => shop.restore('first');
  const restoreSecond = () => shop.restore('second');
  const forceCopy = () => shop.forceCopy('copy');
  const importSource = () => shop.importFrom(source.etcd ?? '');
  // The clock advances by a minute for each step, whatever the speed of the machine.
  const clock = vi.spyOn(Date, 'now');
  onTestFinished(() => clock.mockRestore());
  let now = Date.UTC(2030, 0);
  const steps = [
    restoreFirst,
    restoreFirst,
    () => shop.backUp('second'),
    restoreSecond,
    restoreSecond,
    shop.force,
  ];
  for (const [i, step] of [
    ...steps,
    forceCopy,
    importSource,
    importSource,
    shop.force,
    restoreFirst,
  ].entries()) {
    now += 60_000;
    clock.mockReturnValue(now);
    await step();
    const revision = await shop.put();
    expect(revision, `step ${i}`).toBeGreaterThan(last);
    last = revision;
  }
  await shop.backUp('third');
  for (const wrong of [0, Date.UTC(2029, 0), Date.UTC(2300, 0)]) {
    clock.mockReturnValue(wrong);
    await shop.restore('third');
    const gap = (await shop.put()) - last;
    expect(gap).toBeGreaterThanOrEqual(1e9);
    expect(gap).toBeLessThan(2e9 + 1);
  }
});

test.each([
  ['ahead of', 1e9, 1],
  ['behind', 1, 1e9],
])(
  'revisions rise across random recoveries of a store whose revision is %s its index',
  async (_, revision, index) => {
    const [shop, source] = [await operatedStore(), await operatedStore()];
    const clock = vi.spyOn(Date, 'now');
    onTestFinished(() => clock.mockRestore());
    let now = Date.UTC(2060, 0);
    clock.mockImplementation(() => now);
    await source.backUp('empty');
    await source.restore('empty');
    await shop.startAt(revision, index);
    let last = await shop.put();
    const kinds = fc.constantFrom('restore', 'force', 'forceCopy', 'import');
    const random = fc.tuple(kinds, fc.nat(), fc.constantFrom(1000, 60_000, 3_600_000, 10_800_000));
    const steps = [
      ['force', 0, 1000],
      ['restore', 0, 1000],
      ['import', 0, 1000],
      ...(await fc.sample(random, { seed: revision, numRuns: 12 })),
    ] as const;
    for (const [i, [kind, pick, pause]] of steps.entries()) {
      await shop.backUp(`backup${i}`);
      await shop.restart(() => cpSync(shop.data, join(shop.dir, `copy${i}`), { recursive: true }));
      now += pause;
      if (kind === 'restore') await shop.restore(`backup${pick % (i + 1)}`);
      else if (kind === 'forceCopy') await shop.forceCopy(`copy${pick % (i + 1)}`);
      else await (kind === 'force' ? shop.force() : shop.importFrom(source.url()));
      const next = await shop.put();
      expect(next, `step ${i}: ${kind}`).toBeGreaterThan(last);
      last = next;
    }
  },
);
