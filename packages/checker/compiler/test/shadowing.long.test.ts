// @module-tag tlc
import { expect, it } from 'vitest';
import { installedTlc, tlcRun } from './differential/tlc/tlc.js';
import { moduleText, otherModules, rejectedLines } from './shadowing.js';

const tlc = await installedTlc();

it.skipIf(tlc === undefined)(
  'SANY rejects the same shadowing as this package',
  async () => {
    const files = Object.entries({ ...otherModules, Hidden: moduleText }).map(([name, text]) => [
      `${name}.tla`,
      text,
    ]);
    const { text } = await tlcRun(tlc as NonNullable<typeof tlc>, 'Hidden', {
      ...Object.fromEntries(files),
      'Hidden.cfg': 'INIT Init',
    });
    const [, errors = ''] = /\*\*\* Errors:([^]*?)(?:\*\*\* Warnings|$)/.exec(text) ?? [];
    const rejected = new Set(Array.from(errors.matchAll(/^line (\d+), col/gm), ([, line]) => Number(line)));
    const texts = moduleText.split('\n');
    expect([...rejected].toSorted((a, b) => a - b).map((line) => texts[line - 1])).toEqual(
      [...rejectedLines].map((line) => texts[line - 1]),
    );
  },
  60_000,
);
