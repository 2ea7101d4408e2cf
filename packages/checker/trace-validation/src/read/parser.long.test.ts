import { InputError } from '@synod/tla';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { eventLines } from '../../test/line-arbitraries.js';
import { inChunks } from '../../test/traces.js';
import type { Trace } from '../trace.js';
import { readExecutionSync } from './any-format-sync.js';
import { TraceLineReader } from './line-reader.js';
import { TraceParser } from './parser.js';
import { splitLines } from './split-lines.js';
import { streamBatches } from './stream.js';

/** The line-by-line parser's result for a file, or its error. */
async function parseLineByLine(bytes: Uint8Array): Promise<unknown> {
  return resultOrError(() => {
    const [lines, reader] = [splitLines('log'), new TraceLineReader({ file: 'log' })];
    const events = [];
    for (const line of lines.push(bytes)) events.push(...reader.line(line));
    for (const line of lines.end()) events.push(...reader.line(line));
    events.push(...reader.finish());
    return { header: reader.header, events, warnings: reader.warnings };
  });
}

async function parseStream(bytes: Uint8Array, chunkSize: number): Promise<unknown> {
  return resultOrError(async () => {
    const {
      header,
      events: stream,
      warnings,
    } = await streamBatches({ chunks: inChunks(bytes, chunkSize), file: 'log' });
    const events = [];
    for await (const event of stream) events.push(event);
    return { header, events, warnings };
  });
}

/** The result of both readers that use the fast path. */
async function parseFast(bytes: Uint8Array, chunkSize: number): Promise<unknown> {
  const result = await parseWhole(bytes, chunkSize);
  expect(await parseStream(bytes, chunkSize)).toEqual(result);
  return result;
}

async function parseWhole(bytes: Uint8Array, chunkSize: number): Promise<unknown> {
  return resultOrError(() => {
    const reader = new TraceParser({ file: 'log' });
    for (let offset = 0; offset < bytes.length; offset += chunkSize)
      reader.push(bytes.slice(offset, offset + chunkSize));
    const { header, events, warnings } = reader.finish();
    return { header, events, warnings };
  });
}

async function resultOrError(run: () => unknown): Promise<unknown> {
  try {
    return mapsToLists(await run());
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return [error.code, error.message, error.place];
  }
}

/** Converts Maps to lists so that entry order is compared too, because it shows in reports. */
function mapsToLists(value: unknown): unknown {
  if (value instanceof Map) return [...value].map(mapsToLists);
  if (Array.isArray(value)) return value.map(mapsToLists);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([name, inner]) => [name, mapsToLists(inner)]));
}

const header = '{"trace":1,"spec":"Paxos"}';

