import { memoryNetwork } from '@synod/log';
import { expect, test } from 'vitest';
import { serveStore } from '../server/serve-store.js';
import { store } from '../store/key-value-store.js';
import { replicate } from './replicate.js';
import type { ReplicateOptions } from './replicate-options.js';
import { restoreBackup } from './restore-backup.js';

const given = { id: 'a1', date: 'a1' } as never;

test.each([
  ['replicate', () => replicate(store, given)],
  ['serveStore', () => serveStore(given, () => {})],
  ['restoreBackup', () => restoreBackup(store, 'shop.backup', given)],
])('%s refuses a misspelt option by its name', async (name, call) => {
  const message = expect.stringContaining(`${name} does not know "date": it takes id`);
  await expect(call()).rejects.toMatchObject({ code: 'unknown-option', message });
});

test.each<[string, unknown, unknown, string]>([
  ['no options', store, undefined, 'replicate needs options'],
  ['a state in place of what makes it', store(), {}, 'as a function that makes it'],
  [
    'a function that returns nothing',
    () => {},
    {},
    'must return { apply, query, snapshot, restore }, and not undefined',
  ],
  ['a promise of a state', async () => store(), {}, 'and not Promise'],
])('replicate refuses %s in one sentence', async (_, create, options, message) => {
  await expect(replicate(create as never, options as never)).rejects.toMatchObject({
    code: 'bad-option',
    message: expect.stringContaining(message),
  });
});

test('an option that is undefined counts as missing', async () => {
  const transport = memoryNetwork(['a1']).transport('a1');
  const options = { id: 'a1', members: ['a1'], transport, tick: 10, date: undefined };
  const member = await replicate(store, options as ReplicateOptions);
  expect(member.status().member).toBe('a1');
  await member.stop();
});
