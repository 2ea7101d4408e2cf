import { spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connectStore, replicate, type ServiceMember, store } from '@synod/services';
import { freePorts, settled } from '@synod/testing';
import { afterAll, afterEach, beforeAll, expect, it, vi } from 'vitest';
import { program } from '../../src/program.js';
import { root } from '../synod.js';

const dir = mkdtempSync(join(tmpdir(), 'synod-services-'));
let member: Pick<ServiceMember<unknown, unknown, unknown, unknown>, 'status' | 'stop'>;
let address = '';

beforeAll(async () => {
  const [port] = await freePorts(1);
  address = `127.0.0.1:${port}`;
  member = await replicate(store, { id: 'a1', members: { a1: address } });
  await settled([member]);
});

afterAll(async () => {
  await member.stop();
  rmSync(dir, { recursive: true });
});

afterEach(() => {
  vi.restoreAllMocks();
});

/** Runs a command, and returns its exit code and what it printed. */
async function synod(...args: readonly string[]): Promise<readonly [number | undefined, string]> {
  const lines: string[] = [];
  const print = (text: unknown): boolean => lines.push(String(text).trimEnd()) > 0;
  for (const name of ['log', 'error'] as const) vi.spyOn(console, name).mockImplementation(print);
  vi.spyOn(process.stdout, 'write').mockImplementation(print);
  let exitCode: number | undefined;
  const [first = '', second = '', ...rest] = args;
  const endpoints = ['--endpoints', address];
  await program((code) => {
    exitCode = code;
  }).parseAsync([first, second, ...endpoints, ...rest], { from: 'user' });
  vi.restoreAllMocks();
  return [exitCode, lines.filter((line) => line !== '').join('\n')];
}

it('synod kv puts, gets, conditionally updates and deletes keys', async () => {
  expect(await synod('kv', 'put', 'pears', '3')).toEqual([0, '']);
  expect(await synod('kv', 'put', 'bytes', 'AP8=', '--base64')).toEqual([0, '']);
  expect(await synod('kv', 'get', 'pears')).toEqual([0, '3']);
  expect(await synod('kv', 'get', 'plums')).toEqual([1, 'synod: key not found: plums']);
  expect(await synod('kv', 'range')).toEqual([0, 'bytes\tAP8=\npears\t3']);
  const file = join(dir, 'order.json');
  const compare = [{ key: 'pears', target: 'value', result: '=', value: '3' }];
  writeFileSync(
    file,
    `\uFEFF${JSON.stringify({ compare, success: [{ type: 'put', key: 'pears', value: '2' }] })}`,
  );
  expect(await synod('kv', 'txn', file)).toEqual([0, 'all conditions are true']);
  expect(await synod('kv', 'txn', file)).toEqual([1, 'a condition is false']);
  expect(await synod('kv', 'watch', 'pears', '--revision', '1', '--once')).toEqual([0, '2\tput\tpears\t3']);
  // A restored store has revisions this large.
  await expect(synod('kv', 'get', 'pears', '--revision', '1000000004')).rejects.toThrow(
    'revision 1000000004 is a future revision',
  );
  const inner = { type: 'txn', success: [{ type: 'range', keys: 'pears' }] };
  writeFileSync(file, JSON.stringify({ success: [inner] }));
  expect(await synod('kv', 'txn', file)).toEqual([0, 'all conditions are true\npears\t2']);
  await expect(synod('kv', 'txn', join(dir, 'none.json'))).rejects.toThrow('No such file.');
  const [, json] = await synod('kv', 'range', '--json', 'b');
  expect(JSON.parse(json)).toMatchObject({
    format: 1,
    exitCode: 0,
    kvs: [{ key: 'bytes', value: { base64: 'AP8=' } }],
  });
  expect(await synod('kv', 'delete', 'pears')).toEqual([0, 'deleted 1 key']);
  expect(await synod('kv', 'delete', 'pears')).toEqual([1, 'deleted 0 keys']);
});

it('a watch prints previous values in one column', async () => {
  for (const value of ['1', '2']) await synod('kv', 'put', 'kiwis', value);
  await synod('kv', 'delete', 'kiwis');
  const store = await connectStore([address]);
  const { revision } = await store.range('kiwis');
  await store.close();
  const changes: string[] = [];
  for (const back of [2, 1, 0]) {
    const args = ['kiwis', '--revision', `${revision - back}`, '--once', '--prev-kv'];
    changes.push((await synod('kv', 'watch', ...args))[1].replace(/^\d+\t/, ''));
  }
  expect(changes).toEqual(['put\tkiwis\t1', 'put\tkiwis\t2\t1', 'delete\tkiwis\t\t2']);
});

