import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryDir } from '@synod/testing';
import { afterEach, expect, it, vi } from 'vitest';
import { exitCodeOf } from '../../terminal/conclusion.js';
import type { HistoryOptions } from './check-file.js';
import { historyCommand } from './handler.js';

afterEach(() => vi.restoreAllMocks());

/** The exit code, by default under `--deny suspicious`, followed by the doubts and warnings. */
async function check(histories: readonly (readonly object[])[], options: Partial<HistoryOptions> = {}) {
  vi.spyOn(console, 'log').mockImplementation(() => {});
  const dir = temporaryDir();
  const files = histories.map((events, i) => {
    const file = join(dir, `${i}.ndjson`);
    writeFileSync(file, events.map((event) => JSON.stringify(event)).join('\n'));
    return file;
  });
  const conclusion = await historyCommand(files, { color: false, deny: ['suspicious'], ...options });
  return [exitCodeOf(conclusion), ...conclusion.unchecked.flatMap(({ waiver }) => waiver ?? [])].join(' ');
}

const write = (value: number, key?: unknown, type = 'ok') => [
  { process: 1, type: 'invoke', f: 'write', value, key },
  { process: 1, type, f: 'write', key },
];
const read = (value: number | null, key?: unknown) => [
  { process: 2, type: 'invoke', f: 'read', key },
  { process: 2, type: 'ok', f: 'read', value, key },
];
const refused = [...write(1, 7, 'fail'), ...read(null, 7)];
const good = [...write(1, 7), ...read(1, 7)];

it.each([
  ['every write failed', refused],
  ['the keys differ in type', [...write(1, 7), ...read(null, '7')]],
  ['the reads come first', [...read(null), ...write(1)]],
  ['nothing is written', read(null)],
])('a history is vacuous if %s', async (_, events) => {
  expect(await check([events], { deny: [] })).toBe('2 unobserved-writes');
});

it('one write that could be observed is enough', async () => {
  expect(await check([[...refused, ...good]])).toBe('0');
  expect(console.log).toHaveBeenCalledWith(expect.stringContaining('1 more failed'));
  expect(await check([refused, good])).toBe('0');
  expect(await check([write(1, 7, 'info'), good])).toBe('0');
  const queue = ['enqueue', 'dequeue'].flatMap((f) =>
    ['invoke', 'ok'].map((type) => ({ process: 1, type, f, value: 1 })),
  );
  expect(await check([refused, queue])).toBe('2 unobserved-writes');
  expect(await check([write(1, 7, 'info'), refused])).toBe('2 no-responses unobserved-writes');
  expect(await check([[...write(1, 7, 'info'), ...read(null, 7)]])).toBe('0');
  expect(await check([read(5)], { initial: '5' })).toBe('0');
});

const client = (process: number, times: readonly unknown[], key?: string) =>
  [...write(process, key), ...read(process, key)].map((event, i) => ({ ...event, process, time: times[i] }));
const [outer, inner] = [
  [1, 2, 7, 8],
  [3, 4, 5, 6],
];

it('lists the files of concurrent clients, and the remedy finds the stale read', async () => {
  const clients = [client(1, outer), client(2, inner)];
  expect(await check(clients)).toBe('2 separate-files');
  expect(await check(clients, { deny: [] })).toBe('0 separate-files');
  expect(await check([client(1, outer.map(String)), client(2, inner.map(String))])).toBe('2 separate-files');
  expect(await check([clients.flat().toSorted((a, b) => Number(a.time) - Number(b.time))])).toBe('1');
});

it.each([
  ['the same process', client(1, inner)],
  ['another key', client(2, inner, 'other')],
  ['a later time', client(2, [8, 9, 10, 11])],
  ['no time', client(2, [])],
])('a file with %s is a history of its own', async (_, other) => {
  expect(await check([client(1, outer), other])).toBe('0');
});
