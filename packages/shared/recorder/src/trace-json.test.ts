import { expect, it } from 'vitest';
import { recorder } from './recorder.js';

it('records Sets, Maps and bigints by content, at any depth', () => {
  let text = '';
  const sink = { write: (lines: string): void => void (text += lines), close: (): void => {} };
  const trace = recorder({
    process: 'p',
    header: { trace: 1, spec: 'S', constants: { User: new Set(['ann']) } },
    sink,
  });
  trace.record({
    params: [new Set(), 7n, new Set([-(2n ** 64n)])],
    state: new Map<string, unknown>([
      ['named', new Map([['ann', new Set([1])]])],
      ['numbered', [new Map([[1, 'a']])]],
      ['tagged', new Map([['#set', 1]])],
      ['empty', new Map()],
    ]),
  });
  trace.flush();
  const [header, event] = text
    .trim()
    .split('\n')
    .map((line): unknown => JSON.parse(line));
  expect(header).toMatchObject({ constants: { User: { '#set': ['ann'] } } });
  expect(event).toMatchObject({
    params: [{ '#set': [] }, 7, { '#set': [{ '#bigint': '-18446744073709551616' }] }],
    state: {
      named: { ann: { '#set': [1] } },
      numbered: [{ '#map': [[1, 'a']] }],
      tagged: { '#map': [['#set', 1]] },
      empty: [],
    },
  });
});
