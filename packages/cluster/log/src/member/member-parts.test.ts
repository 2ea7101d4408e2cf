import { expect, it } from 'vitest';
import { room } from './member-parts.js';

it('leaves the work to others while a quorum of them has room, and otherwise goes on with its reserve', async () => {
  let free = 1000;
  const others = new Map([
    ['a2', false],
    ['a3', false],
  ]);
  const events: string[] = [];
  const disk = room({
    id: 'a1',
    free: async () => free,
    reserve: () => 100,
    others: () => others,
    isQuorum: ({ size }) => size >= 2,
    log: ({ event }) => events.push(event),
  });
  const seen = async (): Promise<readonly boolean[]> => {
    await disk.look();
    return [disk.isFull, disk.isAside, disk.isShort];
  };
  expect(await seen()).toEqual([false, false, false]);
  free = 99;
  expect(await seen()).toEqual([true, true, false]);
  others.set('a2', true);
  expect(await seen()).toEqual([true, false, true]);
  // A little room is not enough: it would come and go each minute.
  free = 110;
  expect(await seen()).toEqual([true, false, true]);
  free = 130;
  expect(await seen()).toEqual([false, false, false]);
  expect(events).toEqual(['disk-full', 'disk-free']);
  // Too few are there, but not for lack of room.
  others.clear();
  expect(await seen()).toEqual([false, false, false]);
});
