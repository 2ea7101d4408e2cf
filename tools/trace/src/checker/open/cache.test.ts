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
import { type CacheableSide, cachePath, forgetOldest, readCache, writeCache } from './cache.js';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'synod-kept-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const data = { texts: ['TRUE', '{1}'], numbers: Int32Array.of(0, 1, -1), missing: undefined };

describe('what is kept', () => {
  it('is read again as it was, from a folder that is made', async () => {
    const file = join(folder, 'sides', 'one');
    writeCache(file, data);
    expect(readCache(file)).toEqual(data);
    expect(readdirSync(join(folder, 'sides'))).toEqual(['one']);
  });

  it('is not read if any byte of it has changed, or its end is missing', async () => {
    const file = join(folder, 'one');
    writeCache(file, data);
    const whole = readFileSync(file);
    for (let at = 0; at < whole.length; at++) {
      const changed = Buffer.from(whole);
      changed[at] = (changed[at] as number) ^ 1;
      writeFileSync(file, changed);
      expect(readCache(file), `byte ${at}`).toBeUndefined();
      writeFileSync(file, whole.subarray(0, at));
      expect(readCache(file), `${at} bytes`).toBeUndefined();
    }
  });

  it('is nothing where there is no file, and where none can be written', async () => {
    expect(readCache(join(folder, 'none'))).toBeUndefined();
    writeFileSync(join(folder, 'file'), '');
    writeCache(join(folder, 'file', 'one'), data);
    expect(readdirSync(folder)).toEqual(['file']);
  });

  it('goes, what has not been used for longest first, when there is too much', async () => {
    for (const [name, age] of [
      ['old', 300],
      ['middle', 200],
      ['new', 100],
    ] as const) {
      writeFileSync(join(folder, name), Buffer.alloc(10));
      const time = new Date(Date.UTC(2026, 0, 1) - age * 1000);
      utimesSync(join(folder, name), time, time);
    }
    forgetOldest(folder, 29);
    expect(['old', 'middle', 'new'].map((name) => existsSync(join(folder, name)))).toEqual([
      false,
      true,
      true,
    ]);
  });
});

describe('where a side is kept', () => {
  let [root, project, entry] = ['', {} as Project, {} as ModelEntry];
  beforeEach(async () => {
    const own = await openProject(undefined);
    root = mkdtempSync(join(tmpdir(), 'synod-place-'));
    cpSync(own.specs, join(root, 'specs'), { recursive: true });
    cpSync(join(own.traces, 'MCPaxosOne'), join(root, 'traces', 'tlc', 'MCPaxosOne'), { recursive: true });
    project = await openProject(root);
    entry = project.models.find(({ name }) => name === 'MCPaxosOne') as ModelEntry;
  });
  afterEach(() => rmSync(root, { recursive: true, force: true }));

  const places = (): readonly (string | undefined)[] =>
    (['expected', 'compiled'] as const).map((side: CacheableSide) => cachePath(project, entry, side));
  const inExport = (file: string): string => join(root, 'traces', 'tlc', 'MCPaxosOne', file);

  it('is the same for the same bytes, wherever they lie, and another for each side', async () => {
    const [expected, compiled] = places();
    expect(expected).not.toBe(compiled);
    const own = await openProject(undefined);
    expect(cachePath(own, entry, 'expected')).toBe(expected);
    expect(cachePath(own, entry, 'compiled')).toBe(compiled);
  });

  it.each<[string, () => void, readonly boolean[]]>([
    ["the export's graph", () => appendFileSync(inExport('steps.dot.gz'), ' '), [false, true]],
    ["the export's operators", () => appendFileSync(inExport('states.txt.gz'), ' '), [false, true]],
    ["the export's manifest", () => appendFileSync(inExport('manifest.json'), ' '), [false, true]],
    ['a module', () => appendFileSync(join(root, 'specs', 'Voting.tla'), ' '), [true, false]],
    ['another model', () => writeFileSync(join(root, 'specs', 'MCOther.tla'), ''), [true, false]],
  ])('is another when %s has changed', (_, change, same) => {
    const before = places();
    change();
    expect(places().map((place, i) => place === before[i])).toEqual(same);
  });

  it('is another for other questions', () => {
    expect(cachePath(project, entry, 'compiled', ['Inv'])).not.toBe(
      cachePath(project, entry, 'compiled', ['TypeOK']),
    );
  });

  it('is none where something cannot be read', () => {
    rmSync(join(root, 'traces'), { recursive: true });
    const [expected, compiled] = places();
    expect([expected, typeof compiled]).toEqual([undefined, 'string']);
  });
});
