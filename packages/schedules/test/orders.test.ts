// The search must run every order that Node allows, and no other.
import { AsyncLocalStorage } from 'node:async_hooks';
import { stat } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import type { ScheduleScenario } from '../src/index.js';
import { check, orders, type Program, remarksOf, silenceWarnings } from './steps.js';

silenceWarnings();

const factorial = (n: number): number => (n === 0 ? 1 : n * factorial(n - 1));

describe('the number of schedules', () => {
  it.each([[[1]], [[2, 2]], [[3, 1, 2]], [[3, 3, 3]]])(
    'is the multinomial coefficient for tasks of %j steps',
    async (lengths) => {
      const program: Program = (mark, { spawn, pause }) => {
        for (const [task, length] of lengths.entries()) {
          spawn('task', async () => {
            mark(`${task}`);
            for (let i = 1; i < length; i++) await pause('io').then(() => mark(`${task}`));
          });
        }
      };
      const expected = lengths.reduce(
        (n, length) => n / factorial(length),
        factorial(lengths.reduce((a, b) => a + b)),
      );
      const report = await check((context) => program(() => undefined, context), { maxOverlaps: 0 });
      expect(report).toMatchObject({ mode: 'exhaustive', schedules: expected });
      expect(await orders(program, { maxOverlaps: 0 })).toHaveLength(expected);
    },
  );

  // Each of three tasks starts in a new turn, or overlaps the step before it with one of five gaps.
  it.each([
    [0, 1],
    [1, 1 + 3 * 5],
    [2, 1 + 3 * 5 + 3 * 5 * 5],
  ])('counts choices and %i overlaps', async (maxOverlaps, boundaries) => {
    const scenario: ScheduleScenario = ({ spawn, choose }) => {
      for (const name of 'abc') spawn(name, () => name === 'a' && choose([1, 2]));
    };
    expect((await check(scenario, { maxOverlaps })).schedules).toBe(factorial(3) * 2 * boundaries);
  });
});

const savedClearTimeout = clearTimeout;
const savedClearImmediate = clearImmediate;

/** Each has one order when it starts in an I/O callback, and marks `.` last. */
const deterministic: Record<string, (mark: (name: string) => void) => unknown> = {
  'ticks, microtasks, immediates and timers': (mark) => {
    setTimeout(mark, 0, '.');
    setImmediate(mark, 'i');
    queueMicrotask(() => mark('m'));
    process.nextTick(mark, 'n');
  },
  'nested immediates': (mark) => {
    setImmediate(() => {
      setImmediate(mark, '.');
      queueMicrotask(() => mark('m'));
    });
    setImmediate(mark, 'b');
  },
  'delays that count as 1 ms': (mark) => {
    setTimeout(mark, 1, 'a');
    setTimeout(mark, 0, 'b');
    setTimeout(() => mark('.'));
  },
  'cancelled timers': (mark) => {
    const timer = setTimeout(mark, 1, 'a');
    clearTimeout(timer);
    timer.refresh();
    clearTimeout(setTimeout(() => mark('b'), 1)[Symbol.toPrimitive]());
    savedClearTimeout(setTimeout(mark, 1, 'c'));
    savedClearImmediate(setImmediate(mark, 'd'));
    setTimeout(mark, 1, '.');
  },
  'an immediate that is passed to clearTimeout': (mark) => clearTimeout(setImmediate(mark, '.') as never),
  'a refreshed timer': (mark) => {
    const timer = setTimeout(mark, 2, '.');
    setTimeout(mark, 2, 'a');
    timer.refresh();
  },
  'an interval that clears itself': (mark) => {
    let count = 0;
    const interval = setInterval(() => {
      mark(++count === 3 ? '.' : 'a');
      if (count === 3) clearInterval(interval);
    }, 1);
  },
  'an aborted sleep': (mark) =>
    sleep(600_000, 0, { signal: AbortSignal.timeout(1) }).catch(({ name, code, cause }) =>
      mark(`${name} ${code} ${cause.name}.`),
    ),
  'the context of a timer': (mark) => {
    const storage = new AsyncLocalStorage<string>();
    const read = (): void => {
      mark(`${storage.getStore()}.`);
      storage.disable();
    };
    storage.run('request', () => setTimeout(read, 1));
  },
};

it.each(Object.entries(deterministic))('agrees with the real event loop on %s', async (_, program) => {
  let real = '';
  await new Promise<void>((resolve) => {
    const mark = (name: string): void => {
      real += name;
      if (name.endsWith('.')) resolve();
    };
    stat('.', () => void program(mark));
  });
  expect(await orders((mark, { spawn }) => spawn('io', () => program(mark)), { maxOverlaps: 0 })).toEqual([
    real,
  ]);
});

