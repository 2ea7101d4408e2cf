import { inflateRawSync } from 'node:zlib';
import { InputError } from '../error.js';

interface Entry {
  readonly name: string;
  /** 0: as it is, 8: deflated. */
  readonly method: number;
  readonly packed: number;
  readonly size: number;
  /** Where its own header begins. */
  readonly offset: number;
}

/** The files of a zip archive, which a jar is too, by their paths in it. */
type Archive = ReadonlyMap<string, () => Uint8Array>;

const largest = 1 << 26;

/**
 * Finds the files of an archive; each is unpacked when it is asked for.
 *
 * @throws InputError `archive` if it is none
 */
export function readArchive(bytes: Buffer, file: string): Archive {
  try {
    return new Map(entriesOf(bytes).map((entry) => [entry.name, () => unpack(bytes, entry, file)]));
  } catch (cause) {
    throw unreadable(file, 'it is no zip archive, or a part of it is missing', cause);
  }
}

/** The list at the end of the archive; its own end has a comment of any length behind it. */
function entriesOf(bytes: Buffer): Entry[] {
  const end = bytes.lastIndexOf('PK\x05\x06', undefined, 'latin1');
  const count = bytes.readUInt16LE(end + 10);
  const entries: Entry[] = [];
  let at = bytes.readUInt32LE(end + 16);
  for (let i = 0; i < count; i++) {
    if (bytes.readUInt32LE(at) !== 0x02014b50) throw new RangeError('no entry');
    const [name, extra, comment] = [28, 30, 32].map((place) => bytes.readUInt16LE(at + place)) as [
      number,
      number,
      number,
    ];
    entries.push({
      name: bytes.toString('utf8', at + 46, at + 46 + name),
      method: bytes.readUInt16LE(at + 10),
      packed: bytes.readUInt32LE(at + 20),
      size: bytes.readUInt32LE(at + 24),
      offset: bytes.readUInt32LE(at + 42),
    });
    at += 46 + name + extra + comment;
  }
  return entries;
}

function unpack(bytes: Buffer, { name, method, packed, size, offset }: Entry, file: string): Uint8Array {
  try {
    const start = offset + 30 + bytes.readUInt16LE(offset + 26) + bytes.readUInt16LE(offset + 28);
    const data = bytes.subarray(start, start + packed);
    const whole = method === 0 ? data : inflateRawSync(data, { maxOutputLength: largest });
    if (whole.length !== size) throw new RangeError('another length');
    return whole;
  } catch (cause) {
    throw unreadable(file, `${name} in it cannot be unpacked`, cause);
  }
}

function unreadable(file: string, why: string, cause: unknown): InputError {
  const message = `this cannot be read as a library of modules: ${why}`;
  return new InputError('archive', message, { file }, { cause });
}
