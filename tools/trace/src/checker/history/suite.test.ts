import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryDir } from '@synod/testing';
import { afterEach, describe, expect, it, vi } from 'vitest';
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

describe('the files of concurrent clients', () => {
  const stale = [client(1, outer), client(2, inner)];
  const at = (process: number, events: readonly object[], times: readonly number[]) =>
    events.map((event, i) => ({ ...event, process, time: times[i] }));
  const reading = (value: number) => at(1, [...write(1), ...read(value)], outer);

  it.each([
    ['a stale read', stale, ['2', '1', '0']],
    [
      'a stale read, with times as text',
      [client(1, outer.map(String)), client(2, inner.map(String))],
      ['2', '1', '0'],
    ],
    ['a read of the other client', [reading(2), client(2, inner)], ['2', '0', '1']],
    ['a read that nobody wrote', [reading(9), client(2, inner)], ['1', '1', '1']],
    ['overlapping operations', [client(1, [1, 4, 7, 8]), client(2, [2, 3, 3, 3])], ['0', '0', '0']],
    ['equal times', [client(1, [1, 3, 7, 8]), client(2, [3, 3, 3, 3])], ['0', '0', '0']],
    [
      'a restarted client',
      [client(1, [1, 2, 3, 4]), client(1, [5, 6, 9, 10]), client(2, [4, 4, 7, 8])],
      ['2', '1', '0'],
    ],
    ['times that are too coarse', [client(1, [3, 3, 3, 3]), client(2, [3, 3, 3, 3])], ['2', '2', '0']],
  ])('with %s', async (_, files, [unsaid, together, separately]) => {
    expect(await check(files)).toBe(unsaid);
    expect(await check(files.toReversed())).toBe(unsaid);
    expect(await check(files, { together: true })).toBe(together);
    expect(await check(files, { separately: true })).toBe(separately);
  });

  it('show the conflict in the file that has it, and ask', async () => {
    await check(stale);
    const text = /may be one run.*--together.*--separately\n.*0\.ndjson:3: not linearizable/s;
    expect(console.log).toHaveBeenCalledWith(expect.stringMatching(text));
  });

  it('are inconclusive if they overlap, but a clock steps back', async () => {
    const stepped = client(1, [1, 2, 8, 7]);
    expect(await check([stepped, client(2, inner)], { deny: [] })).toBe('2');
    expect(console.log).toHaveBeenCalledWith(expect.stringMatching(/never decreases.*--separately/));
    expect(await check([stepped, client(2, [9, 10, 11, 12])], { deny: [] })).toBe('0 unused-timestamps');
  });

  it.each([
    ['the same process at the same time', client(1, inner), {}, true],
    ['another process later', client(2, [9, 10, 11, 12]), {}, true],
    ['the same process later', client(1, [9, 10, 11, 12]), {}, false],
    ['a file that is joined', client(2, inner, 'other'), {}, false],
    ['--separately', client(1, inner), { separately: true }, false],
  ])('have a line about scope with %s', async (_, other, options, isListed) => {
    expect(await check([client(1, outer), other], options)).toBe('0');
    const lines = vi.mocked(console.log).mock.calls.filter(([line]) => line.includes('a run of its own'));
    expect(lines).toHaveLength(isListed ? 1 : 0);
  });

  it('are compared beside the file of another kind of object', async () => {
    const queue = ['enqueue', 'dequeue'].flatMap((f) =>
      ['invoke', 'ok'].map((type) => ({ type, f, value: 1 })),
    );
    expect(await check([...stale, at(3, queue, outer)])).toBe('2');
    expect(await check([client(1, outer), at(3, queue, inner)])).toBe('0');
  });

  it.each([
    ['timestamps', client(2, []), /needs a "time"/],
    ['their own processes', client(1, inner), /process 1 is in two files/],
  ])('need %s to be merged', async (_, other, message) => {
    await expect(check([client(1, outer), other], { together: true })).rejects.toThrow(message);
  });
});

it.each([
  ['the same process', client(1, inner)],
  ['another key', client(2, inner, 'other')],
  ['a later time', client(2, [9, 10, 11, 12])],
  ['no time', client(2, [])],
])('a file with %s is a history of its own', async (_, other) => {
  expect(await check([client(1, outer), other])).toBe('0');
});
