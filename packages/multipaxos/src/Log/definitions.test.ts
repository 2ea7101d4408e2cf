import { key, parseValue } from '@synod/tla';
import { expect, it } from 'vitest';
import { Init, Next, NextOne, TypeOK } from './definitions.js';
import type { Constants, State } from './state.js';

const k = { Command: parseValue('{v1, v2}'), MaxLen: 2 } as Constants;

/** Builds a state from the TLA+ text of `log`. */
function log(text: string): State {
  return { log: parseValue(text) } as unknown as State;
}

it('Init: nothing is decided', () => {
  expect(Array.from(Init(), (state) => key(state.log))).toEqual(['<<>>']);
});

it.each<[string, typeof Next, string, readonly string[]]>([
  [
    'Next: a log grows by one command or by several',
    Next,
    '<<>>',
    ['v1', 'v2', 'v1, v1', 'v1, v2', 'v2, v1', 'v2, v2'],
  ],
  ['Next: a full log', Next, '<<v1, v1>>', []],
  ['NextOne: appends exactly one command', NextOne, '<<v1>>', ['v1, v1', 'v1, v2']],
  ['NextOne: a full log', NextOne, '<<v1, v1>>', []],
])('%s', (_, next, before, after) => {
  expect(Array.from(next(k, log(before)), (state) => key(state.log))).toEqual(
    after.map((text) => `<<${text}>>`),
  );
});

it.each([
  ['TypeOK: a log of maximum length', '<<v2, v1>>', true],
  ['TypeOK: a command outside Command', '<<v9>>', false],
  ['TypeOK: too many commands', '<<v1, v1, v1>>', false],
] as const)('%s', (_, text, expected) => {
  expect(TypeOK(k, log(text))).toBe(expected);
});
