import { expect, it } from 'vitest';
import { random } from '../../../tla/fuzz/random.js';
import { MemoTable } from './table.js';

it.each([1, 2, 3, 4, 5, 8, 40])(
  'agrees with a Map while its mask widens, for states of %i words',
  (width) => {
    const rng = random(46, width);
    const table = new MemoTable(width);
    const model = new Map<string, number>();
    // Fields at both ends of a word.
    const fields = [0x3, 0x30000, 0xc0000000 | 0];
    const unread = 0xff00;
    let hits = 0;
    for (let step = 1; step <= 3000; step++) {
      if (step % 200 === 0) table.widen(rng.below(width), rng.pick(fields));
      const key = Array.from(table.mask, (bits) =>
        rng.below(3) === 0 ? bits & Math.imul(rng.below(4), 0x40010001) : 0,
      );
      const states = Int32Array.of(-1, ...key.map((word) => word | (rng.below(0x10000) & unread)));
      const expected = model.get(key.join()) ?? 0;
      expect(table.get(states, 1)).toBe(expected);
      if (expected !== 0) hits += 1;
      else {
        table.set(states, 1, step);
        model.set(key.join(), step);
      }
    }
    expect(hits).toBeGreaterThan(500);
    expect(table.size).toBeGreaterThan(5 * width);
  },
);

it('keeps its entries while its key grows from one word to a hundred', () => {
  const width = 100;
  const table = new MemoTable(width);
  const stateWith = (word: number, value: number): Int32Array =>
    Int32Array.from({ length: width + 1 }, (_, i) => (i === word + 1 ? value : 0) | 0xff00);
  for (let word = 0; word < width; word++) {
    table.widen(word, 0x3);
    expect(table.get(stateWith(word, 1), 1)).toBe(0);
    table.set(stateWith(word, 1), 1, word + 1);
    for (let old = 0; old <= word; old++) expect(table.get(stateWith(old, 1), 1)).toBe(old + 1);
    expect(table.get(stateWith(word, 2), 1)).toBe(0);
  }
});
