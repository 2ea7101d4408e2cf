import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { findJsonSyntaxError, JsonScanner } from './json-scanner.js';

const parses = (text: string): boolean => {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
};

describe('JsonScanner', () => {
  it('agrees with JSON.parse on valid, truncated and corrupted input', async () => {
    const insertion = fc.constantFrom(
      '',
      '"',
      '\\',
      ',',
      ':',
      '{',
      ']',
      '0',
      '-',
      '.',
      'e',
      'n',
      '\t',
      '\n',
      '\u0001',
    );
    await fc.assert(
      fc.property(fc.json(), fc.nat(), insertion, fc.nat(2), (json, at, inserted, deleted) => {
        const cut = at % (json.length + 1);
        for (const text of [
          json,
          json.slice(0, cut),
          json.slice(0, cut) + inserted + json.slice(cut + deleted),
        ])
          expect(findJsonSyntaxError(text) === undefined, text).toBe(parses(text));
      }),
    );
  });

  it('recognizes truncation at every offset', () => {
    const complete = '{"a":[1.5e+3,true,null,"x\\u00e4\\n"],"b":{}}';
    for (let length = 0; length < complete.length; length++)
      expect(findJsonSyntaxError(complete.slice(0, length)), complete.slice(0, length)).toMatchObject({
        cut: true,
      });
  });

  it('scans a value across lines, and reports where it ends', () => {
    const scanner = new JsonScanner();
    const lines = ['  {', '"a": [', '  1,', '  {}', ']', '} , 5'];
    expect(lines.map((line) => scanner.scan(line, 0).type)).toEqual([
      'more',
      'more',
      'more',
      'more',
      'more',
      'end',
    ]);
    expect(new JsonScanner().scan('x {"a":"}"}{', 2)).toEqual({ type: 'end', at: 11 });
  });

  it('handles long strings and deep nesting', () => {
    const long = `"${'x\\n'.repeat(1_000_000)}"`;
    expect(findJsonSyntaxError(`{"a":${long}}`)).toBeUndefined();
    expect(findJsonSyntaxError(`${'['.repeat(100_000)}${']'.repeat(100_000)}`)).toBeUndefined();
  });
});

describe('findJsonSyntaxError explains common syntax errors', () => {
  it.each([
    ['{"took":NaN}', 8, 'NaN is not a JSON number'],
    ['{"took":-Infinity}', 8, '-Infinity is not a JSON number'],
    ['{"a":1, // one\n"b":2}', 8, 'the one that starts with //'],
    ['{"a":1 /* one */}', 7, 'the one that starts with /*'],
    ['{"a":[1,2,]}', 10, 'trailing comma before ]'],
    ['{"a":1,\n}', 8, 'trailing comma before }'],
    ["{'a':1}", 1, 'double quotes'],
    ['{"a":None}', 5, 'None is not a JSON value'],
    ['{a:1}', 1, 'the key a must be in double quotes'],
    ['{“a”:1}', 1, 'is a curly quote'],
    ['{"a":\u00a01}', 5, 'U+00A0'],
    ['{"a":"x\ty"}', 7, 'U+0009'],
  ])('%j', (text, at, cause) => {
    expect(findJsonSyntaxError(text)).toEqual({ at, cut: false, cause: expect.stringContaining(cause) });
  });
});
