import type { Random } from './random.js';

type Bytes = Uint8Array;

const encode = (text: string): Bytes => new TextEncoder().encode(text);

/** The fuzzing dictionary: tokens that are significant to the parsers. */
const tokens: readonly string[] = [
  '{',
  '}',
  '[',
  ']',
  '(',
  ')',
  '<<',
  '>>',
  '<',
  '>',
  ',',
  ', ',
  ':',
  ':>',
  '@@',
  '|->',
  '->',
  '..',
  '\\X',
  '/\\ ',
  '\n/\\ x = ',
  ' = ',
  '"',
  '\\',
  '\\"',
  '\\n',
  '\n',
  '\r\n',
  '\t',
  '\u0000',
  '\ufeff',
  'é',
  '\ud83d\ude00',
  'SUBSET ',
  'SUBSET 1..5',
  '1..99999999',
  '[1..9 -> 1..9]',
  '({1, 2} \\X {3})',
  '[a: {1}, b: {2}]',
  'TRUE',
  'BOOLEAN',
  '__proto__',
  '__proto__ |-> 1',
  '-',
  '0',
  '-0',
  '00',
  '9007199254740993',
  '123456789012345678901234567890',
  '"S"',
  '"T"',
  'State 1:\n',
  '1 -> 2;\n',
  '1 [label="x = 1",style = filled]\n',
  ' [label="',
  '",color="black",fontcolor="black"];\n',
  '",tooltip="',
  '}\n}',
  '}}',
  '{rank = same; 1;}\n',
  'strict digraph DiskGraph {\n',
  'color="white";\n',
  'CONSTANT',
  'SYMMETRY',
  '<-',
  '(*',
  '*)',
  '\\*',
  '{"#set":[',
  '{"#map":[[1,2]]}',
  '{"#bigint":"5"}',
  '"#tup"',
  'null',
  '1e999',
  '-1.5',
  '{"state":[',
  '"action":[',
  '"counterexample"',
];

/**
 * The number of punctuation tokens at the start of `tokens`. Only these are inserted many times in a row, because
 * repeated set expressions would dominate the run time.
 */
const punctuationCount = 20;

/** Mutates an input. `other` is a second input to splice from. */
type Mutation = (input: Bytes, random: Random, other: Bytes) => Bytes;

const mutations: readonly Mutation[] = [
  // replace a byte
  (input, random) => {
    const copy = input.slice();
    if (copy.length > 0) copy[random.below(copy.length)] = random.below(256);
    return copy;
  },
  // flip a bit
  (input, random) => {
    const copy = input.slice();
    const offset = random.below(copy.length);
    copy[offset] = (copy[offset] ?? 0) ^ (1 << random.below(8));
    return copy;
  },
  // truncate
  (input, random) => input.slice(0, random.below(input.length + 1)),
  // drop a prefix
  (input, random) => input.slice(random.below(input.length + 1)),
  // delete a range
  (input, random) => {
    const { start, end } = range(input, random, 64);
    return splice(input, start, end);
  },
  // duplicate a range, possibly many times
  (input, random) => {
    const { start, end } = range(input, random, 64);
    const slice = input.slice(start, end);
    return splice(
      input,
      end,
      end,
      ...Array.from({ length: 1 + random.below(random.pick([1, 2, 50])) }, () => slice),
    );
  },
  // splice in a range of the other input
  (input, random, other) => {
    const from = range(other, random, 400);
    const to = range(input, random, 100);
    return splice(
      input,
      to.start,
      random.below(2) === 0 ? to.start : to.end,
      other.slice(from.start, from.end),
    );
  },
  // swap two ranges
  (input, random) => {
    const [a, b] = [range(input, random, 30), range(input, random, 30)];
    if (a.end > b.start) return input;
    return splice(
      input,
      a.start,
      b.end,
      input.slice(b.start, b.end),
      input.slice(a.end, b.start),
      input.slice(a.start, a.end),
    );
  },
  // insert a token
  (input, random) => {
    const offset = random.below(input.length + 1);
    return splice(input, offset, offset, encode(random.pick(tokens)));
  },
  // replace a range with a token
  (input, random) => {
    const { start, end } = range(input, random, 8);
    return splice(input, start, end, encode(random.pick(tokens)));
  },
  // insert a token many times
  (input, random) => {
    const offset = random.below(input.length + 1);
    return splice(
      input,
      offset,
      offset,
      encode(random.pick(tokens.slice(0, punctuationCount)).repeat(random.pick([10, 100, 1000, 4000]))),
    );
  },
  // wrap a range in deeply nested brackets
  (input, random) => {
    const { start, end } = range(input, random, 40);
    const [open, close] = random.pick([
      ['{', '}'],
      ['<<', '>>'],
      ['(', ')'],
      ['[a |-> ', ']'],
      ['SUBSET ', ''],
      ['(1 :> ', ')'],
      ['[', ']'],
    ] as const);
    const depth = random.pick([2, 20, 200, 2000]);
    return splice(
      input,
      start,
      end,
      encode(open.repeat(depth)),
      input.slice(start, end),
      encode(close.repeat(depth)),
    );
  },
];

/** Larger inputs are slow and find no additional bugs. */
const maxInputBytes = 40_000;

/** Applies one to four mutations, usually one. */
export function mutate(input: Uint8Array, other: Uint8Array, random: Random): Uint8Array {
  let result = input;
  for (let remaining = 1 + random.below(random.pick([1, 1, 4])); remaining > 0; remaining--) {
    result = random.pick(mutations)(result, random, other).slice(0, maxInputBytes);
  }
  return result;
}

function range(bytes: Bytes, random: Random, maxLength: number): { start: number; end: number } {
  const start = random.below(bytes.length + 1);
  return { start, end: Math.min(bytes.length, start + random.below(maxLength)) };
}

/** Replaces the bytes from `start` to `end`. */
function splice(bytes: Bytes, start: number, end: number, ...replacements: readonly Bytes[]): Bytes {
  const parts = [bytes.subarray(0, start), ...replacements, bytes.subarray(end)];
  const result = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let offset = 0;
  for (const part of parts) {
    result.set(part, offset);
    offset += part.length;
  }
  return result;
}
