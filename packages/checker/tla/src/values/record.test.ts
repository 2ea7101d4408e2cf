import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { mapping, set } from './constructors.js';
import { fromJson, toJson } from './json.js';
import { at, except, isFunctionOn } from './operators.js';
import { equal, key, type TlaFunction, type TlaValue } from './value.js';

it.each([
  ['Set', new Set([1])],
  ['Map', runInNewContext('new Map([[1, 2]])')],
  ['Date', new Date(0)],
  ['Account', runInNewContext('new (class Account { #balance = 1; id = 1 })()')],
  ['Idle', runInNewContext('new (class Idle {})()')],
])('rejects an instance of %s by name', (name, object) => {
  const uses: readonly ((value: TlaValue) => unknown)[] = [
    key,
    toJson,
    fromJson,
    (value) => equal({ a: [value] }, { a: [{}] }),
    (value) => set([{}]).has(value),
    (value) => except(value as TlaFunction, 1, 1),
    (value) => isFunctionOn(value as TlaFunction, set([]), () => true),
  ];
  for (const use of uses) expect(() => use(object as TlaValue)).toThrow(`instance of ${name} `);
});

it.each(['({ a: 1 })', '({ __proto__: null, a: 1 })', 'new (class { a = 1 })()'])(
  'reads %s as a record',
  (source) => {
    expect(key(runInNewContext(source) as TlaValue)).toBe('[a |-> 1]');
  },
);

it.each<TlaValue>([{ a: 1 }, mapping([['a', 1]])])(
  'applies and updates a function on strings: %j',
  (value) => {
    const f = value as TlaFunction;
    expect(at(f, 'a')).toBe(1);
    expect(() => at(f, 'constructor')).toThrow('outside the domain');
    expect(key(except(f, 'a', 2))).toBe('[a |-> 2]');
    expect(except(f, 'b', 2)).toBe(f);
    expect([['a'], ['b'], ['a', 'b']].map((domain) => isFunctionOn(f, set(domain), () => true))).toEqual([
      true,
      false,
      false,
    ]);
    expect(isFunctionOn(f, set(['a']), (image) => image === 2)).toBe(false);
  },
);
