import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type ModelEntry, openProject, type Project } from '@synod/models/internal';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { evictLeastRecentlyUsed } from '../../loader/eviction.js';
import { type CacheableSide, cachePath, readCache, writeCache } from './cache.js';

let dir = '';
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'synod-kept-'));
});
afterEach(() => rmSync(dir, { recursive: true, force: true }));

const data = { texts: ['TRUE', '{1}'], numbers: Int32Array.of(0, 1, -1), missing: undefined };

describe('cache entries', () => {
  it('round-trip, and the directory is created if needed', async () => {
    const file = join(dir, 'sides', 'one');
    writeCache(file, data);
    expect(readCache(file)).toEqual(data);
    expect(readdirSync(join(dir, 'sides'))).toEqual(['one']);
  });

  it('are ignored if any byte is corrupt or the file is truncated', async () => {
    const file = join(dir, 'one');
    writeCache(file, data);
    const intact = readFileSync(file);
    for (let offset = 0; offset < intact.length; offset++) {
      const changed = Buffer.from(intact);
      changed[offset] = (changed[offset] as number) ^ 1;
      writeFileSync(file, changed);
      expect(readCache(file), `byte ${offset}`).toBeUndefined();
      writeFileSync(file, intact.subarray(0, offset));
      expect(readCache(file), `${offset} bytes`).toBeUndefined();
    }
  });

  it('are absent if the file is missing or cannot be written', async () => {
    expect(readCache(join(dir, 'none'))).toBeUndefined();
    writeFileSync(join(dir, 'file'), '');
    writeCache(join(dir, 'file', 'one'), data);
    expect(readdirSync(dir)).toEqual(['file']);
  });

  it('are evicted in LRU order when the cache is too large', async () => {
    for (const [name, age] of [
      ['old', 300],
      ['middle', 200],
      ['new', 100],
    ] as const) {
      writeFileSync(join(dir, name), Buffer.alloc(10));
      const time = new Date(Date.UTC(2026, 0, 1) - age * 1000);
      utimesSync(join(dir, name), time, time);
    }
    evictLeastRecentlyUsed(dir, 29);
    expect(['old', 'middle', 'new'].map((name) => existsSync(join(dir, name)))).toEqual([false, true, true]);
  });
});

describe('cachePath', () => {
  let [root, project, entry] = ['', {} as Project, {} as ModelEntry];
  beforeEach(async () => {
    const bundledProject = await openProject(undefined);
    root = mkdtempSync(join(tmpdir(), 'synod-place-'));
    cpSync(bundledProject.specs, join(root, 'specs'), { recursive: true });
    cpSync(join(bundledProject.traces, 'MCPaxosOne'), join(root, 'traces', 'tlc', 'MCPaxosOne'), {
      recursive: true,
    });
    project = await openProject(root);
    entry = project.models.find(({ name }) => name === 'MCPaxosOne') as ModelEntry;
  });
  afterEach(() => rmSync(root, { recursive: true, force: true }));

  const paths = (): readonly (string | undefined)[] =>
    (['expected', 'compiled'] as const).map((side: CacheableSide) => cachePath(project, entry, side));
  const inExport = (file: string): string => join(root, 'traces', 'tlc', 'MCPaxosOne', file);

  it('differs between the TLC export and the compiled specification, but does not depend on the project location', async () => {
    const [expected, compiled] = paths();
    expect(expected).not.toBe(compiled);
    const bundledProject = await openProject(undefined);
    expect(cachePath(bundledProject, entry, 'expected')).toBe(expected);
    expect(cachePath(bundledProject, entry, 'compiled')).toBe(compiled);
  });

  it.each<[string, () => void, readonly boolean[]]>([
    ["the export's graph", () => appendFileSync(inExport('steps.dot.gz'), ' '), [false, true]],
    ["the export's operators", () => appendFileSync(inExport('states.txt.gz'), ' '), [false, true]],
    ["the export's manifest", () => appendFileSync(inExport('manifest.json'), ' '), [false, true]],
    ['a module', () => appendFileSync(join(root, 'specs', 'Voting.tla'), ' '), [true, false]],
    ['another model', () => writeFileSync(join(root, 'specs', 'MCOther.tla'), ''), [true, false]],
  ])('changes only for the affected cache entry when %s changes', (_, change, isUnchanged) => {
    const before = paths();
    change();
    expect(paths().map((path, i) => path === before[i])).toEqual(isUnchanged);
  });

  it('changes with the query', () => {
    expect(cachePath(project, entry, 'compiled', ['Inv'])).not.toBe(
      cachePath(project, entry, 'compiled', ['TypeOK']),
    );
  });

  it('is undefined if an input cannot be read', () => {
    rmSync(join(root, 'traces'), { recursive: true });
    const [expected, compiled] = paths();
    expect([expected, typeof compiled]).toEqual([undefined, 'string']);
  });
});
