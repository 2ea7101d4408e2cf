import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { changedSince } from './pluscal.js';

const cases = new URL('../../test/pluscal/', import.meta.url);

/** A module as the translator of TLC 2.18 has written it, after a change of it. */
function changed(file: string, from = '', to = ''): string | undefined {
  const text = readFileSync(new URL(file, cases), 'utf8');
  expect(text).toContain(from);
  return changedSince({ name: 'Changed', lines: text.replace(from, to).split('\n') });
}

const [mail, recursion] = ['Mail.tla', 'Fact.tla'];

describe('an algorithm of PlusCal', () => {
  it.each([
    [mail, '', ''],
    [recursion, '', ''],
    [mail, '{ a: while', '{ a: (* 3 times *) while'],
    [mail, 'BEGIN TRANSLATION (chksum', 'BEGIN TRANSLATION (sum'],
  ])('%s is as it was translated: %s', (file, from = '', to = '') => {
    expect(changed(file, from, to)).toBeUndefined();
  });

  it.each([
    [mail, 'while (i < 2)', 'while (i < 3)'],
    [mail, 'i := i + 1', 'i := i - 1'],
    [mail, 'm.from * 10', 'm.from'],
    [mail, 'read = {};', 'read = {}; unread = {};'],
    [mail, 'await box # << >>', 'await ready'],
  ])('%s has been changed: %s', (file, from, to) => {
    expect(changed(file, from, to)).toContain('the PlusCal algorithm in Changed has been changed');
  });

  it('may have a translation that was changed by hand', () => {
    expect(changed(mail, 'UNCHANGED << box, read, m >>', 'UNCHANGED << box, m >>')).toContain(
      'the translation of the PlusCal algorithm in Changed has been changed',
    );
  });
});
