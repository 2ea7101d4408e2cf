import { expect, it } from 'vitest';
import { moduleText, others, preamble, refusedLines } from '../../test/hidden-names.js';
import { checkLevels } from '../level/check.js';
import { link } from './link.js';
import { loadModules } from './load-modules.js';

const texts = moduleText.split('\n');
const first = preamble.split('\n').length - 1;

/** Looks at the module with some of its lines only. */
async function check(lines: readonly string[]): Promise<void> {
  const text = [...texts.slice(0, first), ...lines, ...texts.slice(-3)].join('\n');
  const modules = await loadModules('Hidden', (name) =>
    Promise.resolve(name === 'Hidden' ? text : others[name]),
  );
  checkLevels(link(modules, 'Hidden'));
}

it('refuses to bind the names that SANY refuses, and no others', async () => {
  const refused = new Set(refusedLines.map((line) => texts[line - 1] as string));
  for (const line of refused) {
    const error: unknown = await check([line]).catch((reason: unknown) => reason);
    expect({ line, error }).toMatchObject({
      error: { code: 'tla-duplicate', place: { file: 'Hidden.tla', line: first + 1 } },
    });
  }
  const taken = texts.slice(first, -3).filter((line) => !refused.has(line));
  await expect(check(taken)).resolves.toBeUndefined();
});
