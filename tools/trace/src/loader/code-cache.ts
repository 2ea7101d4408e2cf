// Keeps the bytecode that V8 compiled for the bundle's scripts, so that the next command need not compile it again.
import * as fs from 'node:fs';
import { dirname, resolve } from 'node:path';
import { cachedDataVersionTag, deserialize, serialize } from 'node:v8';
import { Script } from 'node:vm';
import { crc32 } from 'node:zlib';
import { cacheDirectory } from '@synod/tlc/internal';
import { evictLeastRecentlyUsed } from './eviction.js';

/** A command takes about 3 MB. */
const maxCacheBytes = 100_000_000;
/** V8 does not verify cached bytecode, so each file starts with the CRC of its remaining bytes. */
const checksumBytes = 4;

/** Bytecode by script name and source checksum. V8 itself compares only the length of the source. */
type Entries = Map<string, Buffer>;

export interface CodeCache {
  compile(filename: string): Script;
  /** Does nothing if every script came from the cache. Bytecode includes the functions that have run so far. */
  save(): void;
}

/** @param key names a cache file. Runs with the same key should call mostly the same functions */
export function openCodeCache(key: string): CodeCache {
  // V8 accepts bytecode only under the version and the flags that made it.
  const tag = cachedDataVersionTag();
  const file = cacheFile(`${process.version} ${process.arch} ${tag} ${key}`);
  const entries = readEntries(file);
  const scripts = new Map<string, Script>();
  let hasMissed = false;
  return {
    compile(filename) {
      const source = fs.readFileSync(filename);
      if (file === undefined || cachedDataVersionTag() !== tag)
        return new Script(source.toString(), { filename });
      const name = `${filename} ${crc32(source)}`;
      const script = new Script(source.toString(), { filename, cachedData: entries.get(name) });
      hasMissed ||= script.cachedDataRejected !== false;
      scripts.set(name, script);
      return script;
    },
    save() {
      if (file === undefined || !hasMissed || cachedDataVersionTag() !== tag) return;
      hasMissed = false;
      writeEntries(file, () => {
        for (const [name, script] of scripts) entries.set(name, script.createCachedData());
        return entries;
      });
    },
  };
}

function cacheFile(key: string): string | undefined {
  // Node reports no file owners on Windows. Under sudo, root would create directories in the caller's HOME.
  if (process.platform === 'win32' || process.env['SUDO_UID'] !== undefined) return undefined;
  try {
    return resolve(cacheDirectory(process.env), 'code', crc32(key).toString(16));
  } catch {
    // The user has no home directory.
    return undefined;
  }
}

/** Whoever can write the cache can run code as this user. */
function isPrivate(stats: fs.Stats): boolean {
  return stats.uid === process.geteuid?.() && (stats.mode & 0o077) === 0 && !stats.isSymbolicLink();
}

function readEntries(file: string | undefined): Entries {
  let fd: number | undefined;
  try {
    if (file === undefined || !isPrivate(fs.lstatSync(dirname(file)))) return new Map();
    // The open file is checked, because its name could be replaced in between.
    fd = fs.openSync(file, fs.constants.O_RDONLY | fs.constants.O_NOFOLLOW | fs.constants.O_NONBLOCK);
    if (!isPrivate(fs.fstatSync(fd))) return new Map();
    const bytes = fs.readFileSync(fd);
    const payload = bytes.subarray(checksumBytes);
    if (bytes.readUInt32LE() !== crc32(payload)) return new Map();
    // For eviction. A read-only cache is still used.
    fs.utimes(file, new Date(), new Date(), () => undefined);
    return deserialize(payload) as Entries;
  } catch {
    return new Map();
  } finally {
    if (fd !== undefined) fs.closeSync(fd);
  }
}

/** Replaces the file atomically. A failure only costs time. */
function writeEntries(file: string, entries: () => Entries): void {
  const dir = dirname(file);
  const temporary = `${file}.${process.pid}.${process.hrtime.bigint()}`;
  try {
    fs.mkdirSync(dirname(dir), { recursive: true });
    fs.mkdirSync(dir, { recursive: true, mode: 0o700 });
    if (!isPrivate(fs.lstatSync(dir))) return;
    const payload = serialize(entries());
    const checksum = Buffer.alloc(checksumBytes);
    checksum.writeUInt32LE(crc32(payload));
    fs.writeFileSync(temporary, Buffer.concat([checksum, payload]), { flag: 'wx', mode: 0o600 });
    fs.renameSync(temporary, file);
    evictLeastRecentlyUsed(dir, maxCacheBytes);
  } catch {
    fs.unlink(temporary, () => undefined);
  }
}
