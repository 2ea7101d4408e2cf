import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { memoryNetwork } from '@synod/log';
import { createBackup } from '@synod/log/internal';
import { replicate, store } from '@synod/services';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { encodeEntry } from '../src/protocol/entry.js';
import { restoreBackup } from '../src/restore-backup.js';
import type { StoreMember } from '../src/serve-store.js';
import { createStateMachine } from '../src/state/machine.js';
import { commandEntry, listApplication } from './applications.js';

let dir: string;
let file: string;
let data: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'synod-restore-'));
  [file, data] = [join(dir, 'shop.backup'), join(dir, 'a1')];
});
afterEach(() => rmSync(dir, { recursive: true }));

const key = (text: string): Buffer => Buffer.from(text);

/** Writes a backup of a store with a deleted key, a leased key and a plain key. */
async function writeBackup(): Promise<void> {
  const state = createStateMachine(store() as never);
  const commands = [
    { type: 'put', key: key('deleted'), value: key('by mistake') },
    { type: 'put', key: key('leased'), value: key('x'), lease: 1 },
    { type: 'put', key: key('kept'), value: key('y') },
    { type: 'delete', key: key('deleted') },
  ];
  state.apply(1, encodeEntry({ type: 'open', ttl: 60_000 }));
  for (const [i, command] of commands.entries()) state.apply(i + 2, commandEntry(1, i + 1, command));
  const writer = await createBackup(file, { cluster: 'shop', node: 'a3', configuration: 4, index: 5 });
  for await (const chunk of state.snapshot()) await writer.write(Buffer.from(chunk as Uint8Array));
  await writer.commit();
}

/** Starts the restored member as a single-member cluster. */
async function startRestored(): Promise<StoreMember> {
  const members = ['a1'];
  const member = await replicate(store, {
    id: 'a1',
    members,
    cluster: 'new',
    data,
    transport: memoryNetwork(members).transport('a1'),
    tick: 5,
    check: false,
    log: () => {},
  });
  onTestFinished(() => member.stop().catch(() => {}));
  return member;
}

const restore = (): ReturnType<typeof restoreBackup> =>
  restoreBackup(store, file, { id: 'a1', data, address: '', cluster: 'new' });

test('a restored cluster closes all sessions and reuses no revision', async () => {
  await writeBackup();
  const restored = await restore();
  expect(restored).toMatchObject({ from: { cluster: 'shop', index: 5 }, configuration: 2, sessions: 1 });
  const first = await startRestored();
  const keysAt = async (member: StoreMember, revision?: number): Promise<unknown> => {
    const all = { key: key('\0'), rangeEnd: key('\0') };
    const reply = await member.read({ type: 'range', ...all, revision });
    return 'kvs' in reply ? reply.kvs.map((kv) => String(kv.key)) : reply;
  };
  expect(await keysAt(first)).toEqual(['kept']);
  expect(await keysAt(first, 4)).toEqual(['deleted', 'kept', 'leased']);
  // The backup ends at revision 5. The old cluster may have used later revisions for other changes.
  for (const revision of [6, 600])
    await expect(keysAt(first, revision)).rejects.toMatchObject({ code: 'compacted' });
  expect(first.status()).toMatchObject({ configuration: 2, identity: restored.identity, cluster: 'new' });
  const result = await first.execute({ type: 'put', key: key('new'), value: key('z') });
  expect(result.revision).toBeGreaterThan(1_000_000_000);
  await first.stop();
  expect(await keysAt(await startRestored())).toEqual(['kept', 'new']);
});

test('rejects a directory with data, a corrupt backup and a backup of another application', async () => {
  await writeBackup();
  await restore();
  await expect(restore()).rejects.toThrow('a1 already contains member data (configuration.2)');
  rmSync(data, { recursive: true });
  await expect(
    restoreBackup(listApplication as never, file, { id: 'a1', data, address: '' }),
  ).rejects.toThrow('failed to restore a snapshot');
  const bytes = readFileSync(file);
  writeFileSync(file, bytes.with(300, 7));
  await expect(restore()).rejects.toThrow(/corrupt at byte \d+: .*\. This backup cannot be restored/);
  expect(readdirSync(dir)).toEqual(['shop.backup']);
});

test('history stays readable across two restores and a snapshot, but a watch cannot cross a restore', async () => {
  const skippedCount = 1_000_000_000;
  const context = { index: 1, session: 1, isOpen: () => true };
  const original = store();
  const put = (value: string): unknown =>
    original.apply({ type: 'put', key: key('k'), value: key(value) }, context);
  put('first');
  original.renumber?.(skippedCount);
  put('second');
  original.renumber?.(skippedCount);
  const copy = store();
  await copy.restore(original.snapshot() as AsyncIterable<Uint8Array>);
  const compacted = expect.objectContaining({ code: 'compacted' });
  for (const application of [original, copy]) {
    const range = (revision: number) => ({ type: 'range', key: key('k'), revision }) as const;
    const read = (revision: number): string => {
      const reply = application.query(range(revision));
      return 'kvs' in reply ? reply.kvs.map(({ value }) => String(value)).join() : 'no range';
    };
    const watch = (revision: number): unknown =>
      application.subscribe?.({ type: 'watch', key: key('k'), revision }, () => true);
    expect([1, 2, skippedCount + 2, skippedCount + 3, 2 * skippedCount + 3].map(read)).toEqual([
      '',
      'first',
      'first',
      'second',
      'second',
    ]);
    for (const skipped of [3, skippedCount + 1, skippedCount + 4, 2 * skippedCount + 2]) {
      expect(() => read(skipped)).toThrow(compacted);
      expect(() =>
        application.apply({ type: 'txn', compare: [], success: [range(skipped)] }, context),
      ).toThrow(compacted);
    }
    for (const revision of [1, 2, 3, skippedCount + 3, 2 * skippedCount + 2])
      expect(() => watch(revision)).toThrow(compacted);
    for (const revision of [0, 2 * skippedCount + 3]) expect(() => watch(revision)).not.toThrow();
    expect(application.query({ type: 'status' })).toMatchObject({ compacted: 2 * skippedCount + 3 });
    application.apply({ type: 'compact', revision: skippedCount + 3 }, context);
    expect(() => read(2)).toThrow(compacted);
  }
});
