import * as fs from 'node:fs';
import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { Script } from 'node:vm';
import { crc32 } from 'node:zlib';
import { temporaryDir } from '@synod/testing';
import { expect, it, vi } from 'vitest';
import { openCodeCache } from './code-cache.js';

/** A script whose cached bytecode has been replaced, so that its result shows whether the cache was used. */
function plantedCache() {
  const dir = temporaryDir();
  const code = join(dir, 'cache/code');
  const script = join(dir, 'script.js');
  vi.stubEnv('SYNOD_CACHE', join(dir, 'cache'));
  vi.stubEnv('SUDO_UID', undefined);
  fs.writeFileSync(script, '"source"');
  const run = () => {
    const cache = openCodeCache('key');
    const result = cache.compile(script).runInThisContext();
    cache.save();
    return result;
  };
  // V8 has its own cache of the scripts that this process has compiled, by source and file name.
  const first = join(dir, 'first.js');
  fs.copyFileSync(script, first);
  const cache = openCodeCache('key');
  cache.compile(first);
  cache.save();
  const file = join(code, fs.readdirSync(code)[0]);
  const [name] = deserialize(fs.readFileSync(file).subarray(4)).keys();
  const payload = serialize(
    new Map([[name.replace(first, script), new Script('"cached"').createCachedData()]]),
  );
  const checksum = Buffer.alloc(4);
  checksum.writeUInt32LE(crc32(payload));
  fs.writeFileSync(file, Buffer.concat([checksum, payload]));
  return { dir, code, file, script, run };
}

type Planted = ReturnType<typeof plantedCache>;

function replaceWithLink(path: string) {
  fs.renameSync(path, `${path}-target`);
  fs.symlinkSync(`${path}-target`, path);
}

it.each<[string, (cache: Planted) => void]>([
  ['is private', () => undefined],
  ['is read-only', ({ file }) => fs.chmodSync(file, 0o400)],
])('uses a cache that %s, and does not rewrite it', (_, change) => {
  const cache = plantedCache();
  change(cache);
  const { ino } = fs.statSync(cache.file);
  expect(cache.run()).toBe('cached');
  expect(fs.statSync(cache.file).ino).toBe(ino);
});

it.each<[string, (cache: Planted) => void]>([
  ['the group can write the file', ({ file }) => fs.chmodSync(file, 0o620)],
  ['the file has the mode of a checkout', ({ file }) => fs.chmodSync(file, 0o644)],
  ['others can write the directory', ({ code }) => fs.chmodSync(code, 0o703)],
  ['another user owns it', () => vi.spyOn(process, 'geteuid').mockReturnValue(54_321)],
  ['the file is a link', ({ file }) => replaceWithLink(file)],
  ['the directory is a link', ({ code }) => replaceWithLink(code)],
  ['the command runs under sudo', () => vi.stubEnv('SUDO_UID', '1000')],
  ['the file is empty', ({ file }) => fs.truncateSync(file)],
  ['the file is torn', ({ file }) => fs.truncateSync(file, fs.statSync(file).size - 1)],
  [
    'a byte is wrong',
    ({ file }) =>
      fs.writeFileSync(file, fs.readFileSync(file, 'latin1').replace('cached', 'cachet'), 'latin1'),
  ],
  ['the cache is not a directory', ({ script }) => vi.stubEnv('SYNOD_CACHE', script)],
])('runs the source if %s', (_, change) => {
  const cache = plantedCache();
  change(cache);
  expect(cache.run()).toBe('source');
});

it('runs a source that was edited without changing its length', () => {
  const { script, run } = plantedCache();
  fs.writeFileSync(script, '"edited"');
  expect(run()).toBe('edited');
});

it('writes nothing to a directory that is not private', () => {
  const { code, file, run } = plantedCache();
  fs.rmSync(file);
  fs.chmodSync(code, 0o777);
  run();
  expect(fs.readdirSync(code)).toEqual([]);
});

it('evicts the least recently used files when it writes', () => {
  const { code, file, run } = plantedCache();
  fs.rmSync(file);
  for (const [name, usedAt] of Object.entries({ older: 1, newer: 2 })) {
    fs.writeFileSync(join(code, name), '');
    fs.truncateSync(join(code, name), 60_000_000);
    fs.utimesSync(join(code, name), usedAt, usedAt);
  }
  run();
  expect(
    fs
      .readdirSync(code)
      .map((name) => join(code, name))
      .toSorted(),
  ).toEqual([file, join(code, 'newer')].toSorted());
});
