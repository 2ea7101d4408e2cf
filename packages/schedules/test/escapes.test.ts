// Work that the scheduler does not control must never give a silent pass.
import { execFile } from 'node:child_process';
import { createHash, pbkdf2, pbkdf2Sync, randomBytes, randomUUID, subtle } from 'node:crypto';
import { once } from 'node:events';
import { stat, statSync, write } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { type AddressInfo, connect, createServer, Socket } from 'node:net';
import { Readable } from 'node:stream';
import * as timers from 'node:timers';
import * as timerPromises from 'node:timers/promises';
import { promisify } from 'node:util';
import { MessageChannel, Worker } from 'node:worker_threads';
import { createGzip, gzip, gzipSync } from 'node:zlib';
import type { Remark } from '@synod/checklist/internal';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { ScheduleContext, ScheduleScenario } from '../src/index.js';
import { check, outcome, remarksOf, silenceWarnings, steps } from './steps.js';

silenceWarnings();

type Work = (finish: () => void) => unknown;

const saved = { setTimeout: timers.setTimeout, setImmediate, sleep: promisify(setTimeout) };
const pending = new Promise(() => undefined);
const olderTimer = setTimeout(() => undefined, 1e9).unref();
const olderStreams = [createGzip(), createGzip()];
const settled = Promise.resolve();
const located = /^inconclusive: .* at \S*escapes\.test\.ts:\d+/s;

const escaping: Record<string, Work> = {
  'a file callback': (finish) => stat('.', finish),
  'a file promise': (finish) => readFile(steps).then(finish),
  'a child process': (finish) => execFile(process.execPath, ['--version'], finish),
  'a worker': (finish) => new Worker('', { eval: true }).on('exit', finish),
  'a MessageChannel': (finish) => new MessageChannel().port1.on('close', finish).close(),
  'a saved setTimeout': (finish) => saved.setTimeout(finish, 1),
  'a saved setImmediate': (finish) => saved.setImmediate(finish),
  'asynchronous crypto': (finish) => pbkdf2('a', 'b', 1, 8, 'sha256', finish),
  'asynchronous zlib': (finish) => gzip('a', finish),
  fetch: (finish) => fetch('data:,a').then(finish),
  'an older timer': () => olderTimer.refresh(),
  'an older zlib stream': (finish) => olderStreams.pop()?.write('a', finish),
  'an older promise': (finish) => pending.then(finish),
  'an older promise in a race': (finish) =>
    Promise.race([pending, new Promise(() => undefined)]).then(finish),
  'an awaited older promise': async (finish) => {
    await pending;
    finish();
  },
};

it.each(Object.entries(escaping))('%s is inconclusive, even in one late schedule', async (_, work) => {
  const scenario: ScheduleScenario = ({ choose, log }) => {
    if (choose([1, 2, 3]) === 3) work(() => log('Bad'));
  };
  expect(await outcome(check(scenario))).toMatch(located);
  expect(await outcome(check(() => new Promise<void>((resolve) => void work(resolve))))).toMatch(located);
});

const controlled: Record<string, Work> = {
  setTimeout: (finish) => setTimeout(finish, 1e9),
  setInterval: (finish) => setInterval(finish, 1e9),
  setImmediate: (finish) => setImmediate(finish),
  'an unreferenced timer': (finish) => setTimeout(finish, 1e9).unref(),
  'node:timers': (finish) => timers.setTimeout(finish, 1e9),
  'node:timers/promises': (finish) =>
    timerPromises.setTimeout(1e9).then(timerPromises.setImmediate).then(finish),
  'scheduler.wait': (finish) => timerPromises.scheduler.wait(1e9).then(finish),
  'a promisified setTimeout': (finish) => promisify(setTimeout)(1e9).then(finish),
  'AbortSignal.timeout': (finish) => AbortSignal.timeout(1e9).addEventListener('abort', finish),
  'an older promise that has settled': (finish) => settled.then(finish),
  'asynchronous random bytes': (finish) => randomBytes(4, finish),
  'Web Crypto': (finish) => subtle.digest('SHA-256', new Uint8Array(1)).then(finish),
  'a write to stdout': (finish) => process.stdout.write('', finish),
  'a write to its descriptor': (finish) => write(1, '', finish),
  'a saved sleep': (finish) => saved.sleep(1e9).then(finish),
  'an aborted saved sleep': (finish) => saved.sleep(1e9, 0, { signal: AbortSignal.timeout(1) }).catch(finish),
  'a stream': (finish) => Readable.from(['a']).toArray().then(finish),
  'synchronous work': (finish) => {
    structuredClone([
      statSync('.').size,
      gzipSync('a'),
      pbkdf2Sync('a', 'b', 1, 8, 'sha256'),
      createHash('sha256').digest(),
    ]);
    finish();
  },
};

it.each(Object.entries(controlled))('%s is controlled', async (_, work) => {
  expect(await outcome(check(({ log }) => void work(() => log('Bad'))))).toMatch(/^diverges: .*allow Bad/);
  expect(await outcome(check(({ log }) => void work(() => log('Ok'))))).toBe('passed');
});

