import { runInNewContext, runInThisContext } from 'node:vm';
import { describe, expect, it } from 'vitest';
import { contentKey } from './content-key.js';

const keyOf = (value: unknown): string =>
  contentKey(value, { byClass: true, byOrder: false, opaque: () => 'opaque' });

describe.each([
  ['this realm', runInThisContext],
  ['another realm', runInNewContext],
])('a value from %s', (_, run) => {
  const create = (source: string, n: number): unknown => run(`((n) => ${source})(${n})`);

  it.each([
    'new Set([n])',
    'new Map([[n, 0]])',
    '({ a: [new Map([[0, new Set([n])]])] })',
    'new (class Cache extends Map {})([[0, n]])',
    'new Date(n)',
    'new Error(n)',
    'new RegExp(n)',
    'Uint8Array.of(n)',
    'Uint8Array.of(n).buffer',
    'Symbol(n)',
    '[0, NaN, Infinity][n]',
    'new (class { static #count = 0; x = this.#read(); #read() { return n; } })()',
    'n === 1 ? new (class Idle {})() : new (class Busy {})()',
  ])('is identified by its contents: %s', (source) => {
    expect(keyOf(create(source, 1))).toBe(keyOf(create(source, 1)));
    expect(keyOf(create(source, 1))).not.toBe(keyOf(create(source, 2)));
  });

  it.each([
    'new (class { #x = n; y = 0 })()',
    'new (class extends class{#x=n} { y = 0 })()',
    '((x) => new (class { constructor() { x.set(this, n); } })())(new WeakMap())',
    'new (class { [Symbol()] = n })()',
    'Object.defineProperty(new (class {})(), "x", { value: n })',
    'Object.create({ n })',
    'new WeakSet()',
    '[n].values()',
    '() => n',
  ])('is opaque: %s', (source) => {
    expect(keyOf(create(source, 1))).toBe('opaque');
  });
});
