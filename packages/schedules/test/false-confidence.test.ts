import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { setTimeout as sleep } from 'node:timers/promises';
import { writeFiles } from '@synod/testing';
import { expect, it, vi } from 'vitest';
import { assertSchedules, failSchedule, type ScheduleScenario } from '../src/index.js';
import { expectReplayableFailure, outcome, remarksOf, silenceWarnings } from './steps.js';

silenceWarnings();

const listed = async (scenario: ScheduleScenario) =>
  remarksOf(await assertSchedules(scenario, { maxOverlaps: 0 }));

const increments =
  (wraps: 'query' | 'handler' | 'nothing', isAtomic = false): ScheduleScenario =>
  async ({ spawn, perform, pause }) => {
    let n = 0;
    const wrap = async <T>(level: string, work: () => T) =>
      level === wraps ? perform(level, work).finally(() => pause('reply')) : work();
    async function increment() {
      const old = await wrap('query', () => n);
      return wrap('query', () => (n = (isAtomic ? n : old) + 1));
    }
    await Promise.all(['a', 'b'].map((name) => spawn(name, () => wrap('handler', increment))));
    assert.equal(n, 2);
  };

it.each(['handler', 'nothing'] as const)(
  'lists the await that hides a race if perform wraps %s',
  async (wraps) => {
    const { unchecked } = await assertSchedules(increments(wraps), { maxOverlaps: 0 });
    expect(unchecked).toMatchObject([
      { waiver: 'not-interleaved', name: expect.stringMatching(/confidence\.test\.ts:21\b/) },
    ]);
  },
);

it('lists no await if each query is a step', async () => {
  await expectReplayableFailure(increments('query'));
  expect(await listed(increments('query', true))).toEqual([]);
});

it('lists a mock that resolves at once, beside one that pauses', async () => {
  const scenario: ScheduleScenario = ({ spawn, pause }) => {
    const charge = vi.fn<() => Promise<void>>().mockResolvedValue();
    async function pay() {
      await pause('log in');
      await charge();
    }
    return Promise.all([spawn('a', pay), spawn('b', pay)]);
  };
  expect(await listed(scenario)).toEqual(['not-interleaved']);
});

const counter =
  (write: 'late' | 'instant', isLocked = false): ScheduleScenario =>
  async ({ spawn, pause }) => {
    let stored = 0;
    const db = {
      async read() {
        await pause('read');
        return stored;
      },
      async late(value: number) {
        await pause('write');
        stored = value;
      },
      instant: (value: number) => Promise.resolve(void (stored = value)),
    };
    const increment = async () => db[write]((await db.read()) + 1);
    let lock: Promise<unknown> | undefined;
    const locked = () => (lock = lock?.then(increment) ?? increment());
    await Promise.all(['a', 'b'].map((name) => spawn(name, isLocked ? locked : increment)));
    assert.equal(stored, 2);
  };

it('lists a mock that writes without a pause', async () => {
  expect(await listed(counter('instant'))).toEqual(['not-interleaved']);
  await expectReplayableFailure(counter('late'));
  expect(await listed(counter('late', true))).toEqual([]);
});

it.each<[string, (done: (value?: unknown) => void) => unknown, string[]]>([
  ['one call', (done) => setImmediate(() => done()), []],
  ['a call from a callback', (done) => setImmediate(() => setImmediate(done)), ['not-interleaved']],
])('treats callbacks in perform like awaits: %s', async (_, work, waivers) => {
  const scenario: ScheduleScenario = ({ spawn, perform, pause }) => {
    const task = () =>
      perform('work', () => new Promise((done) => void work(done))).finally(() => pause('reply'));
    return Promise.all([spawn('a', task), spawn('b', task)]);
  };
  expect(await listed(scenario)).toEqual(waivers);
});

const payments =
  (check: (charges: number) => unknown, isFixed: boolean): ScheduleScenario =>
  ({ spawn, pause }) => {
    let charges = 0;
    let isPaid = false;
    async function pay() {
      if (isPaid) return;
      isPaid = isFixed;
      await Promise.allSettled([check(++charges), pause('charge')]);
      isPaid = true;
    }
    return Promise.all(['a', 'b'].map((name) => spawn(name, () => pay().catch(() => 500))));
  };

