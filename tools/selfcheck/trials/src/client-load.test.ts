import type { Changes, StoreClient } from '@synod/services';
import { expect, it } from 'vitest';
import { watchChanges } from './client-load.js';

const none = Buffer.alloc(0);

type Seen = readonly [key: string, revision: number, version: number];

/** Watches a store that tells of these changes. */
function problemsIn(seen: readonly Seen[]): Promise<readonly string[]> {
  async function* watch(): AsyncGenerator<Changes, void, undefined> {
    for (const [key, revision, version] of [...seen, ['r/end', 99, 1] as const]) {
      const kv = { key: Buffer.from(key), value: none, version, createRevision: 1, modRevision: 1, lease: 0 };
      yield { revision, events: [{ type: version === 0 ? 'delete' : 'put', kv }] };
    }
  }
  return watchChanges(
    { watch, put: async () => ({ revision: 99 }) } as Pick<StoreClient, 'watch' | 'put'>,
    'r/',
  ).end();
}

it('a watcher that sees each change once has nothing to say, whenever it began', async () => {
  const all: readonly Seen[] = [
    ['r/a', 5, 3],
    ['r/a', 6, 4],
    ['r/b', 7, 1],
    ['r/a', 8, 0],
    ['r/a', 9, 1],
  ];
  expect(await problemsIn(all)).toEqual([]);
});

it('a change that is missing, or comes twice, is named', async () => {
  expect(
    await problemsIn([
      ['r/a', 5, 1],
      ['r/a', 7, 3],
    ]),
  ).toEqual(['a watcher saw version 3 of r/a after version 1']);
  expect(
    await problemsIn([
      ['r/a', 5, 1],
      ['r/a', 5, 1],
    ]),
  ).toContain('a watcher was told of revision 5 after 5');
});
