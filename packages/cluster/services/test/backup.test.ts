import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Backup } from '@synod/log';
import { createBackup, openBackup } from '@synod/log/internal';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { backUp, backUpFromAny } from '../src/client/backup.js';
import type { Dial } from '../src/client/member-connection.js';
import { store } from '../src/index.js';
import { decodeData } from '../src/protocol/data.js';
import { encodeEntry } from '../src/protocol/entry.js';
import { decodeServiceRequest } from '../src/protocol/messages.js';
import { type BackupStream, sendBackup } from '../src/server/send-backup.js';
import { createStateMachine, type SessionStateMachine } from '../src/state/machine.js';
import { commandEntry } from './applications.js';
import { clientOf, type MemoryService, memoryService, turn } from './memory-service.js';

let dir: string;
let file: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'synod-backup-'));
  file = join(dir, 'shop.backup');
});
afterEach(() => rmSync(dir, { recursive: true }));

const target = (): Parameters<typeof backUpFromAny>[2] => ({ file, timeout: 10_000 });

async function bytesOf(chunks: AsyncIterable<Uint8Array | string>): Promise<Buffer> {
  const all: Buffer[] = [];
  for await (const chunk of chunks) all.push(Buffer.from(chunk as string));
  return Buffer.concat(all);
}

/** Opens a session, and writes a value of 40,000 bytes under each of `keys` keys. */
function fill(state: Pick<SessionStateMachine, 'apply'>, keys: number): void {
  state.apply(1, encodeEntry({ type: 'open', ttl: 1000 }));
  for (let i = 1; i <= keys; i += 1) {
    const command = { type: 'put', key: Buffer.from(`${i}`), value: Buffer.alloc(40_000, i) };
    state.apply(i + 1, commandEntry(1, i, command, i - 1));
  }
}

test('a backup under load is a consistent snapshot, and includes all writes acknowledged before it started', async () => {
  const service = memoryService(store);
  const client = clientOf(service);
  const put = (i: number): Promise<unknown> =>
    client.execute({ type: 'put', key: Buffer.from(`${i % 50}`), value: Buffer.alloc(10_000, i) });
  for (let i = 0; i < 30; i += 1) await put(i);
  const acknowledged = service.entries.length;
  const running = backUpFromAny(['a1'], service.dial, target());
  const load = { isDone: false };
  void running.finally(() => {
    load.isDone = true;
  });
  for (let i = 30; !load.isDone; i += 1) await put(i);
  const { index, bytes, member } = await running;
  expect(member).toBe('a1');
  expect(index).toBeGreaterThanOrEqual(acknowledged);
  expect(service.entries.length).toBeGreaterThan(index + 5);
  const other = createStateMachine(store() as never);
  for (const [i, entry] of service.entries.slice(0, index).entries()) other.apply(i + 1, encodeEntry(entry));
  const backup: Backup = await openBackup(file);
  expect(backup).toMatchObject({ cluster: 'log', node: 'a1', configuration: 1, index, size: bytes });
  expect((await bytesOf(other.snapshot())).equals(await backup.read(0, bytes))).toBe(true);
  await backup.close();
  expect(readdirSync(dir)).toEqual(['shop.backup']);
});

test.each([
  ['that loses its connection', 'lost the connection to a1 before the backup was complete'],
  ['that is cancelled', 'enough'],
])('a backup %s leaves the previous backup and no other file', async (_, message) => {
  const old = await createBackup(file, { cluster: 'log', node: 'a1', configuration: 1, index: 7 });
  await old.commit();
  const service = memoryService(store);
  fill(service.machine, 100);
  const end = new AbortController();
  const running = backUpFromAny(['a1'], service.dial, { ...target(), signal: end.signal });
  const stop = async (): Promise<void> => {
    while (service.sent < 2_000_000) await turn();
    if (message.includes('lost')) service.dropConnections();
    else end.abort(new Error('enough'));
  };
  await Promise.all([stop(), expect(running).rejects.toThrow(message)]);
  expect(readdirSync(dir)).toEqual(['shop.backup']);
  const previousBackup = await openBackup(file);
  expect(previousBackup.index).toBe(7);
  await previousBackup.close();
});

