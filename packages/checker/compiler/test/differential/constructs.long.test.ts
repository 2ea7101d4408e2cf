// @module-tag tlc
import { readdirSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { constructs, dir, moduleOf, type Outcome, recordedOutcomes, textOf } from '../constructs.js';
import { installedTlc, tlcRun } from './tlc/tlc.js';

// `SYNOD_CORPUS=write` records TLC's outcomes in test/constructs/outcomes.json. That needs a TLC from 2026
// (`TLA2TOOLS_JAR`): older ones lack `\cdot`, do not name the violated property, and count TLCGet("level") differently.
const tlc = await installedTlc();
const isWriting = process.env['SYNOD_CORPUS'] === 'write';
const sampled =
  isWriting || process.env['SYNOD_DIFFERENTIAL'] !== undefined ? constructs : ['Parts', 'Strongly'];

async function outcomeOf(name: string): Promise<Outcome> {
  const root = moduleOf(name);
  const modules = readdirSync(dir).filter((file) => file.endsWith('.tla'));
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
  it.each(sampled)('still has the recorded outcome for %s', async (name) => {
    const found = await outcomeOf(name);
    if (isWriting) write(name, found);
    expect(found).toEqual(recordedOutcomes()[name]);
  });
});

function write(name: string, found: Outcome): void {
  const outcomes = { ...recordedOutcomes(), [name]: found };
  const sorted = constructs.flatMap((construct) =>
    outcomes[construct] === undefined ? [] : [[construct, outcomes[construct]]],
  );
  writeFileSync(`${dir}outcomes.json`, `${JSON.stringify(Object.fromEntries(sorted), undefined, 2)}\n`);
}
