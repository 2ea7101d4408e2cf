import { type BigIntStats, closeSync, fstatSync, openSync, readSync, statSync } from 'node:fs';
import { crc32 } from 'node:zlib';
import { InputError } from '@synod/tla';
import { describeFileError } from '@synod/tla/internal';

const chunkBytes = 65_536;

/** Each read repeats this many bytes of the previous one, so that lines of two different files are never joined. */
const overlapBytes = 256;

/** File times are coarse: a file that changed this recently may change again without getting a new time. */
const timeResolutionMs = 50;

const buffer = Buffer.allocUnsafe(overlapBytes + chunkBytes);

/**
 * Reads a file that grows, and that a copying tool may replace, rewrite, or delete and recreate. Reading continues as long
 * as the path's contents start with the bytes that were read. Otherwise the methods throw an `InputError`.
 */
export class FollowedFile {
  path: string;
  /** The number of bytes that were read. */
  offset = 0;
  /** The size of the file when its contents were last found to match. */
  #size = 0;
  /** The file's inode, size and times at that point. */
  #version: string | undefined;
  #checksum = 0;
  #overlap = Buffer.alloc(0);
  #isOpen = false;
  /** Keeps the file readable after its member has deleted it. */
  #descriptor: number | undefined;

  constructor(path: string) {
    this.path = path;
  }

  /** Whether a closed file is known to have bytes that were not read. */
  get hasGrown(): boolean {
    return this.#size > this.offset;
  }

  /** Starts or resumes reading. @returns false if the file has been deleted or truncated */
  open(): boolean {
    this.#isOpen = true;
    this.refresh();
    this.#isOpen = this.#descriptor !== undefined;
    return this.#isOpen;
  }

  close(): void {
    if (this.#descriptor !== undefined) closeSync(this.#descriptor);
    this.#descriptor = undefined;
    this.#isOpen = false;
  }

  /** @returns the next bytes, which are valid until the next call on any file. Empty if there are none yet */
  read(): Buffer {
    const { length: repeated } = this.#overlap;
    const descriptor = this.#descriptor;
    const length =
      descriptor === undefined
        ? 0
        : this.#guard(() => readSync(descriptor, buffer, 0, repeated + chunkBytes, this.offset - repeated));
    if (length <= repeated) return buffer.subarray(0, 0);
    if (!this.#overlap.equals(buffer.subarray(0, repeated))) throw this.#replaced();
    const bytes = buffer.subarray(repeated, length);
    this.offset += bytes.length;
    this.#checksum = crc32(bytes, this.#checksum);
    this.#overlap = Buffer.from(buffer.subarray(Math.max(0, length - overlapBytes), length));
    return bytes;
  }

  /**
   * Compares the file that the path names now with what was read, and switches to it.
   *
   * @param isLast whether no call follows. Until then, a short file may be a copy in progress, and a file that is being
   * read is compared in full only if its inode changes, because each append changes its times
   */
  refresh(isLast = false): void {
    this.#guard(() => {
      const stats = statSync(this.path, { bigint: true, throwIfNoEntry: false });
      if (stats === undefined) return;
      const inode =
        this.#descriptor === undefined ? undefined : fstatSync(this.#descriptor, { bigint: true }).ino;
      if (inode === stats.ino && !isLast) return;
      const needsDescriptor = this.#isOpen && inode !== stats.ino;
      const isUnchanged = this.#version !== undefined && this.#version === versionOf(stats);
      if (needsDescriptor || !isUnchanged) this.#reopen(isLast);
    });
  }

  #reopen(isLast: boolean): void {
    let descriptor: number | undefined;
    try {
      descriptor = openSync(this.path, 'r');
      const stats = fstatSync(descriptor, { bigint: true });
      const checksum = stats.size < this.offset ? undefined : checksumOf(descriptor, this.offset);
      if (checksum === undefined) {
        if (isLast) throw this.#replaced('a shorter one');
        return;
      }
      if (checksum !== this.#checksum) throw this.#replaced();
      this.#size = Number(stats.size);
      this.#version = versionOf(stats);
      if (this.#isOpen) [this.#descriptor, descriptor] = [descriptor, this.#descriptor];
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
    } finally {
      if (descriptor !== undefined) closeSync(descriptor);
    }
  }

  #replaced(replacement = 'one with different contents'): InputError {
    const message = `after this file was read, it was replaced with ${replacement}: validate the directory again.`;
    return new InputError('unreadable', message, { file: this.path });
  }

  #guard<T>(operation: () => T): T {
    try {
      return operation();
    } catch (cause) {
      if (cause instanceof InputError) throw cause;
      const message = `cannot read the trace: ${describeFileError(cause)}`;
      throw new InputError('unreadable', message, { file: this.path }, { cause });
    }
  }
}

function versionOf({ ino, size, mtimeNs, ctimeNs, ctimeMs }: BigIntStats): string | undefined {
  const isRecent = Math.abs(Date.now() - Number(ctimeMs)) < timeResolutionMs;
  return isRecent ? undefined : `${ino} ${size} ${mtimeNs} ${ctimeNs}`;
}

/** The CRC-32 of a file's first bytes. Undefined if the file is shorter. */
function checksumOf(descriptor: number, length: number): number | undefined {
  let checksum = 0;
  for (let offset = 0; offset < length;) {
    const count = readSync(descriptor, buffer, 0, Math.min(buffer.length, length - offset), offset);
    if (count === 0) return undefined;
    checksum = crc32(buffer.subarray(0, count), checksum);
    offset += count;
  }
  return checksum;
}