test('a cancelled backup rejects immediately, even if no member responds', async () => {
  const end = new AbortController();
  const silent: Dial = () => new Promise(() => {});
  const running = backUpFromAny(['a1'], silent, { ...target(), signal: end.signal });
  end.abort(new Error('enough'));
  await expect(running).rejects.toThrow('enough');
});

test('distinguishes a member of an earlier version from a slow one', async () => {
  const service: MemoryService = memoryService(store);
  const older: Dial = async (address) => {
    const channel = await service.dial(address);
    const send = (bytes: Uint8Array): void => {
      if (decodeServiceRequest(bytes)?.type !== 'backup') channel.send(bytes);
    };
    return new Proxy(channel, { get: (from, name) => (name === 'send' ? send : Reflect.get(from, name)) });
  };
  await expect(backUpFromAny(['a1'], older, target())).rejects.toThrow('a1 runs an older version');
  expect(readdirSync(dir)).toEqual([]);
});

const healthy = {
  quarantine: { isActive: false, isDisputed: false, onActive() {} },
  verifyState: async () => undefined,
};

test('a member respects flow control, and limits concurrent backups', async () => {
  const state = createStateMachine(store() as never);
  fill(state, 100);
  const source = {
    ...healthy,
    machine: state,
    readBarrier: async () => {},
    status: () => ({ cluster: 'log', member: 'a1', configuration: 1 }),
  };
  const progress = { sent: 0 };
  const respond = (bytes: Uint8Array | undefined): void => {
    progress.sent += bytes?.length ?? 0;
  };
  const first = sendBackup(source, respond);
  // Each stream pauses by the clock, so the second could otherwise finish before the first has filled its window.
  while (progress.sent <= 1_048_576) await turn();
  // Another client acknowledges everything, and completes its backup meanwhile.
  const second: BackupStream = sendBackup(source, (bytes) => {
    setImmediate(() => second.acknowledge(bytes?.length ?? 0));
  });
  await second.done;
  expect(progress.sent).toBeLessThan(1_500_000);
  const others = Array.from({ length: 3 }, () => sendBackup(source, () => {}));
  let refused = '';
  await sendBackup(source, (bytes) => {
    refused = Buffer.from(bytes ?? []).toString();
  }).done;
  expect(refused).toContain('already sending 4 backups');
  for (const { stop } of others) stop();
  const acknowledging = setInterval(() => first.acknowledge(1_000_000), 1);
  await first.done;
  clearInterval(acknowledging);
  expect(progress.sent).toBeGreaterThan(4_000_000);
});

test('a backup is not completed if a late report has started a dispute meanwhile', async () => {
  const quarantine = { ...healthy.quarantine };
  const source = {
    ...healthy,
    quarantine,
    machine: createStateMachine(store() as never),
    readBarrier: async () => {},
    status() {
      quarantine.isDisputed = true;
      return { cluster: 'log', member: 'a1', configuration: 1 };
    },
  };
  let last: unknown;
  await sendBackup(source, (bytes) => {
    last = bytes && decodeData(bytes);
  }).done;
  expect(last).toMatchObject({ refused: { code: 'no-backup' } });
});

test('the snapshot is taken after the read barrier', async () => {
  const state = createStateMachine(store() as never);
  const source = {
    ...healthy,
    machine: state,
    readBarrier: async () => fill(state, 3),
    status: () => ({ cluster: 'log', member: 'a1', configuration: 1 }),
  };
  const responses: unknown[] = [];
  await sendBackup(source, (bytes) => responses.push(bytes && decodeData(bytes))).done;
  expect(responses.slice(0, 2)).toEqual([{ answer: null }, { answer: { ...source.status(), index: 4 } }]);
});

test('does not replace a file that is not a backup', async () => {
  await expect(backUp(['127.0.0.1:1'], dir)).rejects.toThrow('already exists and is a directory');
  await expect(backUp(['127.0.0.1:1'], import.meta.filename)).rejects.toThrow('is not an intact backup');
  await expect(backUp(['here'], file)).rejects.toThrow('Invalid address "here"');
  await expect(backUp('127.0.0.1:1' as never, file)).rejects.toThrow('Expected an array of member addresses');
});
