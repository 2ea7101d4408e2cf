import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { gzipSync } from 'node:zlib';
import { strictReasons } from '@synod/conformance/internal';
import { afterAll, describe, expect, it } from 'vitest';
import { readExecutions } from './executions.js';
import { filesLeftOut, othersOf, traceFiles, withoutOthers } from './trace-files.js';

const folder = mkdtempSync(join(realpathSync(tmpdir()), 'synod-files-'));
afterAll(() => rmSync(folder, { recursive: true }));

const trace = '{"trace":1,"spec":"S"}\n{"action":"A"}\n';

function write(...names: readonly string[]): void {
  for (const name of names) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), name.endsWith('.gz') ? gzipSync(trace) : trace);
  }
}

describe('a folder stands for all of its traces', () => {
  write(
    'run.ndjson',
    'b/run.jsonl',
    'b/c/RUN.NDJSON',
    'a/run.log.gz',
    'a/run.json',
    'a.txt',
    'notes.md',
    'b/run.csv',
  );
  write('b/c/used.json', '.git/x.json', 'node_modules/x/package.json', '.DS_Store');
  writeFileSync(join(folder, 'a/report.json'), '{"format":1}');
  symlinkSync('..', join(folder, 'b/up'));
  symlinkSync('../b', join(folder, 'a/link'));
  const found = traceFiles([folder], [join(folder, 'b/c/used.json'), undefined]);
  const inFolder = (files: readonly string[]): readonly string[] =>
    files.map((file) => relative(folder, file));

  it('whatever their names end with, each once, in one order', () => {
    expect(inFolder(found.files)).toEqual([
      'a.txt',
      'run.ndjson',
      'a/report.json',
      'a/run.json',
      'a/run.log.gz',
      'b/run.jsonl',
      'b/c/RUN.NDJSON',
    ]);
    expect(inFolder(found.others)).toEqual(['node_modules', 'notes.md', 'b/run.csv']);
  });

  it.each([false, true])('but for those that are none by their content (together: %s)', async (together) => {
    const readings = await readExecutions(found.files, { together, perhaps: found.perhaps });
    const { others } = withoutOthers(readings);
    expect(inFolder(others.map(({ file }) => file))).toEqual(['a/report.json']);
    expect(filesLeftOut([...othersOf(found), ...others])).toMatch(/^4 files were left out: .*notes\.md/);
  });

  it('and if all are none, that is an error', async () => {
    const file = join(folder, 'a/report.json');
    const readings = await readExecutions([file], { perhaps: new Set([file]) });
    expect(withoutOthers(readings)).toEqual({ executions: readings, others: [] });
  });
});

it('a link in a folder that leads nowhere is to be read, so that its error is told', () => {
  const links = mkdtempSync(join(folder, 'links-'));
  const gone = join(links, 'gone.ndjson');
  symlinkSync('nowhere', gone);
  expect(traceFiles([links], [undefined, join(links, 'none')]).files).toEqual([gone]);
});

it('with --strict, lines that were left out are a reason against a verdict', () => {
  const left = { file: 'log', count: 7, lines: [3, 4], reason: 'not JSON' };
  expect(strictReasons({ leftOut: [left] })).toEqual([
    'log: 7 lines, the first of them line 3, were left out (not JSON), and --strict allows nothing to be left out',
  ]);
});
