import { memo } from '../formula/formula.js';
import type { Stored, Value } from '../values/item.js';
import { elementsOf, sizeOf } from '../values/set.js';
import { nowhere } from '../values/show.js';
import { unreadWord } from '../values/store.js';
import { type FunctionFields, type SearchLayout, type State, speculate } from './layout.js';

/** Functions of a state that read the same. */
export interface Group<Item> {
  readonly items: readonly Item[];
  readonly memory: Memory;
}

/** Some bits of a word of a state. */
type Field = readonly [word: number, bits: number];

/** A read set in terms of a layout. */
interface PackedReads extends Pick<Reads, 'parts'> {
  readonly fields: readonly Field[];
}

type Listener = Pick<Reads, 'parts'> & { readonly memory: Memory };

/** Makes memories for parts of states, and tells them of elements that come to matter. */
export class Parts {
  readonly layout: Omit<SearchLayout, 'meaning'>;
  readonly #listeners: Listener[] = [];

  constructor(layout: Parts['layout']) {
    this.layout = layout;
  }

  /** A variable that is not packed, or whose arguments are not known, is read as a whole. */
  #packed({ whole, parts, applied }: Reads): PackedReads {
    const { sets, functions, words } = this.layout;
    const all = (variable: number): readonly Field[] => (words[variable] ?? []).map((word) => [word, -1]);
    const isPacked = (part: Reads['parts'][number]): boolean =>
      sets.some(({ variable }) => variable === part.variable);
    const fields = [
      ...whole.flatMap(all),
      ...parts.flatMap((part) => (isPacked(part) ? [] : all(part.variable))),
      ...applied.flatMap(({ variable, to }) => {
        const f = functions.find((one) => one.variable === variable);
        return (f && speculate(() => fieldsOf(f, to()))) ?? all(variable);
      }),
    ];
    return { fields, parts: parts.filter(isPacked) };
  }

  /** Puts together what reads the same. */
  grouped<Item extends { readonly reads: Reads }>(all: readonly Item[]): readonly Group<Item>[] {
    const groups = new Map<string, Group<Item> & { readonly items: Item[] }>();
    for (const item of all) {
      const key = signatureOf(this.#packed(item.reads), this.layout.width);
      memo(groups, key, () => ({ items: [], memory: this.remember(item.reads) })).items.push(item);
    }
    return [...groups.values()];
  }

  remember(reads: Reads): Memory {
    const memory = new Memory(this.layout.width);
    this.alsoReads(memory, reads);
    return memory;
  }

  /** Adds what else is read by what uses a memory. */
  alsoReads(memory: Memory, reads: Reads): void {
    const { fields, parts } = this.#packed(reads);
    for (const field of fields) memory.widen(...field);
    if (parts.length === 0) return;
    const own = { parts, memory };
    this.#listeners.push(own);
    for (const { variable, elements } of this.layout.sets)
      for (const [index, element] of elements.entries()) this.#notice(own, variable, element, index);
  }

  /** An element of a set that no state had before. */
  met(variable: number, element: Stored, index: number): void {
    for (const one of this.#listeners) this.#notice(one, variable, element, index);
  }

  #notice({ parts, memory }: Listener, variable: number, element: Stored, index: number): void {
    const words = this.layout.words[variable] ?? [];
    for (const part of parts) {
      const isIgnored = part.variable !== variable || speculate(() => part.ignores(element));
      if (isIgnored === false) memory.widen(words[index >> 5] as number, 1 << (index & 31));
      // Whether evaluation reaches an element that makes it fail may depend on any other element.
      if (isIgnored === undefined) for (const word of words) memory.widen(word, -1);
    }
  }

  /** The state with what is read, and nothing else. */
  masked({ mask }: Memory, states: Int32Array, at: number): Int32Array {
    const { bits } = this.layout;
    return mask.map((read, word) =>
      read === 0 && bits[word] === 32 ? unreadWord : (states[at + word] as number) & read,
    );
  }

  /** A number above 0 that depends on a part of a state. */
  part(reads: Reads, find: State<number>): State<number> {
    const memory = this.remember(reads);
    return (states, at) => {
      if (memory.isLost) return find(states, at);
      const known = memory.get(states, at);
      if (known !== 0) return known;
      const found = find(this.masked(memory, states, at), 0);
      memory.set(states, at, found);
      return found;
    };
  }
}

/** The part of a state that a function reads. */
export interface Reads {
  /** The variables that it reads as a whole. */
  readonly whole: readonly number[];
  /** Of sets, the elements that a filter does not ignore. Two filters with the same key are the same. */
  readonly parts: readonly {
    readonly variable: number;
    readonly ignores: (element: Stored) => boolean;
    readonly key: readonly unknown[];
  }[];
  /** Of functions, a set that contains the arguments they are applied to. Evaluating it may fail. */
  readonly applied: readonly { readonly variable: number; readonly to: () => Value }[];
}

/** More arguments than any packed function has. */
const maxArguments = 1024;

/** The fields of a function for a set of arguments; undefined unless all of them are in its domain. */
function fieldsOf(f: FunctionFields, set: Value): readonly Field[] | undefined {
  if (!(sizeOf(set) <= maxArguments)) return undefined;
  const fields = elementsOf(set, nowhere).map((argument) => f.field(argument));
  return fields.every((field) => field !== undefined) ? fields : undefined;
}

const identities = new WeakMap<object, number>();
let lastIdentity = 0;

