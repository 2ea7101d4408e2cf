import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { untilInterrupted } from '@synod/signals/internal';
import { withUserErrors } from '../user-errors.js';

/**
 * Runs a local cluster in `data` or a temporary directory. The latter is removed even after a signal, but kept if the run
 * returns a nonzero exit code.
 */
export function runInDataDir(
  data: string | undefined,
  run: (dir: string, signal: AbortSignal) => Promise<number>,
): Promise<number> {
  return withUserErrors(() =>
    untilInterrupted(async (signal) => {
      const dir = data ?? mkdtempSync(join(tmpdir(), 'synod-cluster-'));
      let keepsData = data !== undefined;
      try {
        const exitCode = await run(dir, signal);
        keepsData ||= exitCode !== 0;
        return exitCode;
      } finally {
        if (!keepsData) rmSync(dir, { recursive: true, force: true });
      }
    }),
  );
}
