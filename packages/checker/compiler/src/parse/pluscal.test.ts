import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parseModule } from './module.js';
import { translationWarning } from './pluscal.js';

const cases = new URL('../../test/pluscal/', import.meta.url);

/** The warning, if any, for a module that was translated by TLC 2.18 and then edited. */
async function warningAfterEdit(file: string, from = '', to = ''): Promise<string | undefined> {
  const text = readFileSync(new URL(file, cases), 'utf8');
  expect(text).toContain(from);
  return translationWarning({ ...(await parseModule(text.replace(from, to), file)), name: 'Changed' });
}

const [mail, recursion] = ['Mail.tla', 'Fact.tla'];

describe('a PlusCal translation', () => {
  it.each([
    [mail, '', ''],
    [recursion, '', ''],
    ['Twice.tla', '', ''],
    [mail, '{ a: while', '{ a: (* 3 times *) while'],
    [mail, 'BEGIN TRANSLATION (chksum', 'BEGIN TRANSLATION (sum'],
  ])('is up to date in %s: %s', async (file, from = '', to = '') => {
    expect(await warningAfterEdit(file, from, to)).toBeUndefined();
  });

  it.each([
    [mail, 'while (i < 2)', 'while (i < 3)'],
    [mail, 'i := i + 1', 'i := i - 1'],
    [mail, 'm.from * 10', 'm.from'],
    [mail, 'read = {};', 'read = {}; unread = {};'],
    [mail, 'await box # << >>', 'await ready'],
  ])('is stale in %s after editing %s', async (file, from, to) => {
    expect(await warningAfterEdit(file, from, to)).toContain('the PlusCal algorithm in Changed has changed');
  });

  it('is reported if it was edited by hand', async () => {
    expect(await warningAfterEdit(mail, 'UNCHANGED << box, read, m >>', 'UNCHANGED << box, m >>')).toContain(
      'translation of the PlusCal algorithm in Changed was edited',
    );
  });
});
