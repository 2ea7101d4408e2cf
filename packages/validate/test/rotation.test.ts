import { once } from 'node:events';
import { readdirSync, renameSync, utimesSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import winston from 'winston';
import { correct, createShop, faulty } from './shop.js';

const line = (message: string): string => `${JSON.stringify({ message })}\n`;
const together = { together: true };
const runs = [
  [correct, 'conforms'],
  [faulty, 'diverges'],
] as const;

describe.each(runs)('%j %s', (messages, verdict) => {
  it.each([
    'app.log.2.gz app.log.1 app.log',
    'app.log.3 app.log.2 app.log.1 app.log',
    'app.log-20260301 app.log-20260302 app.log',
    'app.9.log app.10.log app.11.log',
    'app.2026-03-01.9.log app.2026-03-01.10.log app.2026-03-02.1.log',
    'app.log.gz app1.log.gz app2.log',
  ])('in a directory with %s', async (names) => {
    const shop = createShop('$.message');
    for (const [i, name] of names.split(' ').entries()) {
      const text = messages
        .slice(i, i + 1)
        .map(line)
        .join('');
      shop.write(name, name.endsWith('.gz') ? gzipSync(text) : text);
    }
    expect(await shop.validate('.', together)).toMatchObject({ verdict, executions: [{ events: 3 }] });
  });

  it.each([false, true])("in winston's files (tailable: %s)", async (tailable) => {
    const shop = createShop('$.message');
    const file = new winston.transports.File({
      filename: shop.path('app.log'),
      maxsize: 60,
      maxFiles: 20,
      tailable,
    });
    const logger = winston.createLogger({ transports: [file] });
    const all = [...correct, ...correct, ...messages];
    await once(file, 'open');
    for (const [i, message] of all.entries()) {
      // Two lines fill a file.
      const written = once(file, i % 2 === 1 ? 'open' : 'logged');
      logger.info(message);
      await written;
    }
    const finished = once(file, 'finish');
    logger.end();
    await finished;
    expect(readdirSync(shop.path('.'))).toHaveLength(5);
    expect(await shop.validate('.', together)).toMatchObject({ verdict, executions: [{ events: 9 }] });
    if (tailable) return;
    const followed = await shop.validate('app.log', { follow: true, signal: AbortSignal.abort() });
    expect(followed).toMatchObject({ verdict, executions: [{ matched: verdict === 'conforms' ? 9 : 7 }] });
  });
});

it('a divergence after a skipped archive is inconclusive', async () => {
  const shop = createShop('$.message');
  shop.write('app.log', line('paid'));
  shop.write('other.log.1', line('placed'));
  expect(await shop.validate('.')).toMatchObject({ verdict: 'diverges' });
  shop.write('app.log.1', line('placed'));
  expect(await shop.validate('.', { strict: false })).toMatchObject({ verdict: 'could not tell' });
});

it.each([
  ['app.log', 'app2.log', 'is missing'],
  ['app.2026-03-01.1.log', 'app.2026-03-01.3.log', 'is missing'],
  ['app.log', 'app1.log', 'older or newer'],
  ['app.log', 'app.1.log', 'cannot be ordered'],
  ['node1.log', 'node2.log', 'cannot be ordered'],
])('does not guess the order of %s and an older, smaller %s', async (first, second, reason) => {
  const shop = createShop('$.message');
  shop.write(first, line('placed'));
  shop.write(second, line('paid'));
  utimesSync(shop.path(second), 1, 1);
  const { executions } = await shop.validate('.', together);
  expect(executions).toMatchObject([{ verdict: 'could not tell', reason: expect.stringContaining(reason) }]);
});

/** Follows a file with one event, and rotates it once that has been validated. */
function follow(first: string, rotate: (shop: ReturnType<typeof createShop>) => void) {
  const shop = createShop('$.message');
  const stop = new AbortController();
  shop.write(first, line('placed'));
  const onProgress = (status: string): void => {
    if (!status.includes(': 1 events')) return;
    rotate(shop);
    stop.abort();
  };
  return shop.validate(first, { follow: true, signal: stop.signal, onProgress });
}

describe('following', () => {
  it.each([
    ['app.log', 'app1.log'],
    ['app.9.log', 'app.10.log'],
    ['app-2026-03-01.log', 'app-2026-03-02.log'],
  ])('continues from %s in %s', async (first, next) => {
    const passed = await follow(first, (shop) => shop.write(next, line('paid')));
    expect(passed).toMatchObject({ verdict: 'conforms', executions: [{ events: 2 }], unchecked: [] });
    const failed = await follow(first, (shop) => shop.write(next, line('shipped')));
    expect(JSON.stringify(failed.executions[0]?.divergence)).toContain(next);
  });

  it('reads each file once if the writer renames them to app1.log and app2.log', async () => {
    const result = await follow('app.log', (shop) => {
      renameSync(shop.path('app.log'), shop.path('app2.log'));
      shop.write('app1.log', line('paid'));
      shop.write('app.log', line('shipped'));
    });
    expect(result).toMatchObject({ verdict: 'conforms', executions: [{ events: 3 }], unchecked: [] });
  });

  it('names a numbered file that only its age suggests is an archive', async () => {
    const shop = createShop('$.message');
    shop.write('app.log', line('placed'));
    shop.write('app1.log', line('shipped'));
    utimesSync(shop.path('app1.log'), 1, 1);
    const options = { follow: true, signal: AbortSignal.abort(), deny: ['unread-files'] } as const;
    expect(await shop.validate('app.log', options)).toMatchObject({ verdict: 'could not tell' });
  });

  it('does not pass if a file is missing', async () => {
    const { verdict } = await follow('app.log', (shop) => shop.write('app2.log', line('paid')));
    expect(verdict).toBe('could not tell');
  });

  it.each([
    ['node1.log', 'node2.log'],
    ['app.log', 'app.log.1'],
  ])('%s names %s as unread', async (first, other) => {
    expect(await follow(first, (shop) => shop.write(other, line('shipped')))).toMatchObject({
      verdict: 'conforms',
      unchecked: [{ waiver: 'unread-files', name: expect.stringContaining(other) }],
    });
  });
});
