// Hard links to the files of one TLC checkpoint, with their checksums. TLC has no checksums, and destroys its only
// checkpoint in three ways: it replaces the files one by one, it writes an unsound one after an error, and after a
// recovery it deletes the queue's files as it reads them.
import { createHash } from 'node:crypto';
import {
  closeSync,
  copyFileSync,
  existsSync,
  fsyncSync,
  linkSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  rmSync,
  statSync,
} from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';

/** Consecutive ranges of each file, so that a checkpoint hashes only what TLC has appended since the one before. */
export type Checksums = Readonly<
  Record<string, readonly { readonly end: number; readonly sha256: string }[]>
>;

const statesPerPoolFile = 8192;
const pollMs = 100;
/** Ten seconds, which outlasts most pauses of the JVM. */
const maxIdlePolls = 100;

/** Identifies the checkpoint in a directory by its queue, which is the first file that TLC replaces. */
export function checkpointId(dir: string): string | undefined {
  return unlessMissing(() => hashRange(join(dir, 'queue.chkpt'), 0, Number.POSITIVE_INFINITY));
}

/**
 * TLC announces a checkpoint while another thread may still be writing its last pool file. That file is complete once the
 * next one exists. There may never be a next one, so it also counts as complete when it has stopped growing.
 */
export async function waitForPoolFile(runDir: string, signal: AbortSignal): Promise<void> {
  signal.throwIfAborted();
  const last = unlessMissing(() => poolFiles(runDir))?.at(-1);
  if (last === undefined) return;
  const next = join(runDir, String(Number(last) + 1));
  for (let idlePolls = 0, previousSize = 0; idlePolls < maxIdlePolls && !existsSync(next);) {
    await setTimeout(pollMs, undefined, { signal });
    const size = statSync(join(runDir, last), { throwIfNoEntry: false })?.size ?? 0;
    idlePolls = size === previousSize ? idlePolls + 1 : 0;
    previousSize = size;
  }
}

/**
 * Links the files of a checkpoint into `target`, while TLC continues.
 *
 * @returns undefined if TLC is replacing that checkpoint
 */
export function takeSnapshot(
  runDir: string,
  id: string,
  target: string,
  previous: Checksums,
): Checksums | undefined {
  // The table of strings is the last file that TLC replaces, of those that a recovery reads.
  if (existsSync(join(runDir, 'vars.tmp'))) return undefined;
  return unlessMissing(() => {
    mkdirSync(target, { recursive: true });
    const names = [
      ...readdirSync(runDir).filter((name) => /\.chkpt$|-\d+\.st$/.test(name)),
      ...poolFiles(runDir),
    ];
    for (const name of names) linkOrCopy(join(runDir, name), join(target, name));
    if (checkpointId(runDir) !== id) return undefined;
    return Object.fromEntries(
      names.map((name) => [
        name,
        checksumsOf(join(target, name), name.endsWith('.chkpt') ? [] : previous[name]),
      ]),
    );
  });
}

export function isIntact(snapshot: string, checksums: Checksums): boolean {
  return (
    'queue.chkpt' in checksums &&
    Object.entries(checksums).every(([name, ranges]) =>
      ranges.every(
        ({ end, sha256 }, index) =>
          unlessMissing(() => hashRange(join(snapshot, name), ranges[index - 1]?.end ?? 0, end)) === sha256,
      ),
    )
  );
}

export function restoreSnapshot(snapshot: string, checksums: Checksums, runDir: string): void {
  mkdirSync(runDir, { recursive: true });
  // TLC reuses the numbers of the pool files that it wrote after the checkpoint.
  for (const name of readdirSync(runDir)) if (/^\d+$/.test(name)) rmSync(join(runDir, name));
  for (const name of Object.keys(checksums)) linkOrCopy(join(snapshot, name), join(runDir, name));
}

/** The numbered files that hold the middle of the queue, according to the header of TLC's `DiskStateQueue`. */
function poolFiles(runDir: string): readonly string[] {
  const header = Buffer.alloc(20);
  withFile(join(runDir, 'queue.chkpt'), (fd) => readSync(fd, header));
  const [length, low = 0, high = 0, enqueued = 0, dequeued = 0] = [0, 4, 8, 12, 16].map((at) =>
    header.readInt32BE(at),
  );
  const count = high - low + 1;
  if (length !== (count + 1) * statesPerPoolFile + enqueued - dequeued)
    throw new Error("the format of TLC's queue was not recognised");
  return Array.from({ length: count }, (_, index) => String(low - 1 + index));
}

function checksumsOf(file: string, known: Checksums[string] = []): Checksums[string] {
  const start = known.at(-1)?.end;
  // A thread's trace file keeps growing. Its checkpoint starts with the length that counts.
  const end = file.endsWith('.st')
    ? Number(readFileSync(file.replace(/st$/, 'chkpt')).readBigInt64BE())
    : statSync(file).size;
  if (end === start) return known;
  withFile(file, fsyncSync);
  return [...known, { end, sha256: hashRange(file, start ?? 0, end) }];
}

function hashRange(file: string, start: number, end: number): string {
  const [hash, buffer] = [createHash('sha256'), Buffer.allocUnsafe(2 ** 16)];
  withFile(file, (fd) => {
    for (let at = start, count = 1; at < end && count > 0; at += count) {
      count = readSync(fd, buffer, 0, Math.min(buffer.length, end - at), at);
      hash.update(buffer.subarray(0, count));
    }
  });
  return hash.digest('hex');
}

function withFile(file: string, use: (fd: number) => unknown): void {
  // Windows flushes only files that are open for writing.
  const fd = openSync(file, 'r+');
  try {
    use(fd);
  } finally {
    closeSync(fd);
  }
}

function linkOrCopy(source: string, target: string): void {
  rmSync(target, { force: true });
  try {
    linkSync(source, target);
  } catch {
    // Some file systems have no hard links.
    copyFileSync(source, target);
  }
}

function unlessMissing<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}
