import { expect, it } from 'vitest';
import { diskPace, pace } from './member-condition.js';

it('a disk is slow if half of what it writes takes long, and is well again when little does', () => {
  const disk = diskPace();
  const write = (times: number, seconds: number): void => {
    for (let at = 0; at < times; at += 1) disk.synced(seconds);
  };
  // A process that stood still has one slow sync, and a busy disk some.
  write(1, 30);
  expect(disk.look()).toBeUndefined();
  write(20, 0.01);
  write(4, 0.2);
  expect(disk.look()).toBeUndefined();
  write(30, 0.2);
  expect(disk.look()).toBe('begun');
  write(30, 0.2);
  expect(disk.look()).toBeUndefined();
  // Nobody writes: that says nothing of the disk.
  expect(Array.from({ length: 9 }, () => disk.look())).toEqual(Array(9).fill(undefined));
  write(20, 0.01);
  expect(disk.look()).toBe('over');
});

it('a member is far behind if it does not come to where the leader was in 10 s', () => {
  const look = pace();
  const seen = (seconds: number, applied: number, current?: number): unknown =>
    look({ current, applied, now: 1000 * seconds });
  // It is always a little behind, and gets there.
  expect([seen(0, 90, 100), seen(5, 190, 200), seen(10, 290, 300)]).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
  expect(seen(15, 295, 900)).toBeUndefined();
  expect(seen(20, 299, 1500)).toBe('begun');
  expect([seen(25, 310, 2000), seen(30, 400, 2500)]).toEqual([undefined, undefined]);
  // Without a leader nobody can say that it has caught up.
  expect(seen(40, 400)).toBeUndefined();
  expect(seen(45, 2600, 2600)).toBe('over');
  expect(seen(60, 2600, 2600)).toBeUndefined();
});
