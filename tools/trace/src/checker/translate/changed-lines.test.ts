import { decodeText } from '@synod/tla/internal';
import { expect, it } from 'vitest';
import { withChangedLines } from './changed-lines.js';

it.each<[string, (middle: string) => Buffer]>([
  ['Latin-1', (middle) => Buffer.from(`\u00e9\r\u00e2\r\n${middle}\u00e8\n\u00c3`, 'latin1')],
  ['UTF-8 with a mark', (middle) => Buffer.from(`\ufeff∀\n${middle}\ufffd`)],
  [
    'UTF-16LE',
    (middle) => Buffer.from(`\ufeff上\u0a0d\ud800\r\n${middle}\udc00!`, 'utf16le').subarray(0, -1),
  ],
  ['UTF-16BE', (middle) => Buffer.from(`\ufeff上\u0a0d\ud800\r\n${middle}\udc00`, 'utf16le').swap16()],
])('keeps every byte around an edit in %s', (_, fileWith) => {
  for (const before of ['', 'old\n', 'new\nnew\nnew\n']) {
    const file = fileWith(before);
    const edited = fileWith('new\nnew\n');
    expect(withChangedLines(file, decodeText(file), decodeText(edited))).toEqual(edited);
  }
});
