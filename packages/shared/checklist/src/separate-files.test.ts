import { expect, it } from 'vitest';
import { findSeparateFiles } from './separate-files.js';

const span = (file: string, processes: readonly string[], start: number, subject = 'x') => ({
  file,
  processes: new Set(processes),
  start,
  end: start + 10,
  subjects: new Set([subject]),
});

it.each([
  ['overlapping files of one process each', span('b', ['q'], 5), 'separate-files'],
  ['a file with several processes', span('b', ['q', 'r'], 5), 'unordered-processes'],
  ['files that follow each other', span('b', ['q'], 10), undefined],
  ['files of the same process', span('b', ['p'], 5), undefined],
  ['files about different things', span('b', ['q'], 5, 'y'), undefined],
])('%s', (_, second, waiver) => {
  expect(findSeparateFiles([span('a', ['p'], 0), second], 'join them')?.check.waiver).toBe(waiver);
});
