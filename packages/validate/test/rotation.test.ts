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
    ['app.log.2.gz app.log.1 app.log', undefined],
    ['app.log.3 app.log.2 app.log.1 app.log', undefined],
    ['app.log-20260301 app.log-20260302 app.log', undefined],
    ['app.9.log app.10.log app.11.log', 'ascending'],
    ['app.2026-03-01.9.log app.2026-03-01.10.log app.2026-03-02.1.log', 'ascending'],
    ['app.log.gz app1.log.gz app2.log', 'ascending'],
    ['app.1.log app.2.log app.log', 'ascending'],
    ['app.2.log.gz app.1.log.gz app.log', 'descending'],
  ])('in a directory with %s', async (names, rotation) => {
    const shop = createShop('$.message', { rotation });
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
    const shop = createShop('$.message', { rotation: tailable ? 'descending' : 'ascending' });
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
  expect(await shop.validate('.', { allow: ['skipped-lines'] })).toMatchObject({ verdict: 'could not tell' });
});

it.each([
  ['app.log', 'app2.log', 'ascending', 'is missing'],
  ['app.2026-03-01.1.log', 'app.2026-03-01.3.log', 'ascending', 'is missing'],
  ['app1.log', 'app.2.log', 'ascending', 'cannot be parts'],
  ['node.log', 'node1.log', undefined, '"rotation"'],
  ['node.log', 'node.1.log', undefined, '"rotation"'],
  ['node.log', 'node.log.31337', undefined, 'cannot be ordered'],
  ['node.1.log', 'node.2.log', 'none', 'cannot be ordered'],
])('does not join %s and %s if the rotation is %s', async (first, second, rotation, reason) => {
  const shop = createShop('$.message', { rotation });
  shop.write(first, line('placed'));
  shop.write(second, line('paid'));
  const { executions } = await shop.validate('.', together);
  expect(executions).toMatchObject([{ verdict: 'could not tell', reason: expect.stringContaining(reason) }]);
});

/** Follows a file with one event, and rotates it once that has been validated. */
function follow(first: string, rotate: (shop: ReturnType<typeof createShop>) => void, rotation?: string) {
  const shop = createShop('$.message', { rotation });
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
    const passed = await follow(first, (shop) => shop.write(next, line('paid')), 'ascending');
    expect(passed).toMatchObject({ verdict: 'conforms', executions: [{ events: 2 }], unchecked: [] });
    const failed = await follow(first, (shop) => shop.write(next, line('shipped')), 'ascending');
    expect(JSON.stringify(failed.executions[0]?.divergence)).toContain(next);
  });

  it.each(['app', 'app.'])(
    'reads each file once if the writer renames them to %s1.log and so on',
    async (stem) => {
      const result = await follow('app.log', (shop) => {
        renameSync(shop.path('app.log'), shop.path(`${stem}2.log`));
        shop.write(`${stem}1.log`, line('paid'));
        shop.write('app.log', line('shipped'));
      });
      expect(result).toMatchObject({ verdict: 'conforms', executions: [{ events: 3 }], unchecked: [] });
    },
  );

  const namesOtherLog = { verdict: 'conforms', unchecked: [{ waiver: 'unread-files' }] };

  it('only names a numbered file that existed at the start', async () => {
    const shop = createShop('$.message');
    shop.write('node.log', line('placed'));
    shop.write('node1.log', line('placed'));
    expect(await shop.validate('node.log', { follow: true, signal: AbortSignal.abort() })).toMatchObject(
      namesOtherLog,
    );
  });

  it.each([
    [undefined, 'before', { verdict: 'could not tell' }],
    [undefined, 'after', namesOtherLog],
    ['none', 'before', { verdict: 'conforms', unchecked: [] }],
  ])('with the rotation %s, judges a log that ends %s node1.log appears', async (rotation, end, expected) => {
    const start: Parameters<typeof follow>[1] = (shop) => {
      shop.write('node1.log', line('placed'));
      utimesSync(shop.path('node.log'), 0, end === 'before' ? 0 : Date.now() / 1000 + 60);
    };
    expect(await follow('node.log', start, rotation)).toMatchObject(expected);
  });

  it.each(['node.log.1', 'node.1.log'])('does not read node1.log after a rename to %s', async (archive) => {
    const result = await follow('node.log', (shop) => {
      shop.write('node1.log', line('placed'));
      renameSync(shop.path('node.log'), shop.path(archive));
      shop.write('node.log', line('paid'));
    });
    expect(result).toMatchObject({ ...namesOtherLog, executions: [{ events: 2 }] });
  });

  it('does not pass if a file is missing', async () => {
    const { verdict } = await follow('app.log', (shop) => shop.write('app2.log', line('paid')), 'ascending');
    expect(verdict).toBe('could not tell');
  });

  it.each([
    ['node1.log', 'node2.log'],
    ['app.log', 'app.log.1'],
    ['app.log', 'app.1.log'],
  ])('%s names %s as unread', async (first, other) => {
    expect(await follow(first, (shop) => shop.write(other, line('shipped')))).toMatchObject({
      verdict: 'conforms',
      unchecked: [{ waiver: 'unread-files', name: expect.stringContaining(other) }],
    });
  });
});
