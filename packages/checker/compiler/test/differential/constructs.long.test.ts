import { readdirSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { constructs, folder, moduleOf, type Outcome, textOf, writtenOutcomes } from '../constructs.js';
import { theTlc, tlcRun } from './tlc/tlc.js';

// `SYNOD_CORPUS=write` writes down what TLC finds, in test/constructs/outcomes.json. That needs a TLC of 2026 (`TLA2TOOLS_JAR`):
// older ones have no `\cdot`, name no property, and count TLCGet("level") otherwise.
const tlc = await theTlc();
const isWriting = process.env['SYNOD_CORPUS'] === 'write';
const live =
  isWriting || process.env['SYNOD_DIFFERENTIAL'] !== undefined ? constructs : ['Parts', 'Strongly'];

async function outcomeOf(name: string): Promise<Outcome> {
  const root = moduleOf(name);
  const modules = readdirSync(folder).filter((file) => file.endsWith('.tla'));
  const texts = modules.map((file) => [file, textOf(file)] as const);
  const files = { ...Object.fromEntries(texts), [`${root}.cfg`]: textOf(`${name}.cfg`) };
  const { outcome, exitCode } = await tlcRun(tlc as NonNullable<typeof tlc>, root, files);
  if (exitCode === 0) {
    const { counts, depth } = outcome;
    return { exitCode, distinct: counts?.distinct, generated: counts?.generated, depth } as Outcome;
  }
  const violated = /(?:Invariant|property) (\w+) (?:is|was) violated/i.exec(outcome.errors.join('\n'))?.[1];
  return {
    exitCode,
    ...(violated === undefined ? {} : { violated }),
    ...(exitCode === 12 ? { path: Math.max(1, outcome.trace.length) } : {}),
  };
}

describe.skipIf(tlc === undefined)('TLC', () => {
  it.each(live)('says of %s what is written down', async (name) => {
    const found = await outcomeOf(name);
    if (isWriting) write(name, found);
    expect(found).toEqual(writtenOutcomes()[name]);
  });
});

function write(name: string, found: Outcome): void {
  const outcomes = { ...writtenOutcomes(), [name]: found };
  const sorted = constructs.flatMap((one) => (outcomes[one] === undefined ? [] : [[one, outcomes[one]]]));
  writeFileSync(`${folder}outcomes.json`, `${JSON.stringify(Object.fromEntries(sorted), undefined, 2)}\n`);
}
