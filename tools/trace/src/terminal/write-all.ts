import { lstatSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { InputError } from '@synod/tla';

const backupOf = (file: string): string => `${file}.${process.pid}.old`;

/**
 * Writes or replaces several files, and creates their directories.
 *
 * @throws InputError `code` if one cannot be written, after everything has been put back
 */
export function writeAllOrNone(
  code: string,
  files: readonly { readonly path: string; readonly text: string }[],
  cwd: string,
): void {
  const created: string[] = [];
  const replaced: string[] = [];
  for (const { path, text } of files) {
    const file = resolve(cwd, path);
    try {
      const dir = mkdirSync(dirname(file), { recursive: true });
      if (dir !== undefined) created.push(dir);
      if (exists(file) && !lstatSync(file).isDirectory()) {
        renameSync(file, backupOf(file));
        replaced.push(file);
      }
      writeFileSync(file, text, { flag: 'wx' });
      created.push(file);
    } catch (cause) {
      for (const createdPath of created) rmSync(createdPath, { recursive: true, force: true });
      for (const old of replaced) renameSync(backupOf(old), old);
      const message = `cannot write this file, so no files were written: ${(cause as Error).message}`;
      throw new InputError(code, message, { file: path }, { cause });
    }
  }
  for (const old of replaced) rmSync(backupOf(old));
}

/** Whether the path exists, even as a dangling symlink. */
export function exists(file: string): boolean {
  try {
    lstatSync(file);
    return true;
  } catch {
    // Other problems with the path are reported when the file is written.
    return false;
  }
}
