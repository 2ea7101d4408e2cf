import { clusterOf } from '@synod/roles';
import { type MemoryDisk, memoryDisk } from '@synod/runtime';
import { expect, test } from 'vitest';
import { inspectLogs } from './inspect.js';
import { openMemberDisk } from './member-disk.js';
import { listLogFiles } from './recover.js';

const large = new Uint8Array(9 * 1024 ** 2).fill(7);
const cluster = clusterOf(['a1'], { name: 'log' });

test('a snapshot of an earlier configuration stays readable while its log is removed', async () => {
  const memberDisk = openMemberDisk('data', 'a1', 'log', memoryDisk());
  const earlier = await memberDisk.open(1, cluster);
  const writer = await earlier.writeSnapshot({ slot: 1, index: 1 });
  await writer.write(large);
  await writer.commit();
  const reader = await earlier.readSnapshot();
  await earlier.close();
  await memberDisk.removeLogsBefore(2);
  expect(Buffer.compare((await reader?.read(0, large.length)) ?? Buffer.alloc(0), large)).toBe(0);
});

/**
 * A member with three configurations, each with a snapshot. The process is killed after `steps` steps of removing the
 * first two.
 */
async function crashDuringRemoval(
  steps: number,
): Promise<{ readonly disk: MemoryDisk; readonly isDone: boolean }> {
  let remaining = Infinity;
  const disk = memoryDisk({
    fault({ type }) {
      if (!['remove', 'rename', 'truncate', 'write'].includes(type)) return undefined;
      remaining -= 1;
      if (remaining < 0) throw new Error('killed');
      return undefined;
    },
  });
  const memberDisk = openMemberDisk('data', 'a1', 'log', withDirectories(disk));
  for (const number of [1, 2, 3]) {
    const configuration = { number, identity: 'c', members: { a1: { address: '', disk: 'd' } } };
    const first = { beginning: { configuration, index: number }, identity: 'd', acquaintances: [] };
    const store = await memberDisk.open(number, cluster, number === 1 ? undefined : first);
    for (const slot of [1, 2]) {
      const writer = await store.writeSnapshot({ slot, index: slot + number });
      await writer.write(Uint8Array.of(slot));
      await writer.commit();
      store.checkpoint([]);
      await store.sync();
    }
    await store.close();
  }
  remaining = steps;
  const isDone = await memberDisk.removeLogsBefore(3).then(
    () => true,
    () => false,
  );
  remaining = Infinity;
  return { disk, isDone };
}

/** Adds the subdirectories, which the in-memory disk does not list. */
function withDirectories(disk: MemoryDisk): MemoryDisk {
  const list = async (dir: string): Promise<readonly string[]> => [
    ...(await disk.list(dir)),
    ...(dir === 'data' ? ['configuration.2', 'configuration.3'] : []),
  ];
  return { ...disk, list };
}

test('a crash while earlier logs are removed leaves nothing that looks corrupt', async () => {
  for (let steps = 0, isDone = false; !isDone; steps += 1) {
    const result = await crashDuringRemoval(steps);
    isDone = result.isDone;
    const { logs, damage } = await inspectLogs('data', withDirectories(result.disk));
    expect([steps, damage.map(({ message }) => message)]).toEqual([steps, []]);
    expect(logs.at(-1)).toMatchObject({ configuration: 3, snapshot: { slot: 2 } });
  }
});

test('a member that joins a later configuration leaves a marker where an old release would start a new log', async () => {
  const disk = memoryDisk();
  const configuration = { number: 2, identity: 'c', members: { a1: { address: '', disk: 'd' } } };
  const first = { beginning: { configuration, index: 2 }, identity: 'd', acquaintances: [] };
  await (await openMemberDisk('data', 'a1', 'log', disk).open(2, cluster, first)).close();
  const { segments } = await listLogFiles({ disk, folder: 'data' });
  expect(segments).toEqual([1]);
});
