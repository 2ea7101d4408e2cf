import { describe, expect, it } from 'vitest';
import { JsonValueScanner } from './json-values.js';
import { splitLines } from './split-lines.js';

/** Lists each JSON value with its line number. Other lines are `!` (corrupt), `…` (truncated) or `-` (not JSON). */
function parsedValues(text: string, flattenArrays = true): readonly string[] {
  const lines = splitLines('log');
  const values = new JsonValueScanner({ flattenArrays });
  const all = [...lines.push(text), ...lines.end()].flatMap((line) => values.line(line));
  return [...all, ...values.end()].map((item) => {
    const summary =
      item.json === undefined
        ? item.isTruncated
          ? '…'
          : item.isCorrupt
            ? '!'
            : '-'
        : JSON.stringify(item.json);
    return `${item.place.line} ${summary}`;
  });
}

describe('JSON values in a log are found', () => {
  const both = ['1 {"a":1}', '2 {"b":"}"}'];

  it.each([
    ['one per line', '{"a":1}\n{"b":"}"}\n', both],
    ['in an array', '[{"a":1},\n{"b":"}"}]\n', both],
    ['in an array with leading commas', '[ {"a":1}\n, {"b":"}"}\n]\n', both],
    ['in an array on one line', '[{"a":1},{"b":2}]', ['1 {"a":1}', '1 {"b":2}']],
    [
      'in an array, each over several lines',
      '[\n  {\n    "a": 1\n  },\n  {\n    "b": [\n      2\n    ]\n  }\n]\n',
      ['2 {"a":1}', '5 {"b":[2]}'],
    ],
    ['in nested arrays', '[[{"a":1}],[{"b":2}]]', ['1 {"a":1}', '1 {"b":2}']],
    [
      'in nested arrays, over several lines',
      '[\n  [\n    {\n      "a": 1\n    }\n  ],\n  [{"b": 2}]\n]\n{"c":3}\n',
      ['3 {"a":1}', '7 {"b":2}', '9 {"c":3}'],
    ],
    [
      'over several lines, one after the other',
      '{\n "a": {\n  "x": 1}\n}{\n "b": 2\n}\n{"c":3}',
      ['1 {"a":{"x":1}}', '4 {"b":2}', '7 {"c":3}'],
    ],
    ['in concatenated files, with their byte order marks', '{"a":1}\n\ufeff{"b":"}"}\n', both],
  ])('%s', (_, text, expected) => {
    expect(parsedValues(text)).toEqual(expected);
    expect(parsedValues(text.replaceAll('\n', '\r\n'))).toEqual(expected);
  });

  it.each([
    'node2  | ',
    '\u001b[36mnode2  |\u001b[0m ',
    'INFO ',
    'INFO:root:',
    '2026-03-02T09:14:07.5Z stdout F ',
    'Mar  2 09:14:07 host app[12]: ',
    '[pod/web-1/app] ',
    '[12] ',
    '[1, 2] ',
    '[] ',
    '{} ',
    '{node1} ',
    'I0302 09:14:07.5 12 door.go:7] ',
  ])('after the prefix %j, which is never a value itself', (prefix) => {
    expect(parsedValues(`{"a":1}\n${prefix}{"b":"}"}\n`)).toEqual(both);
    expect(parsedValues(`${prefix}{\n${prefix}  "a": 1\n${prefix}}\n${prefix}{"b": 2}\n`)).toEqual([
      '1 {"a":1}',
      '4 {"b":2}',
    ]);
  });

  it('between arbitrary other lines', () => {
    const text = 'panic: no {\n\tat door.go:12 {}\n}\n{"a":1}\nfunc () {\n{"b":2}\n[\n{"c":3}\n]\ndone';
    expect(parsedValues(text)).toEqual([
      '1 -',
      '2 -',
      '3 -',
      '4 {"a":1}',
      '5 -',
      '6 {"b":2}',
      '8 {"c":3}',
      '10 -',
    ]);
  });
});

it('prose with quotes is not a corrupt value, but a Python dict or an escaped object is', () => {
  const prose = 'open "a.txt": no such file\n{node1} up\n';
  expect(parsedValues(`${prose}{'a': 1}\nsaid "{\\"a\\":1}"\n{"a":1}\n`)).toEqual([
    '1 -',
    '2 -',
    '3 !',
    '4 !',
    '5 {"a":1}',
  ]);
});

describe('a fragment of a value is never a value itself', () => {
  it.each([
    ['a line truncated at its end', '{"a":{"b":1}\n{"c":3}\n', ['1 !', '2 {"c":3}']],
    ['a line truncated inside a string', '{"a":"b\n{"c":3}\n', ['1 !', '2 {"c":3}']],
    ['a line truncated at its start', 'x":1,"a":{"b":1}}\n{"c":3}\n', ['1 !', '2 {"c":3}']],
    ['a line interrupted by another', '{"a":1,"x{"b":{"c":1}}\n{"c":3}\n', ['1 !', '2 {"c":3}']],
    ['NaN', '{"a":NaN,"b":{"c":1}}\n{"c":3}\n', ['1 !', '2 {"c":3}']],
    [
      'NaN over several lines',
      '{\n  "a": NaN,\n  "b": {"c":1},\n  "d": [\n    {"c":2}\n  ]\n}\n{"c":3}\n',
      ['2 !', '2 !', '3 !', '4 !', '5 !', '6 -', '7 -', '8 {"c":3}'],
    ],
    ['trailing text', '{"a":1} {"b":1} and so on\n{"c":3}\n', ['1 {"a":1}', '1 {"b":1}', '1 !', '2 {"c":3}']],
  ])('%s', (_, text, expected) => {
    expect(parsedValues(text)).toEqual(expected);
  });

  it('a file that ends anywhere within a value is reported as truncated', () => {
    const complete = '[\n{"a":1},\n{"b":\n{"c":"x"}}';
    for (let length = complete.indexOf('{"b"') + 1; length < complete.length; length++) {
      // The newline is written last.
      if (complete[length - 1] === '\n') continue;
      expect(parsedValues(complete.slice(0, length)), complete.slice(0, length)).toEqual([
        '2 {"a":1}',
        '3 …',
      ]);
    }
    expect(parsedValues(complete)).toEqual(['2 {"a":1}', '3 {"b":{"c":"x"}}', '4 …']);
  });
});

it('lines that are arrays stay arrays if a mapping indexes into them', () => {
  expect(parsedValues('[{"a":1}]\n["b",2]\n', false)).toEqual(['1 [{"a":1}]', '2 ["b",2]']);
});

it('a log of brackets that never close is read in linear time', () => {
  const lines = 5000;
  expect(parsedValues(`${'{"a":[\n'.repeat(lines)}x\n`).length).toBeGreaterThan(lines / 2);
});
