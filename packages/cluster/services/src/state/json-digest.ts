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
const [quote, backslash] = Buffer.from('"\\');
const literalBytes = new Set(Buffer.from('0123456789+-.Etruefalsn'));

/**
 * Digests JSON or JSON Lines, ignoring the order of the keys of objects. It builds no value, because `JSON.parse` would
 * block heartbeats on a large state, and round large integers.
 */
export class JsonDigest {
  #digest = 0;
  #size = 0;
  #place: 'outside' | 'string' | 'escape' | 'invalid' = 'outside';
  #hasKeys = false;
  readonly #levels: Level[] = [];

  /** Undefined unless the input is JSON with keys. */
  get value(): number | undefined {
    const isComplete = this.#place === 'outside' && this.#levels.length === 0;
    return isComplete && this.#hasKeys ? mixWord(this.#digest, this.#size) >>> 0 : undefined;
  }

  add(bytes: Uint8Array): void {
    this.#size += bytes.length;
    for (let i = 0; i < bytes.length && this.#place !== 'invalid'; i += 1) {
      const byte = bytes[i] as number;
      if (this.#place === 'escape') this.#place = 'string';
      else if (byte === quote) this.#place = this.#place === 'string' ? 'outside' : 'string';
      else if (this.#place === 'string') this.#place = byte === backslash ? 'escape' : 'string';
      else if (!literalBytes.has(byte) && !this.#punctuate(String.fromCharCode(byte))) continue;
      this.#digest = mixWord(this.#digest, byte);
    }
  }

  /** @returns whether the character is part of the digest */
  #punctuate(character: string): boolean {
    const level = this.#levels.at(-1);
    // The last member of an indented object has other spaces than the rest.
    if (' \t\r\n'.includes(character)) return level?.isObject !== true;
    if ((character === '{' || character === '[') && this.#levels.length < maxDepth) {
      this.#levels.push({ before: this.#digest, isObject: character === '{', sum: 0, colons: 0 });
      this.#digest = 0;
      return false;
    }
    if (character === ':' && level?.isObject) level.colons += 1;
    else if (character === ',' && level) return !level.isObject || this.#endMember(level);
    else if (level && character === (level.isObject ? '}' : ']')) {
      if (level.isObject && this.#digest !== 0) this.#endMember(level);
      this.#digest = mixWord(mixWord(level.before, level.sum), this.#digest);
      this.#levels.pop();
    } else this.#place = 'invalid';
    return true;
  }

  #endMember(level: Level): false {
    if (level.colons !== 1) this.#place = 'invalid';
    // Without further mixing, the sum would often survive an exchange of two values.
    level.sum = (level.sum + mixWord(mixWord(mixWord(this.#digest, this.#digest >>> 16), 1), 2)) | 0;
    level.colons = 0;
    this.#digest = 0;
    this.#hasKeys = true;
    return false;
  }
}
