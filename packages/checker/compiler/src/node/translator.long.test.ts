// @module-tag tlc
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Checklist } from '@synod/checklist/internal';
import { writeFiles } from '@synod/testing';
import { findTlc } from '@synod/tlc';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { listTranslations } from '../checklist/translation.js';
import { loadModules } from '../resolve/load-modules.js';
import { type LoadOptions, loadSpecification } from './load.js';
import { translateModule } from './translate-module.js';

const tlc = await findTlc({ offline: true }).catch(() => undefined);
const mail = readFileSync(new URL('../../test/pluscal/Mail.tla', import.meta.url), 'utf8');

type Edit = readonly [from: string | RegExp, to: string];

function edited(edits: readonly Edit[]): string {
  return edits.reduce((text, [from, to]) => {
    expect(text).toMatch(from);
    return text.replace(from, to);
  }, mail);
}

/** `passed`, `undecided`, `waived` or the name of the remark, for a root module that extends the edited one. */
async function outcome(edits: readonly Edit[], options?: LoadOptions): Promise<string | undefined> {
  const text = edited(edits);
  const dir = writeFiles({ 'Mail.tla': text, 'MC.tla': '---- MODULE MC ----\nEXTENDS Mail\n====' });
  const checklist = new Checklist();
  listTranslations(checklist, (await loadSpecification(join(dir, 'MC.tla'), options)).modules);
  expect(readdirSync(dir).toSorted()).toEqual(['MC.tla', 'Mail.tla']);
  expect(readFileSync(join(dir, 'Mail.tla'), 'utf8')).toBe(text);
  const { verdict, unchecked } = checklist.conclude();
  return unchecked[0]?.waiver ?? unchecked[0]?.status ?? verdict;
}

const swapNames: Edit = ['m.from * 10 + m.nr', 'm.nr * 10 + m.from'];
const dropChecksums: Edit = [/ \(chksum.*/, ''];
const mentionEnd: Edit = ['EXTENDS', '\\* END TRANSLATION closes the generated code.\nEXTENDS'];
const editTranslation: Edit = ['IF i[self] < 2', 'IF i[self] < 3'];

afterEach(() => void vi.unstubAllEnvs());

describe.skipIf(tlc === undefined)('with the translator', () => {
  it.each<[string, string, ...Edit[]]>([
    [
      'a different encoding, layout and order of variables',
      'passed',
      [/^/, '\ufeff'],
      ['EXTENDS', '\\* Translate the --algorithm below to BEGIN TRANSLATION.\nEXTENDS'],
      ['  macro put', '\tmacro put'],
      ['VARIABLES box, read, pc', 'VARIABLES pc, box, read'],
      ['<< box, read, pc, i, m >>', '<< pc, box, read, i, m >>'],
      ["/\\ i' = i\n", '/\\ UNCHANGED i\n'],
      [/\n/g, '\r\n'],
    ],
    ['swapped names in the algorithm', 'undecided', swapNames],
    ['an earlier mention of the end marker', 'passed', mentionEnd],
    ['swapped names after a mention of the end marker', 'undecided', swapNames, mentionEnd],
    ['a syntax error in the algorithm', 'undecided', ['await box', 'await await; ) box']],
    ['a syntax error without checksums', 'undecided', ['await box', 'await await; ) box'], dropChecksums],
    ['swapped names without the end marker', 'undecided', swapNames, [/.*END TRANSLATION.*/, '']],
    ['a broken header', 'undecided', ['--algorithm', '-- algorithm']],
    ['a deleted algorithm', 'no-translator', [/\(\*--algorithm[^]*?\*\)/, '']],
    ['an edited translation', 'undecided', editTranslation],
    [
      'a conjunct that moved into ELSE',
      'undecided',
      [/ {11}(\/\\ UNCHANGED << box, read, m >>)/, `${' '.repeat(22)}$1`],
    ],
    ['an edited translation without checksums', 'undecided', editTranslation, dropChecksums],
    ['an edited algorithm without checksums', 'undecided', swapNames, dropChecksums],
    ['an edited translation without its marker', 'waived', editTranslation, [/.*BEGIN TRANSLATION.*/, '']],
    ['fairness that an option may have added', 'translation-differs', ['fair process (w', 'process (w']],
    [
      'fairness that a recorded option adds',
      'passed',
      ['fair process (w', 'process (w'],
      ['EXTENDS', '(* PlusCal options (wf) *)\nEXTENDS'],
    ],
  ])('%s: %s', async (_, expected, ...edits) => {
    expect(await outcome(edits)).toBe(expected);
  });

  it('leaves the check undecided after the deadline', async () => {
    expect(await outcome([['mail {', 'late {']], { deadline: 0 })).toBe('undecided');
  });

  it('leaves no finding in the parse cache', async () => {
    const { file, modules } = await loadSpecification(join(writeFiles({ 'Mail.tla': mail }), 'Mail.tla'));
    expect(modules.get('Mail')?.translation).toEqual({ type: 'current' });
    const cached = await loadModules('Mail', async (name) =>
      name === 'Mail' ? { text: mail, file } : undefined,
    );
    expect(cached.get('Mail')?.translation).toBeUndefined();
  });
});

describe('without the translator', () => {
  it.each<[string, string, ...Edit[]]>([
    ['no edit', 'waived'],
    ['no checksums', 'no-translator', dropChecksums],
    ['swapped names', 'no-translator', swapNames, dropChecksums],
    ['a changed number', 'undecided', ['while (i < 2)', 'while (i < 3)']],
    ['an edited translation', 'undecided', editTranslation],
    ['no translation', 'waived', [/\\\* BEGIN[^]*END TRANSLATION/, '']],
  ])('%s: %s', async (_, expected, ...edits) => {
    vi.stubEnv('TLA2TOOLS_JAR', '');
    vi.stubEnv('SYNOD_CACHE', writeFiles({}));
    expect(await outcome(edits)).toBe(expected);
  });
});

it('lists no check for a comment that only mentions an algorithm', async () => {
  const text = '---- MODULE M ----\n\\* There is no --algorithm block, and no --fair algorithm either.\n====';
  const { modules } = await loadSpecification(join(writeFiles({ 'M.tla': text }), 'M.tla'));
  expect(modules.get('M')?.translation).toBeUndefined();
});

it.skipIf(tlc === undefined)(
  'does not take a translation without a checksum for an unedited one',
  async () => {
    const text = edited([
      [/ \(chksum.*/, ''],
      ['\\* END TRANSLATION', 'Crash == UNCHANGED vars\n\\* END TRANSLATION'],
    ]);
    expect(await translateModule(text, 'Mail.tla', {})).toMatchObject({ was: 'unverified' });
  },
);
