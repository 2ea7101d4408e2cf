import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Backup, createBackup, openBackup } from '@synod/log';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { backUp, backUpOver } from '../src/client/back-up.js';
import type { Dial } from '../src/client/member-link.js';
import { decodeData } from '../src/data.js';
import { store } from '../src/index.js';
import { type Sending, sendBackup } from '../src/server/send-backup.js';
import { decodeServiceRequest } from '../src/server/service-wire.js';
import { encodeEntry } from '../src/state/entry.js';
import { type Machine, machine } from '../src/state/machine.js';
import { run } from './applications.js';
import { clientOf, type MemoryService, memoryService, turn } from './memory-service.js';

let folder: string;
let file: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'synod-backup-'));
  file = join(folder, 'shop.backup');
});
afterEach(() => rmSync(folder, { recursive: true }));

const wanted = (): Parameters<typeof backUpOver>[2] => ({ file, timeout: 10_000 });

async function bytesOf(chunks: AsyncIterable<Uint8Array | string>): Promise<Buffer> {
  const all: Buffer[] = [];
  for await (const chunk of chunks) all.push(Buffer.from(chunk as string));
  return Buffer.concat(all);
}

/** Opens a session, and puts values of 40,000 bytes under so many keys. */
function fill(state: Pick<Machine, 'apply'>, keys: number): void {
  state.apply(1, encodeEntry({ type: 'open', ttl: 1000 }));
  for (let at = 1; at <= keys; at += 1) {
    const command = { type: 'put', key: Buffer.from(`${at}`), value: Buffer.alloc(40_000, at) };
    state.apply(at + 1, run(1, at, command, at - 1));
  }
}

test('a backup has the state after one command, and all that was acknowledged before, while commands go on', async () => {
  const service = memoryService(store);
  const client = clientOf(service);
  const put = (at: number): Promise<unknown> =>
    client.execute({ type: 'put', key: Buffer.from(`${at % 50}`), value: Buffer.alloc(10_000, at) });
  for (let at = 0; at < 30; at += 1) await put(at);
  const acknowledged = service.entries.length;
  const going = backUpOver(['a1'], service.dial, wanted());
  const load = { isOver: false };
  void going.finally(() => {
    load.isOver = true;
  });
  for (let at = 30; !load.isOver; at += 1) await put(at);
  const { index, bytes, member } = await going;
  expect(member).toBe('a1');
  expect(index).toBeGreaterThanOrEqual(acknowledged);
  expect(service.entries.length).toBeGreaterThan(index + 5);
  const other = machine(store() as never);
  for (const [at, entry] of service.entries.slice(0, index).entries())
    other.apply(at + 1, encodeEntry(entry));
  const backup: Backup = await openBackup(file);
  expect(backup).toMatchObject({ cluster: 'log', node: 'a1', configuration: 1, index, size: bytes });
  expect((await bytesOf(other.snapshot())).equals(await backup.read(0, bytes))).toBe(true);
  await backup.close();
  expect(readdirSync(folder)).toEqual(['shop.backup']);
});

test.each([
  ['that loses its connection', 'the connection to a1 was lost before the backup was whole'],
  ['that somebody gives up', 'enough'],
])('a backup %s leaves the older one, and nothing else', async (_, message) => {
  const old = await createBackup(file, { cluster: 'log', node: 'a1', configuration: 1, index: 7 });
  await old.commit();
  const service = memoryService(store);
  fill(service.machine, 100);
  const end = new AbortController();
  const going = backUpOver(['a1'], service.dial, { ...wanted(), signal: end.signal });
  const stop = async (): Promise<void> => {
    while (service.sent < 2_000_000) await turn();
    if (message.includes('lost')) service.cut();
    else end.abort(new Error('enough'));
  };
  await Promise.all([stop(), expect(going).rejects.toThrow(message)]);
  expect(readdirSync(folder)).toEqual(['shop.backup']);
  const kept = await openBackup(file);
  expect(kept.index).toBe(7);
  await kept.close();
});

test('a backup that is given up ends at once, also where nobody answers', async () => {
  const end = new AbortController();
  const silent: Dial = () => new Promise(() => {});
  const going = backUpOver(['a1'], silent, { ...wanted(), signal: end.signal });
  end.abort(new Error('enough'));
  await expect(going).rejects.toThrow('enough');
});

test('a member of an older version is told from one that is slow', async () => {
  const service: MemoryService = memoryService(store);
  const older: Dial = async (address) => {
    const channel = await service.dial(address);
    const send = (bytes: Uint8Array): void => {
      if (decodeServiceRequest(bytes)?.type !== 'backup') channel.send(bytes);
    };
    return new Proxy(channel, { get: (from, name) => (name === 'send' ? send : Reflect.get(from, name)) });
  };
  await expect(backUpOver(['a1'], older, wanted())).rejects.toThrow('a1 runs an older version');
  expect(readdirSync(folder)).toEqual([]);
});

test('a member sends no more than its client takes, and gives few backups at once', async () => {
  const state = machine(store() as never);
  fill(state, 100);
  const source = {
    machine: state,
    current: async () => {},
    status: () => ({ cluster: 'log', member: 'a1', configuration: 1 }),
  };
  const given = { sent: 0 };
  const answer = (bytes: Uint8Array | undefined): void => {
    given.sent += bytes?.length ?? 0;
  };
  const first = sendBackup(source, answer);
  // Another client takes everything, and has a whole backup meanwhile.
  const second: Sending = sendBackup(source, (bytes) => {
    setImmediate(() => second.taken(bytes?.length ?? 0));
  });
  await second.done;
  expect(given.sent).toBeGreaterThan(1_000_000);
  expect(given.sent).toBeLessThan(1_500_000);
  const others = Array.from({ length: 3 }, () => sendBackup(source, () => {}));
  let refused = '';
  await sendBackup(source, (bytes) => {
    refused = Buffer.from(bytes ?? []).toString();
  }).done;
  expect(refused).toContain('this member gives 4 backups already');
  for (const { stop } of others) stop();
  const taking = setInterval(() => first.taken(1_000_000), 1);
  await first.done;
  clearInterval(taking);
  expect(given.sent).toBeGreaterThan(4_000_000);
});

test('the state is that of the moment at which the member knows to be current', async () => {
  const state = machine(store() as never);
  const source = {
    machine: state,
    current: async () => fill(state, 3),
    status: () => ({ cluster: 'log', member: 'a1', configuration: 1 }),
  };
  const answers: unknown[] = [];
  await sendBackup(source, (bytes) => answers.push(bytes && decodeData(bytes))).done;
  expect(answers.slice(0, 2)).toEqual([{ answer: null }, { answer: { ...source.status(), index: 4 } }]);
});

test('a file that is no backup is not replaced', async () => {
  await expect(backUp(['127.0.0.1:1'], folder)).rejects.toThrow('is there already, and is a folder');
  await expect(backUp(['127.0.0.1:1'], import.meta.filename)).rejects.toThrow('is no whole backup');
  await expect(backUp(['here'], file)).rejects.toThrow('"here" is no address');
  await expect(backUp('127.0.0.1:1' as never, file)).rejects.toThrow('are no list: give one, such as [');
});
