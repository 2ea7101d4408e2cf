import { describe, expect, it } from 'vitest';
import { rejectionOf } from '../../test/traces.js';
import { streamMappedBatches } from '../mapping/read-log.js';
import { readMapping } from '../schemas-internal.js';
import type { TraceEvent } from '../trace.js';
import { maxBatchEvents } from './batches.js';
import { type BatchedStream, streamBatches } from './stream.js';

const mapping = readMapping(
  JSON.stringify({
    map: 1,
    spec: 'S',
    lines: [
      { when: { '$.action': 'A' }, action: 'A', params: { n: '$.params.n' }, state: { x: '$.state.x' } },
    ],
  }),
  'map.json',
);

const line = (n: unknown): string => `${JSON.stringify({ action: 'A', params: { n }, state: { x: [n] } })}\n`;

describe.each(['a trace', 'a mapped log'])('the batches of %s', (kind) => {
  async function open(values: readonly unknown[], isGrowing = false): Promise<BatchedStream['batches']> {
    async function* chunks(): AsyncGenerator<string> {
      yield `{"trace":1,"spec":"S"}\n${values.map(line).join('')}`;
      if (isGrowing) await new Promise(() => {});
    }
    const source = { file: 'log', chunks: chunks() };
    return (kind === 'a trace' ? await streamBatches(source) : streamMappedBatches(mapping, source)).batches;
  }

  async function read(values: readonly unknown[], events: TraceEvent[] = []): Promise<readonly TraceEvent[]> {
    for await (const batch of await open(values)) {
      expect(batch.length).toBeGreaterThan(0);
      expect(batch.length).toBeLessThanOrEqual(maxBatchEvents);
      events.push(...batch);
    }
    return events;
  }

  it('have every event, also after the caches have overflowed', async () => {
    const values = Array.from({ length: 12_000 }, (_, n) => n);
    const events = await read(values);
    expect(events.map(({ state }) => state.get('x')?.json)).toEqual(values.map((n) => [n]));
    expect(events.at(-1)?.place).toEqual({ file: 'log', line: 12_001 });
  });

  it('share the fields of repeated lines', async () => {
    const events = await read(Array.from({ length: 1000 }, (_, n) => n % 3));
    expect(new Set(events.map(({ parameters }) => parameters)).size).toBe(3);
    expect(new Set(events.map(({ state }) => state)).size).toBe(3);
  });

  it('have the events before a malformed line', async () => {
    const events: TraceEvent[] = [];
    expect(await rejectionOf(() => read([1, 2, 0.5, 3], events))).toMatch(/^log:4: params\.n/);
    expect(events).toHaveLength(2);
  });

  it('do not wait for more lines', async () => {
    const batches = (await open([1, 2], true))[Symbol.asyncIterator]();
    expect((await batches.next()).value).toHaveLength(2);
  });

  it('can be abandoned before a malformed line', async () => {
    for await (const batch of await open([1, 0.5])) {
      expect(batch).toHaveLength(1);
      break;
    }
  });
});
