import { describe, expect, test } from 'vitest';
import { failure } from '../../test/fixture.js';
import { formatError, InputError, key, parseState, stateReader } from '../index.js';

const state =
  '/\\ msgs = { [type |-> "1a"],\n  [type |-> "/\\\\ y = 1"] }\n/\\ x = (a1 :> 0 @@\n  a2 :> 1)\n/\\ k = 1';

describe('parseState', () => {
  test('handles multi-line values, and strings that look like conjuncts', () => {
    expect(parseState(state, { file: 'x.dump', line: 10 })).toEqual([
      {
        name: 'msgs',
        text: '{ [type |-> "1a"],\n  [type |-> "/\\\\ y = 1"] }',
        place: { file: 'x.dump', line: 10, column: 11 },
      },
      { name: 'x', text: '(a1 :> 0 @@\n  a2 :> 1)', place: { file: 'x.dump', line: 12, column: 8 } },
      { name: 'k', text: '1', place: { file: 'x.dump', line: 14, column: 8 } },
    ]);
  });

  test('accepts a single variable with or without a conjunction bullet', () => {
    expect(parseState('chosen = {}').map(({ name, text }) => [name, text])).toEqual([['chosen', '{}']]);
    expect(parseState('/\\ chosen = {}').map(({ name, text }) => [name, text])).toEqual([['chosen', '{}']]);
  });

  test.each([
    ['', '1:1: Expected a state, got end of input.'],
    ['/\\ = 1', '1:4: Expected a variable name, got =.'],
    ['/\\ x 1', '1:5: Expected " = ", got whitespace.'],
    ['{1}', '1:1: Expected a variable name, got {.'],
  ])('rejects %j', async (text, message) => {
    const error = await failure(() => parseState(text));
    expect(formatError(error as InputError)).toBe(message);
  });
});

describe('stateReader', () => {
  test('returns values in the variable order of the first state', () => {
    const read = stateReader();
    expect(read.variables()).toEqual([]);
    expect(read('/\\ x = 1\n/\\ y = {a}').map(key)).toEqual(['1', '{a}']);
    expect(read('/\\ y = {a}\n/\\ x = 2').map(key)).toEqual(['2', '{a}']);
    expect(read('/\\ x = 3\n/\\ y = {a}').map(key)).toEqual(['3', '{a}']);
    expect(read.variables()).toEqual(['x', 'y']);
  });

  test('returns values in the requested variable order', () => {
    const read = stateReader(['y', 'x']);
    expect(read('/\\ x = 1\n/\\ y = 2')).toEqual([2, 1]);
    expect(read('/\\ x = 3\n/\\ y = 4')).toEqual([4, 3]);
    expect(read.entries('/\\ x = 5\n/\\ y = 6')).toEqual([
      { value: 6, key: '6' },
      { value: 5, key: '5' },
    ]);
  });

  test('returns the same object for the same text', () => {
    const read = stateReader();
    const [first] = read('/\\ x = <<1, {2}>>\n/\\ y = 1');
    const [second] = read('/\\ x = <<1, {2}>>\n/\\ y = 2');
    expect(second).toBe(first);
  });

  test('returns correct values with and without cache hits', () => {
    const read = stateReader();
    const keys: string[] = [];
    const expected: string[] = [];
    for (let i = 0; i < 18_000; i++) {
      const same = `{${i % 7}, <<"a">>}`;
      const different = `{<<${i}, ${i % 6000}>>}`;
      const entries = read.entries(`/\\ same = ${same}\n/\\ new = ${different}`);
      keys.push(...entries.map((entry) => entry.key));
      expected.push(same, different);
    }
    expect(keys).toEqual(expected);
    const last = read('/\\ same = {}\n/\\ new = { "/\\\\ new = 1",\n  2 }');
    expect(last.map(key)).toEqual(['{}', '{2, "/\\\\ new = 1"}']);
  });

  test.each([
    '/\\ x = 1',
    '/\\ x = 1\n/\\ z = 2',
    '/\\ x = 1\n/\\ y = 2\n/\\ z = 3',
    '/\\ x = 1\n/\\ z = 3\n/\\ y = 2',
    '/\\ x = 1\n/\\ x = 2',
    'x = 1',
  ])('rejects different variables: %j', async (other) => {
    const read = stateReader();
    read('/\\ x = 1\n/\\ y = 2');
    const error = await failure(() => read(other, { file: 'x.dot', line: 3 }));
    expect(error).toMatchObject({ name: 'InputError', code: 'variables', place: { file: 'x.dot', line: 3 } });
  });

  test('reports the location of a malformed value', async () => {
    const read = stateReader();
    const broken = '/\\ x = 1\n/\\ y = {1,\n  2';
    expect(await failure(() => read(broken, { file: 'x.dump', line: 5 }))).toMatchObject({
      place: { file: 'x.dump', line: 7, column: 4 },
    });
    const inLabel = await failure(() => read(broken, { file: 'x.dot', line: 5, inOneLine: true }));
    expect(formatError(inLabel as InputError)).toBe('x.dot:5: Expected "," or "}", got end of input.');
  });
});
