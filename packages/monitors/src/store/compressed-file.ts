import { statSync } from 'node:fs';
import { InputError } from '@synod/tla';
import { readBytesSync } from '@synod/tla/node/internal';

const chunkBytes = 65_536;

export function isCompressed(path: string): boolean {
  return path.endsWith('.gz');
}

/** Reads an archived segment with the methods of a `FollowedFile`. It cannot grow, and is in memory while it is open. */
export class CompressedFile {
  path: string;
  /** The number of decompressed bytes that were read. */
  offset = 0;
  readonly hasGrown: boolean = false;
  #content: Uint8Array = new Uint8Array();
  #version: string | undefined;

  constructor(path: string) {
    this.path = path;
  }

  /** @returns false if the file has been deleted */
  open(): boolean {
    this.#version = versionOf(this.path);
    if (this.#version === undefined) return false;
    try {
      this.#content = readBytesSync(this.path);
    } catch (error) {
      // A member that crashed may have left an empty segment.
      if (!(error instanceof InputError) || error.code !== 'empty') throw error;
    }
    return true;
  }

  close(): void {
    this.#content = new Uint8Array();
  }

  read(): Buffer {
    const bytes = Buffer.from(this.#content.subarray(this.offset, this.offset + chunkBytes));
    this.offset += bytes.length;
    return bytes;
  }

  /** @throws InputError if the file has changed since it was opened */
  refresh(): void {
    const version = versionOf(this.path);
    if (version === undefined || version === this.#version) return;
    const message = 'this compressed file changed after it was read: validate the directory again.';
    throw new InputError('unreadable', message, { file: this.path });
  }
}

function versionOf(path: string): string | undefined {
  const stats = statSync(path, { throwIfNoEntry: false });
  return stats && `${stats.size} ${stats.mtimeMs}`;
}
