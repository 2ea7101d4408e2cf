import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { encodeNotedLine } from '@synod/options/internal';
import { expect, it, onTestFinished } from 'vitest';
import { openRecorder } from './open-recorder.js';
import { recorder } from './recorder.js';
import { resumeTrace } from './resume-trace.js';
import { memorySink } from './sink.js';

const traceJson = (line: object): string => JSON.stringify(encodeNotedLine(line));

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
      named: { '#exact': { ann: { '#set': [1] } } },
      numbered: [{ '#map': [[1, 'a']] }],
      tagged: { '#exact': { '#map': [['#set', 1]] } },
      empty: [],
    },
  });
});

const map = new Map([['a', 1]]);
const [plain, exact] = [{ a: 1 }, { '#exact': { a: 1 } }];

it.each<[object, object]>([
  [{ params: [map, [map]] }, { params: [exact, [plain]] }],
  [
    { init: { x: { y: map } }, constants: { X: map } },
    { init: { x: { y: exact } }, constants: { X: plain } },
  ],
  [
    { derived: { x: { '#contains': [map] } }, meta: map },
    { derived: { x: { '#contains': [exact] } }, meta: plain },
  ],
  [{ state: { x: { '#map': [[map, map]] } } }, { state: { x: { '#map': [[plain, exact]] } } }],
  [{ state: { x: new Map([['m', map]]) } }, { state: { x: { '#exact': { m: plain } } } }],
  [
    { state: { x: new Set([map]), y: { '#set': [map] } } },
    { state: { x: { '#set': [plain] }, y: { '#set': [plain] } } },
  ],
  [{ state: { x: { toJSON: () => map } } }, { state: { x: exact } }],
])('wraps a Map in #exact only where validation would treat it as a partial value: %#', (line, expected) => {
  expect(JSON.parse(traceJson(line))).toEqual(expected);
});

it('reports a cyclic state', () => {
  const cyclic: Record<string, unknown> = {};
  cyclic['left'] = cyclic['right'] = cyclic;
  expect(() => traceJson({ state: { cyclic } })).toThrow(/circular/);
});

it('rejects an object that would be recorded as a wildcard, except in meta', () => {
  class Votes {
    readonly #count = 1;
    read(): number {
      return this.#count;
    }
  }
  expect(() => traceJson({ state: { votes: new Map([['a', new Votes()]]) } })).toThrow('instance of Votes');
  expect(traceJson({ state: { votes: {} }, meta: new Votes() })).toBe('{"state":{"votes":{}},"meta":{}}');
});

it('notes each dropped value with its path, except in meta', () => {
  const line = {
    params: { who: undefined, ok: Symbol.for('ann') },
    state: { x: { f: () => 1 }, y: new Map([[1, Symbol('s')]]), z: [undefined] },
    meta: { own: undefined },
  };
  expect(JSON.parse(traceJson(line))).toEqual({
    params: { ok: 'ann' },
    state: { x: {}, y: { '#exact': { '#map': [[1, null]] } }, z: [null] },
    meta: { '#meta': {}, '#dropped': ['params.who', 'state.x.f', 'state.y[1]', 'state.z[0]'] },
  });
});

it.each([[undefined], [null], ['text'], [[1]], [{}], [{ id: 7 }]])(
  'returns the meta %j to a program that resumes',
  (meta) => {
    const sink = memorySink();
    const trace = recorder({ process: 'p', header: { trace: 1, spec: 'S' }, sink });
    trace.record({ action: 'A', params: { who: undefined }, meta });
    trace.flush();
    expect(sink.text).toContain('"#dropped":["params.who"]');
    const [event = {}] = resumeTrace(Buffer.from(sink.text)).events;
    expect(Object.entries(event).filter(([name]) => name === 'meta')).toEqual(
      meta === undefined ? [] : [['meta', meta]],
    );
  },
);

it('resumes a trace whose header was written without its model values', () => {
  const dir = mkdtempSync(join(tmpdir(), 'synod-test-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const file = join(dir, 'p.ndjson');
  writeFileSync(file, '{"trace":1,"spec":"S","constants":{"N":1},"order":"clock"}\n');
  const open = (N: number): unknown =>
    openRecorder(file, {
      process: 'p',
      header: { trace: 1, spec: 'S', constants: { N, Nil: Symbol.for('Nil') } },
    });
  expect(() => open(1)).not.toThrow();
  expect(() => open(2)).toThrow('constants');
});

it('returns the meta of a header to a program that resumes', () => {
  const sink = memorySink();
  const header = { trace: 1, spec: 'S', constants: { N: undefined }, meta: 'v1' } as const;
  const trace = recorder({ process: 'p', header, sink });
  trace.record({ action: 'A' });
  trace.flush();
  expect(resumeTrace(Buffer.from(sink.text)).header?.['meta']).toBe('v1');
});

it('writes a Map whose keys have toJSON as version 1.1.0 did', () => {
  const x = new Map<unknown, number>([
    [new Date(0), 1],
    [{ toJSON: () => 'n1' }, 2],
  ]);
  expect(traceJson({ constants: { x } })).toBe(
    '{"constants":{"x":{"#map":[["1970-01-01T00:00:00.000Z",1],["n1",2]]}}}',
  );
});

it('passes toJSON its key', () => {
  const p = { toJSON: (key: string) => key.toUpperCase() };
  const state = { p, list: [p], set: new Set([p]), named: new Map([['k', p]]), keyed: [new Map([[p, p]])] };
  expect(JSON.parse(traceJson({ state, meta: p }))).toEqual({
    state: {
      p: 'P',
      list: ['0'],
      set: { '#set': ['0'] },
      named: { '#exact': { k: 'K' } },
      keyed: [{ '#map': [['0', '1']] }],
    },
    meta: 'META',
  });
});
