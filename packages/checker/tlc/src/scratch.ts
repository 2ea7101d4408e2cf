import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { untilInterrupted } from '@synod/signals/internal';

/**
 * Runs a task in a temporary directory and removes the directory afterwards. A termination signal aborts `signal`, and the
 * process exits only after the cleanup.
 */
export function withScratch<T>(work: (dir: string, signal: AbortSignal) => Promise<T>): Promise<T> {
  return untilInterrupted(async (signal) => {
    const dir = await mkdtemp(join(tmpdir(), 'synod-'));
    try {
      return await work(dir, signal);
    } finally {
      await rm(dir, { recursive: true, force: true });
    }
  });
}

/** Creates a directory with the given texts, by file name. */
export async function writeFiles(dir: string, files: ReadonlyMap<string, string>): Promise<void> {
  await mkdir(dir, { recursive: true });
  for (const [name, text] of files) await writeFile(join(dir, name), text);
}
