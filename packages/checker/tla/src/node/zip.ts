import { inflateRawSync } from 'node:zlib';
import { InputError } from '../error.js';

interface Entry {
  readonly name: string;
  /** The compression method. 0: stored, 8: deflated. */
  readonly method: number;
  readonly compressedSize: number;
  readonly size: number;
  /** The offset of the entry's local header. */
  readonly offset: number;
}

/** The files of a zip or jar archive, by path. */
type Archive = ReadonlyMap<string, () => Uint8Array>;

const maxEntryBytes = 1 << 26;

/**
 * Lists the files of an archive. Each is decompressed on demand.
 *
 * @throws InputError `archive` if the bytes are not a zip archive
 */
export function readArchive(data: Uint8Array, file: string): Archive {
  const bytes = Buffer.from(data.buffer, data.byteOffset, data.byteLength);
  try {
    return new Map(
      readCentralDirectory(bytes).map((entry) => [entry.name, () => extract(bytes, entry, file)]),
    );
  } catch (cause) {
    throw archiveError(file, 'it is truncated or not a zip archive', cause);
  }
}

/** Reads the central directory. Its end record must be searched for, because a comment of any length may follow it. */
function readCentralDirectory(bytes: Buffer): Entry[] {
  const end = bytes.lastIndexOf('PK\x05\x06', bytes.length, 'latin1');
  const count = bytes.readUInt16LE(end + 10);
  const entries: Entry[] = [];
  let position = bytes.readUInt32LE(end + 16);
  for (let i = 0; i < count; i++) {
    if (bytes.readUInt32LE(position) !== 0x02014b50) throw new RangeError('invalid central directory entry');
    const [nameLength, extraLength, commentLength] = [28, 30, 32].map((field) =>
      bytes.readUInt16LE(position + field),
    ) as [number, number, number];
    entries.push({
      name: bytes.toString('utf8', position + 46, position + 46 + nameLength),
      method: bytes.readUInt16LE(position + 10),
      compressedSize: bytes.readUInt32LE(position + 20),
      size: bytes.readUInt32LE(position + 24),
      offset: bytes.readUInt32LE(position + 42),
    });
    position += 46 + nameLength + extraLength + commentLength;
  }
  return entries;
}

function extract(
  bytes: Buffer,
  { name, method, compressedSize, size, offset }: Entry,
  file: string,
): Uint8Array {
  try {
    const start = offset + 30 + bytes.readUInt16LE(offset + 26) + bytes.readUInt16LE(offset + 28);
    const data = bytes.subarray(start, start + compressedSize);
    const content = method === 0 ? data : inflateRawSync(data, { maxOutputLength: maxEntryBytes });
    if (content.length !== size) throw new RangeError('size mismatch');
    return content;
  } catch (cause) {
    throw archiveError(file, `cannot extract ${name}`, cause);
  }
}

function archiveError(file: string, reason: string, cause: unknown): InputError {
  const message = `cannot read the module library: ${reason}`;
  return new InputError('archive', message, { file }, { cause });
}
