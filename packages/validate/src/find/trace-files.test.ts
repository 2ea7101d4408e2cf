import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { gzipSync } from 'node:zlib';
import { skippedReasons } from '@synod/trace-validation/internal';
import { afterAll, describe, expect, it } from 'vitest';
import { readExecutions } from '../run/executions.js';
import { separateNonTraces, skippedByName, traceFiles } from './trace-files.js';

const dir = mkdtempSync(join(realpathSync(tmpdir()), 'synod-files-'));
afterAll(() => rmSync(dir, { recursive: true }));

const trace = '{"trace":1,"spec":"S"}\n{"action":"A"}\n';

function write(...names: readonly string[]): void {
  for (const name of names) {
    mkdirSync(dirname(join(dir, name)), { recursive: true });
    writeFileSync(join(dir, name), name.endsWith('.gz') ? gzipSync(trace) : trace);
  }
}

describe('expanding a directory', () => {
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
  write('b/c/used.json', '.git/x.json', 'node_modules/x/package.json', '.DS_Store', 'a/.a1.clocks');
  writeFileSync(join(dir, 'a/report.json'), '{"format":1}');
  symlinkSync('..', join(dir, 'b/up'));
  symlinkSync('../b', join(dir, 'a/link'));
  const expanded = traceFiles([dir], [join(dir, 'b/c/used.json'), undefined]);
  const inFolder = (files: readonly string[]): readonly string[] => files.map((file) => relative(dir, file));

  it('lists each file with a trace extension once, in a deterministic order', () => {
    expect(inFolder(expanded.files)).toEqual([
      'a.txt',
      'run.ndjson',
      'a/report.json',
      'a/run.json',
      'a/run.log.gz',
      'b/run.jsonl',
      'b/c/RUN.NDJSON',
    ]);
    expect(inFolder(expanded.skipped)).toEqual(['node_modules', 'notes.md', 'b/run.csv']);
  });

  it.each([false, true])('skips files whose content is not a trace (together: %s)', async (together) => {
    const results = await readExecutions(expanded.files, {
      together,
      ambiguousFiles: expanded.ambiguousFiles,
    });
    const { skipped } = separateNonTraces(results);
    expect(inFolder(skipped.map(({ file }) => file))).toEqual(['a/report.json']);
    expect(inFolder(skippedByName(expanded).map(({ file }) => file))).toContainEqual(
      expect.stringContaining('notes.md'),
    );
    expect(skippedByName(expanded)).toHaveLength(3);
  });

  it('reports errors instead of skipping if no file is a trace', async () => {
    const file = join(dir, 'a/report.json');
    const results = await readExecutions([file], { ambiguousFiles: new Set([file]) });
    expect(separateNonTraces(results)).toEqual({ executions: results, skipped: [] });
  });
});

it('a dangling symlink in a directory is included so that its error is reported', () => {
  const links = mkdtempSync(join(dir, 'links-'));
  const dangling = join(links, 'gone.ndjson');
  symlinkSync('nowhere', dangling);
  expect(traceFiles([links], [undefined, join(links, 'none')]).files).toEqual([dangling]);
});

it('describes skipped lines', () => {
  const skipped = { file: 'log', count: 7, lines: [3, 4], reason: 'not JSON' };
  expect(skippedReasons({ leftOut: [skipped] })).toEqual([
    'log: 7 lines, starting with line 3, were skipped (not JSON)',
  ]);
});
