/**
 * An error for bytes that are no record or no message. `unknown-kind`: a later program has written them, or
 * nobody. `malformed`: they are wrong.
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
 * Added to the kind where a batch ends the log: then each batch says whether it does. Older programs know no such kind, so
 * they never take that batch for one of the program's.
 */
const ending = 64;

/** Bytes that are being written, and the place of the next one. */
export interface Writer {
  readonly bytes: Uint8Array;
  at: number;
  /** Whether each batch says if it ends the log. */
  readonly tellsEnd: boolean;
}

/** The longest number, and the most bytes that the numbers beside batches and commands take. */
export const longestNumber = 8;
const roomOfNumbers = 8 * longestNumber;

/**
 * Begins to write a record or a message.
 *
 * @param room enough bytes for its batches and commands
 * @param tellsEnd whether one of its batches ends the log
 */
export function writer(kind: number, room = 0, tellsEnd = false): Writer {
  const bytes = new Uint8Array(1 + roomOfNumbers + room);
  bytes[0] = tellsEnd ? kind + ending : kind;
  return { bytes, at: 1, tellsEnd };
}

/** Writes a whole number from 0 up to 2^53-1: seven bits a byte, the lowest first. */
export function putNumber(to: Writer, value: number): void {
  if (!Number.isSafeInteger(value) || value < 0)
    throw new RangeError(`${value} is no whole number from 0 up`);
  let rest = value;
  for (; rest > 0x7fffffff; rest = Math.floor(rest / 128)) to.bytes[to.at++] = (rest % 128) | 128;
  for (; rest > 127; rest >>>= 7) to.bytes[to.at++] = (rest & 127) | 128;
  to.bytes[to.at++] = rest;
}

/** Writes bytes after their number. */
export function putBytes(to: Writer, bytes: Uint8Array): void {
  putNumber(to, bytes.length);
  to.bytes.set(bytes, to.at);
  to.at += bytes.length;
}

export function written({ bytes, at }: Writer): Uint8Array {
  return bytes.subarray(0, at);
}

/** Bytes that are being read, and the place of the next one. */
export interface Reader {
  readonly bytes: Uint8Array;
  at: number;
  /** Whether each batch says if it ends the log, and whether one did. */
  readonly tellsEnd: boolean;
  hasEnd: boolean;
}

export function malformed({ at }: Pick<Reader, 'at'>, reason: string): CodecError {
  return new CodecError('malformed', `${reason} (byte ${at})`);
}

export function takeNumber(from: Reader): number {
  const { bytes } = from;
  let value = 0;
  for (let digit = 1, length = 1; ; digit *= 128, length += 1) {
    const byte = bytes[from.at];
    if (byte === undefined) throw malformed(from, 'it ends within a number');
    value += (byte & 127) * digit;
    if (byte < 128) {
      // Each number has one form only, so equal bytes mean equal facts, and different bytes different ones.
      if (byte === 0 && length > 1) throw malformed(from, 'a number is longer than it needs to be');
      if (value > Number.MAX_SAFE_INTEGER) throw malformed(from, 'a number is 2^53 or more');
      from.at += 1;
      return value;
    }
    if (length === longestNumber) throw malformed(from, 'a number is 2^53 or more');
    from.at += 1;
  }
}

/** Takes bytes without copying them. */
export function takeBytes(from: Reader): Uint8Array {
  const length = takeNumber(from);
  const end = from.at + length;
  if (end > from.bytes.length) throw malformed(from, `it ends before the ${length} bytes that it announces`);
  const taken = from.bytes.subarray(from.at, end);
  from.at = end;
  return taken;
}

/**
 * Takes as many items as are announced. Each of them has at least one byte: a wrong number ends with the
 * bytes, and never takes more memory than they are worth.
 */
export function takeList<T>(from: Reader, item: (from: Reader) => T): readonly T[] {
  const count = takeNumber(from);
  if (count > from.bytes.length - from.at) throw malformed(from, `it is too short for a list of ${count}`);
  const items: T[] = [];
  while (items.length < count) items.push(item(from));
  return items;
}

/** Reads all bytes as one thing: none may be left over. */
export function readWhole<T>(
  bytes: Uint8Array,
  thing: string,
  read: (kind: number, from: Reader) => T | undefined,
): T {
  const [kind] = bytes;
  if (kind === undefined) throw new CodecError('malformed', `a ${thing} has no bytes`);
  // A socket or a file gives a Buffer of Node, and its parts would be others: a program gets no such command.
  const all = new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length);
  const tellsEnd = kind > ending && kind < 2 * ending;
  const from: Reader = { bytes: all, at: 1, tellsEnd, hasEnd: false };
  const taken = read(tellsEnd ? kind - ending : kind, from);
  if (taken === undefined) throw new CodecError('unknown-kind', `a ${thing} is of the unknown kind ${kind}`);
  if (tellsEnd && !from.hasEnd) throw malformed(from, 'no batch ends the log');
  if (from.at < bytes.length) throw malformed(from, `a ${thing} goes on after its end`);
  return taken;
}
