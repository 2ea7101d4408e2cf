import { statfs } from 'node:fs/promises';

/** Disk space, in bytes. */
export interface DiskSpace {
  readonly free: number;
  readonly total: number;
}

/**
 * The space on a directory's file system. Blocks are counted in units of `frsize`. `bsize` is only the optimal write
 * size, and is 256 times as large in some containers.
 */
export async function diskSpaceOf(dir: string): Promise<DiskSpace> {
  const { bavail, blocks, frsize } = await statfs(dir);
  return { free: bavail * frsize, total: blocks * frsize };
}
