import { type BigIntStats, type Dirent, readdirSync, realpathSync, statSync } from 'node:fs';
import { basename, join, sep } from 'node:path';
import { InputError } from '@synod/tla';
import { describeFileError } from '@synod/tla/internal';

/** Metadata files of operating systems and tools, and the pending clocks of a node, which are ignored silently. */
const ignoredFiles =
  /^(?:\.DS_Store|\._.*|\..+\.clocks|Thumbs\.db|desktop\.ini|\.git(?:ignore|keep|attributes)?)$/i;

/** Hidden directories and node_modules. They are reported as skipped and are not traversed. */
const toolDirectories = /^(?:\..+|node_modules)$/;

/** A directory with more files than this was probably given by mistake. */
const maxFiles = 100_000;

const readme = /^README(?:\.(?:md|markdown|txt|rst|adoc))?$/i;

/** A README, a module or a cfg file. Beside traces, it is neither one of them nor skipped. */
export function isCompanionFile(file: string): boolean {
  return readme.test(basename(file)) || /\.(?:tla|cfg)$/i.test(file);
}

/**
 * Yields a directory's files, then those of its subdirectories. Symlinked directories come last, so real paths take precedence.
 *
 * @param yieldsEmpty whether to yield empty directories too, so that a run that wrote nothing is listed as skipped
 */
export function* walkFiles(root: string, visited: Set<string>, yieldsEmpty: boolean): Generator<string> {
  let count = 0;
  const queue = [root];
  for (let directory = queue.shift(); directory !== undefined; directory = queue.shift()) {
    const real = realPath(directory);
    if (real !== undefined) {
      if (directory !== root && visited.has(real)) continue;
      visited.add(real);
    }
    const dirs: string[] = [];
    const entries = readSortedEntries(directory).filter(({ name }) => !ignoredFiles.test(name));
    // The file of an option counts as visited, so the directory of --spec is no run that wrote nothing.
    const isEmpty = (): boolean =>
      entries.every(
        ({ name }) => isCompanionFile(name) && !visited.has(realPath(join(real ?? '', name)) ?? ''),
      );
    if (yieldsEmpty && isEmpty()) yield join(directory, sep);
    for (const entry of entries) {
      const path = join(directory, entry.name);
      // A dangling symlink has no real path, so it is yielded and reported later.
      if (visited.has(realPath(path) ?? '')) continue;
      const shouldTraverse = tryStat(path)?.isDirectory() === true && !toolDirectories.test(entry.name);
      if (shouldTraverse) (entry.isSymbolicLink() ? queue : dirs).push(path);
      else yield path;
      count += 1;
      if (count <= maxFiles) continue;
      const message = `This directory contains more than ${maxFiles} files. Specify the directory that holds the traces or models.`;
      throw new InputError('no-traces', message, { file: root });
    }
    queue.unshift(...dirs);
  }
}

/** Lists a directory in a platform-independent order. */
function readSortedEntries(dir: string): readonly Dirent[] {
  try {
    const entries = readdirSync(dir, { withFileTypes: true });
    return entries.toSorted((a, b) => (a.name < b.name ? -1 : 1));
  } catch (cause) {
    const message = `Cannot read the directory: ${describeFileError(cause)}`;
    throw new InputError('no-traces', message, { file: dir }, { cause });
  }
}

export function tryStat(path: string): BigIntStats | undefined {
  try {
    // After a stat of a pipe without `bigint`, Node before 26.9 may stop resolving the symlinks to modules.
    return statSync(path, { bigint: true, throwIfNoEntry: false });
  } catch {
    // A symlink loop, for example. Reading the file reports the error.
    return undefined;
  }
}

export function realPath(path: string): string | undefined {
  try {
    return realpathSync(path);
  } catch {
    return undefined;
  }
}
