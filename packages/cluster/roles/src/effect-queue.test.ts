import { expect, it } from 'vitest';
import { effectQueue } from './effect-queue.js';
import type { Effect, LedgerRecord } from './role.js';

const persist = (bal: number): Effect => ({ type: 'persist', record: { type: 'promise', bal } });
const undecided = (bal: number): Effect => ({ type: 'undecided', bal });

function setup() {
  const appended: (readonly [instance: string, record: LedgerRecord])[] = [];
  const queue = effectQueue<string>((instance, record) => void appended.push([instance, record]));
  const release = (durable: number): readonly string[] =>
    queue.release(durable).map(({ of, effect }) => `${of} ${effect.type === 'undecided' ? effect.bal : ''}`);
  return { queue, appended, release };
}

it('appends records to the WAL immediately, in order', () => {
  const { queue, appended } = setup();
  queue.push('x', [persist(1), undecided(1), persist(2)]);
  queue.push('y', [persist(3)]);
  expect(appended.map(([instance, { bal }]) => [instance, bal])).toEqual([
    ['x', 1],
    ['x', 2],
    ['y', 3],
  ]);
});

it('holds effects back until all earlier records are durable, across instances', () => {
  const { queue, release } = setup();
  queue.push('x', [undecided(0), persist(1), undecided(1)]);
  queue.push('y', [undecided(2), persist(2), undecided(3)]);
  expect(release(0)).toEqual(['x 0']);
  expect(release(0)).toEqual([]);
  expect(release(1)).toEqual(['x 1', 'y 2']);
  expect(queue.size).toBe(1);
  expect(release(2)).toEqual(['y 3']);
  expect(queue.size).toBe(0);
});

it('releases later effects immediately when all records are durable', () => {
  const { queue, release } = setup();
  queue.push('x', [persist(1), undecided(1)]);
  expect(release(1)).toEqual(['x 1']);
  queue.push('x', [undecided(2)]);
  expect(release(1)).toEqual(['x 2']);
});
