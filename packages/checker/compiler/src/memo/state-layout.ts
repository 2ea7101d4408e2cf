import { compare } from '../values/compare.js';
import { unknownSpan } from '../values/errors.js';
import {
  internFunction,
  maskedWord,
  positionIn,
  shapeOn,
  sortedSet,
  valueOf,
} from '../values/intern-table.js';
import { type ConcreteValue, FUNCTION, InternedValue, SET, type Shape } from '../values/types.js';
import { type BitLayout, resizeField } from './bit-fields.js';
import { ElementIds } from './element-ids.js';
import type { SharedTableMemory } from './shared-table.js';
import { SharedValues } from './shared-values.js';

/** A function of an encoded state, whose words start at index `at`. */
export type StateFunction<Result> = (states: Int32Array, at: number) => Result;

/**
 * Thrown when a search must restart with a different state layout, because a value does not fit or packing does not pay
 * off.
 */
export class LayoutOverflow extends Error {
  /** Computes the new layout from the current one. */
  readonly nextLayout: (bitLayout: BitLayout) => BitLayout;

  constructor(nextLayout: LayoutOverflow['nextLayout']) {
    super('the state layout must be resized');
    this.nextLayout = nextLayout;
  }
}

/**
 * Evaluates an expression speculatively. Unmemoized evaluation, which sees the whole state, might reach the expression
 * later or never, so a failure is not reported. The caller falls back to unmemoized evaluation, which fails again if the
 * error is real.
 *
 * @returns undefined if evaluation fails
 */
export function speculate<Result>(evaluate: () => Result): Result | undefined {
  try {
    return evaluate();
  } catch (error) {
    if (error instanceof LayoutOverflow) throw error;
    return undefined;
  }
}

/** A bit-packed variable. A growing set has one bit for each element. */
export interface PackedVariable {
  readonly variable: number;
  /** The index of its first word in a state. */
  readonly firstWord: number;
  /** The number of words that it occupies. */
  readonly count: number;
}

/** A bit-packed set. */
export interface PackedSet extends PackedVariable {
  /** The elements seen so far, indexed by id. */
  readonly elements: readonly ConcreteValue[];
  /** The id of an element, which is its bit index. A new element is assigned the next id. */
  readonly intern: (element: ConcreteValue) => number;
}

/**
 * A bit-packed function with a fixed domain. The id of the value for each argument occupies a bit field. Id 0 marks a
 * masked value: one outside the read set of a memoized action.
 */
export interface PackedFunction extends PackedVariable {
  /** The width of a field. */
  readonly bits: number;
  readonly shape: () => Shape;
  readonly intern: (value: ConcreteValue) => number;
  readonly valueAt: (id: number) => ConcreteValue;
  /** The number of ids in use. */
  readonly valueCount: () => number;
  /** The word and the mask of the field for an argument. Undefined outside the domain. */
  field(argument: ConcreteValue): readonly [word: number, bits: number] | undefined;
}

/** How a search encodes states: one word for an interned variable, and one or more for a bit-packed variable. */
export interface StateLayout {
  readonly width: number;
  /** The output buffer that `write` encodes a state into. */
  readonly out: Int32Array;
  readonly read: readonly StateFunction<ConcreteValue>[];
  readonly write: readonly ((value: ConcreteValue) => void)[];
  /** Encodes a value that is not bit-packed as one 32-bit word. */
  readonly wordOf: (value: ConcreteValue) => number;
  /** For each variable, the indices of its words in a state. */
  readonly words: readonly (readonly number[])[];
  /** For each word, the width of its fields in bits: 32 if it holds a whole value. */
  readonly bits: readonly number[];
  readonly sets: readonly PackedSet[];
  readonly functions: readonly PackedFunction[];
  /** Maps words to values, consistently across threads. */
  readonly sharedValues: SharedValues;
}

interface Codec<Kind extends PackedVariable> {
  readonly packed: Kind;
  readonly onNewElement: (word: number) => void;
  readonly read: StateFunction<ConcreteValue>;
  readonly write: (value: ConcreteValue) => void;
}

/**
 * Creates the encoders and decoders for a bit layout.
 *
 * @param bitLayout the fields of the bit-packed variables
 * @param onElement is called once for each new element of a packed set, with its id
 * @param memory the shared memory of another thread's value table, if this thread joins its search
 */
