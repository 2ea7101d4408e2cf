import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import type { Scope } from './scope.js';

/** Creates a directory that is removed when the scope ends. */
export function temporaryDir(scope: Scope = onTestFinished): string {
  // On macOS the path has a symbolic link, and programs print it resolved.
  const dir = mkdtempSync(join(realpathSync(tmpdir()), 'synod-test-'));
  scope(() => rmSync(dir, { recursive: true, force: true }));
  return dir;
}

/** Writes files, given by relative path, to a new temporary directory, and returns the directory. */
export function writeFiles(files: Readonly<Record<string, string | Uint8Array>>, scope?: Scope): string {
  const dir = temporaryDir(scope);
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(dir, name)), { recursive: true });
    writeFileSync(join(dir, name), content);
  }
  return dir;
}
