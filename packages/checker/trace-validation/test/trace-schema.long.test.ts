import { readFileSync } from 'node:fs';
import { InputError } from '@synod/tla';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import * as z from 'zod';
import { random, runs } from '../../tla/fuzz/random.js';
import { createPatternReader } from '../src/pattern/read.js';
import { eventSchema, headerSchema } from '../src/read/line-schema.js';
import { readEvent, readHeader } from '../src/read/parse-line.js';
import { readTrace } from '../src/read/parser.js';
import { type Schema, validator } from './json-schema.js';
import { eventLines, headerLines } from './line-arbitraries.js';
import { linesOfDraft } from './oracle/draft.js';
import { jobs } from './oracle/jobs.js';
import { textOf } from './oracle/lines.js';
import { mutateTrace } from './oracle/mutate.js';
import { randomTrace } from './oracle/random-trace.js';
import { traceSchemaFile, traceSchemaText } from './trace-schema.js';
import { valueSchemas } from './value-schema.js';

const { complete: completeValue, observed: observedValue } = valueSchemas();

const published = JSON.parse(readFileSync(traceSchemaFile, 'utf8')) as Schema;
const matchesSchema = validator(published);
const isHeader = (json: unknown): boolean => matchesSchema(json, { $ref: '#/$defs/header' });
const isEvent = (json: unknown): boolean => matchesSchema(json, { $ref: '#/$defs/event' });

/** Whether the reader accepts its input. */
function isAccepted(read: () => unknown): boolean {
  try {
    read();
    return true;
  } catch (error) {
    if (error instanceof InputError) return false;
    throw error;
  }
}

describe('the trace schema', () => {
  it('matches the published JSON file', () => {
    expect(published).toEqual(JSON.parse(traceSchemaText()));
  });

  it('accepts the lines of generated traces, as readTrace does', async () => {
    const spec = jobs();
    for (let run = 0; run < runs(30); run++) {
      const rng = random(5, run);
      const good = randomTrace(spec, rng);
      for (const draft of [good, mutateTrace(good, spec, rng)]) {
        const lines = linesOfDraft(draft);
        const invalid = [
          ...(isHeader(lines.header) ? [] : [lines.header]),
          ...lines.events.filter((event) => !isEvent(event)),
        ];
        expect(invalid, `run ${run}`).toEqual([]);
        const { events } = await readTrace({ chunks: [textOf(lines)], file: 'trace' });
        expect(events).toHaveLength(lines.events.length);
      }
    }
  });
});

describe('the zod schema, the published schema and the reader agree', () => {
  const values = { complete: completeValue, observed: observedValue };
  // No schema can express that the arguments of a #map are distinct.
  const hasDuplicateMapKeys = (json: unknown): boolean =>
    JSON.stringify(json, (_, inner: unknown) => {
      const pairs = (inner as { '#map'?: unknown } | null)?.['#map'];
      if (!Array.isArray(pairs)) return inner;
      const keys = pairs.map((pair) => JSON.stringify((pair as unknown[])[0]));
      return new Set(keys).size === keys.length ? inner : 'TWICE';
    }).includes('TWICE');
  const cases = [
    ['headers', headerLines, headerSchema(z, values), isHeader, readHeader],
    ['events', eventLines, eventSchema(z, values), isEvent, readEvent],
  ] as const;

  it.each(cases)('on %s', async (_, lines, schema, matchesPublishedSchema, read) => {
    const counts = { read: 0, refused: 0 };
    const property = fc.property(lines, (line) => {
      // Round-trip through JSON, as if read from a file.
      const json = JSON.parse(JSON.stringify(line)) as unknown;
      fc.pre(!hasDuplicateMapKeys(json));
      const accepted = isAccepted(() => read(json, createPatternReader(), {}));
      expect([schema.safeParse(json).success, matchesPublishedSchema(json)]).toEqual([accepted, accepted]);
      if (accepted) counts.read += 1;
      else counts.refused += 1;
    });
    await fc.assert(property, { numRuns: runs(200) });
    // The lines are useful only if both outcomes occur.
    expect(Math.min(counts.read, counts.refused)).toBeGreaterThan(10);
  });
});
