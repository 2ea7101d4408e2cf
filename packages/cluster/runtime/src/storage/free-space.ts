import { execFile } from 'node:child_process';
import { statfs } from 'node:fs/promises';
import { resolve } from 'node:path';
import { promisify } from 'node:util';

/** Disk space, in bytes. */
export interface DiskSpace {
  readonly free: number;
  readonly total: number;
}

/** The relevant fields of `statfs`. Node 26 and later provide `frsize`. */
export interface FileSystemStats {
  readonly bavail: number;
  readonly blocks: number;
  readonly bsize: number;
  readonly frsize?: number;
}

/** Caches the fragment size by directory. It never changes. */
const fragmentSizes = new Map<string, Promise<number | undefined>>();

/**
 * The space on a directory's file system. Blocks are counted in units of `frsize`. `bsize` is only the optimal write
 * size, and is 256 times as large in some containers.
 *
 * @param fragmentSizeOf queries `frsize` where Node does not provide it
 */
export async function diskSpaceOf(
  dir: string,
  statFileSystem: (dir: string) => Promise<FileSystemStats> = statfs,
  fragmentSizeOf: (dir: string) => Promise<number | undefined> = fragmentSizeOnLinux,
): Promise<DiskSpace> {
  const { bavail, blocks, bsize, frsize } = await statFileSystem(dir);
  const unit = frsize ?? (await fragmentSizeOf(resolve(dir))) ?? bsize;
  return { free: bavail * unit, total: blocks * unit };
}

/**
 * Queries `frsize` with the `stat` command. Returns undefined, so that `bsize` is used, if the command fails or the
 * system is not Linux. On other systems, Node's `bsize` is already the fragment size.
 */
function fragmentSizeOnLinux(dir: string): Promise<number | undefined> {
  if (process.platform !== 'linux') return Promise.resolve(undefined);
  const size =
    fragmentSizes.get(dir) ??
    promisify(execFile)('stat', ['-f', '-c', '%S', dir], { timeout: 5000 }).then(
      ({ stdout }) => Number(stdout) || undefined,
      () => {
        // The failure may be transient, such as too little memory to spawn a process, so the next call retries.
        fragmentSizes.delete(dir);
        return undefined;
      },
    );
  fragmentSizes.set(dir, size);
  return size;
}
