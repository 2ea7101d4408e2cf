/**
 * Slicing-by-8 tables for the polynomial 1EDC6F41 (82F63B78 when reflected). Table k holds the remainder of each byte
 * followed by k zero bytes.
 */
const table: Int32Array = new Int32Array(8 * 256);
for (let byte = 0; byte < 256; byte += 1) {
  let remainder = byte;
  for (let bit = 0; bit < 8; bit += 1) {
    remainder = (remainder & 1) === 1 ? (remainder >>> 1) ^ 0x82f63b78 : remainder >>> 1;
  }
  table[byte] = remainder;
}
for (let offset = 256; offset < table.length; offset += 1) {
  const previous = table[offset - 256] as number;
  table[offset] = (previous >>> 8) ^ (table[previous & 0xff] as number);
}

/** The minimum input size at which slicing-by-8 is faster. */
const minSlicedBytes = 1024;

/**
 * The CRC-32C (Castagnoli) checksum, as in RFC 3720, appendix B.4. It detects every burst error of up to 32 bits, and
 * so every single corrupt byte.
 *
 * @param begin the start of the byte range `[begin, end)`, which defaults to the whole array
 * @returns an unsigned 32-bit integer
 */
export function crc32c(bytes: Uint8Array, begin = 0, end: number = bytes.length): number {
  let remainder = -1;
  let offset = begin;
  if (end - begin >= minSlicedBytes) {
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    for (; offset + 8 <= end; offset += 8) remainder = sliceBy8(view, offset, remainder);
  }
  // This loop takes half the time of `for … of`.
  for (; offset < end; offset += 1) {
    remainder = (remainder >>> 8) ^ (table[(remainder ^ (bytes[offset] as number)) & 0xff] as number);
  }
  return ~remainder >>> 0;
}

/** One slicing-by-8 step: advances the remainder by eight bytes. */
function sliceBy8(view: DataView, offset: number, remainder: number): number {
  const first = remainder ^ view.getInt32(offset, true);
  const second = view.getInt32(offset + 4, true);
  return (
    (table[0x700 | (first & 0xff)] as number) ^
    (table[0x600 | ((first >>> 8) & 0xff)] as number) ^
    (table[0x500 | ((first >>> 16) & 0xff)] as number) ^
    (table[0x400 | (first >>> 24)] as number) ^
    (table[0x300 | (second & 0xff)] as number) ^
    (table[0x200 | ((second >>> 8) & 0xff)] as number) ^
    (table[0x100 | ((second >>> 16) & 0xff)] as number) ^
    (table[second >>> 24] as number)
  );
}
