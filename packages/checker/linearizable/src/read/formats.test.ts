import { describe, expect, it } from 'vitest';
import { type HistoryEvent, operationsOf } from '../history.js';
import { readHistory } from './formats.js';

/** Process 1 swaps 3 for 4, and the outcome of process 2's write of 5 is unknown. */
const expected: readonly HistoryEvent[] = [
  { process: 1, type: 'invoke', f: 'cas', value: [3, 4] },
  { process: 2, type: 'invoke', f: 'write', value: 5 },
  { process: 1, type: 'ok', f: 'cas', value: [3, 4] },
  { process: 2, type: 'info', f: 'write' },
];

describe('every format gives the same history', () => {
  const json = expected.map((event) => JSON.stringify(event));
  const edn = [
    '{:process 1, :type :invoke, :f :cas, :value [3 4]}',
    '{:index 1 :process 2 :type :invoke :f :write :value 5 :time 12}',
    '#jepsen.history.Op{:process 1, :type :ok, :f :cas, :value [3 4], :error #{:a "}"}}',
    '{:process 2, :type :info, :f :write, :value 5, :error [:timeout #inst "2024-01-01"]}',
  ];
  const log = [
    '1\t:invoke\t:cas\t[3 4]',
    '2\t:invoke\t:write\t5',
    '1\t:ok\t:cas\t[3 4]',
    '2\t:info\t:write\t5\tindeterminate: {',
  ];
  it.each([
    ['JSON lines', `# two clients\r\n\r\n${json.join('\r\n')}`],
    ['a JSON array', `\uFEFF[${json.join(',\n')}]`],
    ['a comment after a byte-order mark', `\uFEFF// two clients\n${json.join('\n')}`],
    ['concatenated files with byte-order marks', json.map((line) => `\uFEFF${line}\r\n`).join('')],
    ['multi-line objects', expected.map((event) => JSON.stringify(event, null, 2)).join('\n')],
    ['an array with a trailing comma', `[\n${json.join(',\n')},\n]`],
    ['an array with comments and CR line endings', `// two clients\r[\r${json.join(',\r# then\r')}]`],
    ['an object with a history field', JSON.stringify({ name: ['x'], history: expected })],
    ['a Markdown code block', `\`\`\`json\n${json.join('\n')}\n\`\`\`\n`],
    ['EDN, one per line', edn.join('\n')],
    ['an EDN vector', `; the swap\n[${edn.join('\n ; and\n #_{:left out}')}]`],
    ['a Jepsen test map', `{:name "x", :history (${edn.join()})}`],
    ['tuples', '[[1 :invoke :cas [3 4]] [2 :invoke :write 5] [1 :ok :cas [3 4]] [2 :info :write nil]]'],
    ['history.txt', log.join('\n')],
    ['history.txt with a comment', `# from the second run\n${log.join('\r')}`],
    ['a Jepsen log without timestamps', log.map((line) => `INFO  jepsen.util - ${line}`).join('\n')],
    [
      'a Jepsen log with timestamps and unrelated lines',
      `Starting\n${log.map((line) => `INFO [2019-04-01 11:25:23,791] jepsen worker 1 - jepsen.util ${line}`).join('\nnoise\n')}`,
    ],
    [
      'a Jepsen log with tab-separated fields',
      log
        .map((line) => `2021-02-26 23:39:01,300{GMT}\tINFO\t[jepsen worker 1] jepsen.util: ${line}`)
        .join('\r\n'),
    ],
    ['a log with bracketed timestamps', log.map((line) => `[2019-04-01 11:25:23] ${line}`).join('\n')],
  ])('%s', (_, text) => {
    const actual = operationsOf(readHistory(text).events).map(
      ({ line: _line, times: _times, ...one }) => one,
    );
    expect(actual).toEqual(operationsOf(expected));
  });
});