export function createStateLayout(
  variables: number,
  bitLayout: BitLayout,
  onElement: (set: PackedVariable, element: ConcreteValue, index: number) => void,
  memory?: SharedTableMemory,
): StateLayout {
  const bits: number[] = [];
  const words = Array.from({ length: variables }, (_, variable) => {
    const { words: count, bits: fieldBits } = bitLayout.get(variable) ?? { words: 1, bits: 32 };
    return Array.from({ length: count }, () => bits.push(fieldBits) - 1);
  });
  const out = new Int32Array(bits.length);
  const packedCodecs = new Map<number, Codec<PackedVariable>>();
  const sharedValues = new SharedValues(
    (variable, word) => packedCodecs.get(variable)?.onNewElement(word),
    memory,
  );
  const [sets, functions]: [PackedSet[], PackedFunction[]] = [[], []];
  const codecs = words.map((variableWords, variable): Pick<Codec<PackedVariable>, 'read' | 'write'> => {
    const [firstWord = 0] = variableWords;
    const fieldBits = bits[firstWord] as number;
    if (fieldBits === 32)
      return {
        read: (states, at) => sharedValues.valueOf(states[at + firstWord] as number),
        write: (value) => void (out[firstWord] = sharedValues.wordOf(value)),
      };
    const packed = { variable, firstWord, count: variableWords.length };
    if (fieldBits === 1) {
      const set = packedSetCodec(packed, out, sharedValues, onElement);
      packedCodecs.set(variable, set);
      sets.push(set.packed);
      return set;
    }
    const f = packedFunctionCodec(packed, fieldBits, out, sharedValues);
    packedCodecs.set(variable, f);
    functions.push(f.packed);
    return f;
  });
  const [read, write] = [codecs.map((codec) => codec.read), codecs.map((codec) => codec.write)];
  const wordOf = (value: ConcreteValue): number => sharedValues.wordOf(value);
  return { width: bits.length, out, read, write, wordOf, words, bits, sets, functions, sharedValues };
}

/** Assigns ids to the elements of a packed variable as they appear, in the same order in all threads. */
function createInterner(
  { variable }: PackedVariable,
  capacity: number,
  sharedValues: SharedValues,
): Pick<PackedFunction, 'intern' | 'valueAt' | 'valueCount'> & { readonly add: (word: number) => number } {
  const ids = new ElementIds();
  const publish = (word: number): number => {
    sharedValues.publishElement(variable, word, () => ids.idOf(word) >= 0);
    return ids.idOf(word);
  };
  return {
    add: (word) => {
      if (ids.size >= capacity)
        throw new LayoutOverflow((bitLayout) => resizeField(bitLayout, variable, true));
      return ids.add(word);
    },
    intern: (element) => {
      const word = sharedValues.wordOf(element);
      const id = ids.idOf(word);
      return id >= 0 ? id : publish(word);
    },
    valueCount: () => ids.size,
    valueAt: (id) => sharedValues.valueOf(ids.wordAt(id)),
  };
}

/** The number of values that the codec of a packed variable caches, in each direction. */
const codecCacheSlots = 1 << 10;

/** Adds direct-mapped caches to the functions that decode and encode a packed variable. */
function cachedCodec(
  { firstWord, count }: PackedVariable,
  out: Int32Array,
  decode: StateFunction<ConcreteValue>,
  encode: (value: ConcreteValue) => void,
): Pick<Codec<PackedVariable>, 'read' | 'write'> {
  const readWords = new Int32Array(codecCacheSlots * count);
  const readValues = new Array<ConcreteValue | undefined>(codecCacheSlots).fill(undefined);
  const writtenWords = new Int32Array(codecCacheSlots * count);
  const writtenIds = new Int32Array(codecCacheSlots).fill(-1);
  const readOneWord: StateFunction<ConcreteValue> = (states, at) => {
    const word = states[at + firstWord] as number;
    const slot = Math.imul(word, 0x9e3779b1) >>> 22;
    if (readWords[slot] !== word || readValues[slot] === undefined) {
      readValues[slot] = decode(states, at);
      readWords[slot] = word;
    }
    return readValues[slot];
  };
  return {
    read:
      count === 1
        ? readOneWord
        : (states, at) => {
            let hash = 0;
            for (let i = 0; i < count; i++)
              hash = Math.imul(hash ^ (hash >>> 15) ^ (states[at + firstWord + i] as number), 0x9e3779b1);
            const slot = (hash >>> 22) & (codecCacheSlots - 1);
            let value = readValues[slot];
            for (let i = 0; i < count; i++)
              if (states[at + firstWord + i] !== readWords[slot * count + i]) value = undefined;
            if (value !== undefined) return value;
            value = decode(states, at);
            for (let i = 0; i < count; i++)
              readWords[slot * count + i] = states[at + firstWord + i] as number;
            return (readValues[slot] = value);
          },
    write: (value) => {
      // Only sets and functions can be encoded, so id 0 is never cached.
      const id = typeof value === 'object' ? value.id : 0;
      const slot = id & (codecCacheSlots - 1);
      if (writtenIds[slot] === id) {
        for (let i = 0; i < count; i++) out[firstWord + i] = writtenWords[slot * count + i] as number;
        return;
      }
      for (let i = 0; i < count; i++) out[firstWord + i] = 0;
      encode(value);
      for (let i = 0; i < count; i++) writtenWords[slot * count + i] = out[firstWord + i] as number;
      writtenIds[slot] = id;
    },
  };
}