it('notices the use of a channel that was opened earlier', async () => {
  const server = createServer((peer) => peer.resume()).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const socket = connect((server.address() as AddressInfo).port, '127.0.0.1');
  await once(socket, 'connect');
  const { port1 } = new MessageChannel();
  onTestFinished(() => void [socket.end(), server.close(), port1.close()]);
  expect(await outcome(check(() => socket.write('a')))).toMatch(located);
  expect(await outcome(check(() => socket.once('data', String)))).toMatch(located);
  const child = execFile(process.execPath, ['--version']);
  expect(await outcome(check(() => child.once('exit', String)))).toMatch(located);
  expect(await outcome(check(() => port1.postMessage('a')))).toMatch(located);
  expect(await outcome(check(() => new Socket().on('error', String)))).toBe('passed');
});

it('allows a mock of fetch', async () => {
  vi.stubGlobal('fetch', async () => Response.json('Ok'));
  expect(await outcome(check(async ({ log }) => log(String(await (await fetch('data:,')).json()))))).toBe(
    'passed',
  );
});

it('allows a console that forwards its output with real I/O', async () => {
  vi.spyOn(console, 'log').mockImplementation(() => queueMicrotask(() => stat('.', () => undefined)));
  expect(await outcome(check(() => console.log('a')))).toBe('passed');
  expect(await outcome(check(() => [console.log('a'), stat('.', () => undefined)]))).toMatch(located);
});

it.each<[string, ScheduleScenario, Remark]>([
  ['Math.random', ({ pause }) => pause(`${Math.random()}`), 'random-values'],
  ['a UUID', () => randomUUID(), 'random-values'],
  ['random bytes', () => randomBytes(4), 'random-values'],
  ['the time after I/O', ({ pause }) => pause('io').then(() => new Date()), 'virtual-time'],
  ['an endless interval', () => setInterval(() => undefined, 5), 'timer-bound'],
])('%s limits the scope', async (_, scenario, waiver) => {
  expect(remarksOf(await check(scenario))).toEqual([waiver]);
});

it('ends a loop that waits for the clock', async () => {
  const result = check(() => {
    for (const end = Date.now() + 5; Date.now() < end;);
  });
  expect(await outcome(result)).toMatch(located);
});

describe('state that outlives a run', () => {
  it.each([{}, { seed: 1 }])('is inconclusive if it changes a rerun, with %j', async (options) => {
    let connection: Promise<void> | undefined;
    expect(await outcome(check(({ pause }) => (connection ??= pause('connect')), options))).toMatch(
      /^inconclusive: .*expected "complete connect"/s,
    );
    let count = 0;
    expect(await outcome(check(({ log }) => log('Set', [Math.min(count++, 1)]), options))).toMatch(located);
  });

  it('does not count as a failure', async () => {
    let count = 0;
    const scenario: ScheduleScenario = ({ choose, log }) => [
      choose([1, 2, 3, 4, 5, 6]),
      log(++count > 4 ? 'Bad' : 'Ok'),
    ];
    expect(await outcome(check(scenario))).toMatch(/^inconclusive: .*could not be confirmed/s);
  });

  it('is a waiver if it changes only microtasks', async () => {
    let value: number | undefined;
    expect(remarksOf(await check(async () => (value ??= await Promise.resolve(1))))).toEqual([
      'retained-state',
    ]);
  });

  it('cannot log into an earlier schedule, or after a pass', async () => {
    let kept: ScheduleContext | undefined;
    expect(await outcome(check((context) => (kept ??= context).log('Ok')))).toMatch(located);
    await check((context) => (kept = context));
    expect(() => kept?.log('Bad')).toThrow('passed too early');
  });
});

describe('the rest of the process', () => {
  const globals = (): unknown[] =>
    [globalThis, Date, Date.prototype, Math, AbortSignal, performance, process].flatMap((owner) =>
      [
        'setTimeout',
        'clearImmediate',
        'Date',
        'now',
        'constructor',
        'random',
        'timeout',
        'emit',
        'hrtime',
      ].map((name) => Object.getOwnPropertyDescriptor(owner, name)),
    );

  it('is unaffected by concurrent searches, whatever their results', async () => {
    const before = [...globals(), timers.setTimeout, timerPromises.setTimeout];
    const ending = (last: ScheduleScenario): Promise<string> =>
      outcome(
        check(async (context) => {
          await timerPromises.setTimeout(1e9);
          const digits = [1, 2, 3].map(() => context.choose([0, 1, 2, 3, 4, 5, 6, 7, 8, 9]));
          if (digits.join('') === '999') await last(context);
        }),
      );
    const results = await Promise.all([
      ending(() => undefined),
      ending(({ log }) => log('Bad')),
      ending(() => void Promise.reject(new Error('lost'))),
      ending(() => readFile(steps)),
      readFile(steps).then(() => timerPromises.setTimeout(1, 'real')),
    ]);
    expect(results.map((text) => text.split(':')[0])).toEqual([
      'passed',
      'diverges',
      'diverges',
      'inconclusive',
      'real',
    ]);
    expect([...globals(), timers.setTimeout, timerPromises.setTimeout]).toEqual(before);
  });

  it('must not install another fake clock', async () => {
    const replacing: ScheduleScenario = () => Object.assign(globalThis, { setTimeout: () => undefined });
    expect(await outcome(check(replacing))).toMatch(/^inconclusive: .*were replaced/s);
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    expect(await outcome(check(() => undefined))).toMatch(/^fake-timers/);
  });
});
