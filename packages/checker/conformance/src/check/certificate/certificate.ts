import { hash } from 'node:crypto';

/** How many there are of something, and the sum of their digests: the same in whatever order they come. */
export interface Tally {
  readonly count: number;
  readonly digest: string;
}

/**
 * The digests to which a state graph can be compared without having it. The digest of a state is the SHA-256
 * of its variables as canonical text, a line each; that of a step is the SHA-256 of the digests of both its
 * states and its label.
 */
export interface GraphCertificate {
  readonly initial: Tally;
  readonly states: Tally;
  readonly steps: Tally;
}

/** The bytes of a SHA-256. */
const digestLength = 32;

const newline = 10;
/** The hexadecimal digits of a digest, and the newline before or behind them. */
const hexLine = 2 * digestLength + 1;

/** Makes a certificate of states and steps in any order. What is kept of a state is its digest, and of a step nothing. */
export class Certifier {
  readonly #variables: readonly string[];
  readonly #initial = new DigestSum();
  readonly #states = new DigestSum();
  readonly #steps = new DigestSum();
  readonly #digests = new DigestTable();
  #text = Buffer.alloc(1024);

  constructor(variables: readonly string[]) {
    this.#variables = variables;
  }

  /**
   * Adds a state.
   *
   * @param id a number that no other state has
   * @param keys the canonical text of each variable's value
   */
  state(id: number, keys: readonly string[], initial: boolean): void {
    const text = this.#variables.map((variable, index) => `/\\ ${variable} = ${keys[index]}`).join('\n');
    const digest = sha256(text);
    this.#digests.set(id, digest);
    this.#states.add(digest);
    if (initial) this.#initial.add(digest);
  }

  /** Whether a state is known to have been added; in one case of 2^32 it has been, and this is false. */
  has(id: number): boolean {
    return this.#digests.has(id);
  }

  /** Adds a step between two states that have been added; each distinct step once. */
  step(from: number, label: string, to: number): void {
    const most = 3 * label.length + 2 * hexLine;
    if (this.#text.length < most) this.#text = Buffer.alloc(2 * most);
    const text = this.#text;
    this.#digests.writeHex(from, text, 0);
    text[hexLine - 1] = newline;
    const end = hexLine + text.write(label, hexLine);
    text[end] = newline;
    this.#digests.writeHex(to, text, end + 1);
    this.#steps.add(sha256(text.subarray(0, end + hexLine)));
  }

  certificate(): GraphCertificate {
    return { initial: tally(this.#initial), states: tally(this.#states), steps: tally(this.#steps) };
  }
}

function tally(sum: DigestSum): Tally {
  return { count: sum.count, digest: sum.toString() };
}

/** The first part in which two certificates differ, in words, or undefined. */
export function certificateDifference(
  expected: GraphCertificate,
  actual: GraphCertificate,
): string | undefined {
  for (const part of ['initial', 'states', 'steps'] as const) {
    const what = part === 'initial' ? 'initial states' : part;
    const [wanted, found] = [expected[part], actual[part]];
    if (wanted.count !== found.count)
      return `${found.count} ${what}, where the certificate has ${wanted.count}`;
    if (wanted.digest !== found.digest)
      return `other ${what} than the certificate, ${wanted.count} on both sides`;
  }
  return undefined;
}

/** How many digests are in a page, as a power of two: what is kept grows by pages, and nothing is copied. */
const pageBits = 14;
const hexDigits = Buffer.from('0123456789abcdef');

/** The digest of each state, by its number: 32 bytes a state, and nothing else. */
class DigestTable {
  readonly #pages: Uint8Array[] = [];

  set(state: number, digest: Uint8Array): void {
    while (state >>> pageBits >= this.#pages.length) {
      this.#pages.push(new Uint8Array(digestLength << pageBits));
    }
    this.#pages[state >>> pageBits]?.set(digest, offsetOf(state));
  }

  /** Whether the digest of a state is there. False also for a digest that begins with eight zeros: one of 2^32. */
  has(state: number): boolean {
    const page = this.#pages[state >>> pageBits];
    const offset = offsetOf(state);
    return (
      page !== undefined &&
      (page[offset] !== 0 || page[offset + 1] !== 0 || page[offset + 2] !== 0 || page[offset + 3] !== 0)
    );
  }

  /** Writes the digest of a state as hexadecimal digits in ASCII: twice as many bytes. */
  writeHex(state: number, to: Uint8Array, start: number): void {
    const page = this.#pages[state >>> pageBits] as Uint8Array;
    const offset = offsetOf(state);
    for (let i = 0; i < digestLength; i++) {
      const byte = page[offset + i] as number;
      to[start + 2 * i] = hexDigits[byte >> 4] as number;
      to[start + 2 * i + 1] = hexDigits[byte & 15] as number;
    }
  }
}

/** Where the digest of a state begins in its page. */
function offsetOf(state: number): number {
  return (state & ((1 << pageBits) - 1)) * digestLength;
}

/** The SHA-256 of a text, or of its bytes. */
export function sha256(text: string | Uint8Array): Uint8Array {
  return hash('sha256', text, 'buffer');
}

/** A sum of digests, modulo 2^256: the same in whatever order they come. */
export class DigestSum {
  readonly #bytes = new Uint8Array(digestLength);
  #count = 0;

  /** How many digests have been added. */
  get count(): number {
    return this.#count;
  }

  add(digest: Uint8Array): void {
    this.#count++;
    let carry = 0;
    for (let i = digestLength - 1; i >= 0; i--) {
      const sum = (this.#bytes[i] as number) + (digest[i] as number) + carry;
      this.#bytes[i] = sum & 0xff;
      carry = sum >>> 8;
    }
  }

  /** As hexadecimal digits. */
  toString(): string {
    return Buffer.from(this.#bytes).toString('hex');
  }
}