/** JSON serializers that differ in whitespace, as those of real programs do. */
const serializers = fc.constantFrom<(line: unknown) => string>(
  (line) => JSON.stringify(line),
  (line) => JSON.stringify(line).replaceAll(/(?<=["\]}0-9el])([:,])(?=["[{\d-])/g, '$1 '),
  (line) => ` ${JSON.stringify(line)}\t`,
);

/** A line that is usually valid, so that parsing gets past the first few lines. */
const typicalLine = fc.record(
  {
    action: fc.constantFrom('Phase1a', 'Phase1b', 'é', 'a\\b'),
    params: fc.constantFrom<unknown>({ b: 0 }, { b: 1 }, [0], { a: 'a1' }, {}, []),
    state: fc.constantFrom<unknown>(
      { maxBal: { a1: 0 } },
      { maxBal: { a1: 0 }, msgs: { '#set': [{ type: '1a', bal: 0 }] } },
      { maxBal: { a1: 1 }, maxVal: { a1: '"}' } },
      { 1: 2, maxBal: 3 },
      {},
    ),
    derived: fc.constantFrom<unknown>({ chosen: { '#set': [] } }, { chosen: { '#contains': [{}] } }),
    process: fc.constantFrom('p', 'q'),
    meta: fc.constantFrom<unknown>(null, 'x', [{}], 1.5),
    start: fc.constant(1),
  },
  { requiredKeys: ['action'] },
);

const lines = fc.tuple(
  fc.array(fc.oneof({ weight: 30, arbitrary: typicalLine }, { weight: 1, arbitrary: eventLines }), {
    minLength: 1,
    maxLength: 8,
  }),
  // Lines are repeated, so that their values are cached the second time.
  fc.array(fc.nat(7), { maxLength: 30 }),
  serializers,
);

const texts = lines.map(([distinct, repeatedIndices, write]) => {
  const all = [...distinct, ...repeatedIndices.map((i) => distinct[i % distinct.length])];
  return [header, ...all.map(write)];
});

describe('the fast path agrees with the line-by-line parser', () => {
  it('on arbitrary lines', async () => {
    await fc.assert(
      fc.property(
        texts,
        fc.constantFrom('\n', '\r\n'),
        fc.integer({ min: 1, max: 400 }),
        async (all, end, size) => {
          const bytes = new TextEncoder().encode(all.join(end) + end);
          expect(await parseFast(bytes, size)).toEqual(await parseLineByLine(bytes));
        },
      ),
    );
  });

  it.each([[''], [',"seq":0']])('on repeated short lines: %s', async (seq) => {
    const round = ['{"action":"A","process":"p"}', '{"action":"B"}', '{"action":"A","process":"q"}'];
    const last = `{"action":"A","process":"r"${seq}}`;
    const all = [header, ...Array.from({ length: 4 }, () => [...round, last]).flat(), ''];
    const bytes = new TextEncoder().encode(all.join('\n'));
    expect(await parseFast(bytes, 50)).toEqual(await parseLineByLine(bytes));
  });

  it('on sequence numbers, which are checked', async () => {
    const seqs = fc.array(
      fc.tuple(
        fc.constantFrom('"p"', '"q"', undefined),
        fc.constantFrom('0', '1', '2', '3', '03', '1e0', '-1', '1.0', undefined),
      ),
      { minLength: 1, maxLength: 6 },
    );
    await fc.assert(
      fc.property(seqs, async (positions) => {
        const all = positions.map(([process, seq]) => {
          const parts = ['"action":"A"', process && `"process":${process}`, seq && `"seq":${seq}`];
          return `{${parts.filter((part) => part !== undefined).join(',')}}`;
        });
        const bytes = new TextEncoder().encode([header, ...all, ''].join('\n'));
        expect(await parseFast(bytes, 50)).toEqual(await parseLineByLine(bytes));
      }),
    );
  });

  it('on corrupted input, including the error', async () => {
    const insertions = [
      '"',
      '\\',
      ' ',
      '}',
      '{',
      ':',
      ',',
      ',"action":"B"',
      ',"state":{}',
      '[',
      ']',
      '\n',
      '\0',
      '\u00ff',
      '1',
      '-',
    ];
    await fc.assert(
      fc.property(
        texts,
        fc.nat(),
        fc.constantFrom(...insertions),
        fc.nat(3),
        async (all, offset, insertion, deleted) => {
          const text = all.join('\n');
          const cut = offset % text.length;
          const corrupted = Buffer.from(
            text.slice(0, cut) + insertion + text.slice(cut + deleted),
            insertion === '\u00ff' ? 'latin1' : 'utf8',
          );
          const bytes = new Uint8Array(corrupted);
          expect(await parseFast(bytes, 100)).toEqual(await parseLineByLine(bytes));
        },
      ),
    );
  });

  it('on names and values that JSON.parse treats specially', async () => {
    const tricky = [
      '{"action":"A","action":"B"}',
      '{"action":"A","state":{"x":1,"x":2}}',
      '{"action":"A","state":{"__proto__":1,"y":2}}',
      '{"action":"A","state":{"b":1,"2":2,"1":3}}',
      '{"\\u0061ction":"A"}',
      '{"action":"\\u0041"}',
      '{"action":"A","params":{"x":1e2},"state":{"x":-0,"y":10000000000000000}}',
      '{"action":"A","meta":{"a":[}]}}',
      '{"action":"A","meta":nul}',
      '{"action":"A","state":{"x":[1,}}',
      '{"action":"A","state":[1]}',
      '{"action":"A","state":"x"}',
      '{"params":{}}',
      '{"state":{}}',
      '{"derived":{"x":1}}',
      '{"action":"A"} x',
      '{"action":"A"}}',
      '[]',
      '{}',
    ];
    const cachedLine = '{"action":"A","state":{"x":1},"params":{},"meta":1}';
    for (const line of tricky) {
      for (const all of [[line], [cachedLine, line, line, cachedLine], [cachedLine, line]]) {
        const bytes = new TextEncoder().encode([header, ...all, ''].join('\n'));
        expect(await parseFast(bytes, 1000), line).toEqual(await parseLineByLine(bytes));
      }
    }
  });

  it('on every supported layout', async () => {
    const [one, two] = ['{"action":"A","state":{"x":1}}', '{"action":"B","meta":[{"action":"A"}]}'];
    const forms = [
      `[${header},\n${one},\n${two},\n${one}\n]`,
      `[${[header, one, two, one].join()}]`,
      [header, one, two, one].map((line) => JSON.stringify(JSON.parse(line), undefined, 1)).join(''),
      [header, one, two, one].map((line) => `node2  | ${line}`).join('\n'),
      // A nested value that looks like an event, between two cached copies of it.
      `${header}\n${one}\n{"action":"B","meta":[\n${one}\n]}\n${one}\n`,
    ];
    for (const text of forms) {
      const bytes = new TextEncoder().encode(text);
      const expected = await parseLineByLine(bytes);
      expect(await parseFast(bytes, 10), text).toEqual(expected);
      expect((expected as Trace).events.map(({ action }) => action)).toEqual(['A', 'B', 'A']);
    }
  });

  it('and shares one payload between equal events', () => {
    const line = '{"action":"A","params":{"b":0},"state":{"x":{"#set":[1,2]}}}\n';
    const reader = new TraceParser({ file: 'log' });
    reader.push(`${header}\n${line.repeat(1000)}{"action":"B"}\n`);
    const { log, events } = reader.finish();
    expect(log?.length).toBe(1001);
    expect(log?.said).toHaveLength(2);
    expect(events).toHaveLength(1001);
    expect(events[999]?.state).toBe(events[3]?.state);
    expect(log?.place(1000)).toEqual({ file: 'log', line: 1002 });
    const { events: slow } = readExecutionSync(`${header}\n${line.repeat(3)}`, 'log') as Trace;
    expect(events.slice(0, 3)).toEqual(slow);
  });
});
