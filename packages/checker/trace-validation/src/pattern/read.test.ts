import { matches } from '@synod/state-space/internal';
import { InputError, type Json, modelValue, parseValue } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { maxValueDepth as maxTlaDepth } from '../../../tla/src/parse/value.js';
import { readPattern } from './read.js';

const place = { file: 'log', line: 3 };
const pattern = (json: string): ReturnType<typeof readPattern> =>
  readPattern(JSON.parse(json) as Json, 'state.x', place);

it.each(['-0', '999', '1000', '-1000', '1000007', '20030040', '9007199254740991'])(
  '%s matches itself',
  (text) => {
    expect(matches(pattern(text), Number(text) + 0)).toBe(true);
  },
);

/** Returns the error message for JSON that is not a valid value. */
function errorFor(json: string): string {
  try {
    pattern(json);
  } catch (error) {
    if (error instanceof InputError && error.code === 'trace-value' && error.place === place)
      return error.message;
    throw error;
  }
  throw new Error(`${json} was not rejected`);
}

describe('a pattern matches the right values', () => {
  it.each([
    ['7', '7', ['8', '"7"']],
    ['true', 'TRUE', ['FALSE', '"TRUE"']],
    ['"a1"', '"a1"', ['"a2"', '1']],
    ['{"#bigint":"9007199254740993"}', '9007199254740993', ['9007199254740992']],
    ['{"#bigint":"7"}', '7', ['8']],
    ['{"#set":[1,2,1]}', '{2, 1}', ['{1}', '{1, 2, 3}', '<<1, 2>>']],
    ['[1,"b"]', '<<1, "b">>', ['<<1>>', '{1, "b"}', '<<"b", 1>>']],
    ['{"#tup":[1]}', '<<1>>', ['<<>>', '<<2>>']],
    ['[]', '<<>>', ['{}', '<<1>>']],
    // Partial patterns constrain only the keys that they have.
    ['{"bal":0}', '[bal |-> 0, acc |-> "a1"]', ['[bal |-> 1]', '[acc |-> 0]', '0']],
    ['{"a":{"b":[1]}}', '[a |-> [b |-> <<1>>, c |-> 2]]', ['[a |-> [b |-> <<1, 2>>]]', '[a |-> 1]']],
    ['{}', '{}', ['{1}', '7', '"a"', 'None']],
    ['{}', '[a |-> 1]', []],
    ['{"a":{}}', '[a |-> {}, b |-> 1]', ['[a |-> {1}]']],
    ['{"#contains":[{}]}', '{{}, {1}}', ['{{1}}']],
    ['[{},{}]', '<<{}, <<>>>>', ['<<{1}, <<>>>>', '<<{}, <<1>>>>', '<<{}>>', '<<{}, {}, {}>>']],
    ['{"#set":[{"a":{}}]}', '{[a |-> {}]}', ['{[a |-> {1}]}', '{[a |-> {}], [a |-> {1}]}', '{}']],
    ['{"#map":[[{},1]]}', '({} :> 1 @@ {1} :> 2)', ['({} :> 2 @@ {1} :> 1)']],
    ['{"#map":[[1,"x"]]}', '<<"x", "y">>', ['<<"y">>', '<<>>', '(2 :> "x")']],
    ['{"#map":[[2,{"c":1}]]}', '(2 :> [c |-> 1, d |-> 2] @@ 7 :> 0)', ['(2 :> [c |-> 2] @@ 7 :> 0)']],
    ['{"#map":[[[1,2],3]]}', '(<<1, 2>> :> 3)', ['(<<2, 1>> :> 3)', '(<<1, 2>> :> 4)']],
    ['{"#map":[[{"#set":["a"]},3]]}', '({"a"} :> 3)', ['({"b"} :> 3)']],
    ['{"#contains":[1]}', '{1, 2}', ['{2}', '<<1>>', '{}']],
    ['{"#contains":[]}', '{}', ['<<>>', '0']],
    ['{"#contains":[{"bal":1}]}', '{[bal |-> 1, v |-> 2]}', ['{[bal |-> 2, v |-> 2]}']],
    ['{"#contains":[{"#contains":[1]}]}', '{{1, 2}, {3}}', ['{{2}, {3}}']],
    // Inside sets and tuples, values are compared in full.
    ['{"#set":[{"bal":1}]}', '{[bal |-> 1]}', ['{[bal |-> 1, v |-> 2]}']],
    ['[{"bal":1}]', '<<[bal |-> 1]>>', ['<<[bal |-> 1, v |-> 2]>>']],
    ['{"#tup":[{"bal":1}]}', '<<[bal |-> 1]>>', ['<<[bal |-> 1, v |-> 2]>>']],
  ])('%s', (json, matching, nonMatching) => {
    expect(matches(pattern(json), parseValue(matching))).toBe(true);
    for (const other of nonMatching)
      expect([other, matches(pattern(json), parseValue(other))]).toEqual([other, false]);
  });

  it('a string also matches the model value, at any depth', () => {
    expect(matches(pattern('"a1"'), modelValue('a1'))).toBe(true);
    expect(matches(pattern('{"a1":[["a1"],{"#set":["a1"]}]}'), parseValue('(a1 :> <<<<a1>>, {a1}>>)'))).toBe(
      true,
    );
    expect(matches(pattern('{"#map":[["a1",{"#contains":["a1"]}]]}'), parseValue('(a1 :> {a1, a2})'))).toBe(
      true,
    );
    expect(matches(pattern('"a1"'), modelValue('a2'))).toBe(false);
  });

  it('a field may have any name', () => {
    const json = '{"__proto__":1,"constructor":2}';
    expect(pattern(json)).toMatchObject({ entries: [{ key: '"__proto__"' }, { key: '"constructor"' }] });
  });
});

