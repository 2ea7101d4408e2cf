import { expect, it } from 'vitest';
import { list } from '../../test/applications.js';
import type { Application } from './application.js';
import { rehearse } from './rehearse.js';

const written = 'the application could not write down its state: ';
const pieces = '"snapshot" must give its state as texts or Uint8Arrays, in a list or from a generator.';

it.each<[string, Record<string, unknown>, string | undefined]>([
  ['no mistake', {}, undefined],
  ['a number in place of a text', { snapshot: () => [5] }, written + pieces],
  ['a text in place of a list', { snapshot: () => '5' }, written + pieces],
  ['a promise', { snapshot: async () => ['[]'] }, written + pieces],
  [
    'a state that cannot be taken back',
    { snapshot: () => ['{'] },
    expect.stringMatching(/^the application could not take back its state: .*JSON/),
  ],
])('finds %s', async (_, changes, mistake) => {
  expect(await rehearse(() => list(changes as Partial<Application<string>>) as Application)).toEqual(mistake);
});
