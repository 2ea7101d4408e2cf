import { crc32 } from 'node:zlib';
import { cached } from './cached.js';
import { PagedArray, type Pager } from './pager.js';

/** Values that are stored as JSON, and numbered from 1. */
export class JsonList<Value> {
  length = 0;
  readonly #bytes: PagedArray;
  /** The offset after each value, in two words. */
  readonly #ends: PagedArray;

  constructor(pager: Pager) {
    this.#bytes = new PagedArray(pager);
    this.#ends = new PagedArray(pager);
  }

  push(value: Value): number {
    const end = this.#bytes.write(JSON.stringify(value), this.#end(this.length));
    this.length += 1;
    this.#ends.set(2 * this.length, Math.floor(end / 2 ** 30));
    this.#ends.set(2 * this.length + 1, end % 2 ** 30);
    return this.length;
  }

  at(id: number): Value {
    return JSON.parse(this.#bytes.read(this.#end(id - 1), this.#end(id))) as Value;
  }

  #end(id: number): number {
    return this.#ends.get(2 * id) * 2 ** 30 + this.#ends.get(2 * id + 1);
  }
}

/** Interns texts. They are compared in full, so a hash collision changes no verdict. */
export class Texts {
  readonly idOf: (text: string) => number = cached((text) => this.#intern(text));
  readonly textOf: (id: number) => string = cached((id) => this.#list.at(id));
  readonly #pager: Pager;
  readonly #list: JsonList<string>;
  /** Pairs of an id and a hash, with linear probing. */
  #table: PagedArray;
  #capacity = 256;

  constructor(pager: Pager) {
    this.#pager = pager;
    this.#list = new JsonList(pager);
    this.#table = new PagedArray(pager);
  }

  get count(): number {
    return this.#list.length;
  }

  #intern(text: string): number {
    if (this.count > 0.75 * this.#capacity) this.#grow();
    const hash = crc32(text) | 0;
    const bucket = this.#find(hash, text);
    return this.#table.get(2 * bucket) || this.#fill(bucket, this.#list.push(text), hash);
  }

  /** The bucket of a text, or else a free one. */
  #find(hash: number, text?: string): number {
    for (let probe = hash; ; probe++) {
      const bucket = probe & (this.#capacity - 1);
      const id = this.#table.get(2 * bucket);
      if (id === 0 || (this.#table.get(2 * bucket + 1) === hash && this.#list.at(id) === text)) return bucket;
    }
  }

  #fill(bucket: number, id: number, hash: number): number {
    this.#table.set(2 * bucket, id);
    this.#table.set(2 * bucket + 1, hash);
    return id;
  }

  #grow(): void {
    const old = this.#table;
    this.#table = new PagedArray(this.#pager);
    this.#capacity *= 2;
    for (let i = 0; i < this.#capacity; i += 2)
      if (old.get(i) !== 0) this.#fill(this.#find(old.get(i + 1)), old.get(i), old.get(i + 1));
  }
}
