import { describe, expect, it } from 'vitest';
import { describeMissing, parsePath, valueAt } from './path.js';

const line = { a: { 'b.c': [{ d: null }, 7] }, '': 1, 'x-y': 2, length: 3 };

describe('a path', () => {
  it.each([
    ['$', line],
    ['$.a["b.c"][0].d', null],
    ["$.a['b.c'][1]", 7],
    ['$["\\u0061"]["b.c"][1]', 7],
    ['$[""]', 1],
    ['$.x-y', 2],
    ['$.length', 3],
    ['$.a["b.c"].length', undefined],
    ['$.a["b.c"][2]', undefined],
    ['$.a.b.c', undefined],
    ['$.a[0]', undefined],
    ['$.toString', undefined],
    ['$.__proto__', undefined],
  ])('%s selects the value', (text, value) => {
    const path = parsePath(text);
    expect(path && valueAt(line, path)).toEqual(value);
    expect(path?.text).toBe(text);
  });

  it('with an index also selects a field with that name', () => {
    const path = parsePath('$[1]');
    expect(path && valueAt({ '1': 'one' }, path)).toBe('one');
  });

  it.each(['', 'a', '$a', '$.', '$..a', '$.a.', '$[', '$[a]', '$[-1]', '$["a]', '$["\\x"]', '$.a b]', '.a'])(
    '%j is invalid',
    (text) => {
      expect(parsePath(text)).toBeUndefined();
    },
  );

  it.each([
    ['$.b', '$.b is missing ($ has a, , x-y, length)'],
    ['$.a.b', '$.a.b is missing ($.a has b.c)'],
    ['$.a["b.c"][5].d', '$.a["b.c"][5].d is missing ($.a["b.c"] is an array of length 2)'],
    ['$.a["b.c"][1].d', '$.a["b.c"][1].d is missing ($.a["b.c"][1] is a number)'],
  ])('%s that selects nothing reports where the lookup failed', (text, message) => {
    const path = parsePath(text);
    expect(path && describeMissing(line, path)).toBe(message);
  });
});
