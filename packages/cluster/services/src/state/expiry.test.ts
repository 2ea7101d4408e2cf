import { expect, test, vi } from 'vitest';
import type { Entry } from './entry.js';
import { expiry } from './expiry.js';

test('a session ends when it gives no sign of life for its time, counted anew after each election', () => {
  const sessions = new Map([[1, { ttl: 300, activity: 1 }]]);
  const proposed: Entry[] = [];
  let ballot = 1;
  const lives = expiry({
    sessions,
    isLeading: () => true,
    election: () => `${ballot}`,
    tick: 100,
    propose: async (entry) => proposed.push(entry),
  });
  const pass = (ticks: number): void => {
    for (let tick = 0; tick < ticks; tick += 1) lives.tick();
  };
  pass(4);
  expect([lives.left(1), lives.left(2), proposed]).toEqual([0, undefined, []]);
  sessions.set(1, { ttl: 300, activity: 7 });
  pass(2);
  expect(lives.left(1)).toBe(200);
  ballot = 2;
  pass(4);
  expect(proposed).toEqual([]);
  pass(1);
  expect(proposed).toEqual([{ type: 'expire', sessions: [{ session: 1, activity: 7 }] }]);
});

test('only the leader ends sessions, and proposes one entry at a time', async () => {
  const sessions = new Map([[1, { ttl: 0, activity: 1 }]]);
  const proposed: Entry[] = [];
  let isLeading = false;
  let apply = (): void => {};
  const lives = expiry({
    sessions,
    isLeading: () => isLeading,
    tick: 100,
    propose: (entry) =>
      new Promise<void>((resolve) => {
        proposed.push(entry);
        apply = resolve;
      }),
  });
  for (let tick = 0; tick < 5; tick += 1) lives.tick();
  expect(proposed).toEqual([]);
  isLeading = true;
  for (let tick = 0; tick < 5; tick += 1) lives.tick();
  expect(proposed).toHaveLength(1);
  apply();
  await Promise.resolve();
  lives.tick();
  expect(proposed).toHaveLength(2);
});

test('many sessions that end together do so little by little, and commands come in between', async () => {
  const sessions = new Map(Array.from({ length: 250 }, (_, id) => [id, { ttl: 0, activity: 1 }]));
  const log: unknown[] = [];
  const lives = expiry({
    sessions,
    isLeading: () => true,
    tick: 100,
    async propose(entry) {
      if (entry.type === 'expire') log.push(entry.sessions.length);
    },
  });
  for (let tick = 0; tick < 3; tick += 1) lives.tick();
  const other = (async () => void log.push('command'))();
  await vi.waitFor(() => expect(log).toEqual([100, 'command', 100, 50]));
  await other;
});

test('the last commands of ended sessions are forgotten after the time that is stated, and not before', () => {
  const ended = new Map([
    [3, 0],
    [1, 0],
  ]);
  const forgotten: number[] = [];
  const lives = expiry({
    sessions: new Map(),
    ended,
    isLeading: () => true,
    tick: 100,
    remember: 6000,
    async propose(entry) {
      if (entry.type !== 'forget') return;
      for (const session of entry.sessions) if (ended.delete(session)) forgotten.push(session);
    },
  });
  lives.tick();
  ended.set(2, 0);
  for (let tick = 0; tick < 60; tick += 1) lives.tick();
  expect(forgotten).toEqual([]);
  lives.tick();
  expect(forgotten).toEqual([3, 1]);
});
