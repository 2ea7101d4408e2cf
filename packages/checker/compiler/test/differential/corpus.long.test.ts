import { writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { compilerSummary, corpus, recordedSummaries, tlcSummary } from './corpus.js';
import type { RunSummary } from './summary.js';
import { theTlc } from './tlc/tlc.js';

// Typical specifications: protocols, a puzzle, PlusCal, bags, instances, and some with violations or errors.
// `SYNOD_CORPUS=write` records TLC's results in test/corpus/figures.json.
const tlc = await theTlc();
const isWriting = process.env['SYNOD_CORPUS'] === 'write';

// Each model needs its own TLC run, so only a sample runs by default.
const live =
  isWriting || process.env['SYNOD_DIFFERENTIAL'] !== undefined ? corpus : ['Lock', 'Names', 'Unassigned'];

describe.skipIf(tlc === undefined)('TLC', () => {
  it.each(live)('still has the recorded result for %s', async (name) => {
    const found = await tlcSummary(tlc as NonNullable<typeof tlc>, name);
    if (isWriting) write(name, found);
    expect(found).toEqual(recordedSummaries()[name]);
  });
});

function write(name: string, found: RunSummary): void {
  const summaries = { ...recordedSummaries(), [name]: found };
  const sorted = Object.fromEntries(
    corpus.flatMap((model) => (summaries[model] === undefined ? [] : [[model, summaries[model]]])),
  );
  writeFileSync(
    new URL('../corpus/figures.json', import.meta.url),
    `${JSON.stringify(sorted, undefined, 2)}\n`,
  );
}

it.each(corpus)("the compiler has TLC's result for %s", async (name) => {
  const { isCounted, ...found } = await compilerSummary(name);
  const { generated, ...recorded } = recordedSummaries()[name] as RunSummary;
  expect(found).toMatchObject(isCounted && generated !== undefined ? { ...recorded, generated } : recorded);
});
