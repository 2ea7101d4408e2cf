/** The bytes of a whole number, the highest first. */
const width = 6;

/** Writes some bytes, then whole numbers in six bytes each, and then the rest. */
export function packed(head: readonly number[], numbers: readonly number[], rest?: Uint8Array): Buffer {
  const bytes = Buffer.allocUnsafe(head.length + width * numbers.length + (rest?.length ?? 0));
  let at = 0;
  for (const byte of head) at = bytes.writeUInt8(byte, at);
  for (const number of numbers) at = bytes.writeUIntBE(number, at, width);
  if (rest !== undefined) bytes.set(rest, at);
  return bytes;
}

/**
 * Reads so many numbers behind a head of some bytes.
 *
 * @returns the rest, which is a part of the given bytes, and the numbers; undefined if there are too few bytes
 */
export function unpacked(
  given: Uint8Array,
  head: number,
  count: number,
): readonly [rest: Buffer, ...numbers: number[]] | undefined {
  const end = head + width * count;
  if (given.length < end) return undefined;
  const bytes = Buffer.from(given.buffer, given.byteOffset, given.length);
  const found: [Buffer, ...number[]] = [bytes.subarray(end)];
  // This takes a third of the time of `Array.from`, and every message passes here.
  for (let at = head; at < end; at += width) found.push(bytes.readUIntBE(at, width));
  return found;
}
