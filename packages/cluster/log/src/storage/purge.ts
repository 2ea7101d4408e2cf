import { join } from 'node:path';
import { createSerialQueue } from '@synod/runtime/internal';
import { type LogDirectory, type LogFiles, listLogFiles } from './recover.js';

/** The pending removals of all logs. A process usually runs one member, and `LogStore` has no way to ask for its own. */
const removals = new Set<Promise<void>>();

/** Resolves when the removals that have been requested so far are done. */
export async function purged(): Promise<void> {
  await Promise.all(removals);
}

/**
 * Removes obsolete files in the background. A failed removal is retried on the next call; a failing disk is detected by
 * the next write. Files are unlinked and never truncated, because a program may be copying the directory.
 */
export function createPurger(logDir: LogDirectory): {
  readonly remove: (select: (files: LogFiles) => readonly string[]) => void;
  /** Waits for the pending removals. */
  readonly close: () => Promise<void>;
} {
  const queue = createSerialQueue();
  const run = async (select: (files: LogFiles) => readonly string[]): Promise<void> => {
    try {
      for (const name of select(await listLogFiles(logDir)))
        await logDir.disk.remove(join(logDir.folder, name));
    } catch {
      // The next call or the next startup retries.
    }
  };
  return {
    remove(select) {
      const removal = queue.run(() => run(select));
      removals.add(removal);
      void removal.then(() => removals.delete(removal));
    },
    close: () => queue.run(async () => {}),
  };
}
