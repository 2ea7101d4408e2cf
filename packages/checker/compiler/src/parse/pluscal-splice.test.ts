import { decodeText } from '@synod/tla/internal';
import { expect, it } from 'vitest';
import { type Algorithm, findAlgorithm, sourceOf } from './pluscal.js';
import { spliceTranslation } from './pluscal-splice.js';

/** Splices the output of a translator that accepts every character. */
function translate(value: string): string {
  const lines = [
    '---- MODULE M ----',
    '(* --algorithm M \\* caf\u00e9',
    `variables s = "${value}";`,
    'begin A: skip; end algorithm *)',
    '====',
  ];
  const text = decodeText(Buffer.from(lines.join('\n'), 'latin1'));
  const algorithm = findAlgorithm(sourceOf(text, 'M.tla')) as Algorithm;
  const translation = '\\* BEGIN TRANSLATION\nVARIABLE s\n\\* END TRANSLATION\n====';
  const output = Buffer.from(algorithm.translatorInput).toString().replace('====', translation);
  return spliceTranslation({ file: 'M.tla', text, algorithm }, { text: output, origins: [] }).text;
}

it('refuses invalid bytes in a value of the algorithm, but not in its comments', () => {
  expect(translate('e')).toContain('VARIABLE s');
  expect(() => translate('\u00e9')).toThrow(
    expect.objectContaining({ code: 'encoding', place: { file: 'M.tla', line: 3 } }),
  );
});
