import { memoryNetwork } from '@synod/log';
import { expect, test } from 'vitest';
import { replicate } from '../src/replicate.js';
import { restoreBackup } from '../src/restore-backup.js';
import { serveStore } from '../src/serve-store.js';
import type { ReplicateOptions } from '../src/server/options.js';
import { store } from '../src/store/state-machine.js';

const misspelt = { id: 'a1', date: 'a1' } as never;

test.each([
  ['replicate', () => replicate(store, misspelt)],
  ['serveStore', () => serveStore(misspelt, () => {})],
  ['restoreBackup', () => restoreBackup(store, 'shop.backup', misspelt)],
])('%s rejects a misspelt option and names it', async (name, call) => {
  const message = expect.stringContaining(`${name} has no option "date"; valid options: id`);
  await expect(call()).rejects.toMatchObject({ code: 'unknown-option', message });
});

test.each<[string, unknown, unknown, string]>([
  ['no options', store, undefined, 'replicate requires an options object'],
  ['an application instead of its factory', store(), {}, 'Expected a factory function'],
  [
    'a function that returns nothing',
    () => {},
    {},
    'must return { apply, query, snapshot, restore }, got undefined',
  ],
  ['an async factory', async () => store(), {}, 'got Promise'],
])('replicate rejects %s with a clear message', async (_, create, options, message) => {
  await expect(replicate(create as never, options as never)).rejects.toMatchObject({
    code: 'bad-option',
    message: expect.stringContaining(message),
  });
});

test('an undefined option counts as absent', async () => {
  const transport = memoryNetwork(['a1']).transport('a1');
  const options = { id: 'a1', members: ['a1'], transport, tick: 10, date: undefined };
  const member = await replicate(store, options as ReplicateOptions);
  expect(member.status().member).toBe('a1');
  await member.stop();
});
