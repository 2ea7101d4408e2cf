import { EvaluationError, InputError, key, parseValue, type TlaValue } from '@synod/tla';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { apply } from '../builtins/functions.js';
import { functionSet, productOf, recordSet } from '../builtins/sets.js';
import { operations } from '../builtins/table.js';
import type { Span } from '../parse/syntax.js';
import { fromTla, toTla } from './convert.js';
import { enterTable, InternTable, internString, valueOf, wordOf } from './intern-table.js';
import { elementsOf, setOf } from './primitives.js';
import type { InternedValue, Value } from './types.js';

const span: Span = { file: 'M.tla', line: 3, column: 5, endLine: 3, endColumn: 9, text: 'here' };
let previous: InternTable;
beforeAll(() => {
  previous = enterTable(new InternTable(['b', 'a']));
});
afterAll(() => {
  enterTable(previous);
});

const read = (text: string): Value => fromTla(parseValue(text));
const write = (value: Value): string => key(toTla(value));
/** Runs an operator on values. */
const applyOperator = (name: string, ...values: readonly Value[]): Value => {
  const operation = operations.get(name) as unknown as { run: (...all: unknown[]) => Value };
  return operation.run(...values, span);
};
const run = (name: string, ...texts: string[]): string => write(applyOperator(name, ...texts.map(read)));

describe('values', () => {
  const texts = [
    '1',
    '-5',
    '2147483647',
    '-2147483648',
    'TRUE',
    '"x"',
    'm',
    '{}',
    '{1, 2, 3}',
    '{{}, {1}, {2}}',
    '<<>>',
    '<<1, "x", m>>',
    '[a |-> 1, b |-> {2}]',
    '(m :> 1 @@ n :> 2)',
    '(3 :> 1 @@ 5 :> 2)',
    '({1} :> 1 @@ {2} :> 2)',
  ];
  it.each(texts)('%s is interned, and round-trips through its 32-bit encoding', (text) => {
    expect(read(text)).toBe(read(text));
    expect(write(read(text))).toBe(key(parseValue(text)));
    expect(valueOf(wordOf(fromTla(parseValue(text))))).toBe(read(text));
  });

  it('have one representation for each function, in any notation', () => {
    expect(read('(1 :> "x" @@ 2 :> "y")')).toBe(read('<<"x", "y">>'));
    expect(read('("a" :> 1)')).toBe(read('[a |-> 1]'));
    expect(setOf([3, 1, 2, 1], span)).toBe(read('{1, 2, 3}'));
  });

  it('order pre-registered strings by registration, and others lexicographically', () => {
    const elements = (read('{"c", "a", "b"}') as InternedValue).items;
    expect(elements.map(write)).toEqual(['"b"', '"a"', '"c"']);
  });
});

