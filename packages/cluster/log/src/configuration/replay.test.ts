import { clusterOf } from '@synod/roles';
import { expect, test } from 'vitest';
import { ApplyStream } from '../apply/stream.js';
import { memoryLogDisk } from '../memory-store.js';
import { memoryMemberDisk } from '../storage/member-disk.js';
import { replaySealedLog } from './replay.js';

test('replaying the previous log starts at its snapshot, if it has one', async () => {
  const cluster = clusterOf(['a1'], { name: 'log' });
  const first = memoryLogDisk();
  const configuration = { number: 2, identity: 'one', members: { a1: { address: 'h:1', disk: 'd1' } } };
  const logStart = { configuration, index: 5, earlier: 1 };
  const store = first.later?.({ beginning: logStart, identity: 'd1', acquaintances: [] })?.open();
  const writer = await store?.writeSnapshot({ slot: 2, index: 7 });
  await writer?.write(Buffer.from('state'));
  await writer?.commit();
  store?.append([
    { type: 'learned', slot: 3, batch: { bal: 1, slot: 3, commands: [Buffer.from('x')] } },
    { type: 'learned', slot: 4, batch: { bal: 1, slot: 4, commands: [Buffer.from('{}')], ends: true } },
  ]);
  await store?.sync();
  const stream = new ApplyStream(1000);
  const read = await replaySealedLog(memoryMemberDisk(first), 2, { id: 'a1', cluster, applyStream: stream });
  expect(read.map(({ number }) => number)).toEqual([2]);
  // The next configuration's log continues after all of these entries.
  stream.begin({ open: async () => undefined, onSlotApplied: async () => false }, 8);
  const entries = stream.entries();
  expect((await entries.next()).value).toMatchObject({ type: 'snapshot', index: 7 });
  expect((await entries.next()).value).toMatchObject({ type: 'command', index: 8 });
});
