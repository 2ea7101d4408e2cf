/** A bit set: item `i` is bit `i & 7` of byte `i >> 3`. */
export type Bits = Uint8Array;

export function emptyBits(size: number): Bits {
  return new Uint8Array(Math.ceil(size / 8));
}

export function hasBit(bits: Bits, index: number): boolean {
  return (((bits[index >> 3] as number) >> (index & 7)) & 1) === 1;
}

/** @returns whether the bit was previously clear */
export function addBit(bits: Bits, index: number): boolean {
  if (hasBit(bits, index)) return false;
  bits[index >> 3] = (bits[index >> 3] as number) | (1 << (index & 7));
  return true;
}

/** Adds all items of another set of the same size. */
export function addBits(bits: Bits, other: Bits): void {
  other.forEach((byte, i) => {
    bits[i] = (bits[i] as number) | byte;
  });
}

/** The difference of two sets of the same size. */
export function bitsWithout(bits: Bits, other: Bits): Bits {
  return bits.map((byte, i) => byte & ~(other[i] as number));
}

export function countBits(bits: Bits): number {
  let count = 0;
  for (const byte of bits) for (let rest = byte; rest !== 0; rest &= rest - 1) count++;
  return count;
}

export function encodeBits(bits: Bits): string {
  return Buffer.from(bits).toString('base64');
}

/** Decodes the output of {@link encodeBits} for a set of the given size. Returns undefined if it is invalid. */
export function decodeBits(text: string, size: number): Bits | undefined {
  const bytes = Math.ceil(size / 8);
  if (text.length !== Math.ceil(bytes / 3) * 4) return undefined;
  const bits = Uint8Array.from(Buffer.from(text, 'base64'));
  // A non-canonical encoding, or a bit beyond the size, means that the text was modified.
  if (bits.length !== bytes || encodeBits(bits) !== text) return undefined;
  const trailingBits = size % 8;
  return trailingBits > 0 && (bits[bytes - 1] as number) >> trailingBits > 0 ? undefined : bits;
}
