import type { StoreClient, WatchResponse } from '@synod/services';
import { expect, it } from 'vitest';
import { watchChanges } from './clients.js';

const empty = Buffer.alloc(0);

type Change = readonly [key: string, revision: number, version: number];

/** Watches a fake store that emits these changes, and returns the problems that the watcher reports. */
function watchProblems(changes: readonly Change[]): Promise<readonly string[]> {
  async function* watch(): AsyncGenerator<WatchResponse, void, undefined> {
    for (const [key, revision, version] of [...changes, ['r/end', 99, 1] as const]) {
      const kv = {
        key: Buffer.from(key),
        value: empty,
        version,
        createRevision: 1,
        modRevision: 1,
        lease: 0,
      };
      yield { revision, events: [{ type: version === 0 ? 'delete' : 'put', kv }] };
    }
  }
  return watchChanges(
    { watch, put: async () => ({ revision: 99 }) } as Pick<StoreClient, 'watch' | 'put'>,
    'r/',
  ).end();
}

it('accepts a watch that delivers each change once, from any starting version', async () => {
  const changes: readonly Change[] = [
    ['r/a', 5, 3],
    ['r/a', 6, 4],
    ['r/b', 7, 1],
    ['r/a', 8, 0],
    ['r/a', 9, 1],
  ];
  expect(await watchProblems(changes)).toEqual([]);
});

it('reports a missing or duplicated change', async () => {
  expect(
    await watchProblems([
      ['r/a', 5, 1],
      ['r/a', 7, 3],
    ]),
  ).toEqual(['a watcher received version 3 of r/a after version 1']);
  expect(
    await watchProblems([
      ['r/a', 5, 1],
      ['r/a', 5, 1],
    ]),
  ).toContain('a watcher received revision 5 after 5');
});
