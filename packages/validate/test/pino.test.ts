import { pino } from 'pino';
import { prettyFactory } from 'pino-pretty';
import { describe, expect, it } from 'vitest';
import { correct, createShop, faulty } from './shop.js';

/** Logs each message, followed by an error. */
function prettyLog(messages: readonly string[], singleLine: boolean): string {
  const prettify = prettyFactory({ singleLine, colorize: true });
  const lines: string[] = [];
  const logger = pino({}, { write: (line) => void lines.push(prettify(line)) });
  for (const message of messages) {
    logger.warn({ err: new Error('slow gateway') }, 'retrying');
    logger.info({ order: 17 }, message);
  }
  return lines.join('');
}

const inContainer = (text: string): string => text.replaceAll(/^(?=.)/gm, '2026-03-02T09:14:07Z stdout F ');
const continuation = String.raw`^\s`;

describe.each([
  [correct, 'conforms'],
  [faulty, 'diverges'],
])('%j from pino-pretty %s', (messages, verdict) => {
  const expected = { verdict, executions: [{ records: { total: 6, events: 3, unreadable: 0 } }] };

  it('despite stack traces', async () => {
    const shop = createShop('$.#before', { format: 'json-in-text', continuation });
    shop.write('app.log', prettyLog(messages, true));
    expect(await shop.validate('app.log')).toMatchObject(expected);
  });

  it('in a container', async () => {
    const shop = createShop('$.log.#before', {
      format: 'cri',
      decode: { '$.log': 'json-in-text' },
      continuation,
    });
    shop.write('app.log', inContainer(prettyLog(messages, true)));
    expect(await shop.validate('app.log')).toMatchObject(expected);
  });

  it('with its key on a continuation line', async () => {
    const order = { '#from': '$.#continuation', match: String.raw`order: (\d+)` };
    const shop = createShop('$.#text', {
      format: 'text',
      continuation,
      let: { order },
      partitionBy: '$<order>',
    });
    shop.write('app.log', prettyLog(messages, false));
    expect(await shop.validate('app.log')).toMatchObject(expected);
  });
});

it.each([
  ['$.#text', { format: 'text' }, 'ERROR placed\n WARN shipped\n'],
  ['$.log', { format: 'cri' }, inContainer('ERROR placed\n WARN shipped\n')],
  ['$.msg', {}, '{"msg":"placed"}\n {"msg":"shipped"}\n'],
])('"continuation" cannot hide an event in %s', async (message, fields, text) => {
  const shop = createShop(message, { ...fields, continuation });
  shop.write('app.log', text);
  expect((await shop.validate('app.log')).executions).toMatchObject([
    { verdict: 'could not tell', records: { unreadable: 1 } },
  ]);
  shop.write('app.log', text.replace('shipped', 'slow'));
  expect(await shop.validate('app.log')).toMatchObject({ verdict: 'conforms' });
});

it('suggests "continuation" for a stack trace that looks like a corrupt record', async () => {
  const shop = createShop('$.#before', { format: 'json-in-text', otherLines: 'ignore' });
  shop.write('app.log', prettyLog(correct, true));
  expect((await shop.validate('app.log')).executions).toMatchObject([
    { verdict: 'could not tell', warnings: [expect.stringContaining('"continuation"')] },
  ]);
});

it.each([
  ['[{"msg":"shipped"}]', 'could not tell'],
  ['[1,[{"msg":"shipped"}]]', 'could not tell'],
  ['{"msg":["shipped",17]}', 'could not tell'],
  ['[{"msg":"cache warmed"}]', 'conforms'],
  ['{"msg":"states","all":["shipped"]}', 'conforms'],
])('the message %s is ignored only if it holds no event', async (message, verdict) => {
  const shop = createShop('$.log.msg', { format: 'cri', decode: { '$.log': 'json' } });
  shop.write('app.log', inContainer(`{"msg":"placed"}\n${message}\n`));
  expect(await shop.validate('app.log')).toMatchObject({ verdict });
});
