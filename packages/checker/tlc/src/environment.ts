import { access, constants } from 'node:fs/promises';
import { homedir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';

/** Environment variables: `process.env`, or a substitute in tests. */
export type Environment = { readonly [name: string]: string | undefined };

/** The cache directory for downloads: `SYNOD_CACHE`, or else `synod` in `XDG_CACHE_HOME` or `~/.cache`. */
export function cacheDirectory(environment: Environment): string {
  const explicit = environment['SYNOD_CACHE'];
  if (explicit) return explicit;
  const xdgCache = environment['XDG_CACHE_HOME'];
  return join(xdgCache || join(environment['HOME'] || homedir(), '.cache'), 'synod');
}

/** Finds an executable on `PATH`. Resolves to undefined if there is none. */
export async function findOnPath(name: string, environment: Environment): Promise<string | undefined> {
  const isWindows = process.platform === 'win32';
  // The other extensions of PATHEXT, such as `.cmd`, cannot be started without a shell.
  const fileName = isWindows ? `${name}.exe` : name;
  // Windows spells it `Path`, and a copy of `process.env` is case-sensitive.
  const path = environment['PATH'] ?? (isWindows ? environment['Path'] : undefined);
  for (const dir of (path ?? '').split(delimiter)) {
    // A shell treats an empty entry as the current directory. Skip it, to avoid running an untrusted file.
    const file = resolve(dir, fileName);
    if (dir !== '' && (await isExecutable(file))) return file;
  }
  return undefined;
}

async function isExecutable(file: string): Promise<boolean> {
  try {
    await access(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
