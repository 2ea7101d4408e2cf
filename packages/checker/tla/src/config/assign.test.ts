import { expect, it } from 'vitest';
import { assignConstant } from './assign.js';
import { parseConfig } from './parser.js';

it.each([
  'CONSTANT N = 1 M = 2\n\n',
  'CONSTANT N <- Op M = 2\r\n\r\n',
  'CONSTANT N = {a, \\* N = 5\n b} M = 2 N <- TRUE\n',
  'CONSTANT M = 2 (* N = 1 *)\n\n',
])('assigns N in %j, and keeps the rest in place', (start) => {
  const { text } = assignConstant(`${start}INVARIANT Safe \\* the end`, 'N="a=$&" \\* a comment');
  const { constants, substitutions, places, warnings } = parseConfig(text);
  expect([constants, substitutions, warnings]).toEqual([{ N: 'a=$&', M: 2 }, [], undefined]);
  expect(places.get('Safe')?.line).toBe(3);
});

it.each(['', 'N', 'N=', '=1', 'N<-Op', 'N=1..3', 'N=1 M=2', 'N=1 CONSTRAINT None', 'N=[M]a', 'Scoped=1'])(
  'refuses %j',
  (assignment) => {
    expect(() => assignConstant('CONSTANT Scoped <- [M] Op', assignment)).toThrow(
      expect.objectContaining({ code: expect.any(String) }),
    );
  },
);
