import { expect, it } from 'vitest';
import { single } from './single.js';

const states = [{ x: 1 }, { x: 2 }, { x: 2 }];

it('counts equal states once', () => {
  expect(single(states.slice(1))).toEqual({ x: 2 });
  expect(single(states, ({ x }) => x > 1)).toEqual({ x: 2 });
});

it('tells a disabled action from a false condition and from a choice', () => {
  expect(() => single([])).toThrow('not enabled');
  expect(() => single(states, ({ x }) => x > 2)).toThrow('none satisfies');
  expect(() => single(states)).toThrow('[x |-> 1]\n[x |-> 2]');
});
