import assert from 'node:assert/strict';
import { AsyncLocalStorage } from 'node:async_hooks';
import crypto, { randomBytes, randomInt, randomUUID, subtle, webcrypto } from 'node:crypto';
import { stat, writeFileSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { temporaryDir } from '@synod/testing';
import { describe, expect, it, vi } from 'vitest';
import type { ScheduleScenario } from '../src/index.js';
import {
  check,
  expectReplayableFailure,
  orders,
  outcome,
  remarksOf,
  silenceWarnings,
  steps,
} from './steps.js';

silenceWarnings();

describe('perform', () => {
  function counter(isAtomic: boolean): ScheduleScenario {
    const file = join(temporaryDir(), 'counter');
    const read = async (): Promise<number> => Number(await readFile(file, 'utf8'));
    return async ({ spawn, perform }) => {
      writeFileSync(file, '0');
      const increment = async (): Promise<void> => {
        const seen = await perform('read', read);
        await perform('write', async () => writeFile(file, `${(isAtomic ? await read() : seen) + 1}`));
      };
      await Promise.all([spawn('a', increment), spawn('b', increment)]);
      assert.equal(await perform('check', read), 2);
    };
  }

  it('finds a lost update in a real file, beside a search that passes its fix', async () => {
    const [, report] = await Promise.all([
      expectReplayableFailure(counter(false)),
      check(counter(true), { maxOverlaps: 0 }),
    ]);
    expect([report.schedules, remarksOf(report)]).toEqual([20, ['not-interleaved', 'ordered-replies']]);
  });

  it('reports an unhandled rejection in the work', async () => {
    const scenario: ScheduleScenario = ({ perform }) =>
      perform('a', () => void Promise.reject(new Error('lost')));
    expect(await outcome(check(scenario))).toMatch(/^diverges: .*unhandled rejection/);
  });

  it('does not expire a promisified timer', async () => {
    const savedSleep = promisify(setTimeout);
    const found = await orders(async (mark, { perform }) => {
      const controller = new AbortController();
      savedSleep(1, 't', { signal: controller.signal }).then(mark, () => mark('!'));
      await perform('slow', () => sleep(5));
      mark('a');
      controller.abort();
    });
    expect(found).toEqual(['a!', 'ta']);
  });

  it('passes on errors, logged steps and the context of the caller', async () => {
    const storage = new AsyncLocalStorage<string>();
    const scenario: ScheduleScenario = async ({ perform, log }) => {
      await assert.rejects(
        perform('read', () => readFile('')),
        { code: 'ENOENT' },
      );
      await storage.run('Bad', () => perform('log', () => sleep(1).then(() => log(`${storage.getStore()}`))));
    };
    expect(await outcome(check(scenario))).toMatch(/^diverges: .*allow Bad/);
    storage.disable();
  });

  it.each<[string, ScheduleScenario, string]>([
    [
      'leaves a timer',
      ({ perform }) => perform('a', () => void setTimeout(String, 1e9)),
      'left work running',
    ],
    ['leaves a request', ({ perform }) => perform('a', () => stat('.', String)), 'left work running'],
    ['pauses', ({ perform, pause }) => perform('a', () => pause('b')), 'innermost'],
    ['is nested', ({ perform }) => perform('a', () => perform('b', String)), 'innermost'],
    [
      'wakes a task',
      async ({ perform }) => await new Promise<void>((resolve) => void perform('a', resolve)),
      'resumed other code',
    ],
  ])('is inconclusive if the work %s', async (_, scenario, reason) => {
    expect(await outcome(check(scenario))).toMatch(new RegExp(`^inconclusive: .*${reason}`, 's'));
  });
});

describe('one-time initialization', () => {
  const lazy = (action: string): ScheduleScenario => {
    let config: Promise<unknown> | undefined;
    return async ({ choose, log }) => {
      if (choose([false, true])) await (config ??= readFile(steps)).then(() => log(action));
    };
  };

  it('happens before the search, which lists it', async () => {
    expect(remarksOf(await check(lazy('Ok')))).toEqual(['retained-state']);
    expect(await outcome(check(lazy('Bad')))).toMatch(/^diverges/);
  });

  it('releases the locks of its run', async () => {
    let config: unknown;
    let lock = Promise.resolve();
    const scenario: ScheduleScenario = async ({ pause }) => {
      config ??= await readFile(steps);
      await (lock = lock.then(() => pause('write')));
    };
    expect(await outcome(check(scenario))).toBe('passed');
  });

  it('keeps its errors from the test runner', async () => {
    let config: unknown;
    const scenario: ScheduleScenario = () => void (config ??= readFile(steps).then(() => assert.fail()));
    expect(await outcome(check(scenario))).toMatch(/^inconclusive/);
  });

  it('cannot keep the functions of its run', async () => {
    let client: Promise<(action: string) => void> | undefined;
    const scenario: ScheduleScenario = async ({ log }) =>
      (await (client ??= readFile(steps).then(() => log)))('Bad');
    expect(await outcome(check(scenario))).toMatch(/^inconclusive: .*had ended/s);
  });

  it('does not hide a failure of its own run', async () => {
    let config: unknown;
    const scenario: ScheduleScenario = async () => {
      let loads = 0;
      await Promise.all([1, 2].map(async () => (config ??= await readFile(steps).finally(() => loads++))));
      assert.ok(loads <= 1);
    };
    expect(await outcome(check(scenario))).toMatch(/^inconclusive/);
  });
});

describe('crypto', () => {
  it.each<[string, () => unknown, RegExp]>([
    ['randomUUID', () => randomUUID(), /^\w{8}-\w{4}-4\w{3}-[89ab]\w{3}-\w{12}$/],
    ['Web Crypto UUIDs', () => webcrypto.randomUUID(), /^[\da-f-]{36}$/],
    ['randomBytes', () => randomBytes(8).toString('hex'), /^\w{16}$/],
    [
      'randomBytes with a callback',
      async () => (await promisify(randomBytes)(8)).toString('hex'),
      /^\w{16}$/,
    ],
    ['randomInt', () => randomInt(1000, 2000), /^1\d{3}$/],
    ['getRandomValues', () => webcrypto.getRandomValues(new Uint32Array(2)), /^\d+,\d+$/],
    ['getRandomValues of node:crypto', () => crypto.getRandomValues(new Uint32Array(2)), /^\d+,\d+$/],
    ['randomFillSync', () => crypto.randomFillSync(new Uint32Array(3), 1, 1), /^0,\d{2,},0$/],
  ])('seeds %s', async (_, draw, format) => {
    let values: string[] = [];
    await check(async ({ pause }) => {
      values = [await draw(), await draw()].map(String);
      await pause(btoa(values.join()));
    });
    expect([...new Set(values)]).toEqual([expect.stringMatching(format), expect.stringMatching(format)]);
  });

  it('compares and replays schedules without the UUIDs that it cannot seed', async () => {
    const scenario: ScheduleScenario = async ({ perform, pause }) =>
      pause(await perform('insert', () => randomUUID()));
    expect(await outcome(check(scenario))).toBe('passed');
    const text = await outcome(check(async (context) => assert.ok(await scenario(context), 'planted')));
    expect((await check(scenario, { replay: /replay: '(.*)'/.exec(text)?.[1] })).mode).toBe('replay');
  });

  it('gives new values to a scenario that needs them, and still finds its failure', async () => {
    const dir = temporaryDir();
    const scenario =
      (last: string): ScheduleScenario =>
      ({ choose, log }) => {
        writeFileSync(join(dir, randomUUID()), '', { flag: 'wx' });
        log(choose(['Ok', last]));
      };
    for (const options of [{}, { seed: 1, maxSchedules: 20 }])
      expect(await outcome(check(scenario('Ok'), options))).toBe('passed');
    expect(await outcome(check(scenario('Bad')))).toMatch(/^diverges: .*allow Bad/);
  });

  it('does not let repeated IDs hide a failure', async () => {
    const paid = new Set<string>();
    await expectReplayableFailure(({ choose, log }) => {
      const key = randomUUID();
      log(choose([false, true]) && !paid.has(key) ? 'Bad' : 'Ok');
      paid.add(key);
    });
  });

  it('replays a failure with the same values', () =>
    expectReplayableFailure(({ pause }) =>
      pause(randomBytes(8).toString('hex')).then(() => assert.fail(randomUUID())),
    ));

  it('keeps a mock', async () => {
    vi.spyOn(crypto, 'randomUUID').mockReturnValue('a-b-c-d-e');
    expect(await orders((mark) => mark(crypto.randomUUID()))).toEqual(['a-b-c-d-e']);
  });

  it('completes Web Crypto in any order', async () => {
    const found = await orders((mark) =>
      ['SHA-256', 'none'].map((name) =>
        subtle.digest(name, new Uint8Array(1)).then(
          ({ byteLength }) => mark(`${byteLength}`),
          () => mark('!'),
        ),
      ),
    );
    expect(found).toEqual(['!32', '32!']);
  });
});
