import { describe, expect, it } from 'vitest';
import { checkLevels } from '../src/level/check.js';
import { link } from '../src/resolve/link.js';
import { loadModules } from '../src/resolve/load-modules.js';
import { accepted, otherModule, rejected } from './sany-units.js';

/** Parses, links and level-checks a module, as SANY does. */
async function check(units: string): Promise<void> {
  const hasOwnHeader = /^(?:EXTENDS|\\\* alone)/.test(units);
  const text = `---- MODULE T ----\n${hasOwnHeader ? units : `EXTENDS Naturals\n${units}`}\n====`;
  const texts: Readonly<Record<string, string>> = { T: text, Other: otherModule };
  checkLevels(link(await loadModules('T', (name) => Promise.resolve(texts[name])), 'T'));
}

describe('a module', () => {
  it.each(accepted)('is accepted with %j', async (units) => {
    await expect(check(units)).resolves.toBeUndefined();
  });

  it.each(rejected)('is rejected with %j', async (units) => {
    const error: unknown = await check(units).catch((reason: unknown) => reason);
    expect(error).toMatchObject({
      code: expect.stringMatching(/^tla-(?!unsupported)/) as string,
      place: { file: expect.any(String) as string, line: expect.any(Number) as number },
    });
  });
});
