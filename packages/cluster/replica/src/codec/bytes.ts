/**
 * Thrown for bytes that are not a valid record or message. `unknown-kind`: the tag is unknown, so a newer version may
 * have written them. `malformed`: the encoding is invalid.
 */
export class CodecError extends Error {
  override readonly name = 'CodecError';
  readonly code: 'unknown-kind' | 'malformed';

  constructor(code: CodecError['code'], message: string) {
    super(message);
    this.code = code;
  }
}

/**
 * Added to the type tag of a record or message if one of its batches holds a stop command, which seals the log for a
 * membership change. Each of its batches then carries a stop flag. Older versions reject such a tag, so they never
 * mistake the stop command for an application command.
 */
const stopTagOffset = 64;

/** An output buffer and the offset of the next byte. */
export interface Writer {
  readonly bytes: Uint8Array;
  offset: number;
  /** Whether each batch carries a stop flag. */
  readonly hasStopFlags: boolean;
}

/** The maximum size of a varint. */
export const maxVarintBytes = 8;
/** The maximum total size of the numeric fields outside batches and commands. */
const maxHeaderBytes = 8 * maxVarintBytes;

/**
 * Starts encoding a record or a message.
 *
 * @param capacity the number of bytes to reserve for its batches and commands
 * @param hasStopFlags whether one of its batches holds a stop command
 */
export function createWriter(kind: number, capacity = 0, hasStopFlags = false): Writer {
  const bytes = new Uint8Array(1 + maxHeaderBytes + capacity);
  bytes[0] = hasStopFlags ? kind + stopTagOffset : kind;
  return { bytes, offset: 1, hasStopFlags };
}

/** Writes an integer from 0 to 2^53-1 as a varint (unsigned LEB128). */
export function writeVarint(writer: Writer, value: number): void {
  if (!Number.isSafeInteger(value) || value < 0)
    throw new RangeError(`expected a non-negative integer, got ${value}`);
  let rest = value;
  for (; rest > 0x7fffffff; rest = Math.floor(rest / 128)) writer.bytes[writer.offset++] = (rest % 128) | 128;
  for (; rest > 127; rest >>>= 7) writer.bytes[writer.offset++] = (rest & 127) | 128;
  writer.bytes[writer.offset++] = rest;
}

/** Writes length-prefixed bytes. */
export function writeBytes(writer: Writer, bytes: Uint8Array): void {
  writeVarint(writer, bytes.length);
  writer.bytes.set(bytes, writer.offset);
  writer.offset += bytes.length;
}

export function finishWriting({ bytes, offset }: Writer): Uint8Array {
  return bytes.subarray(0, offset);
}

/** An input buffer and the offset of the next byte. */
export interface Reader {
  readonly bytes: Uint8Array;
  offset: number;
  /** Whether each batch carries a stop flag. */
  readonly hasStopFlags: boolean;
  /** Whether any stop flag read so far was set. */
  hasStopCommand: boolean;
}

export function malformed({ offset }: Pick<Reader, 'offset'>, reason: string): CodecError {
  return new CodecError('malformed', `${reason} (byte ${offset})`);
}

export function readVarint(reader: Reader): number {
  const { bytes } = reader;
  let value = 0;
  for (let scale = 1, length = 1; ; scale *= 128, length += 1) {
    const byte = bytes[reader.offset];
    if (byte === undefined) throw malformed(reader, 'truncated varint');
    value += (byte & 127) * scale;
    if (byte < 128) {
      // Only the shortest encoding is valid, so two values are equal if and only if their encodings are.
      if (byte === 0 && length > 1) throw malformed(reader, 'overlong varint encoding');
      if (value > Number.MAX_SAFE_INTEGER) throw malformed(reader, 'varint exceeds 2^53 - 1');
      reader.offset += 1;
      return value;
    }
    if (length === maxVarintBytes) throw malformed(reader, 'varint exceeds 2^53 - 1');
    reader.offset += 1;
  }
}

/** Reads length-prefixed bytes without copying them. */
export function readBytes(reader: Reader): Uint8Array {
  const length = readVarint(reader);
  const end = reader.offset + length;
  if (end > reader.bytes.length) throw malformed(reader, `truncated field: expected ${length} bytes`);
  const view = reader.bytes.subarray(reader.offset, end);
  reader.offset = end;
  return view;
}

/**
 * Reads a length-prefixed list. Every item takes at least one byte, so a corrupt length cannot cause a large
 * allocation.
 */
export function readList<T>(reader: Reader, item: (reader: Reader) => T): readonly T[] {
  const count = readVarint(reader);
  if (count > reader.bytes.length - reader.offset)
    throw malformed(reader, `truncated list: expected ${count} elements`);
  const items: T[] = [];
  while (items.length < count) items.push(item(reader));
  return items;
}

/** Decodes exactly one record or message, and rejects trailing bytes. */
export function decodeExactly<T>(
  bytes: Uint8Array,
  label: string,
  read: (kind: number, reader: Reader) => T | undefined,
): T {
  const [kind] = bytes;
  if (kind === undefined) throw new CodecError('malformed', `empty ${label}`);
  // Sockets and files yield Node Buffers. Convert, so that the application always gets commands as plain Uint8Arrays.
  const plainBytes = new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length);
  const hasStopFlags = kind > stopTagOffset && kind < 2 * stopTagOffset;
  const reader: Reader = { bytes: plainBytes, offset: 1, hasStopFlags, hasStopCommand: false };
  const value = read(hasStopFlags ? kind - stopTagOffset : kind, reader);
  if (value === undefined) throw new CodecError('unknown-kind', `unknown ${label} kind ${kind}`);
  if (hasStopFlags && !reader.hasStopCommand)
    throw malformed(reader, 'the tag indicates a stop command, but no batch contains one');
  if (reader.offset < bytes.length) throw malformed(reader, `trailing bytes after the ${label}`);
  return value;
}
