import { describe, expect, it } from 'vitest';
import { fileOf, inChunks, observedJson } from '../../test/traces.js';
import { readTrace } from './parser.js';
import { streamBatches } from './stream.js';

const minimalHeader = '{"trace":1,"spec":"Paxos"}';
const step = '{"action":"Phase1a"}';

const read = (...lines: string[]): ReturnType<typeof readTrace> =>
  readTrace({ chunks: [fileOf(...lines)], file: 'log' });

describe('a trace', () => {
  it('has a header', async () => {
    const { header } = await read(
      '{"trace":1,"spec":"Paxos","constants":{"Value":["v1"],"N":3},"model":"MCPaxosTiny","init":{"maxBal":{"a1":-1}},"hidden":["Phase1a","Phase1a"],"order":"interval","meta":{"x":null}}',
      '{"action":"A","process":"p","seq":0,"start":1,"end":1}',
    );
    expect(header).toMatchObject({
      format: 'synod',
      spec: 'Paxos',
      constants: new Map<string, unknown>([
        ['Value', ['v1']],
        ['N', 3],
      ]),
      model: 'MCPaxosTiny',
      hidden: ['Phase1a'],
      order: 'interval',
      place: { file: 'log', line: 1 },
    });
    expect(observedJson(header.init)).toEqual({ maxBal: { a1: -1 } });
  });

  it('needs only a minimal header', async () => {
    const { header, warnings } = await read(minimalHeader, step);
    expect(header).toEqual({
      format: 'synod',
      dropped: [new Map()],
      spec: 'Paxos',
      constants: new Map(),
      model: undefined,
      init: new Map(),
      hidden: [],
      order: 'total',
      place: { file: 'log', line: 1 },
    });
    expect(warnings).toEqual([]);
  });

  it('has events', async () => {
    const { events } = await read(
      minimalHeader,
      '{"action":"Phase1b","params":{"a":"a1"},"state":{"maxBal":{"a1":0}},"derived":{"chosen":{"#contains":["v1"]}},"process":"p","seq":0,"clock":{"p":1,"q":0},"start":-1.5,"end":2e3,"meta":[null]}',
      '',
      '{"action":"Phase1a","params":["a1",{"#set":[1]}]}',
      '{"state":{"x":1}}',
    );
    const [first, second, third] = events;
    expect(first).toMatchObject({
      action: 'Phase1b',
      parameters: { by: 'name' },
      process: 'p',
      seq: 0,
      clock: new Map([
        ['p', 1],
        ['q', 0],
      ]),
      start: -1.5,
      end: 2000,
      place: { file: 'log', line: 2 },
    });
    expect(first?.parameters?.values).toEqual(new Map([['a', expect.objectContaining({ json: 'a1' })]]));
    expect([first?.state, first?.derived].map((values) => observedJson(values ?? new Map()))).toEqual([
      { maxBal: { a1: 0 } },
      { chosen: { '#contains': ['v1'] } },
    ]);
    expect(second).toMatchObject({
      parameters: { by: 'position', values: [{ json: 'a1' }, { json: { '#set': [1] } }] },
      place: { line: 4 },
      clock: undefined,
    });
    expect(third).toMatchObject({ action: undefined, parameters: undefined, place: { line: 5 } });
    expect(events).toHaveLength(3);
  });

  it('shares one pattern between equal values, but not between different ones', async () => {
    const { events } = await read(
      minimalHeader,
      ...['1', '"1"', '[1]', '"[1]"', '{"a":1}', '"{\\"a\\":1}"', '[1]', '1', 'true', '"true"'].map(
        (json) => `{"state":{"x":${json}}}`,
      ),
    );
    const patterns = events.map(({ state }) => state.get('x'));
    expect(patterns.map((pattern) => pattern?.json)).toEqual([
      1,
      '1',
      [1],
      '[1]',
      { a: 1 },
      '{"a":1}',
      [1],
      1,
      true,
      'true',
    ]);
    expect(patterns[2]).toBe(patterns[6]);
  });

  it('is streamed as it is written', async () => {
    const events: string[] = [];
    async function* growing(): AsyncGenerator<string> {
      yield `${minimalHeader}\n{"action":`;
      events.push('wrote half a line');
      yield '"A"}\n{"action":"B"}\n';
      events.push('wrote two');
      yield '{"action":"C"';
    }
    const stream = await streamBatches({ chunks: growing(), file: 'log' });
    expect(events).toEqual([]);
    for await (const { action } of stream.events) events.push(String(action));
    expect(events).toEqual(['wrote half a line', 'A', 'B', 'wrote two']);
    expect(stream.warnings).toEqual([
      'log:4: skipped the last line, which was truncated by an incomplete write: it has no newline and is not JSON.',
    ]);
  });

  it('may end in a complete line without a newline', async () => {
    const { events, warnings } = await readTrace({ chunks: [`${minimalHeader}\n${step}`], file: 'log' });
    expect([events.length, warnings]).toEqual([1, []]);
  });

  it('may end in a line truncated anywhere, which is skipped', async () => {
    const complete = new TextEncoder().encode('{"action":"Phase1a","state":{"x":"ä€"}}');
    for (let length = 1; length < complete.length; length++) {
      const chunks = [`${minimalHeader}\n${step}\n`, complete.subarray(0, length)];
      const { events, warnings } = await readTrace({ chunks, file: 'log' });
      expect([events.length, warnings.length]).toEqual([1, 1]);
    }
  });

  it('parses identically from chunks of any size', async () => {
    const bytes = fileOf(minimalHeader, step, '{"state":{"x":"ä€😀"}}');
    const complete = await readTrace({ chunks: [bytes], file: 'log' });
    for (const size of [1, 2, 7]) {
      expect(await readTrace({ chunks: inChunks(bytes, size), file: 'log' })).toEqual(complete);
    }
  });
});
