/** The size of each big-endian integer, in bytes. */
const width = 6;

/** Encodes a prefix of single bytes, then integers of six bytes each, then a payload. */
export function packNumbers(
  prefix: readonly number[],
  numbers: readonly number[],
  rest?: Uint8Array,
): Buffer {
  const bytes = Buffer.allocUnsafe(prefix.length + width * numbers.length + (rest?.length ?? 0));
  let offset = 0;
  for (const byte of prefix) offset = bytes.writeUInt8(byte, offset);
  for (const number of numbers) offset = bytes.writeUIntBE(number, offset, width);
  if (rest !== undefined) bytes.set(rest, offset);
  return bytes;
}

/**
 * Decodes `count` integers after a prefix of `prefixLength` bytes.
 *
 * @returns the payload, which is a view of the input, and the integers; or undefined if the input is too short
 */
export function unpackNumbers(
  input: Uint8Array,
  prefixLength: number,
  count: number,
): readonly [rest: Buffer, ...numbers: number[]] | undefined {
  const end = prefixLength + width * count;
  if (input.length < end) return undefined;
  const bytes = Buffer.from(input.buffer, input.byteOffset, input.length);
  const result: [Buffer, ...number[]] = [bytes.subarray(end)];
  // Hot path: this loop runs for every message, and is three times as fast as `Array.from`.
  for (let offset = prefixLength; offset < end; offset += width) result.push(bytes.readUIntBE(offset, width));
  return result;
}