it.each<[string, (charges: number) => unknown]>([
  ['node:assert', (n) => assert.equal(n, 1)],
  ['assert()', (n) => assert(n === 1, 'twice')],
  ['vitest', (n) => expect(n).toBe(1)],
  ['an async matcher', (n) => expect(Promise.resolve(n)).resolves.toBe(1)],
])('fails on an assertion of %s that the code catches, unless that is allowed', async (_, check) => {
  const allow = ['caught-assertion'] as const;
  expect(await expectReplayableFailure(payments(check, false))).toContain("allow: ['caught-assertion']");
  expect(remarksOf(await assertSchedules(payments(check, false), { allow }))).toEqual(allow);
  expect(await listed(payments(check, true))).toEqual([]);
});

const failsAfterFirst = (n: number) => n === 1 || failSchedule('charged twice');

it('fails on failSchedule, whoever catches it', async () => {
  expect(await expectReplayableFailure(payments(failsAfterFirst, false))).toContain('charged twice');
  expect(await listed(payments(failsAfterFirst, true))).toEqual([]);
  await expectReplayableFailure(({ perform }) =>
    perform('work', () => sleep(1, 2).then(failsAfterFirst).catch(String)),
  );
});

const prices =
  (pauses: boolean): ScheduleScenario =>
  async ({ spawn, perform, pause }) => {
    let row = 10;
    let cached: number | undefined;
    const query = (work: () => number) => perform('query', work).finally(() => pauses && pause('reply'));
    const read = async () => (cached ??= await query(() => row));
    await Promise.all([
      spawn('read', read),
      spawn('write', () => query(() => (row = 20)).then(() => (cached = undefined))),
    ]);
    assert.equal(await read(), 20);
  };

it('lists that replies keep their order, unless a pause follows them', async () => {
  expect(await listed(prices(false))).toEqual(['ordered-replies']);
  await expectReplayableFailure(prices(true));
});

const pool = `module.exports = (open, maxIdle, usedAt) => async () => {
  if (!(Date.now() - usedAt < maxIdle)) await open();
  usedAt = Date.now();
};`;

it.each([
  ['node_modules/a-pool/index.cjs', 60_000, ['virtual-time']],
  ['node_modules/a-pool/index.cjs', Infinity, []],
  ['application.cjs', Infinity, ['virtual-time']],
])('lists the clock unless the time cannot matter: %s, idle for %d', async (file, maxIdle, waivers) => {
  const createPool = createRequire(import.meta.url)(`${writeFiles({ [file]: pool })}/${file}`);
  const scenario: ScheduleScenario = ({ spawn, pause }) => {
    const use = createPool(() => pause('open'), maxIdle);
    return Promise.all([spawn('a', use), spawn('b', use)]);
  };
  expect(await listed(scenario)).toEqual(waivers);
});

it('lists a task that awaits a promise which a mock has derived from spawn', async () => {
  for (const derive of [
    (task: Promise<void>) => task.catch(String),
    (task: Promise<void>) => Promise.all([task, task]),
  ]) {
    const scenario: ScheduleScenario = ({ spawn, pause }) =>
      spawn('request', async () => void (await derive(spawn('job', () => pause('io')))));
    expect(
      (await assertSchedules(scenario, { allow: ['no-concurrency'] })).unchecked
        .map(({ reason }) => reason)
        .join(),
    ).toContain('void spawn');
  }
});

it('names the spawn that a hanging task waits for', async () => {
  const scenario: ScheduleScenario = ({ spawn }) => {
    const order: Promise<unknown> = spawn('order', () => spawn('ordered', () => order));
  };
  expect(await outcome(assertSchedules(scenario))).toMatch(
    /hang.*"order" waits for .*"ordered".*void spawn/s,
  );
});

it('does not list a task that awaits its tasks together', async () => {
  const scenario: ScheduleScenario = ({ spawn, pause }) =>
    spawn('parent', () => Promise.all(['a', 'b'].map((name) => spawn(name, () => pause(name)))));
  expect(await listed(scenario)).toEqual([]);
});