function identity(value: unknown): string {
  if (typeof value !== 'object' || value === null) return String(value);
  const known = identities.get(value) ?? ++lastIdentity;
  identities.set(value, known);
  return `#${known}`;
}

/** A text that is equal for what reads the same. */
function signatureOf({ fields, parts }: PackedReads, width: number): string {
  const mask = new Int32Array(width);
  for (const [word, bits] of fields) mask[word] = (mask[word] as number) | bits;
  const filters = parts.map(({ variable, key }) => `${variable}:${key.map(identity).join()}`);
  return [mask.join(), ...filters.toSorted()].join(';');
}

/** Odd numbers to tell the words of a state apart, each a power: of multiples of one number, small words would have equal sums. */
const factors = new Int32Array(16).fill(1);
for (let i = 1; i < 16; i++) factors[i] = Math.imul(factors[i - 1] as number, 0x9e3779b1);

/** With fewer answers nothing is decided. */
const few = 20_000;

/** Results by the part of a state that they depend on. */
export class Memory {
  /** The part that matters: what is not in it, is not read. */
  readonly mask: Int32Array;
  /** The words of which something matters. */
  readonly #used: number[] = [];
  size = 0;
  #asked = 0;
  /** Whether remembering is not worth its time, as most answers are new. */
  isLost = false;
  /** Places for a result, 0 where there is none, with the words that it is for: they lie together, as reading memory takes the time. */
  #places: Int32Array = new Int32Array(1 << 5);
  #last = (1 << 5) - 1;

  /** Nothing matters until it is added with `widen`. @param width the number of words in a state */
  constructor(width: number) {
    this.mask = new Int32Array(width);
  }

  /** Adds bits to the mask, of elements that no state had for which there is a result, or that did not matter for it. */
  widen(word: number, bits: number): void {
    if (this.mask[word] === 0 && bits !== 0) this.#rebuild(this.#last + 1, word);
    this.mask[word] = (this.mask[word] as number) | bits;
  }

  /** The result for a state, 0 if it is not known. */
  get(states: Int32Array, at: number): number {
    this.#asked += 1;
    return this.#places[this.#placeOf(states, at)] as number;
  }

  set(states: Int32Array, at: number, result: number): void {
    if (this.size * 2 > this.#last) this.#rebuild(2 * (this.#last + 1));
    this.size += 1;
    if (this.size > few && this.size * 4 > this.#asked * 3) this.isLost = true;
    this.#put(states, at, result);
  }

  #put(states: Int32Array, at: number, result: number): void {
    let place = this.#placeOf(states, at);
    this.#places[place] = result;
    for (const word of this.#used)
      this.#places[++place] = (states[at + word] as number) & (this.mask[word] as number);
  }

  #placeOf(states: Int32Array, at: number): number {
    const used = this.#used;
    const { mask } = this;
    let hash = 0;
    for (let i = 0; i < used.length; i++) {
      const word = used[i] as number;
      const read = (states[at + word] as number) & (mask[word] as number);
      hash = (hash + Math.imul(read, factors[word & 15] as number)) | 0;
    }
    hash = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d);
    const places = this.#places;
    const last = this.#last;
    for (let slot = (hash ^ (hash >>> 13)) & last; ; slot = (slot + 1) & last) {
      const place = slot * (used.length + 1);
      if (places[place] === 0) return place;
      let i = 0;
      for (; i < used.length; i++) {
        const word = used[i] as number;
        if (places[place + 1 + i] !== ((states[at + word] as number) & (mask[word] as number))) break;
      }
      if (i === used.length) return place;
    }
  }

  /** @param more another word that comes to matter: it is 0 in all that is there */
  #rebuild(slots: number, more?: number): void {
    const old = this.#places;
    const words = [...this.#used];
    if (more !== undefined) this.#used.push(more);
    this.#places = new Int32Array(slots * (this.#used.length + 1));
    this.#last = slots - 1;
    const state = new Int32Array(this.mask.length);
    for (let place = 0; place < old.length; place += words.length + 1) {
      for (const [i, word] of words.entries()) state[word] = old[place + 1 + i] as number;
      if (old[place] !== 0) this.#put(state, 0, old[place] as number);
    }
  }
}

interface Asked {
  readonly reads: Reads;
  readonly word: State<number>;
}

/** Writes the words of several values. Those that read the same are found together, once for all states that agree in it. */
export function rememberedWords(
  parts: Parts,
  asked: readonly Asked[],
): (states: Int32Array, at: number, target: Int32Array, targetAt: number) => void {
  const groups = parts.grouped(asked.map((one, index) => ({ ...one, index })));
  const found: (readonly number[])[] = [[]];
  const find = ({ items, memory }: Group<Asked>, states: Int32Array, at: number): readonly number[] => {
    const words = (row: Int32Array, from: number): readonly number[] =>
      items.map(({ word }) => word(row, from));
    if (memory.isLost) return words(states, at);
    const known = memory.get(states, at);
    if (known !== 0) return found[known] as readonly number[];
    const made = speculate(() => words(parts.masked(memory, states, at), 0));
    if (made === undefined) return words(states, at);
    memory.set(states, at, found.push(made) - 1);
    return made;
  };
  return (states, at, target, targetAt) => {
    for (const group of groups) {
      const words = find(group, states, at);
      for (let i = 0; i < words.length; i++)
        target[targetAt + (group.items[i]?.index as number)] = words[i] as number;
    }
  };
}
