import { constants, readFileSync } from 'node:fs';
import type { FileHandle } from 'node:fs/promises';
import type { DiskFile } from './disk.js';

/** What made a file's latest write durable. `none` means that some write to the file has not been synced. */
export type SyncMethod = 'fdatasync' | 'O_DSYNC' | 'none' | 'unknown';

/** The calls on a file handle that `nodeDisk` uses. */
export interface ObservedHandle extends Pick<FileHandle, 'truncate' | 'datasync' | 'close'> {
  write(
    bytes: Uint8Array,
    offset: number,
    length: number,
    position: number,
  ): Promise<{ bytesWritten: number }>;
}

const evidenceByFile = new WeakMap<DiskFile, SyncEvidence>();

/** `unknown` for a file that is not on the local file system. */
export function syncMethodOf(file: DiskFile): SyncMethod {
  return evidenceByFile.get(file)?.method ?? 'unknown';
}

/**
 * Observes the system calls on one file, for production traces. It sits below the code that decides when to sync, so
 * that a missing sync leaves no evidence.
 */
export class SyncEvidence {
  /** The number of completed ordinary writes, and how many of them preceded a completed `fdatasync`. */
  #writes = 0;
  #syncedWrites = 0;
  /** The second descriptor, if the latest write used it. */
  #writeThroughDescriptor: number | undefined;
  #writeThroughMethod: SyncMethod | undefined;

  observe(handle: FileHandle): ObservedHandle {
    return {
      write: async (bytes, offset, length, position) => {
        const result = await handle.write(bytes, offset, length, position);
        this.#writes += 1;
        this.#writeThroughDescriptor = undefined;
        return result;
      },
      datasync: async () => {
        const writes = this.#writes;
        await handle.datasync();
        this.#syncedWrites = writes;
      },
      truncate: (length) => handle.truncate(length),
      close: () => handle.close(),
    };
  }

  /** Called after a write that relies on the flags of its descriptor. */
  onWriteThrough(descriptor: number): void {
    this.#writeThroughDescriptor = descriptor;
  }

  /** Makes this the evidence that `syncMethodOf` reports for a file. */
  describe(file: DiskFile): DiskFile {
    evidenceByFile.set(file, this);
    return file;
  }

  get method(): SyncMethod {
    if (this.#syncedWrites < this.#writes) return 'none';
    if (this.#writeThroughDescriptor === undefined) return 'fdatasync';
    this.#writeThroughMethod ??= methodOfDescriptor(this.#writeThroughDescriptor);
    return this.#writeThroughMethod;
  }
}

/** Asks Linux for the flags of an open descriptor, which `/proc/self/fdinfo` gives in octal. */
function methodOfDescriptor(descriptor: number): SyncMethod {
  try {
    const [, flags] =
      /^flags:\s*([0-7]+)$/m.exec(readFileSync(`/proc/self/fdinfo/${descriptor}`, 'utf8')) ?? [];
    if (flags === undefined) return 'unknown';
    return (Number.parseInt(flags, 8) & constants.O_DSYNC) === 0 ? 'none' : 'O_DSYNC';
  } catch {
    return 'unknown';
  }
}
