import { mixWord } from './live-digest.js';

/** An open array or object. */
interface Level {
  /** The digest of what precedes it. */
  readonly before: number;
  readonly isObject: boolean;
  /** The sum of the digests of an object's members. */
  sum: number;
  colons: number;
}

const maxDepth = 10_000;
const [quote, backslash, colon, comma, openArray, closeArray, openObject, closeObject] =
  Buffer.from('"\\:,[]{}');
const tableOf = (characters: string): Uint8Array =>
  Uint8Array.from({ length: 256 }, (_, byte) => Number(characters.includes(String.fromCharCode(byte))));
const literals = tableOf('0123456789+-.Etruefalsn');
const spaces = tableOf(' \t\r\n');

/**
 * Digests JSON or JSON Lines, ignoring the order of the keys of objects. It builds no value, because `JSON.parse` would
 * block heartbeats on a large state, and round large integers.
 */
export class JsonDigest {
  #position = { digest: 0, size: 0, isInString: false, isEscaped: false };
  #isValid = true;
  #hasKeys = false;
  readonly #levels: Level[] = [];

  /** Undefined unless the input is JSON with keys. */
  get value(): number | undefined {
    const { digest, size, isInString } = this.#position;
    const isComplete = this.#isValid && !isInString && this.#levels.length === 0;
    return isComplete && this.#hasKeys ? mixWord(digest, size) >>> 0 : undefined;
  }

  add(bytes: Uint8Array): void {
    if (!this.#isValid) return;
    let { digest, isInString, isEscaped } = this.#position;
    for (let i = 0; i < bytes.length; i += 1) {
      const byte = bytes[i] as number;
      const isText = isInString || byte === quote || literals[byte] === 1;
      digest = isText ? mixWord(digest, byte) : this.#punctuate(digest, byte);
      if (byte === quote && !isEscaped) isInString = !isInString;
      isEscaped = byte === backslash && !isEscaped;
    }
    this.#position = { digest, size: this.#position.size + bytes.length, isInString, isEscaped };
  }

  #punctuate(digest: number, byte: number): number {
    const level = this.#levels.at(-1);
    if ((byte === openObject || byte === openArray) && this.#levels.length < maxDepth) {
      this.#levels.push({ before: digest, isObject: byte === openObject, sum: 0, colons: 0 });
      return 0;
    }
    if (level && byte === (level.isObject ? closeObject : closeArray)) {
      const rest = level.isObject && digest !== 0 ? this.#endMember(level, digest) : digest;
      this.#levels.pop();
      return mixWord(mixWord(mixWord(level.before, byte), level.sum), rest);
    }
    if (level?.isObject === true) {
      if (byte === comma) return this.#endMember(level, digest);
      // The last member of an indented object has other spaces than the rest.
      if (spaces[byte] === 1) return digest;
      this.#isValid &&= byte === colon;
      level.colons += 1;
    } else this.#isValid &&= spaces[byte] === 1 || (byte === comma && level !== undefined);
    return mixWord(digest, byte);
  }

  /** @returns the digest with which the next member starts */
  #endMember(level: Level, digest: number): number {
    this.#isValid &&= level.colons === 1;
    this.#hasKeys = true;
    // Without further mixing, the sum would often survive an exchange of two values.
    level.sum = (level.sum + mixWord(mixWord(mixWord(digest, digest >>> 16), 1), 2)) | 0;
    level.colons = 0;
    return 0;
  }
}
