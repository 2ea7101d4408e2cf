import { FUNCTION, Item, SET, type Stored } from '../values/item.js';
import { compare } from '../values/set.js';
import { nowhere } from '../values/show.js';
import { internFunction, positionIn, shapeOn, sortedSet, unreadWord, valueOf } from '../values/store.js';
import { changedRoom, type Rooms } from './rooms.js';
import { StateWords } from './state-words.js';

/** A function of a state, whose words begin at an index. */
export type State<Result> = (states: Int32Array, at: number) => Result;

/** Thrown where a search has to begin again with other words for states: there is no room for a value, or it is not worth its time. */
export class OtherRooms extends Error {
  /** Gives the rooms that are needed, as far as it is known. */
  readonly change: (rooms: Rooms) => Rooms;

  constructor(change: OtherRooms['change']) {
    super('states need other words');
    this.change = change;
  }
}

/**
 * Evaluates something that the plain evaluator might evaluate later, on more of the state, or not at all. A failure here means nothing:
 * the caller falls back to plain evaluation, which fails again if the error is real.
 *
 * @returns undefined if evaluation fails
 */
export function speculate<Result>(evaluate: () => Result): Result | undefined {
  try {
    return evaluate();
  } catch (error) {
    if (error instanceof OtherRooms) throw error;
    return undefined;
  }
}

/** A variable that is held by its parts: of a set to which something is added, each element has a bit. */
export interface Parted {
  readonly variable: number;
  /** Its words in a state. */
  readonly from: number;
  readonly count: number;
  /** The parts that were met, by number. For a function, the first is its domain: 0 stands for a value that is not to be read. */
  readonly elements: readonly Stored[];
}

/** A function that keeps its domain: the value for each argument has some bits. */
export interface FunctionFields extends Parted {
  /** The word that has the value for an argument, and its bits there; undefined outside the domain. */
  field(argument: Stored): readonly [word: number, bits: number] | undefined;
}

/** How a search holds states: a word for each variable, or some for its parts. */
export interface SearchLayout {
  readonly width: number;
  readonly out: Int32Array;
  readonly read: readonly State<Stored>[];
  readonly write: readonly ((value: Stored) => void)[];
  /** The words of each variable. */
  readonly words: readonly (readonly number[])[];
  /** For each word, how many bits a part has in it: 32 where it is a whole value. */
  readonly bits: readonly number[];
  readonly sets: readonly Parted[];
  readonly functions: readonly FunctionFields[];
  /** The meaning of words. */
  readonly meaning: StateWords;
}

interface Held<Kind extends Parted> {
  readonly told: Kind;
  readonly hear: (part: Stored) => void;
  readonly read: State<Stored>;
  readonly write: (value: Stored) => void;
}

/**
 * @param rooms for the variables that are held by their parts
 * @param met hears of each element of a set that is met for the first time, with its number
 * @param memory what other threads know of the values of states
 */
export function searchLayout(
  variables: number,
  rooms: Rooms,
  met: (set: Parted, element: Stored, index: number) => void,
  memory?: SharedArrayBuffer,
): SearchLayout {
  const bits: number[] = [];
  const words = Array.from({ length: variables }, (_, variable) => {
    const { words: count, bits: each } = rooms.get(variable) ?? { words: 1, bits: 32 };
    return Array.from({ length: count }, () => bits.push(each) - 1);
  });
  const out = new Int32Array(bits.length);
  const held = new Map<number, Held<Parted>>();
  const meaning = new StateWords((variable, part) => held.get(variable)?.hear(part), memory);
  const [sets, functions]: [Parted[], FunctionFields[]] = [[], []];
  const ways = words.map((own, variable): Pick<Held<Parted>, 'read' | 'write'> => {
    const [from = 0] = own;
    const each = bits[from] as number;
    if (each === 32)
      return {
        read: (states, at) => meaning.valueOf(states[at + from] as number),
        write: (value) => void (out[from] = meaning.wordOf(value)),
      };
    const told = { variable, from, count: own.length, elements: [] };
    if (each === 1) {
      const set = elementBits(told, out, meaning, met);
      held.set(variable, set);
      sets.push(set.told);
      return set;
    }
    const f = functionFields(told, each, out, meaning);
    held.set(variable, f);
    functions.push(f.told);
    return f;
  });
  const [read, write] = [ways.map((way) => way.read), ways.map((way) => way.write)];
  return { width: bits.length, out, read, write, words, bits, sets, functions, meaning };
}

