import { symlinkSync } from 'node:fs';
import { writeFiles } from '@synod/testing';
import { beforeEach, expect, it } from 'vitest';
import { expandPatterns } from './patterns.js';

const names = [
  't/a.json',
  't/unit/b.json',
  't/x y/deep/c (d).json',
  't/.old/e.json',
  't/unit/f.log',
  '-g[1].json',
  't/.h.json',
];

beforeEach(() => {
  const cwd = process.cwd();
  process.chdir(writeFiles(Object.fromEntries(names.map((name) => [name, '']))));
  return () => process.chdir(cwd);
});

it.each([
  ['t/**/*.json', names.slice(0, 4)],
  ['t/**.json', names.slice(0, 4)],
  ['**/unit/**', ['t/unit/b.json', 't/unit/f.log']],
  ['./*/**/deep/*(d).json', ['t/x y/deep/c (d).json']],
  ['t/u*/**/*', ['t/unit/b.json', 't/unit/f.log']],
  ['t/*.json t/a.json t/?.json', ['t/a.json']],
  ['t/unit/[!a-c].*', ['t/unit/f.log']],
  ['t/[[:alpha:]].json', ['t/a.json']],
  ['t/*/', ['t/unit', 't/x y']],
  ['t t/un*', ['t', 't/unit']],
  ['-g[1].json', ['-g[1].json']],
  ['-g[[]1[]].json', ['-g[1].json']],
  [String.raw`-g\[1\]*`, ['-g[1].json']],
])('expands %j', (patterns, expected) => {
  expect(expandPatterns(patterns.split(' ')).toSorted()).toEqual(expected.toSorted());
});

it('includes links to files, but does not enter links to directories', () => {
  symlinkSync('../a.json', 't/unit/link.json');
  symlinkSync('..', 't/unit/up');
  expect(expandPatterns(['t/unit/**'])).toEqual(['t/unit/b.json', 't/unit/f.log', 't/unit/link.json']);
});

it.each(['t/**/*.txt', 'missing/**'])('rejects %j, which matches nothing', (pattern) => {
  expect(() => expandPatterns(['t/a.json', pattern])).toThrow(`no file matches ${pattern}`);
});
