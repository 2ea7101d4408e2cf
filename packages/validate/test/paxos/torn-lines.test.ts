import { readTrace, streamBatches, type TraceEvent } from '@synod/trace-validation/internal';
import { describe, expect, test } from 'vitest';
import { check, chosen, parse, split, trace } from './traces.js';

type Part = string | Uint8Array;

const bytesOf = (parts: readonly Part[]) => Buffer.concat(parts.map((part) => Buffer.from(part)));

async function whole(...parts: Part[]) {
  const { events, leftOut = [] } = await readTrace({ file: 'b', chunks: [bytesOf(parts)] });
  return { events, leftOut };
}

async function streamOf(chunks: readonly Uint8Array[]) {
  const stream = await streamBatches({ file: 'b', chunks });
  const events: TraceEvent[] = [];
  for await (const event of stream.events) events.push(event);
  return { events, leftOut: stream.leftOut };
}

const streamed = (...parts: Part[]) => streamOf([bytesOf(parts)]);
const growing = (...parts: Part[]) => streamOf(parts.map((part) => Buffer.from(part)));

function tearsOf(line: string) {
  const bytes = Buffer.from(line);
  return Array.from({ length: bytes.length - 1 }, (_, index) => bytes.subarray(0, index + 1));
}

const contentOf = (events: readonly TraceEvent[]) =>
  events.map(({ action, parameters }) => [action, parameters]);

const header = trace([]);
const decide = '{"action":"Decide","params":["b","x"]}\n';
const victims = [
  '{"action":"Accept","params":["b",[1,-2],"é€😀\\"\\u00e9{"]}',
  '{"params": {"node": "b", "value": {"action":"put","params":[true,{}]}}, "action": "Request", "meta": 1.5e3}',
  '{"action":"Request","params":["b",{"action":"Accept"}],"meta":"\\"]}"}',
];

describe.each([whole, streamed, growing].map((read) => ({ read, name: read.name })))('$name', ({ read }) => {
  test.each(['', '\n', '\r\n'])('reads on after a tear at any byte, followed by %j', async (separator) => {
    for (const victim of victims) {
      for (const later of [decide, `${victim}\n${decide}`]) {
        const intact = await read(header, later, later);
        for (const torn of tearsOf(victim)) {
          // The repetition would be answered from the cache.
          const { events, leftOut } = await read(header, torn, separator, later, torn, separator, later);
          expect(contentOf(events), String(torn)).toEqual(contentOf(intact.events));
          expect(events[0]?.place.line).toBe(separator === '' ? 2 : 3);
          expect(leftOut, String(torn)).toMatchObject([{ lines: [2], isTruncated: true }, { count: 1 }]);
        }
      }
    }
  });

  test.each(['', '\n'])('reads on after two tears in a row, each followed by %j', async (separator) => {
    const tears = tearsOf('{"params":["é",-1,{}]}');
    for (const first of tears) {
      for (const second of tears) {
        const { events, leftOut } = await read(header, first, separator, second, separator, decide);
        expect(events.map(({ action }) => action)).toEqual(['Decide']);
        expect(leftOut).toHaveLength(separator === '' ? 1 : 2);
      }
    }
  });

  test('keeps the events that lost only their newline', async () => {
    for (const torn of tearsOf(decide.trim())) {
      const { events } = await read(header, decide.trim(), torn, decide.trim(), torn, decide, torn, '\n');
      expect(events).toHaveLength(3);
    }
  });

  test.each([']\n', `,${decide}`, ''])('takes no event from a nested value before %j', async (rest) => {
    const nested = '{"action":"Request","params":["b",{"action":"Promise","params":["b",1]}';
    const { events } = await read(header, decide, nested, rest);
    expect(events.map(({ action }) => action)).not.toContain('Promise');
  });

  test.each([
    JSON.stringify(JSON.parse(decide), undefined, 2),
    '{"action":"Decide","params":\n{\n"node":"b","value":"x"}}',
    `{"action":"Decide","params":["b",\n${decide}]}`,
  ])('reads the multi-line event %j', async (event) => {
    const { events, leftOut } = await read(header, event, '\n', decide);
    expect(events).toHaveLength(2);
    expect(leftOut).toEqual([]);
  });

  test.each([
    ['json', '{"action":"Decide","params":["b",NaN]}'],
    ['json', '{"action":"Decide","params"{"node":"b"}}'],
    ['json', '{"action":"Decide" "params":["b","x"]}'],
    ['json', '{\n  "action":"Decide"\n  "params":[]\n}'],
    ['encoding', '{"action":"Decide","params":["b","é{"]}'],
    ['encoding', '{"act{"action":"Decide","params":["b","é"]}'],
  ])('keeps the error %s for %j in Latin-1', async (code, line) => {
    await expect(read(header, Buffer.from(line, 'latin1'), '\n', decide)).rejects.toMatchObject({ code });
  });

  test('rejects a torn line of another specification', async () => {
    const other = trace([], {}, { spec: 'Paxos' });
    await expect(read(other, '{"action":"Dec', decide)).rejects.toMatchObject({ code: 'json' });
  });
});

test('a run with a torn line passes with a warning, unless the rest is wrong', async () => {
  const files = split(parse(`${chosen}; Decide a x`));
  const restarted = (line: string) => ({ ...files, 'b.ndjson': `${files['b.ndjson']}{"action":"Dec${line}` });
  const report = await check(restarted(decide));
  expect(report).toMatchObject({ verdict: 'conforms', matched: 7 });
  expect(report.warnings.join()).toMatch(/b\.ndjson:4.*restart.*newline/);
  expect(await check(restarted(decide.replace('x', 'y')))).toMatchObject({ verdict: 'diverges' });
});
