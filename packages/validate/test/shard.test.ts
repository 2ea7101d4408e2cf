import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { filesOfShard } from '../src/find/shard.js';
import { traceFiles } from '../src/find/trace-files.js';
import { type ValidateTracesOptions, type ValidateTracesResult, validateTraces } from '../src/index.js';

const read = (name: string): string =>
  readFileSync(new URL(`../../../traces/executions/${name}.ndjson`, import.meta.url), 'utf8');
const [good, bad] = [read('consensus'), read('consensus-two-values')];

function directory(files: Readonly<Record<string, string>>): string {
  const dir = mkdtempSync(join(tmpdir(), 'synod-shard-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(dir, name)), { recursive: true });
    writeFileSync(join(dir, name), text);
  }
  return dir;
}

const shardsOf = (count: number): readonly { index: number; count: number }[] =>
  Array.from({ length: count }, (_, index) => ({ index: index + 1, count }));

async function validateShards(dir: string, count: number): Promise<readonly ValidateTracesResult[]> {
  const results: ValidateTracesResult[] = [];
  for (const shard of shardsOf(count)) results.push(await validateTraces([dir], { shard }));
  return results;
}

const names = Array.from({ length: 60 }, (_, n) => (n < 40 ? `seed-${n}.ndjson` : `run${n}/trace.ndjson`));

const emptyFiles = (paths: readonly string[]): string =>
  directory(Object.fromEntries(paths.map((path) => [path, ''])));

it.each([1, 2, 3, 7])('%i shards have every file once, although each job has stray files', (count) => {
  const found = shardsOf(count).flatMap((shard) => {
    const strays = Array.from({ length: shard.index }, (_, n) => `old${n}/trace.ndjson`);
    const dir = emptyFiles([...names, ...strays]);
    const root = shard.index % 2 === 0 ? dir : relative('', dir);
    return filesOfShard(traceFiles([root]), shard).map((file) => relative(root, file));
  });
  expect(found.filter((name) => !name.startsWith('old')).toSorted()).toEqual(names.toSorted());
});

it('spreads files of one name, and keeps the segments of a store together', () => {
  const sizes = (files: readonly string[]): readonly number[] =>
    shardsOf(4).map((shard) => filesOfShard(traceFiles([emptyFiles(files)]), shard).length);
  expect(sizes(names.slice(40))).not.toContain(0);
  expect(
    sizes([
      'a/n1.c0.000001.ndjson',
      'a/n1.c0.000002.ndjson',
      'b/n2.c0.000001.ndjson',
      'b/n2.c1.000002.ndjson',
    ]).toSorted((a, b) => a - b),
  ).toEqual([0, 0, 0, 4]);
});

it('finds a divergence in exactly one shard, and says what the others left out', async () => {
  const results = await validateShards(directory({ 'a.ndjson': good, 'b.ndjson': bad, 'c.ndjson': good }), 4);
  expect(results.map(({ verdict }) => verdict).toSorted()).toEqual([
    'conforms',
    'conforms',
    'conforms',
    'diverges',
  ]);
  expect(results.flatMap(({ executions }) => executions)).toHaveLength(3);
  for (const [index, result] of results.entries()) {
    expect(result.shard).toEqual({
      index: index + 1,
      count: 4,
      selected: result.executions.length,
      total: 3,
    });
    expect(result.unchecked).toContainEqual(
      expect.objectContaining({ name: 'the other files', status: 'waived' }),
    );
  }
});

it('skips a file that is not a trace even if a shard has no other, unless no shard has a trace', async () => {
  const results = await validateShards(directory({ 'run.log': good, 'notes.txt': 'notes' }), 5);
  expect(results.map(({ shard }) => shard?.selected)).not.toContain(2);
  expect(results.filter(({ verdict }) => verdict !== 'conforms')).toMatchObject([{ executions: [] }]);
  expect(results.flatMap(({ skippedFiles }) => skippedFiles)).toHaveLength(1);
  const withoutTraces = await validateShards(directory({ 'notes.txt': 'notes' }), 2);
  expect(withoutTraces.map(({ verdict }) => verdict)).toContain('could not tell');
});

it.each(shardsOf(3))('rejects a mistyped path in shard $index', async (shard) => {
  const dir = directory({ 'a.ndjson': good });
  await expect(validateTraces([dir, join(dir, 'tarces')], { shard })).rejects.toMatchObject({
    code: 'no-file',
  });
  await expect(validateTraces([dir], { shard, spec: 'No.tla' })).rejects.toMatchObject({ code: 'no-file' });
});

it.each<[string | undefined, ValidateTracesOptions]>([
  [undefined, { together: true }],
  [undefined, { together: true, follow: true }],
  [undefined, { follow: true }],
  ['-', {}],
  [undefined, { shard: { index: 0, count: 2 } }],
  [undefined, { shard: { index: 3, count: 2 } }],
])('refuses to divide %s with %j', async (path, options) => {
  const result = validateTraces([path ?? directory({ 'a.ndjson': good })], {
    shard: { index: 1, count: 2 },
    ...options,
  });
  await expect(result).rejects.toMatchObject({ code: 'options' });
});
