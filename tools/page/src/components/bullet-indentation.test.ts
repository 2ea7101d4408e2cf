import { expect, it } from 'vitest';
import { bulletIndentation } from './bullet-indentation.js';

it.each([
  ['A == /\\ x /\\ y', '     '],
  ['\t/\\ \\/ x \\* or: \\/ y', '\t   '],
  ['/\\ x = ": \\/"', ''],
  ['A == x /\\ y', undefined],
])('indents the line after %j', (line, indentation) => {
  expect(bulletIndentation(line)).toBe(indentation);
});
