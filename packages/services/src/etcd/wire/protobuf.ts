import {
  deepest,
  emptyMessage,
  type Field,
  fieldsIn,
  type Incoming,
  type MessageName,
  type Steps,
  stepLength,
} from './etcd-messages.js';

/** The ways in which Protocol Buffers write a value. */
const wire = { varint: 0, eightBytes: 1, counted: 2, fourBytes: 5 } as const;

function isCounted({ kind }: Field): boolean {
  return kind === 'bytes' || kind === 'text' || kind === 'message';
}

/** Reads a message. Its bytes are parts of the given ones. @throws RangeError if they are no such message */
export function decodeMessage<Name extends MessageName>(name: Name, bytes: Buffer): Incoming<Name> {
  return new Reader(bytes).message(name, bytes.length, 0) as Incoming<Name>;
}

class Reader {
  readonly #bytes: Buffer;
  #at = 0;
  /** The upper 32 bits of the number that was read last. */
  #high = 0;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  message(name: string, end: number, depth: number): object {
    if (depth > deepest) throw new RangeError(`messages are more than ${deepest} deep in each other`);
    const fields = fieldsIn(name);
    const made = emptyMessage(name);
    while (this.#at < end) {
      const tag = this.#varint();
      const [number, way] = [tag >>> 3, tag & 7];
      const field = fields.find((one) => one.number === number);
      if (field === undefined) this.#skip(way, end);
      else if (way === (isCounted(field) ? wire.counted : wire.varint)) {
        const value = this.#value(field, end, depth);
        if (field.isList) (made[field.name] as unknown[]).push(value);
        else made[field.name] = value;
      } else if (way === wire.counted && field.isList) {
        // Numbers of a list may be packed together.
        for (const last = this.#end(end); this.#at < last; )
          (made[field.name] as unknown[]).push(this.#value(field, last, depth));
      } else throw new RangeError(`the field ${field.name} has another type`);
    }
    if (this.#at > end) throw new RangeError('a message is cut off');
    return made;
  }

  #value(field: Field, outer: number, depth: number): unknown {
    const { kind } = field;
    if (isCounted(field)) {
      const end = this.#end(outer);
      if (kind === 'message') return this.message(field.type, end, depth + 1);
      const bytes = this.#bytes.subarray(this.#at, end);
      this.#at = end;
      return kind === 'text' ? bytes.toString() : bytes;
    }
    const low = this.#varint();
    const high = this.#high;
    if (kind === 'id') return String(high === 0 ? low : (BigInt(high) << 32n) | BigInt(low));
    if (kind === 'enumeration') return field.names[low];
    const number = high * 2 ** 32 + low;
    return kind === 'bool' ? number !== 0 : safe(number);
  }

  /** Reads a length. @returns the place behind so many bytes */
  #end(outer: number): number {
    const end = this.#varint() + this.#at;
    if (end > outer || this.#high !== 0) throw new RangeError('a field is longer than its message');
    return end;
  }

  #skip(way: number, outer: number): void {
    if (way === wire.varint) this.#varint();
    else if (way === wire.counted) this.#at = this.#end(outer);
    else if (way === wire.eightBytes || way === wire.fourBytes) this.#at += way === wire.fourBytes ? 4 : 8;
    else throw new RangeError(`no field is written in the way ${way}`);
  }

  /** @returns the lower 32 bits */
  #varint(): number {
    let low = 0;
    this.#high = 0;
    for (let shift = 0; shift < 70; shift += 7) {
      const byte = this.#bytes[this.#at];
      if (byte === undefined) break;
      this.#at += 1;
      const bits = byte & 0x7f;
      if (shift < 32) low |= bits << shift;
      if (shift >= 28) this.#high |= shift === 28 ? bits >> 4 : bits << (shift - 32);
      if (byte < 0x80) return low >>> 0;
    }
    throw new RangeError('a number has no end');
  }
}

/** The nearest number that has all its digits. */
export function safe(number: number): number {
  return Math.max(Number.MIN_SAFE_INTEGER, Math.min(Number.MAX_SAFE_INTEGER, number));
}

/**
 * Writes a message. It is gone through twice: the length of each message within it stands before that.
 *
 * @param before the bytes that stay free at the beginning
 */
export function* encodeMessage(name: MessageName, message: object, before = 0): Steps<Buffer> {
  const writer = new Writer();
  yield* writer.message(name, message);
  const bytes = Buffer.allocUnsafe(before + writer.at);
  writer.begin(bytes, before);
  yield* writer.message(name, message);
  return bytes;
}

/** The bytes that are written in one step, about. */
const stepBytes = 4_194_304;

/** Counts bytes until `begin`, and writes them after it. */
class Writer {
  at = 0;
  #bytes: Buffer | undefined;
  /** The lengths of all inner messages, in the order of their beginnings. */
  readonly #lengths: number[] = [];
  #inner = 0;
  #stepBegan = 0;

  begin(bytes: Buffer, at: number): void {
    this.#bytes = bytes;
    this.at = at;
    this.#inner = 0;
    this.#stepBegan = 0;
  }

  *message(name: string, message: object): Steps<void> {
    for (const field of fieldsIn(name)) {
      const value = (message as Readonly<Record<string, unknown>>)[field.name];
      if (value === undefined || value === field.absent) continue;
      if (field.isList) yield* this.#list(field, value as readonly unknown[]);
      else if (field.kind === 'message') yield* this.#within(field, value as object);
      else if (field.kind !== 'bytes' || (value as Uint8Array).length > 0) this.#scalar(field, value);
    }
  }

  *#list(field: Field, all: readonly unknown[]): Steps<void> {
    for (let at = 0; at < all.length; at += 1) {
      if (field.kind === 'message') yield* this.#within(field, all[at] as object);
      else this.#scalar(field, all[at]);
      if ((at + 1) % stepLength !== 0 && this.at - this.#stepBegan < stepBytes) continue;
      this.#stepBegan = this.at;
      yield;
    }
  }

  *#within({ number, type }: Field, message: object): Steps<void> {
    const place = this.#inner;
    this.#inner += 1;
    this.#varint(8 * number + wire.counted);
    if (this.#bytes !== undefined) this.#varint(this.#lengths[place] as number);
    else this.#lengths.push(0);
    const start = this.at;
    yield* this.message(type, message);
    if (this.#bytes !== undefined) return;
    this.#lengths[place] = this.at - start;
    this.#varint(this.at - start);
  }

  #scalar(field: Field, value: unknown): void {
    const { kind, number, names } = field;
    this.#varint(8 * number + (isCounted(field) ? wire.counted : wire.varint));
    if (isCounted(field)) {
      const bytes = kind === 'text' ? Buffer.from(value as string) : (value as Uint8Array);
      this.#varint(bytes.length);
      this.#bytes?.set(bytes, this.at);
      this.at += bytes.length;
      return;
    }
    const whole = kind === 'enumeration' ? names.indexOf(value as string) : Number(value);
    if (whole >= 0 && whole <= Number.MAX_SAFE_INTEGER) return this.#varint(whole);
    let rest = BigInt.asUintN(64, BigInt(value as string | number));
    for (; rest > 0x7fn; rest >>= 7n) this.#byte(Number(rest & 0x7fn) | 0x80);
    this.#byte(Number(rest));
  }

  #varint(whole: number): void {
    let rest = whole;
    for (; rest > 0x7f; rest = Math.floor(rest / 128)) this.#byte((rest % 128) | 0x80);
    this.#byte(rest);
  }

  #byte(byte: number): void {
    if (this.#bytes !== undefined) this.#bytes[this.at] = byte;
    this.at += 1;
  }
}
