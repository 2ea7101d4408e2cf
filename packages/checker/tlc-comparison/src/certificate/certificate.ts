import { hash } from 'node:crypto';

/** A count of items and the sum of their digests. Neither depends on the order of the items. */
export interface Tally {
  readonly count: number;
  readonly digest: string;
}

/**
 * A digest of a state graph, which lets two graphs be compared without storing either. A state's digest is the SHA-256
 * of its variables as canonical text, one per line. A transition's digest is the SHA-256 of its label and the digests
 * of its source and target states.
 */
export interface GraphCertificate {
  readonly initial: Tally;
  readonly states: Tally;
  readonly steps: Tally;
}

/** The length of a SHA-256 digest, in bytes. */
const digestLength = 32;

const newline = 10;
/** The length of a digest in hexadecimal, plus one newline. */
const hexLineLength = 2 * digestLength + 1;

/** Builds a certificate from states and transitions in any order. It stores only one digest per state. */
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
   * @param id a unique state ID
   * @param keys the canonical text of each variable's value
   */
  state(id: number, keys: readonly string[], initial: boolean): void {
    const text = this.#variables.map((variable, index) => `/\\ ${variable} = ${keys[index]}`).join('\n');
    const digest = sha256(text);
    this.#digests.set(id, digest);
    this.#states.add(digest);
    if (initial) this.#initial.add(digest);
  }

  /** Whether the state has been added. The probability of a false negative is 2^-32. */
  has(id: number): boolean {
    return this.#digests.has(id);
  }

  /** Adds a transition between two states that were already added. Call it once per distinct transition. */
  step(from: number, label: string, to: number): void {
    const maxBytes = 3 * label.length + 2 * hexLineLength;
    if (this.#text.length < maxBytes) this.#text = Buffer.alloc(2 * maxBytes);
    const text = this.#text;
    this.#digests.writeHex(from, text, 0);
    text[hexLineLength - 1] = newline;
    const end = hexLineLength + text.write(label, hexLineLength);
    text[end] = newline;
    this.#digests.writeHex(to, text, end + 1);
    this.#steps.add(sha256(text.subarray(0, end + hexLineLength)));
  }

  certificate(): GraphCertificate {
    return { initial: tally(this.#initial), states: tally(this.#states), steps: tally(this.#steps) };
  }
}

function tally(sum: DigestSum): Tally {
  return { count: sum.count, digest: sum.toString() };
}

/** Describes the first difference between two certificates, or returns undefined if they are equal. */
export function certificateDifference(
  expected: GraphCertificate,
  actual: GraphCertificate,
): string | undefined {
  for (const part of ['initial', 'states', 'steps'] as const) {
    const noun = { initial: 'initial states', states: 'states', steps: 'transitions' }[part];
    const [expectedTally, actualTally] = [expected[part], actual[part]];
    if (expectedTally.count !== actualTally.count)
      return `${actualTally.count} ${noun}, but the certificate has ${expectedTally.count}`;
    if (expectedTally.digest !== actualTally.digest)
      return `${noun} that differ from the certificate's (${expectedTally.count} on both sides)`;
  }
  return undefined;
}

/** Log2 of the number of digests per page. The table grows by whole pages, so nothing is ever copied. */
const pageBits = 14;
const hexDigits = Buffer.from('0123456789abcdef');

/** State digests by state ID, at exactly 32 bytes per state. */
class DigestTable {
  readonly #pages: Uint8Array[] = [];

  set(state: number, digest: Uint8Array): void {
    while (state >>> pageBits >= this.#pages.length) {
      this.#pages.push(new Uint8Array(digestLength << pageBits));
    }
    this.#pages[state >>> pageBits]?.set(digest, offsetOf(state));
  }

  /** Whether the state has a digest. Also false for a digest whose first four bytes are zero (1 in 2^32). */
  has(state: number): boolean {
    const page = this.#pages[state >>> pageBits];
    const offset = offsetOf(state);
    return (
      page !== undefined &&
      (page[offset] !== 0 || page[offset + 1] !== 0 || page[offset + 2] !== 0 || page[offset + 3] !== 0)
    );
  }

  /** Writes a state's digest as 64 ASCII hexadecimal digits. */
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

/** The offset of a state's digest within its page. */
function offsetOf(state: number): number {
  return (state & ((1 << pageBits) - 1)) * digestLength;
}

export function sha256(text: string | Uint8Array): Uint8Array {
  return hash('sha256', text, 'buffer');
}

/** A sum of digests modulo 2^256, which does not depend on their order. */
export class DigestSum {
  readonly #bytes = new Uint8Array(digestLength);
  #count = 0;

  /** The number of digests added. */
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

  /** The sum in hexadecimal. */
  toString(): string {
    return Buffer.from(this.#bytes).toString('hex');
  }
}
