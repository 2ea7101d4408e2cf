import { payloadJson, readTrace, type TraceEvent } from '@synod/trace-validation/internal';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { createArchive } from './event-archive.js';

const name = fc.constantFrom('a', 'b', '1', 'é\n"', '\ud800', '__proto__', 'constructor');
const scalar = fc.oneof(name, fc.maxSafeInteger(), fc.boolean(), fc.constant({ '#bigint': '9'.repeat(25) }));
const value = fc.oneof(
  scalar,
  fc.array(scalar),
  fc.dictionary(name, scalar),
  fc.record({ '#exact': fc.dictionary(name, scalar) }),
  fc.record({ '#set': fc.uniqueArray(name) }),
  fc.record({ '#contains': fc.array(scalar) }),
);
const values = fc.dictionary(name, value, { maxKeys: 3 });
const process = fc.constantFrom('p', 'q', '7');
const time = fc.oneof(
  fc.nat().map((n) => n / 7),
  fc.nat().map((n) => ({ '#bigint': `170000000000000000${n}` })),
);
const payload = fc.oneof(
  fc.record(
    {
      action: name,
      params: fc.oneof(values, fc.array(value, { maxLength: 3 })),
      state: values,
      derived: values,
    },
    { requiredKeys: ['action'] },
  ),
  fc.record({ step: fc.constant(false), state: fc.record({ x: value }) }),
);
const order = fc.record(
  {
    process,
    seq: fc.maxSafeNat(),
    clock: fc.dictionary(process, fc.maxSafeNat()),
    meta: fc.constant({ midRun: true }),
  },
  { requiredKeys: [] },
);
const line = fc
  .tuple(payload, order, fc.option(fc.record({ start: time, end: time })))
  .map(([first, second, third]) => ({ ...first, ...second, ...third }));
const mappedFields = fc.record(
  { laneOf: name, scope: name, rule: name, key: name, final: fc.boolean() },
  { requiredKeys: [] },
);

async function eventsOf(lines: readonly object[], file: string): Promise<readonly TraceEvent[]> {
  const chunks = [{ trace: 1, spec: 'S' }, ...lines].map((json) => `${JSON.stringify(json)}\n`);
  return (await readTrace({ chunks, file, part: true })).events;
}

it('restores the events that were added so far', async () => {
  const additions = fc.array(fc.tuple(fc.array(line, { minLength: 1, maxLength: 5 }), name, mappedFields), {
    maxLength: 4,
  });
  await fc.assert(
    fc.property(additions, async (parts) => {
      const archive = createArchive();
      const all: TraceEvent[] = [];
      for (const [lines, file, fields] of parts) {
        const events = (await eventsOf(lines, file)).map((event) => ({ ...event, ...fields })).toReversed();
        archive.add(events);
        all.push(...events);
        expect(archive.read()).toEqual(all);
      }
    }),
    { numRuns: 50 },
  );
});

it('restores events from several compressed blocks', async () => {
  const events = await eventsOf(await fc.sample(line, { numRuns: 700, seed: 1 }), 'log');
  const archive = createArchive();
  for (let start = 0; start <= events.length; start += 50) archive.add(events.slice(start, start + 50));
  expect(archive.read()).toEqual(events);
  // Messages list the entries of a clock and of a state in their logged order.
  const text = (event: TraceEvent): string => JSON.stringify([payloadJson(event), [...(event.clock ?? [])]]);
  const lazy = events.map((_, index) => archive.at(index) as TraceEvent);
  expect(lazy.map(text)).toEqual(events.map(text));
  const copy = createArchive();
  copy.add(lazy);
  expect(copy.read()).toEqual(events);
});