/** Gives what is met a number, from `elements.length` on. */
function numbering(
  { variable, elements }: Parted & { readonly elements: Stored[] },
  most: number,
  meaning: StateWords,
): { readonly add: (part: Stored) => number; readonly numberOf: (part: Stored) => number } {
  const numbers = new Map<Stored, number>();
  return {
    add: (part) => {
      const number = elements.length;
      if (number >= most) throw new OtherRooms((rooms) => changedRoom(rooms, variable, true));
      elements.push(part);
      numbers.set(part, number);
      return number;
    },
    numberOf: (part) => {
      const known = numbers.get(part);
      if (known !== undefined) return known;
      meaning.meet(variable, part, () => numbers.has(part));
      return numbers.get(part) as number;
    },
  };
}

/** Makes a value of words, unless they are those of the last one. */
function unlessLast(from: number, count: number, make: State<Stored>): State<Stored> {
  const last = new Int32Array(count);
  let value: Stored | undefined;
  return (states, at) => {
    let isLast = value !== undefined;
    for (let i = 0; i < count; i++) if (states[at + from + i] !== last[i]) isLast = false;
    if (!isLast) {
      value = make(states, at);
      for (let i = 0; i < count; i++) last[i] = states[at + from + i] as number;
    }
    return value as Stored;
  };
}

function elementBits(
  told: Parted & { readonly elements: Stored[] },
  out: Int32Array,
  meaning: StateWords,
  met: Parameters<typeof searchLayout>[2],
): Held<Parted> {
  const { variable, from, count, elements } = told;
  const { add, numberOf } = numbering(told, 32 * count, meaning);
  /** The numbers of the elements, in the order of the elements. */
  const order: number[] = [];
  return {
    told,
    hear: (element) => {
      // Incomparable elements are an error only in a state that has both, which an unpacked set detects.
      const place = speculate(() => elements.filter((other) => compare(other, element, nowhere) < 0).length);
      if (place === undefined) throw new OtherRooms((rooms) => changedRoom(rooms, variable, false));
      const number = add(element);
      order.splice(place, 0, number);
      met(told, element, number);
    },
    read: unlessLast(from, count, (states, at) => {
      const list = order.filter(
        (number) => ((states[at + from + (number >> 5)] as number) >>> (number & 31)) & 1,
      );
      return sortedSet(list.map((number) => elements[number] as Stored));
    }),
    write: (value) => {
      if (!(value instanceof Item) || value.kind !== SET)
        throw new OtherRooms((rooms) => changedRoom(rooms, variable, false));
      out.fill(0, from, from + count);
      for (const element of value.items) {
        const number = numberOf(element);
        const word = from + (number >> 5);
        out[word] = (out[word] as number) | (1 << (number & 31));
      }
    },
  };
}

function functionFields(
  told: Parted & { readonly elements: Stored[] },
  bits: number,
  out: Int32Array,
  meaning: StateWords,
): Held<FunctionFields> {
  const { variable, from, count, elements } = told;
  const { add, numberOf } = numbering(told, 2 ** bits, meaning);
  const inWord = Math.floor(32 / bits);
  const mask = 2 ** bits - 1;
  const unread = valueOf(unreadWord);
  let known: Item['shape'] | undefined;
  const shape = (): Item['shape'] => (known ??= shapeOn(elements[0] as Item));
  return {
    told: {
      ...told,
      field: (argument) => {
        const index = positionIn(shape(), argument);
        if (index < 0) return undefined;
        return [from + Math.floor(index / inWord), mask << ((index % inWord) * bits)];
      },
    },
    // A value may be the same set as the domain: that has no number by being the domain.
    hear: (part) => void (elements.length === 0 ? elements.push(part) : add(part)),
    read: unlessLast(from, count, (states, at) => {
      const own = shape();
      const items: Stored[] = [];
      let isRead = false;
      for (let word = at + from; items.length < own.size; word++) {
        for (let [i, rest] = [0, states[word] as number]; i < inWord && items.length < own.size; i++) {
          const number = rest & mask;
          if (number !== 0) isRead = true;
          items.push(number === 0 ? unread : (elements[number] as Stored));
          rest >>>= bits;
        }
      }
      return isRead ? internFunction(own, items) : unread;
    }),
    write: (value) => {
      out.fill(0, from, from + count);
      if (value === unread) return;
      if (!(value instanceof Item) || value.kind !== FUNCTION || value.shape !== shape())
        throw new OtherRooms((rooms) => changedRoom(rooms, variable, false));
      const { items } = value;
      for (let i = 0; i < items.length; i++) {
        const part = items[i] as Stored;
        const word = from + Math.floor(i / inWord);
        if (part !== unread) out[word] = (out[word] as number) | (numberOf(part) << ((i % inWord) * bits));
      }
    },
  };
}