it('splits jepsen.independent tuples into key and value', () => {
  const text = '0 :invoke :read [7 nil]\n0 :ok :read [7 1]\n0 :invoke :cas [8 1 2]\n0 :invoke :cas [8 [1 2]]';
  expect(readHistory(text).events.map(({ key, value }) => [key, value])).toEqual([
    [7, null],
    [7, 1],
    [8, [1, 2]],
    [8, [1, 2]],
  ]);
});

it('distinguishes integers that JavaScript would round to the same number', () => {
  const [one, two] = ['9007199254740993', '9007199254740992'].map(
    (value) => readHistory(`{"process":0,"type":"invoke","f":"write","value":${value}}`).events[0]?.value,
  );
  expect(one).not.toEqual(two);
});

it.each([
  ['', 'the history has no events'],
  ['{:process 0 :type :invoke :f :read}\n{:process 1', '2: "{" is not closed'],
  ['{"process":0,"type":"invoke","f":"read"}\n{"process":0,"ty', '2: this is not JSON'],
  [
    '[\n{"process":0,"type":"invoke","f":"read"},\n{"process":0,\n"ty',
    '3: "{" is not closed; the file may be',
  ],
  ['[\n{"process":0,"type":"invoke","f":"read"},\n', '2: the array of events is not closed'],
  ['[\n{"process":0,"type":"invoke"},\n{"process" 0}]', '2: invalid history event (missing "f")'],
  ['[\n{"process":0 "type":"ok"}]', '2: this is not JSON'],
  ['[\n\n{"process":0,"type":"ok","f":"read"}]', '3: process 0 completes "read" without invoking it'],
  ['{"process":0,"type":"begin","f":"read"}', '1: invalid history event ("type"'],
  ['0 :invoke :read nil\n0 :invoke :read nil', '2: process 0 invokes "read" before its "read" on line 1'],
  ['0 :invoke :read nil\n\n1 :ok :read 3', '3: process 1 completes "read" without invoking it'],
  ['0 :invoke :write 3\n0 :ok :read 3', '2: process 0 completes "read", but invoked "write"'],
  ['0 :invoke :write [3', '1: "[" is not closed; the file may be truncated: [3'],
  ['{:process 0 :type}', '1: a map has a key without a value'],
  ['{"type":"invoke","f":"read"}', '1: invalid history event (missing "process"'],
])('reports the location of the error in %j', (text, message) => {
  let reported = '';
  try {
    operationsOf(readHistory(text).events);
  } catch (error) {
    const { line, message: reason } = error as Error & { readonly line?: number };
    reported = line === undefined ? reason : `${line}: ${reason}`;
  }
  expect(reported.slice(0, message.length)).toBe(message);
});

it('skips annotations and nemesis events, and lets a process continue after an unknown outcome', () => {
  const text = `:nemesis :info :start nil
0 :invoke :write 1
:nemesis :info :start "Cut off {:n1 #{:n2}}"
0 :info :write :timed-out
0 :info :crash nil
0 :invoke :read nil
0 :fail :read :timed-out
0 :invoke :read nil`;
  expect(operationsOf(readHistory(text).events).map(({ f, answer: result }) => [f, result])).toEqual([
    ['write', undefined],
    ['read', undefined],
  ]);
});

it('reads transactions that have no `f`', () => {
  const events = readHistory('{:process 1, :type :invoke, :value [[:append 253 1] [:r 255 nil]]}').events;
  expect(events.map(({ f }) => f)).toEqual(['txn']);
});

it.each([
  ['x', 1],
  ['é', 2],
  ['€', 3],
  ['😀', 4],
])('limits a line of %s to 16 MiB, like that of a trace', (character, bytes) => {
  const event = '{"process":0,"type":"invoke","f":"read"}';
  const padding = character.repeat(Math.floor((16 * 1024 * 1024 - 4) / bytes));
  const comment = `### ${padding}${' '.repeat((16 * 1024 * 1024 - 4) % bytes)}`;
  expect(readHistory(`${event}\n${comment}\n`).events).toHaveLength(1);
  expect(() => readHistory(`${event}\n${comment} \n`)).toThrow(
    expect.objectContaining({ code: 'long-line', line: 2 }),
  );
});