it('a watch prints progress notifications with --progress', async () => {
  const store = await connectStore([address]);
  try {
    const { revision } = await store.put('figs', '1');
    const watching = synod('kv', 'watch', 'figs', '--revision', `${revision + 1}`, '--once', '--progress');
    await vi.waitFor(() => expect(console.log).toHaveBeenCalled(), { timeout: 120_000 });
    await store.put('figs', '2');
    expect(await watching).toEqual([0, `${revision}\tprogress\n${revision + 1}\tput\tfigs\t2`]);
  } finally {
    await store.close();
  }
});

it('synod kv quota prints the size of the store and sets its limits', async () => {
  const [, text] = await synod('kv', 'quota');
  expect(text).toMatch(/^keys and values: \d+ of 1073741824 bytes\nolder revisions: \d+ of \d+ bytes$/);
  expect(await synod('kv', 'quota', '5000000000', '--history', '1000000')).toEqual([
    0,
    expect.stringMatching(/ of 5000000000 bytes\n.* of 1000000 bytes$/),
  ]);
  // A limit that is omitted stays unchanged.
  const [, json] = await synod('kv', 'quota', '0', '--json');
  expect(JSON.parse(json)).toMatchObject({ quota: 0, historyQuota: 1_000_000 });
  await expect(synod('kv', 'put', 'plums', '1')).rejects.toThrow('the store is full');
  await synod('kv', 'quota', '1073741824');
  await expect(synod('kv', 'quota', '1GB')).rejects.toThrow('invalid number of bytes "1GB"');
});

it('synod var supports compare-and-set, and decides a value only once', async () => {
  expect(await synod('var', 'get', 'color')).toEqual([1, 'synod: the variable is not set']);
  expect(await synod('var', 'set', 'color', 'blue', '--absent')).toEqual([0, '']);
  expect(await synod('var', 'compare-and-set', 'color', 'red', 'green')).toEqual([1, expect.any(String)]);
  expect(await synod('var', 'compare-and-set', 'color', 'blue', 'green')).toEqual([0, '']);
  expect(await synod('var', 'get', 'color')).toEqual([0, 'green']);
  expect(await synod('var', 'propose', 'captain', 'ann')).toEqual([0, 'ann']);
  expect(await synod('var', 'propose', 'captain', 'bob')).toEqual([0, 'ann']);
});

it('the example in the documentation updates a key and receives the watch event', async () => {
  const page = readFileSync(join(root, 'docs/store/client.md'), 'utf8');
  const code = /```js\n(import \{ connectStore \}.*?)```/su.exec(page)?.[1] ?? '';
  const file = join(dir, 'pears.mjs');
  const services = new URL('../../../../packages/cluster/services/dist/index.js', import.meta.url).href;
  // Replace the page's addresses, because a real store may be listening on them.
  writeFileSync(
    file,
    code.replace("'synod/services'", `'${services}'`).replaceAll(/127\.0\.0\.1:750\d/g, address),
  );
  const child = spawn(process.execPath, [file], { stdio: ['ignore', 'pipe', 'inherit'] });
  let printed = '';
  for await (const text of child.stdout) {
    printed += String(text);
    if (printed.split('\n').length > 2) break;
  }
  child.kill();
  expect(printed).toBe('3\nput stock/pears 2\n');
});

it('synod lock runs a command with the fencing token, and returns its exit code', async () => {
  const run = join(dir, 'run.mjs');
  writeFileSync(run, 'process.exit(process.env.SYNOD_LOCK_TOKEN > 0 ? 7 : 1);');
  expect(await synod('lock', 'job', '--', process.execPath, run)).toEqual([7, '']);

  const other = await connectStore([address]);
  const held = await other.lock('job');
  await expect(synod('lock', 'job', '--wait', '0.1', '--', process.execPath, run)).rejects.toThrow(
    'lock job is already held',
  );
  // The waiter that timed out has left the queue.
  expect((await other.range({ prefix: 'lock/' })).kvs.map(({ createRevision }) => createRevision)).toEqual([
    held.token,
  ]);
  // Other clients can see the holder and break the lock.
  const [code, table] = await synod('locks', 'list');
  expect([code, table]).toEqual([0, expect.stringMatching(/^job +\d+ +holding +\S+Z +process \d+ on /m)]);
  expect(await synod('locks', 'break', 'job', String(held.token + 1))).toEqual([1, expect.any(String)]);
  expect(await synod('locks', 'break', 'job', String(held.token))).toEqual([0, expect.any(String)]);
  await vi.waitFor(() => expect(held.lost.aborted).toBe(true), 60_000);
  await other.election('shop').campaign('10.0.0.1:80');
  expect(await synod('locks', 'leader', 'shop')).toEqual([0, '10.0.0.1:80']);
  await other.close();
});