describe('operations', () => {
  it.each([
    ['+', ['2', '3'], '5'],
    ['\\div', ['-7', '2'], '-4'],
    ['%', ['-7', '2'], '1'],
    ['^', ['2', '10'], '1024'],
    ['..', ['1', '3'], '{1, 2, 3}'],
    ['..', ['3', '1'], '{}'],
    ['\\cup', ['{1, 3}', '{2, 3, 4}'], '{1, 2, 3, 4}'],
    ['\\cap', ['{1, 3}', '{2, 3, 4}'], '{3}'],
    ['\\', ['{1, 3}', '{2, 3, 4}'], '{1}'],
    ['\\subseteq', ['{1}', '{1, 2}'], 'TRUE'],
    ['SUBSET', ['{1, 2}'], '{{1, 2}, {1}, {2}, {}}'],
    ['UNION', ['{{1}, {2, 3}}'], '{1, 2, 3}'],
    ['DOMAIN', ['<<5, 6>>'], '{1, 2}'],
    ['Cardinality', ['{1, 2}'], '2'],
    ['Len', ['<<1, 2>>'], '2'],
    ['\\o', ['<<1>>', '<<2>>'], '<<1, 2>>'],
    ['Append', ['<<1>>', '2'], '<<1, 2>>'],
    ['Head', ['<<1, 2>>'], '1'],
    ['Tail', ['<<1, 2>>'], '<<2>>'],
    ['SubSeq', ['<<1, 2, 3>>', '2', '3'], '<<2, 3>>'],
    ['@@', ['[a |-> 1]', '[a |-> 2, b |-> 3]'], '[a |-> 1, b |-> 3]'],
    ['Permutations', ['{m}'], '{(m :> m)}'],
    ...['"ab"', '{}', 'm', '1', '<<0>>', '<<1, "a">>'].map((value) => ['IsABag', [value], 'FALSE'] as const),
    ...['<<>>', '<<2>>', '[a |-> 1]'].map((value) => ['IsABag', [value], 'TRUE'] as const),
    ['=', ['m', '1'], 'FALSE'],
    ['=', ['{}', '{1}'], 'FALSE'],
    ['=', ['[a |-> 1]', '<<>>'], 'FALSE'],
    ['=', ['<<>>', '[a |-> 1]'], 'FALSE'],
    ['=', ['<<1, 2>>', '[a |-> 1]'], 'FALSE'],
    ['=', ['(m1 :> 1)', '[a |-> 1]'], 'FALSE'],
    ['\\in', ['m', '{1, 2}'], 'FALSE'],
    ['\\in', ['"x"', '{}'], 'FALSE'],
  ] as const)('%s of %j is %s', (name, operands, result) => {
    expect(run(name, ...operands)).toBe(result);
  });

  it.each([
    ['+', ['2147483647', '1'], /does not fit in 32 bits/],
    ['+', ['1', '"a"'], /\+ expects integers, got "a"/],
    ['\\div', ['1', '0'], /division by zero/],
    ['^', ['0', '0'], /is undefined/],
    ['=', ['1', '"a"'], /cannot compare 1 with "a": .*integer and string/],
    ['=', ['<<1>>', '<<"a">>'], /cannot compare/],
    ['=', ['{1}', '{"a"}'], /cannot compare/],
    ['=', ['<<1>>', '[a |-> 1]'], /cannot compare/],
    ['=', ['[a |-> 1]', '<<1, 2>>'], /cannot compare/],
    ['=', ['<<"a", 1>>', '<<3, 1>>'], /cannot compare/],
    ['=', ['A_1', 'B_1'], /cannot compare/],
    ['=', ['A_1', '1'], /cannot compare/],
    ['\\in', ['1', '{"a"}'], /cannot compare/],
    ['\\cup', ['{1}', '{"a"}'], /cannot compare/],
    ['Head', ['<<>>'], /Head to the empty sequence/],
    ['Cardinality', ['1'], /expects a set/],
    ['~', ['1'], /expected a Boolean/],
  ] as const)('%s of %j is an error', (name, operands, message) => {
    expect(() => run(name, ...operands)).toThrow(message);
    expect(() => run(name, ...operands)).toThrow(EvaluationError);
  });

  it('report the location of an error', () => {
    expect(() => apply(read('<<1>>'), 2, span)).toThrow(
      expect.objectContaining({
        place: { file: 'M.tla', line: 3, column: 5 },
        message: '2 is outside the domain of <<1>>: the indices of a sequence start at 1 and end at `Len(s)`',
      }),
    );
  });
});

describe('ToString', () => {
  it('does not truncate a long value', () => {
    const long = `<<${Array.from({ length: 200 }, (_, index) => index).join(', ')}>>`;
    expect(run('ToString', long)).toBe(`"${long}"`);
  });

  it('uses record syntax only for valid field names', () => {
    expect(run('ToString', '[a |-> 1]')).toBe('"[a |-> 1]"');
    expect(run('ToString', '("a b" :> 1)')).toBe(String.raw`"(\"a b\" :> 1)"`);
  });
});

describe('functions', () => {
  it('return the value for an argument', () => {
    const f = read('(m :> 1 @@ n :> 2)');
    expect(apply(f, read('n'), span)).toBe(2);
  });
});

describe('large sets', () => {
  it('test membership without enumerating', () => {
    const naturals = applyOperator('Nat');
    const functions = functionSet(read('{m, n}'), naturals, span);
    expect(naturals).toBe(applyOperator('Nat'));
    expect(applyOperator('\\in', read('(m :> 1 @@ n :> 2)'), functions)).toBe(true);
    expect(applyOperator('\\in', read('(m :> 1 @@ n :> -2)'), functions)).toBe(false);
    expect(() => toTla(functions)).toThrow(/cannot enumerate the infinite set/);
  });

  it('compare equal to their enumerated form', () => {
    const bits = read('{0, 1}');
    expect(
      applyOperator('=', productOf([bits, bits], span), read('{<<0, 0>>, <<0, 1>>, <<1, 0>>, <<1, 1>>}')),
    ).toBe(true);
    expect(
      applyOperator('=', recordSet([internString('a')], [bits], span), read('{[a |-> 0], [a |-> 1]}')),
    ).toBe(true);
    expect(applyOperator('=', functionSet(bits, read('{m}'), span), read('{(0 :> m @@ 1 :> m)}'))).toBe(true);
  });

  it('are rejected if they are too large to enumerate', () => {
    const large = applyOperator('..', 1, 40);
    expect(() => toTla(applyOperator('SUBSET', large))).toThrow(/more than 1000000 elements/);
    // TLC would iterate over it, so this is a limitation of the checker and not an error in the specification.
    const iterate = (): unknown => elementsOf(applyOperator('SUBSET', large), span);
    expect(iterate).toThrow(InputError);
    expect(iterate).toThrow(/iterating over SUBSET .* is not supported/);
  });
});

it('an undefined value from a buggy caller is an error', () => {
  expect(() => fromTla([1, undefined as unknown as TlaValue])).toThrow('a value is missing');
});
