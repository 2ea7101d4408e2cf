import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parseModule } from './module.js';
import { translationStatus, translationWarning } from './pluscal.js';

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

  it.each([/^/, /(?=EXTENDS)/])('is found after a comment at %s that mentions both markers', async (at) => {
    const comment = '\\* Do not edit between\n\\* BEGIN TRANSLATION and\n\\* END TRANSLATION.\n';
    const text = readFileSync(new URL(mail, cases), 'utf8').replace(at, comment);
    expect(text).toContain(comment);
    expect(translationWarning(await parseModule(text, mail))).toBeUndefined();
    expect(translationStatus(await parseModule(text.replace('(i < 2)', '(i < 3)'), mail))?.type).toBe(
      'stale',
    );
  });

  it.each(['--algorithm', '-- algorithm'])(
    'is stale with "%s" if both markers are misspelt',
    async (header) => {
      const text = `---- MODULE M ----\n(* ${header} M { { skip } } *)\n\\* Begin Translation\nVARIABLE x\n\\* End Translation\n====`;
      expect(translationStatus(await parseModule(text, 'M.tla'))?.type).toBe('stale');
    },
  );

  it('is reported if it was edited by hand', async () => {
    expect(await warningAfterEdit(mail, 'UNCHANGED << box, read, m >>', 'UNCHANGED << box, m >>')).toContain(
      'translation of the PlusCal algorithm in Changed was edited',
    );
  });
});

describe('a translation without a recognised algorithm', () => {
  const checksums = String.raw` (chksum(pcal) = "1a" /\ chksum(tla) = "2b")`;
  const end = '\\* END TRANSLATION';
  const status = async (comment: string, marker = '', last = end, after = '') => {
    const text = `---- MODULE M ----\n${comment}\n\\* BEGIN TRANSLATION${marker}\nVARIABLE x\n${last}\n====\n${after}`;
    return translationStatus(await parseModule(text, 'M.tla'));
  };
  const stale = { type: 'stale', reason: expect.stringContaining('does not start with "--algorithm Name"') };
  const bodies = [
    'variable x = 0; begin A: x := 1; end algorithm',
    'process p = 1 begin A: skip; end process; end algoritm',
    '{ variable x \\in {0, 1}; { (* first *) A: \\* step\n x := 1 } }',
    '{ fair process (p \\in 1..2) { A:+ while (TRUE) { skip } } }',
    '{ { print 1 } }',
    '{ variable x = 0; { A: x\n := 1 } }',
  ];

  it.each(['-- algorithm M', '--algoritm M', '--fair  + algorithm M', '-algorithm M', '—Algorithm M', ''])(
    'is stale if the header is "%s"',
    async (header) => {
      for (const body of bodies) {
        expect(await status(`(* ${header} ${body} *)`)).toEqual(stale);
        expect(await status(`(*** ${header}\n${body} ***)`, checksums)).toEqual(stale);
        expect(await status(`(* ${header} ${body} *)`, '', '')).toEqual(stale);
        expect(await status('', '', end, `${header} ${body}`)).toEqual(stale);
        expect(await status(`${header}\n${body}`.replaceAll(/^/gm, '\\* '))).toEqual(stale);
      }
    },
  );

  it.each([
    '',
    '(* The algorithm was deleted. Its only step was A: { x := x + 1 }. *)',
    'Pairs == {{1}, {2}}\nOdd == {call \\in Pairs : 1 \\in call}',
    '(* All processes begin with the variables x, y in {0, 1}, and in the end process 1 decides. *)',
  ])('is accepted, with a notice if it has a checksum, after "%s"', async (comment) => {
    expect(await status(comment)).toBeUndefined();
    expect(await status(comment, checksums)).toEqual({
      type: 'not-compared',
      reason: expect.stringContaining('no algorithm was found'),
    });
  });

  it('is ignored if it follows the module', async () => {
    const text = `---- MODULE M ----\n====\n${readFileSync(new URL(mail, cases), 'utf8')}`;
    expect(translationStatus(await parseModule(text, 'M.tla'))).toBeUndefined();
  });
});

describe('the first line of a translation', () => {
  const status = async (marker: string) => {
    const algorithm = '(* --algorithm M { variable x = 0; { A: x := 1 } } *)';
    const text = `---- MODULE M ----\n${algorithm}\n${marker}\nVARIABLE x\n\\* END TRANSLATION\n====`;
    return translationStatus(await parseModule(text, 'M.tla'));
  };

  it.each([
    'BEGIN TRANSLATON',
    'Begin Translation',
    'BEGIN_TRANSLATION',
    'BEGIN TARNSLATION',
    'Begin Translation - the hash of the PCal code: PCal-1a',
    'BEIGN TRANSLATION',
    'EGIN TRANSLATION',
    'BEIGN TRANSLATION (chksum(pcal) = "1a")',
    'TRANSLATION (chksum(pcal) = "1a")',
  ])('makes it stale if it is misspelt as "%s"', async (marker) => {
    expect(await status(`\\* ${marker}`)).toEqual({
      type: 'stale',
      reason: expect.stringContaining('does not start with "BEGIN TRANSLATION"'),
    });
  });

  it.each([
    '',
    '\\* The edited translation',
    '\\* Begin transaction',
    '\\* Begin translation of the second version, edited',
  ])('opts out of the comparison if it is replaced by "%s"', async (marker) => {
    expect((await status(marker))?.type).toBe('out-of-scope');
  });
});
