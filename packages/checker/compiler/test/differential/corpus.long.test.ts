// @module-tag tlc
import { writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { compilerSummary, corpus, recordedSummaries, tlcSummary } from './corpus.js';
import type { RunSummary } from './summary.js';
import { installedTlc } from './tlc/tlc.js';

// Typical specifications: protocols, a puzzle, PlusCal, bags, instances, and some with violations or errors.
// `SYNOD_CORPUS=write` records TLC's results in test/corpus/figures.json.
const tlc = await installedTlc();
const isWriting = process.env['SYNOD_CORPUS'] === 'write';

// Each model needs its own TLC run, so only a sample runs by default.
const sampled =
  isWriting || process.env['SYNOD_DIFFERENTIAL'] !== undefined ? corpus : ['Lock', 'Names', 'Unassigned'];

describe.skipIf(tlc === undefined)('TLC', () => {
  it.each(sampled)('still has the recorded result for %s', async (name) => {
    const summary = await tlcSummary(tlc as NonNullable<typeof tlc>, name);
    if (isWriting) write(name, summary);
    expect(summary).toEqual(recordedSummaries()[name]);
  });
});

function write(name: string, summary: RunSummary): void {
  const summaries = { ...recordedSummaries(), [name]: summary };
  const sorted = Object.fromEntries(
    corpus.flatMap((model) => (summaries[model] === undefined ? [] : [[model, summaries[model]]])),
  );
  writeFileSync(
    new URL('../corpus/figures.json', import.meta.url),
    `${JSON.stringify(sorted, undefined, 2)}\n`,
  );
}

it.each(corpus)("the compiler has TLC's result for %s", async (name) => {
  const { isCounted, ...summary } = await compilerSummary(name);
  const { generated, ...recorded } = recordedSummaries()[name] as RunSummary;
  expect(summary).toMatchObject(isCounted && generated !== undefined ? { ...recorded, generated } : recorded);
});
