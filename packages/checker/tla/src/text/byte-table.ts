/** The end offset of a byte string, and its `hashBytes` hash. */
export interface ByteSpan {
  end: number;
  hash: number;
}

/**
 * A cache keyed by byte strings that recur in a file, usually in the same order. Each string is parsed once; later
 * lookups do not allocate a JavaScript string.
 */
export class ByteMemo<Value> {
  readonly #table: ByteTable;
  readonly #values: Value[] = [];
  /** For each entry, the entry that last followed it. Initially the entry itself. */
  readonly #next: number[] = [];
  #last = -1;

  /** @param maxBytes the capacity; strings that no longer fit are not cached */
  constructor(maxBytes?: number) {
    this.#table = new ByteTable(maxBytes);
  }

  /**
   * Predicts the next string from the previous match. If the predicted string is at `offset`, returns its id and sets
   * `span.end`; otherwise returns -1. This is a prefix match: the caller must check that the token ends there.
   */
  again(bytes: Uint8Array, offset: number, span: ByteSpan): number {
    const next = this.#last < 0 ? -1 : (this.#next[this.#last] as number);
    const end = next < 0 ? -1 : this.#table.endOf(next, bytes, offset);
    if (end < 0) return -1;
    span.end = end;
    this.#last = next;
    return next;
  }

  /** The id of the string from `start` to `span.end`, or -1 if it is not cached. */
  find(bytes: Uint8Array, start: number, { end, hash }: ByteSpan): number {
    const id = this.#table.find(bytes, start, end, hash);
    if (id < 0) return -1;
    if (this.#last >= 0) this.#next[this.#last] = id;
    this.#last = id;
    return id;
  }

  /** The value cached for an id. */
  at(id: number): Value {
    return this.#values[id] as Value;
  }

  /** Adds a string that is not cached yet. Returns its id, or -1 if the cache is full. */
  add(bytes: Uint8Array, start: number, { end, hash }: ByteSpan, value: Value): number {
    const id = this.#table.add(bytes, start, end, hash);
    if (id < 0) return -1;
    this.#values.push(value);
    this.#next.push(id);
    return id;
  }
}

/**
 * Interns byte strings and numbers them in insertion order. It uses open addressing over typed arrays and stores all
 * bytes in one buffer, so a lookup does not allocate.
 */
export class ByteTable {
  readonly #maxBytes: number;
  #bytes = new Uint8Array(4096);
  // For comparing four bytes at a time.
  #view = viewOf(this.#bytes);
  /** The most recent input buffer, and its cached view. */
  #input: Uint8Array = this.#bytes;
  #inputView: DataView = this.#view;
  /** The start offset of each string, followed by the end offset of the last one. */
  #starts = new Int32Array(257);
  #hashes = new Int32Array(256);
  #slots = new Int32Array(512).fill(-1);
  #size = 0;

  /** @param maxBytes the capacity; strings that no longer fit are not added */
  constructor(maxBytes: number = 64 * 1024 * 1024) {
    this.#maxBytes = maxBytes;
  }

  get size(): number {
    return this.#size;
  }

  /**
   * The id of the string in `bytes` from `start` to `end`, or -1.
   *
   * @param hash the string's {@link hashBytes} hash
   */
  find(bytes: Uint8Array, start: number, end: number, hash: number): number {
    const slots = this.#slots;
    const mask = slots.length - 1;
    for (let slot = mix(hash) & mask; ; slot = (slot + 1) & mask) {
      const id = slots[slot] as number;
      if (id < 0) return -1;
      if (this.#hashes[id] === hash && this.#equals(id, bytes, start, end)) return id;
    }
  }

  /**
   * If string `id` occurs in `bytes` at `offset`, returns its end offset; otherwise -1. Checking a prediction this way
   * is several times faster than scanning and hashing the input.
   */
  endOf(id: number, bytes: Uint8Array, offset: number): number {
    const from = this.#starts[id] as number;
    const length = (this.#starts[id + 1] as number) - from;
    return this.#matchesAt(from, length, bytes, offset) ? offset + length : -1;
  }

  /** The bytes of string `id`. */
  bytes(id: number): Uint8Array {
    return this.#bytes.subarray(this.#starts[id], this.#starts[id + 1]);
  }

  /** Adds a string that is not in the table yet. Returns its id, or -1 if the table is full. */
  add(bytes: Uint8Array, start: number, end: number, hash: number): number {
    const from = this.#starts[this.#size] as number;
    const to = from + end - start;
    if (to > this.#maxBytes) return -1;
    if (this.#size * 2 >= this.#slots.length) this.#grow();
    if (to > this.#bytes.length) {
      const larger = new Uint8Array(Math.max(to, this.#bytes.length * 2));
      larger.set(this.#bytes.subarray(0, from));
      this.#bytes = larger;
      this.#view = viewOf(larger);
    }
    // For a short string, such as a node id, a copy loop is faster than allocating a subarray.
    if (end - start > 32) this.#bytes.set(bytes.subarray(start, end), from);
    else for (let i = start; i < end; i++) this.#bytes[from + i - start] = bytes[i] as number;
    const id = this.#size++;
    this.#hashes[id] = hash;
    this.#starts[id + 1] = to;
    this.#slots[this.#freeSlot(hash)] = id;
    return id;
  }

  #equals(id: number, bytes: Uint8Array, start: number, end: number): boolean {
    const from = this.#starts[id] as number;
    const length = (this.#starts[id + 1] as number) - from;
    return length === end - start && this.#matchesAt(from, length, bytes, start);
  }

  /** Whether the `length` stored bytes that start at `from` occur in `bytes` at `offset`. */
  #matchesAt(from: number, length: number, bytes: Uint8Array, offset: number): boolean {
    if (offset + length > bytes.length) return false;
    if (bytes !== this.#input) {
      this.#input = bytes;
      this.#inputView = viewOf(bytes);
    }
    const stored = this.#view;
    const input = this.#inputView;
    let i = 0;
    for (; i + 4 <= length; i += 4) {
      if (input.getInt32(offset + i, true) !== stored.getInt32(from + i, true)) return false;
    }
    for (; i < length; i++) if (bytes[offset + i] !== this.#bytes[from + i]) return false;
    return true;
  }

  #freeSlot(hash: number): number {
    const mask = this.#slots.length - 1;
    let slot = mix(hash) & mask;
    while ((this.#slots[slot] as number) >= 0) slot = (slot + 1) & mask;
    return slot;
  }

  #grow(): void {
    const [starts, hashes] = [this.#starts, this.#hashes];
    this.#hashes = new Int32Array(hashes.length * 2);
    this.#starts = new Int32Array(this.#hashes.length + 1);
    this.#starts.set(starts);
    this.#hashes.set(hashes);
    this.#slots = new Int32Array(this.#slots.length * 2).fill(-1);
    for (let id = 0; id < this.#size; id++) {
      this.#slots[this.#freeSlot(hashes[id] as number)] = id;
    }
  }
}

/** The hash function of {@link ByteTable}: `hash * 31 + byte` in 32 bits, starting from 0. */
export function hashBytes(bytes: Uint8Array, start: number, end: number): number {
  let hash = 0;
  for (let i = start; i < end; i++) hash = (Math.imul(hash, 31) + (bytes[i] as number)) | 0;
  return hash;
}

/** A view for unaligned 32-bit reads. */
function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}

function mix(hash: number): number {
  const mixed = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d);
  return mixed ^ (mixed >>> 13);
}