function packedSetCodec(
  packed: PackedVariable,
  out: Int32Array,
  sharedValues: SharedValues,
  onElement: Parameters<typeof createStateLayout>[2],
): Codec<PackedSet> {
  const { variable, firstWord, count } = packed;
  const elements: ConcreteValue[] = [];
  const { add, intern } = createInterner(packed, 32 * count, sharedValues);
  /** The element ids, sorted by element value. */
  const order: number[] = [];
  const decode: StateFunction<ConcreteValue> = (states, at) => {
    const items: ConcreteValue[] = [];
    for (const id of order)
      if (((states[at + firstWord + (id >> 5)] as number) >>> (id & 31)) & 1)
        items.push(elements[id] as ConcreteValue);
    return sortedSet(items);
  };
  const encode = (value: ConcreteValue): void => {
    if (!(value instanceof InternedValue) || value.kind !== SET)
      throw new LayoutOverflow((bitLayout) => resizeField(bitLayout, variable, false));
    for (const element of value.items) {
      const id = intern(element);
      const word = firstWord + (id >> 5);
      out[word] = (out[word] as number) | (1 << (id & 31));
    }
  };
  return {
    packed: { ...packed, elements, intern },
    onNewElement: (word) => {
      const element = sharedValues.valueOf(word);
      // Two incomparable elements are an error only if one state has both. Unpack the set, so that this can be detected.
      const position = speculate(
        () => elements.filter((other) => compare(other, element, unknownSpan) < 0).length,
      );
      if (position === undefined)
        throw new LayoutOverflow((bitLayout) => resizeField(bitLayout, variable, false));
      const id = add(word);
      elements.push(element);
      order.splice(position, 0, id);
      onElement(packed, element, id);
    },
    ...cachedCodec(packed, out, decode, encode),
  };
}

function packedFunctionCodec(
  packed: PackedVariable,
  bits: number,
  out: Int32Array,
  sharedValues: SharedValues,
): Codec<PackedFunction> {
  const { variable, firstWord } = packed;
  const { add, intern, valueAt, valueCount } = createInterner(packed, 2 ** bits, sharedValues);
  add(maskedWord);
  const fieldsPerWord = Math.floor(32 / bits);
  const mask = 2 ** bits - 1;
  const maskedValue = valueOf(maskedWord);
  let knownShape: Shape | undefined;
  const shape = (): Shape => knownShape as Shape;
  const decode: StateFunction<ConcreteValue> = (states, at) => {
    const domain = shape();
    const items: ConcreteValue[] = [];
    for (let word = at + firstWord; items.length < domain.size; word++) {
      let rest = states[word] as number;
      for (let i = 0; i < fieldsPerWord && items.length < domain.size; i++) {
        const id = rest & mask;
        items.push(id === 0 ? maskedValue : valueAt(id));
        rest >>>= bits;
      }
    }
    return internFunction(domain, items);
  };
  const encode = (value: ConcreteValue): void => {
    if (!(value instanceof InternedValue) || value.kind !== FUNCTION || value.shape !== shape())
      throw new LayoutOverflow((bitLayout) => resizeField(bitLayout, variable, false));
    const { items } = value;
    for (let i = 0; i < items.length; i++) {
      const element = items[i] as ConcreteValue;
      const word = firstWord + Math.floor(i / fieldsPerWord);
      if (element !== maskedValue)
        out[word] = (out[word] as number) | (intern(element) << ((i % fieldsPerWord) * bits));
    }
  };
  return {
    packed: {
      ...packed,
      bits,
      shape,
      intern,
      valueAt,
      valueCount,
      field: (argument) => {
        const index = positionIn(shape(), argument);
        if (index < 0) return undefined;
        return [firstWord + Math.floor(index / fieldsPerWord), mask << ((index % fieldsPerWord) * bits)];
      },
    },
    // The domain comes first. It gets no id, because the same set may also occur as a value.
    onNewElement: (word) => {
      if (knownShape === undefined) knownShape = shapeOn(sharedValues.valueOf(word) as InternedValue);
      else add(word);
    },
    ...cachedCodec(packed, out, decode, encode),
  };
}
