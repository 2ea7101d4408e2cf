import { readdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';

/** Deletes the least recently used files in a directory until at most `maxBytes` remain. */
export function evictLeastRecentlyUsed(dir: string, maxBytes: number): void {
  const files = readdirSync(dir).map((name) => {
    const file = join(dir, name);
    const { size, mtimeMs } = statSync(file);
    return { file, size, mtimeMs };
  });
  let totalBytes = 0;
  for (const { file, size } of files.toSorted((a, b) => b.mtimeMs - a.mtimeMs)) {
    totalBytes += size;
    if (totalBytes > maxBytes) rmSync(file, { force: true });
  }
}
