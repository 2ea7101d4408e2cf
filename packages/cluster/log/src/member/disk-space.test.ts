import { expect, it } from 'vitest';
import { createDiskSpaceMonitor } from './disk-space.js';

it('a member with a full disk pauses if a quorum of peers has free space, and otherwise uses its reserved space', async () => {
  let free = 1000;
  const peers = new Map([
    ['a2', false],
    ['a3', false],
  ]);
  const events: string[] = [];
  const disk = createDiskSpaceMonitor({
    id: 'a1',
    freeBytes: async () => free,
    reserveBytes: () => 100,
    peerDisks: () => peers,
    isQuorum: ({ size }) => size >= 2,
    log: ({ event }) => events.push(event),
  });
  const check = async (): Promise<readonly boolean[]> => {
    await disk.check();
    return [disk.isFull, disk.isPausedForSpace, disk.isQuorumLowOnSpace];
  };
  expect(await check()).toEqual([false, false, false]);
  free = 99;
  expect(await check()).toEqual([true, true, false]);
  peers.set('a2', true);
  expect(await check()).toEqual([true, false, true]);
  // Slightly more than the reserve is not enough, or the state would flap.
  free = 110;
  expect(await check()).toEqual([true, false, true]);
  free = 130;
  expect(await check()).toEqual([false, false, false]);
  expect(events).toEqual(['disk-full', 'disk-free']);
  // Too few members are reachable, but not for lack of space.
  peers.clear();
  expect(await check()).toEqual([false, false, false]);
});

it('a write to a full disk takes at most half of the space that is left', async () => {
  const disk = createDiskSpaceMonitor({
    id: 'a1',
    freeBytes: async () => 32_768 + 1000,
    reserveBytes: () => Infinity,
    peerDisks: () => new Map(),
    isQuorum: () => false,
    log: () => {},
  });
  await disk.check();
  const allocated = [501, 500, 500, 250, 0].map((bytes) => disk.allocate(bytes));
  expect(allocated).toEqual([false, true, false, true, true]);
  await disk.check();
  expect(disk.allocate(500)).toBe(true);
});

it('a disk that is too small for the margin resumes once it has kept the reserve for five checks', async () => {
  let free = 0;
  const disk = createDiskSpaceMonitor({
    id: 'a1',
    freeBytes: async () => free,
    reserveBytes: () => 256 * 2 ** 20,
    peerDisks: () => new Map(),
    isQuorum: () => true,
    log: () => {},
  });
  const paused = [];
  for (const megabytes of [100, 290, 290, 260, 290, 290, 290, 290, 290, 290, 260]) {
    free = megabytes * 1e6;
    await disk.check();
    paused.push(Number(disk.isPausedForSpace));
  }
  expect(paused.join('')).toBe('11111111001');
});
