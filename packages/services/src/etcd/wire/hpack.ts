// The compression of headers in HTTP/2: RFC 7541. Texts have one character for each byte.

export type Headers = Readonly<Record<string, string | undefined>>;

/** Appendix A: the headers that both sides know, from the index 1 on. */
const staticTable =
  `:authority|:method GET|:method POST|:path /|:path /index.html|:scheme http|:scheme https|:status 200|:status 204
:status 206|:status 304|:status 400|:status 404|:status 500|accept-charset|accept-encoding gzip, deflate|accept-language|accept-ranges
accept|access-control-allow-origin|age|allow|authorization|cache-control|content-disposition|content-encoding|content-language
content-length|content-location|content-range|content-type|cookie|date|etag|expect|expires|from|host|if-match|if-modified-since
if-none-match|if-range|if-unmodified-since|last-modified|link|location|max-forwards|proxy-authenticate|proxy-authorization|range
referer|refresh|retry-after|server|set-cookie|strict-transport-security|transfer-encoding|user-agent|vary|via|www-authenticate`
    .split(/[|\n]/)
    .map((entry): Entry => {
      const [name = '', ...value] = entry.split(' ');
      return [name, value.join(' ')];
    });

type Entry = readonly [name: string, value: string];

/** Appendix B: the bits of the Huffman code of each byte, and of the end, in base 36. The codes follow from them, in their order. */
const codeLengths = Array.from(
  'dnsssssssoussussssssssusssssssss6aacd68baa8b8666555666666678f6cad677777777777777777777' +
    '77878djde6f56565666577666567655677777fbedskmkkmmmnmnnnnnonoomnonnnnlmnmnnomlkmmnnlnmmo' +
    'lmnnllmlnmnnkmmmnmmnqqkjmnmpqqqrrqopjlqrrqrollqqsrrrkoklmllnmmppooqnqrqqrrrrrsrrrrrqu',
  (digit) => Number.parseInt(digit, 36),
);
const symbols = [...codeLengths.keys()].sort(
  (a, b) => (codeLengths[a] as number) - (codeLengths[b] as number),
);
const codesOfLength = Array.from(
  { length: 31 },
  (_, length) => codeLengths.filter((own) => own === length).length,
);

function huffmanText(bytes: Uint8Array): string {
  let text = '';
  // The bits of the next code so far, their number, and the first code and the first symbol of that length.
  let [code, length, first, index] = [0, 0, 0, 0];
  for (const byte of bytes)
    for (let bit = 7; bit >= 0; bit -= 1) {
      code = 2 * code + ((byte >> bit) & 1);
      length += 1;
      first *= 2;
      const count = codesOfLength[length] as number;
      if (code - first >= count) {
        first += count;
        index += count;
        continue;
      }
      const symbol = symbols[index + code - first] as number;
      if (symbol > 255) throw new RangeError('a text has the code of its end in it');
      text += String.fromCharCode(symbol);
      code = length = first = index = 0;
    }
  if (length > 7 || code !== 2 ** length - 1) throw new RangeError('a text does not end with ones');
  return text;
}

/** The bytes that the table of a connection may have, where each entry counts 32 more. */
const largestTable = 4096;

/** Reads the blocks of headers of one connection, in their order: each may change the table. */
export class HeaderReader {
  /** The newest comes first. */
  readonly #table: Entry[] = [];
  #size = 0;
  #most = largestTable;
  #bytes: Buffer = Buffer.alloc(0);
  #at = 0;

  /** Of headers with one name, the last counts. @throws RangeError if it is no block: then no later one can be read */
  read(block: Buffer): Headers {
    const headers: Record<string, string> = Object.create(null);
    this.#bytes = block;
    this.#at = 0;
    while (this.#at < block.length) {
      const first = block[this.#at] as number;
      if (first >> 5 === 1) {
        this.#most = this.#integer(5);
        if (this.#most > largestTable) throw new RangeError('the table may not be so large');
        this.#evict();
        continue;
      }
      const [name, value] = first >= 0x80 ? this.#entry(this.#integer(7)) : this.#literal(first >= 0x40);
      headers[name] = value;
    }
    return headers;
  }

  #literal(isKept: boolean): Entry {
    const index = this.#integer(isKept ? 6 : 4);
    const entry: Entry = [index === 0 ? this.#text() : this.#entry(index)[0], this.#text()];
    if (!isKept) return entry;
    this.#table.unshift(entry);
    this.#size += sizeOf(entry);
    this.#evict();
    return entry;
  }

  #evict(): void {
    while (this.#size > this.#most) this.#size -= sizeOf(this.#table.pop() as Entry);
  }

  #entry(index: number): Entry {
    const entry =
      index > staticTable.length ? this.#table[index - staticTable.length - 1] : staticTable[index - 1];
    if (entry === undefined) throw new RangeError(`the table has no entry ${index}`);
    return entry;
  }

  #text(): string {
    const isHuffman = (this.#bytes[this.#at] ?? 0) >= 0x80;
    const end = this.#integer(7) + this.#at;
    if (end > this.#bytes.length) throw new RangeError('a text is cut off');
    const bytes = this.#bytes.subarray(this.#at, end);
    this.#at = end;
    return isHuffman ? huffmanText(bytes) : bytes.toString('latin1');
  }

  /** @param bits those of the first byte that belong to it */
  #integer(bits: number): number {
    const most = 2 ** bits - 1;
    let value = this.#byte() & most;
    if (value < most) return value;
    for (let shift = 0; shift < 28; shift += 7) {
      const byte = this.#byte();
      value += (byte & 0x7f) << shift;
      if (byte < 0x80) return value;
    }
    throw new RangeError('a number is too large');
  }

  #byte(): number {
    this.#at += 1;
    return this.#bytes.readUInt8(this.#at - 1);
  }
}

function sizeOf([name, value]: Entry): number {
  return name.length + value.length + 32;
}

/** Writes headers without a table and without Huffman's code, so the bytes are the same on each connection. */
export function headerBlock(headers: Readonly<Record<string, string>>): Buffer {
  const texts = Object.entries(headers).map(([name, value]) => `\0${counted(name)}${counted(value)}`);
  return Buffer.from(texts.join(''), 'latin1');
}

function counted(text: string): string {
  if (text.length < 127) return String.fromCharCode(text.length) + text;
  const bytes = [127];
  let rest = text.length - 127;
  for (; rest > 127; rest >>= 7) bytes.push((rest & 127) | 128);
  return String.fromCharCode(...bytes, rest) + text;
}
