import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';

/** Creates a temporary directory that is removed when the test finishes. */
export function temporaryDir(): string {
  const dir = mkdtempSync(join(tmpdir(), 'synod-tla-'));
  onTestFinished(() => rmSync(dir, { recursive: true, force: true }));
  return dir;
}