describe('an invalid value is rejected with its path', () => {
  it.each([
    [
      'null',
      'state.x: null is not a TLA+ value; omit it, write [] for an empty sequence, or use the specification\'s placeholder for "no value", such as "None".',
    ],
    ['0.5', 'state.x: 0.5 is not an integer: use a smaller unit, or a string.'],
    [
      '9007199254740993',
      'state.x: 9007199254740992 is not a safe integer: write large integers as {"#bigint": "…"}.',
    ],
    [
      '{"a":[1,{"b":null}]}',
      'state.x.a[1].b: null is not a TLA+ value; omit it, write [] for an empty sequence, or use the specification\'s placeholder for "no value", such as "None".',
    ],
    [
      '{"a 1":{"":null}}',
      'state.x["a 1"][""]: null is not a TLA+ value; omit it, write [] for an empty sequence, or use the specification\'s placeholder for "no value", such as "None".',
    ],
    [
      '{"a\\nb":[{"c\\nd":null}]}',
      'state.x["a\\nb"][0].c\\u000ad: null is not a TLA+ value; omit it, write [] for an empty sequence, or use the specification\'s placeholder for "no value", such as "None".',
    ],
    ['{"#bigint":7}', 'state.x: #bigint must be a string of digits.'],
    ['{"#bag":[]}', 'state.x: Unexpected tag #bag; use #set, #map, #tup or #bigint.'],
    ['{"#set":[{"#contains":[1]}]}', 'state.x[0]: Unexpected tag #contains.'],
    ['[{"#contains":[1]}]', 'state.x[0]: Unexpected tag #contains.'],
    ['{"#set":1}', 'state.x: #set must be an array.'],
    ['{"#contains":{}}', 'state.x: #contains must be an array.'],
    [
      '{"#contains":[1,null]}',
      'state.x.#contains[1]: null is not a TLA+ value; omit it, write [] for an empty sequence, or use the specification\'s placeholder for "no value", such as "None".',
    ],
    ['{"#contains":[1],"a":1}', 'state.x: an object with #contains must have no other fields.'],
    ['{"a":1,"#map":[]}', 'state.x: an object with #map must have no other fields.'],
    ['{"#set":[],"a":1}', 'state.x: An object with #set must have no other keys.'],
    ['{"#map":{}}', 'state.x: #map must be an array.'],
    ['{"#map":[[1,2],[3]]}', 'state.x.#map[1]: #map must contain only [key, value] pairs.'],
    ['{"#map":[[1,2],[3,4,5]]}', 'state.x.#map[1]: #map must contain only [key, value] pairs.'],
    ['{"#map":[1]}', 'state.x.#map[0]: #map must contain only [key, value] pairs.'],
    [
      '{"#map":[[null,1]]}',
      'state.x.#map[0][0]: null is not a TLA+ value; omit it, write [] for an empty sequence, or use the specification\'s placeholder for "no value", such as "None".',
    ],
    [
      '{"#map":[[1,null]]}',
      'state.x.#map[0][1]: null is not a TLA+ value; omit it, write [] for an empty sequence, or use the specification\'s placeholder for "no value", such as "None".',
    ],
    ['{"#map":[[{"#contains":[]},1]]}', 'state.x.#map[0][0]: Unexpected tag #contains.'],
    ['{"#map":[[1,2],[1,2]]}', 'state.x.#map[1][0]: duplicate key in #map.'],
    ['{"#map":[[{"#set":[1,2]},2],[{"#set":[2,1]},3]]}', 'state.x.#map[1][0]: duplicate key in #map.'],
    ['{"#a\\nb":[]}', 'state.x: Unexpected tag #a\\u000ab; use #set, #map, #tup or #bigint.'],
    [
      '{"#unserializable":"Nat"}',
      'state.x: #unserializable marks a value that a model checker could not serialize; omit it.',
    ],
  ])('%s', (json, message) => {
    expect(errorFor(json)).toBe(message);
  });
});

it('error messages stay short for any input', () => {
  const long = 'x'.repeat(1_000_000);
  for (const json of [`{"#${long}":[]}`, `{"${long}":{"${long}":null}}`, `["${long}",{"${long}":[null]}]`]) {
    expect(errorFor(json).length).toBeLessThan(400);
  }
});

describe('nesting', () => {
  const shapes: readonly (readonly [string, (inner: string) => string, number])[] = [
    ['arrays', (inner) => `[${inner}]`, 1],
    ['objects', (inner) => `{"a":${inner}}`, 1],
    ['#contains', (inner) => `{"#contains":[${inner}]}`, 1],
    ['#set', (inner) => `{"#set":[${inner}]}`, 1],
    ['#map', (inner) => `{"#map":[[1,${inner}]]}`, 2],
    ['objects, then arrays', (inner) => (inner.length < 600 ? `[${inner}]` : `{"a":${inner}}`), 1],
  ];

  it.each(shapes)('of %s is allowed up to the common depth limit', (_, wrap, levels) => {
    const nested = (depth: number): string => {
      let json = '1';
      for (let level = levels; level < depth; level += levels) json = wrap(json);
      return json;
    };
    const maxDepth = Math.floor((maxTlaDepth - 1) / levels) * levels + levels;
    expect(() => pattern(nested(maxDepth))).not.toThrow();
    expect(errorFor(nested(maxDepth + levels))).toMatch(/nested more than 500 levels deep/);
  });

  it.each(shapes)('of %s far beyond the limit does not overflow the stack', (_, wrap) => {
    const [before = '', after = ''] = wrap('\0').split('\0');
    const times = 50_000;
    expect(errorFor(before.repeat(times) + 1 + after.repeat(times))).toMatch(
      /^state\.x.*nested more than 500/,
    );
  });
});
