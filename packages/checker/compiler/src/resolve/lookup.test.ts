import { key } from '@synod/tla';
import { expect, it } from 'vitest';
import { moduleOf } from '../../test/support.js';

// The values are those that TLC 2.18 prints.
it.each([
  ['Op(1, 2)!1', '1'],
  ['Op(1, 2)!2', '6'],
  ['Op(1, 5)!2!1', '5'],
  ['I!Jop(4)!2', '6'],
  ['P(5)!Jop(4)!2!1', '5'],
  ['P(5)!Jop(4)!2', '10'],
  ['List!1', 'TRUE'],
  ['List!2!2', 'FALSE'],
  // Without bullets, the first two of three conjuncts form one operand.
  ['Chain!1', 'FALSE'],
  ['Chain!1!1', 'TRUE'],
  ['Chain!2', 'TRUE'],
])('the subexpression %s is %s', async (part, value) => {
  const module = await moduleOf(
    `I == INSTANCE J WITH k <- 3
P(q) == INSTANCE J WITH k <- q
Op(a, b) == a + b * 3
List == /\\ x = 1
        /\\ y = 3 \\/ x = 2
Chain == x = 1 /\\ y = 3 /\\ x < y
Part == ${part}`,
    { J: '---- MODULE J ----\nEXTENDS Naturals\nCONSTANT k\nJop(a) == a + k * 2\n====' },
  );
  expect(key(module.evaluate('Part', { x: 1, y: 2 }))).toBe(value);
});