it.each<[string, Program, string]>([
  [
    'a timer races with an immediate outside I/O',
    (mark) => [setTimeout(mark, 0, 't'), setImmediate(mark, 'i')],
    'it ti',
  ],
  [
    'an immediate wins inside a timer',
    (mark) => setTimeout(() => [setTimeout(mark, 0, 't'), setImmediate(mark, 'i')]),
    'it',
  ],
  [
    'I/O does not split a batch of immediates',
    (mark, { pause }) => [
      setImmediate(mark, 'a'),
      setImmediate(mark, 'b'),
      pause('io').then(() => mark('p')),
    ],
    'abp pab',
  ],
  [
    'timers that are set together keep their order',
    (mark) => [setTimeout(mark, 20, 'b'), setTimeout(mark, 10, 'a')],
    'ab',
  ],
  [
    'I/O does not interrupt microtasks',
    (mark, { pause }) =>
      ['a', 'b'].map((name) =>
        pause(name)
          .then(() => mark(name))
          .then(() => mark(name)),
      ),
    'aabb bbaa',
  ],
  [
    'a task can',
    (mark, { spawn }) =>
      ['a', 'b'].map((name) => spawn(name, () => [mark(name), queueMicrotask(() => mark(name))])),
    'aabb abab baba bbaa',
  ],
  [
    'a task can start before the microtasks of the scenario',
    (mark, { spawn }) => [queueMicrotask(() => mark('m')), spawn('a', () => mark('a'))],
    'am ma',
  ],
  [
    'or before those of the task that spawned it',
    (mark, { spawn }) =>
      spawn('parent', () => [queueMicrotask(() => mark('m')), spawn('a', () => mark('a'))]),
    'am ma',
  ],
  [
    'an async caller sees microtasks before ticks',
    (mark, { spawn }) => spawn('a', () => [queueMicrotask(() => mark('m')), process.nextTick(mark, 'n')]),
    'mn nm',
  ],
])('%s', async (_, program, expected) => {
  expect((await orders(program)).join(' ')).toBe(expected);
});

/** Each chain is a list of sleeps, in which 0 stands for I/O. This tries every duration of the I/O. */
function timedOrders(chains: readonly (readonly number[])[]): readonly string[] {
  const found = new Set<string>();
  type Wait = { chain: number; index: number; due: number };
  const waitOf = (chain: number, index: number, now: number): Wait[] => {
    const delay = chains[chain]?.[index];
    return delay === undefined ? [] : [{ chain, index, due: delay === 0 ? Infinity : now + delay }];
  };
  const visit = (waits: readonly Wait[], now: number, order: string): void => {
    if (waits.length === 0) found.add(order);
    const timer = waits.find(({ due }) => due === now);
    for (const wait of waits.filter((other) => other === timer || other.due === Infinity))
      visit(
        [...waits.filter((other) => other !== wait), ...waitOf(wait.chain, wait.index + 1, now)],
        now,
        order + wait.chain,
      );
    if (timer === undefined && waits.some(({ due }) => due < Infinity)) visit(waits, now + 1, order);
  };
  visit(
    chains.flatMap((_, chain) => waitOf(chain, 0, 0)),
    0,
    '',
  );
  return [...found].toSorted();
}

it.each([
  [[[10], [0, 5, 1]]],
  [
    [
      [4, 2],
      [0, 3, 3],
      [0, 5],
    ],
  ],
  [[[0, 2, 0, 2], [0, 3], [5]]],
  [
    [
      [0, 2],
      [0, 2],
      [1, 0, 4],
    ],
  ],
])('orders the timers of %j as some duration of the I/O would', async (chains) => {
  const program: Program = (mark, { pause }) =>
    chains.map(async (delays, chain) => {
      for (const delay of delays) {
        await (delay === 0 ? pause('io') : sleep(delay));
        mark(`${chain}`);
      }
    });
  expect(await orders(program)).toEqual(timedOrders(chains));
});

it('advances all clocks together', async () => {
  const read = (): number[] => [
    Date.now(),
    Number(new Date()),
    performance.now(),
    Number(process.hrtime.bigint()) / 1e6,
    process.hrtime()[0] * 1000,
    process.uptime() * 1000,
  ];
  const report = await check(async () => {
    const before = read();
    await sleep(3000);
    expect(read()).toEqual(before.map((time) => time + 3000));
  });
  expect(remarksOf(report)).toEqual(['virtual-time']);
});

it('keeps the order of timers consistent with a time that was read', async () => {
  const report = await check(async ({ pause }) => {
    const start = Date.now();
    const long = sleep(100, 'long');
    await pause('io');
    const expected = Date.now() - start < 50 ? 'short' : 'long';
    expect(await Promise.race([long, sleep(50, 'short')])).toBe(expected);
  });
  expect(remarksOf(report)).toEqual(['virtual-time', 'late-timers']);
});
