import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { overheadBytes } from '../src/state/quota.js';
import { defaultSettings } from '../src/store/settings.js';

const docs = join(import.meta.dirname, '../../../../docs');
const read = (page: string): string => readFileSync(join(docs, page), 'utf8');
const quota = `${defaultSettings.quotaBytes / 1024 ** 3} GiB`;
const requestLimit = `${defaultSettings.maxRequestBytes / 1024 ** 2} MiB`;

it.each([
  ['`quotaBytes`', `| ${quota} |`],
  ['`maxRequestBytes`', `| ${requestLimit} |`],
  ['`maxTxnOps`', `| ${defaultSettings.maxTxnOps} |`],
  ['Automatic retention', `last ${defaultSettings.historyRetentionSeconds / 60} minutes`],
  ['Automatic retention', `latest ${defaultSettings.historyBytes / 1024 ** 2} MiB`],
  ['An etcd lease', `| ${overheadBytes.detachedLease.toLocaleString('en')} bytes`],
  ["A client's session", `| ${overheadBytes.session} bytes`],
  ['A result', `plus ${overheadBytes.result} bytes`],
])('in docs/store/deployment.md, the row %s has the default "%s"', (row, value) => {
  const lines = read('deployment.md').split('\n');
  expect(lines.find((line) => line.startsWith(`| ${row}`))).toContain(value);
});

it.each([quota, requestLimit])('no other page about the store repeats %s', (figure) => {
  // These two use 1 GiB for other things: the size of a benchmark, and the limit of a single-decree WAL.
  const unrelated = new Set(['performance.md', 'storage-format.md']);
  const pages = readdirSync(docs).filter((name) => name.endsWith('.md') && !unrelated.has(name));
  const aboutStore = ['../README.md', ...pages].filter((page) => /synod serve|quota/.test(read(page)));
  expect(aboutStore.filter((page) => read(page).includes(` ${figure}`))).toEqual(['deployment.md']);
});
