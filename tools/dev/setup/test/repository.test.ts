import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { repositoryFiles } from './repository-files.js';
import { root } from './run.js';

it('no file mentions a registry host or a local path', () => {
  const forbidden =
    /\/wor[k]\/|\/roo[t]\/|https?:\/\/[a-z0-9.-]*(?:npm|maven|pypi|debian)[a-z0-9-]*\.(?:org|com|net)/;
  const offenders = repositoryFiles(/(?<!\.gz)$/).filter((file) =>
    forbidden.test(readFileSync(join(root, file), 'utf8')),
  );
  expect(offenders).toEqual([]);
});

it('the only binary files are TLC exports and pictures for the docs', () => {
  const allowed = /^traces\/tlc\/.*\.gz$|^docs\/.*\.png$/;
  const binary = repositoryFiles(/./).filter((file) =>
    readFileSync(join(root, file)).subarray(0, 8000).includes(0),
  );
  expect(binary).not.toEqual([]);
  expect(binary.filter((file) => !allowed.test(file))).toEqual([]);
});

it('every path can be checked out on Windows and macOS', () => {
  const files = repositoryFiles(/./);
  const invalid = /^(?:con|prn|aux|nul|com\d|lpt\d)(?:\.|$)|[<>:"\\|?*]|[. ]$/i;
  expect(files.filter((file) => file.split('/').some((name) => invalid.test(name)))).toEqual([]);
  const byLowerCase = new Map(files.map((file) => [file.toLowerCase(), file]));
  expect(files.filter((file) => byLowerCase.get(file.toLowerCase()) !== file)).toEqual([]);
});
