import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { InputError } from '../../index.js';
import { outcomeReader } from '../../tlc-output/outcome.js';
import { parseManifest } from './manifest.js';

const lines = [
  '@!@!@STARTMSG 2262:0 @!@!@',
  '@!@!@STARTMSG 2217:4 @!@!@',
  '@!@!@STARTMSG 2110:1 @!@!@',
  '@!@!@ENDMSG 2217 @!@!@',
  '@!@!@ENDMSG 2262 @!@!@',
  'TLC2 Version 2.18 of 20 March 2023',
  'Error: Invariant Inv is violated.',
  'State 1: <Initial predicate>',
  '1: <Initial predicate>',
  '/\\ x = 1',
  'Back to state 2: <Next line 1, col 1 to line 2, col 2 of module M>',
  '25 states generated, 12 distinct states found, 0 states left on queue.',
  'The depth of the complete state graph search is 9.',
  'Model checking completed. No error has been found.',
  '',
];

it('outcomeReader never throws on corrupted TLC output', async () => {
  const line = fc.oneof(fc.constantFrom(...lines), fc.string(), fc.string({ unit: 'binary' }));
  await fc.assert(
    fc.property(fc.array(line, { maxLength: 60 }), (output) => {
      const reader = outcomeReader();
      for (const text of output) reader.line(text);
      reader.end();
      const { errors, trace } = reader.outcome();
      expect([...errors, ...trace].every((text) => typeof text === 'string')).toBe(true);
    }),
  );
});

it('parseManifest either accepts a corrupted manifest or throws an InputError', async () => {
  const file = new URL('../../../../../../traces/tlc/MCPaxosOne/manifest.json', import.meta.url);
  const text = readFileSync(file, 'utf8');
  const results = { accepted: 0, rejected: 0 };
  const offsets = fc.nat(text.length);
  await fc.assert(
    fc.property(
      offsets,
      fc.nat(8),
      fc.constantFrom('', '"', '{', '0', 'null', '[]', ' '),
      (offset, length, inserted) => {
        const corrupted = text.slice(0, offset) + inserted + text.slice(offset + length);
        try {
          expect(parseManifest(corrupted, 'manifest.json').format).toBe(1);
          results.accepted++;
        } catch (error) {
          if (!(error instanceof InputError)) throw error;
          results.rejected++;
        }
      },
    ),
  );
  expect(Math.min(results.accepted, results.rejected)).toBeGreaterThan(5);
});
