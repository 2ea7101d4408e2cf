import { expect, it } from 'vitest';
import { theTlc, tlcRun } from './differential/tlc/tlc.js';
import { moduleText, others, refusedLines } from './hidden-names.js';

const tlc = await theTlc();

it.skipIf(tlc === undefined)(
  'SANY refuses the names that this package refuses',
  async () => {
    const files = Object.entries({ ...others, Hidden: moduleText }).map(([name, text]) => [
      `${name}.tla`,
      text,
    ]);
    const { text } = await tlcRun(tlc as NonNullable<typeof tlc>, 'Hidden', {
      ...Object.fromEntries(files),
      'Hidden.cfg': 'INIT Init',
    });
    const [, errors = ''] = /\*\*\* Errors:([^]*?)(?:\*\*\* Warnings|$)/.exec(text) ?? [];
    const refused = new Set(Array.from(errors.matchAll(/^line (\d+), col/gm), ([, line]) => Number(line)));
    const texts = moduleText.split('\n');
    expect([...refused].toSorted((a, b) => a - b).map((line) => texts[line - 1])).toEqual(
      [...refusedLines].map((line) => texts[line - 1]),
    );
  },
  60_000,
);
