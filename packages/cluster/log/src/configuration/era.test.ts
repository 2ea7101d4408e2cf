import { clusterOf } from '@synod/roles';
import { expect, test } from 'vitest';
import { memoryLogDisk } from '../memory-store.js';
import { Program } from '../program/entries.js';
import { diskInMemory } from '../storage/member-disk.js';
import { readEarlier } from './era.js';

test('the log before begins with its snapshot, if it has one, and not with what was before that', async () => {
  const cluster = clusterOf(['a1'], { name: 'log' });
  const first = memoryLogDisk();
  const configuration = { number: 2, identity: 'one', members: { a1: { address: 'h:1', disk: 'd1' } } };
  const beginning = { configuration, index: 5, earlier: 1 };
  const store = first.later?.({ beginning, identity: 'd1', acquaintances: [] })?.open();
  const writer = await store?.writeSnapshot({ slot: 2, index: 7 });
  await writer?.write(Buffer.from('state'));
  await writer?.commit();
  store?.append([
    { type: 'learned', slot: 3, batch: { bal: 1, slot: 3, commands: [Buffer.from('x')] } },
    { type: 'learned', slot: 4, batch: { bal: 1, slot: 4, commands: [Buffer.from('{}')], ends: true } },
  ]);
  await store?.sync();
  const reader = new Program(1000);
  const read = await readEarlier(diskInMemory(first), 2, { id: 'a1', cluster, program: reader });
  expect(read.map(({ number }) => number)).toEqual([2]);
  // The next log goes on behind everything.
  reader.begin({ open: async () => undefined, atRest: async () => false }, 8);
  const entries = reader.entries();
  expect((await entries.next()).value).toMatchObject({ type: 'snapshot', index: 7 });
  expect((await entries.next()).value).toMatchObject({ type: 'command', index: 8 });
});
