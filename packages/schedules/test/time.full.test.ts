import assert from 'node:assert/strict';
import { setImmediate as immediate, setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { assertSchedules, type ScheduleScenario } from '../src/index.js';
import {
  check,
  expectReplayableFailure,
  orders,
  outcome,
  type Program,
  remarksOf,
  silenceWarnings,
} from './steps.js';

silenceWarnings();

const modes = [{}, { seed: 1, maxSchedules: 200 }, { seed: 1, maxSchedules: 200, maxRepeats: 100 }];

describe.each(modes)('with %j', (options) => {
  const worker =
    (period: number, waitsForJob: boolean): ScheduleScenario =>
    async ({ pause }) => {
      const heartbeat = setInterval(() => undefined, period);
      let isDone = false;
      const job = pause('job').then(() => (isDone = true));
      await Promise.race([job, sleep(30_000)]);
      clearInterval(heartbeat);
      if (waitsForJob) await job;
      assert.ok(isDone, 'the job is still running');
    };

  it.each([1000, 10])('I/O loses against a timeout beside a heartbeat of %i ms', async (period) => {
    expect(await expectReplayableFailure(worker(period, false), options)).toMatch(/ms, [\d,]+ times/);
    expect(await outcome(check(worker(period, true), options))).toBe('passed');
  });

  it('I/O loses against a timeout that counts ticks', async () => {
    const scenario: ScheduleScenario = async ({ pause }) => {
      let ticks = 0;
      const ticker = setInterval(() => ticks++, 100);
      await pause('reply');
      clearInterval(ticker);
      assert.ok(ticks < 30);
    };
    await expectReplayableFailure(scenario, options);
  });

  const lease =
    (margin: number): ScheduleScenario =>
    async ({ pause }) => {
      const expiry = Date.now() + 100;
      let isHeld = true;
      setTimeout(() => (isHeld = false), 100);
      await pause('load');
      if (new Date().getTime() + margin >= expiry) return;
      await sleep(20);
      assert.ok(isHeld, 'wrote without the lease');
    };

  it('a lease expires after a reading of the clock, unless the margin is enough', async () => {
    await expectReplayableFailure(lease(0), options);
    await expectReplayableFailure(lease(19), options);
    expect(await outcome(check(lease(20), options))).toBe('passed');
  });

  it.each<[string, ScheduleScenario]>([
    ['defers its log line', () => setImmediate(String)],
    ['sets a timeout', () => setTimeout(String, 1)],
    ['sends a ping', ({ pause }) => pause('ping')],
  ])('a lease expires beside a heartbeat that %s', async (_, tick) => {
    await expectReplayableFailure(
      async (context) => {
        const heartbeat = setInterval(tick, 3, context);
        await lease(0)(context);
        clearInterval(heartbeat);
      },
      { ...options, maxTurns: 40 },
    );
  });

  it('a heartbeat renews its lease during a stall', async () => {
    const scenario: ScheduleScenario = async ({ pause }) => {
      const expiry = setTimeout(() => assert.fail('expired'), 250);
      const heartbeat = setInterval(() => expiry.refresh(), 100);
      await Promise.race([pause('job'), sleep(2000)]);
      for (const timer of [expiry, heartbeat]) clearTimeout(timer);
    };
    expect(await outcome(check(scenario, options))).toBe('passed');
  });

  it('a long sleep beside a heartbeat is no hang, but an endless wait may be', async () => {
    const waiting =
      (onTimeout: () => unknown): ScheduleScenario =>
      async ({ pause }) => {
        const heartbeat = setInterval(() => undefined, 100);
        if (await Promise.race([pause('job'), sleep(30_000, true)])) await onTimeout();
        await sleep(30_000);
        clearInterval(heartbeat);
      };
    expect(await outcome(check(waiting(String), options))).toBe('passed');
    const hanging = waiting(() => new Promise(() => undefined));
    expect(await outcome(check(hanging, options))).toMatch(/^inconclusive: .*may hang/s);
  });
});

it.each([
  ['a timer', () => sleep(10)],
  ['an immediate', () => immediate()],
])('a task can start in the turn of %s', async (_, wait) => {
  const lock =
    (handsOver: boolean): ScheduleScenario =>
    ({ spawn, log }) => {
      const waiters: (() => void)[] = [];
      let isBusy = false;
      for (const job of 'abc') {
        void spawn(job, async () => {
          log('Submit', { job });
          if (isBusy) await new Promise<void>((resolve) => waiters.push(resolve));
          isBusy = true;
          log('Start', { job });
          await wait();
          log('Finish', { job });
          isBusy = handsOver && waiters.length > 0;
          waiters.shift()?.();
        });
      }
    };
  expect(await outcome(assertSchedules('Limiter', lock(false)))).toMatch(/^diverges: .*microtasks? later/s);
  // Without the overlaps, which do not count against the limit, the timer needs 330 schedules.
  expect((await assertSchedules('Limiter', lock(true), { maxSchedules: 330 })).schedules).toBeGreaterThan(
    330,
  );
});

it('a timeout fires between two immediates, beside a heartbeat', async () => {
  await expectReplayableFailure(async ({ pause }) => {
    const heartbeat = setInterval(String, 3);
    const expiry = AbortSignal.timeout(2000);
    await pause('load');
    const { aborted } = expiry;
    await immediate().then(immediate);
    clearInterval(heartbeat);
    assert.equal(expiry.aborted, aborted);
  });
});

it('a task follows a tick without microtasks in every order, without overlapping it', async () => {
  const program: Program = (mark, { spawn }) => [setTimeout(mark, 5, 't'), spawn('a', () => mark('a'))];
  expect(await orders(program)).toEqual(['at', 'ta']);
  // Two orders, and five overlaps with the scenario.
  expect((await check((context) => program(String, context))).schedules).toBe(7);
});

it('an unknown action is inconclusive even if only a stall reaches it', async () => {
  const scenario: ScheduleScenario = async ({ pause, log }) => {
    const heartbeat = setInterval(String, 1000);
    log(await Promise.race([pause('job').then(() => 'Ok'), sleep(30_000, 'Unknown')]));
    clearInterval(heartbeat);
  };
  expect(await outcome(check(scenario))).toMatch(/^inconclusive: .*no action Unknown/s);
});

describe('late timers', () => {
  const work = (leaseMs: number) => async () => {
    let isHeld = true;
    const lease = setTimeout(() => (isHeld = false), leaseMs);
    for (let step = 0; step < 50; step++) await sleep(2);
    clearTimeout(lease);
    assert.ok(isHeld, 'wrote without the lease');
  };

  it('are listed only if they could change an order', async () => {
    expect(remarksOf(await check(work(105)))).toEqual(['late-timers']);
    expect(remarksOf(await check(() => Promise.all([sleep(5), sleep(10)]).then(() => sleep(1))))).toEqual([]);
  });

  it('are explored up to maxLatenessMs', async () => {
    await expectReplayableFailure(work(105), { maxLatenessMs: 1 });
    await expectReplayableFailure(work(149), { maxLatenessMs: 1 });
    expect(remarksOf(await check(work(150), { maxLatenessMs: 1 }))).toEqual([]);
  });

  it('show on the clock', async () => {
    const scenario: ScheduleScenario = async () => {
      const start = Date.now();
      await sleep(100);
      assert.ok(Date.now() - start < 105);
    };
    await expectReplayableFailure(scenario, { maxLatenessMs: 5 });
    expect(await outcome(check(scenario, { maxLatenessMs: 4 }))).toBe('passed');
  });
});

it('keeps long stalls in proportion to the main search, and still finds their races', async () => {
  let ticks = 0;
  const sweeping =
    (maxTimeouts: number): ScheduleScenario =>
    ({ spawn, pause }) => {
      let timeouts = 0;
      setInterval(() => ticks++, 10);
      for (const name of 'ab')
        void spawn(name, async () => {
          const timeout = new Promise((done) => setTimeout(done, 60_000, true));
          if ((await Promise.race([pause(name), timeout])) === true) timeouts += 1;
          expect(timeouts).toBeLessThanOrEqual(maxTimeouts);
        });
    };
  await check(sweeping(2));
  // The main search takes about 540,000.
  expect(ticks).toBeLessThan(3_000_000);
  expect(await outcome(check(sweeping(1)))).toMatch(/^diverges/);
});
