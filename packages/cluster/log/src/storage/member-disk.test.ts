import { clusterOf } from '@synod/roles';
import { type MemoryDisk, memoryDisk } from '@synod/runtime';
import { expect, test } from 'vitest';
import { diskIn } from './member-disk.js';
import { readLogsIn } from './read-log-in.js';

const large = new Uint8Array(9 * 1024 ** 2).fill(7);
const cluster = clusterOf(['a1'], { name: 'log' });

test('the program reads the state of earlier members to its end, although nobody else needs that any more', async () => {
  const place = diskIn('data', 'a1', 'log', memoryDisk());
  const earlier = await place.open(1, cluster);
  const writer = await earlier.writeSnapshot({ slot: 1, index: 1 });
  await writer.write(large);
  await writer.commit();
  const reading = await earlier.readSnapshot();
  await earlier.close();
  await place.forgetBefore(2);
  expect(Buffer.compare((await reading?.read(0, large.length)) ?? Buffer.alloc(0), large)).toBe(0);
});

/** A member that has gone on twice, with a snapshot in each log. The disk ends with the given step of forgetting. */
async function forgetting(steps: number): Promise<{ readonly disk: MemoryDisk; readonly isDone: boolean }> {
  let left = Infinity;
  const disk = memoryDisk({
    fault({ type }) {
      if (!['remove', 'rename', 'truncate', 'write'].includes(type)) return undefined;
      left -= 1;
      if (left < 0) throw new Error('killed');
      return undefined;
    },
  });
  const place = diskIn('data', 'a1', 'log', folders(disk));
  for (const number of [1, 2, 3]) {
    const configuration = { number, identity: 'c', members: { a1: { address: '', disk: 'd' } } };
    const first = { beginning: { configuration, index: number }, identity: 'd', acquaintances: [] };
    const store = await place.open(number, cluster, number === 1 ? undefined : first);
    for (const slot of [1, 2]) {
      const writer = await store.writeSnapshot({ slot, index: slot + number });
      await writer.write(Uint8Array.of(slot));
      await writer.commit();
      store.checkpoint([]);
      await store.sync();
    }
    await store.close();
  }
  left = steps;
  const isDone = await place.forgetBefore(3).then(
    () => true,
    () => false,
  );
  left = Infinity;
  return { disk, isDone };
}

/** The disk in memory knows no folders, and does not name them. */
function folders(disk: MemoryDisk): MemoryDisk {
  const list = async (folder: string): Promise<readonly string[]> => [
    ...(await disk.list(folder)),
    ...(folder === 'data' ? ['configuration.2', 'configuration.3'] : []),
  ];
  return { ...disk, list };
}

test('a process that ends while it removes earlier logs leaves nothing that looks damaged', async () => {
  for (let steps = 0, isDone = false; !isDone; steps += 1) {
    const left = await forgetting(steps);
    isDone = left.isDone;
    const { logs, damage } = await readLogsIn('data', folders(left.disk));
    expect([steps, damage.map(({ message }) => message)]).toEqual([steps, []]);
    expect(logs.at(-1)).toMatchObject({ configuration: 3, snapshot: { slot: 2 } });
  }
});
