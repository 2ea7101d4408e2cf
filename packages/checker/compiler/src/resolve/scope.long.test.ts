import { expect, it } from 'vitest';
import { moduleText, otherModules, preamble, rejectedLines } from '../../test/shadowing.js';
import { checkLevels } from '../level/check.js';
import { link } from './link.js';
import { loadModules } from './load-modules.js';

const texts = moduleText.split('\n');
const first = preamble.split('\n').length - 1;

/** Checks the module with only some of its lines. */
async function check(lines: readonly string[]): Promise<void> {
  const text = [...texts.slice(0, first), ...lines, ...texts.slice(-3)].join('\n');
  const modules = await loadModules('Hidden', (name) =>
    Promise.resolve(name === 'Hidden' ? text : otherModules[name]),
  );
  checkLevels(link(modules, 'Hidden'));
}

it('rejects exactly the shadowing that SANY rejects', async () => {
  const rejected = new Set(rejectedLines.map((line) => texts[line - 1] as string));
  for (const line of rejected) {
    const error: unknown = await check([line]).catch((reason: unknown) => reason);
    expect({ line, error }).toMatchObject({
      error: { code: 'tla-duplicate', place: { file: 'Hidden.tla', line: first + 1 } },
    });
  }
  const accepted = texts.slice(first, -3).filter((line) => !rejected.has(line));
  await expect(check(accepted)).resolves.toBeUndefined();
});
