import {
  appendFileSync,
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  renameSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, describe, expect, it } from 'vitest';
import { RotationMarker } from './split-lines.js';
import { streamBatches } from './stream.js';
import { tail } from './tail.js';

const dir = mkdtempSync(join(tmpdir(), 'synod-tail-'));
const file = join(dir, 'log');
afterAll(() => rmSync(dir, { recursive: true, force: true }));
beforeEach(() => {
  rmSync(dir, { recursive: true });
  mkdirSync(dir);
  writeFileSync(file, 'one\n');
});

/** Concatenates the chunks, with `|` marking each rotation. */
async function textOf(chunks: AsyncIterable<Uint8Array>): Promise<string> {
  const parts: Uint8Array[] = [];
  for await (const chunk of chunks)
    parts.push(chunk instanceof RotationMarker ? Buffer.from('|') : chunk.slice());
  return Buffer.concat(parts).toString();
}

describe('tailing a growing file', () => {
  it('yields appended data until it is aborted', async () => {
    const stop = new AbortController();
    const later = ['two\n', 'three\n'];
    const write = (): void => {
      const next = later.shift();
      if (next === undefined) stop.abort();
      else appendFileSync(file, next);
    };
    expect(await textOf(tail(file, stop.signal, { onIdle: write }))).toBe('one\ntwo\nthree\n');
  });

  it('yields everything written before the abort, and nothing later', async () => {
    const stop = new AbortController();
    const chunks = tail(file, stop.signal, {
      onIdle: () => {
        appendFileSync(file, 'two\n');
        stop.abort();
      },
    });
    expect(await textOf(chunks)).toBe('one\ntwo\n');
    expect(await textOf(tail(file, AbortSignal.abort()))).toBe('one\ntwo\n');

    const long = 'x'.repeat(100_000);
    writeFileSync(file, long);
    let length = 0;
    const stopped = new AbortController();
    stopped.abort();
    for await (const chunk of tail(file, stopped.signal)) {
      // The writer outpaces the reader.
      if (length === 0) appendFileSync(file, long);
      length += chunk.length;
    }
    expect(length).toBeLessThan(200_000);
    expect(length).toBeGreaterThanOrEqual(100_000);
  });

  it('fails if the file does not exist', async () => {
    const chunks = tail(join(dir, 'gone'), new AbortController().signal);
    await expect(textOf(chunks)).rejects.toThrow('cannot be read: no such file');
  });
});

type Change = () => void;

const append =
  (text: string, suffix = ''): Change =>
  () =>
    appendFileSync(file + suffix, text);
const rename =
  (to: string, from = ''): Change =>
  () =>
    renameSync(file + from, file + to);
const copy =
  (to: string): Change =>
  () =>
    copyFileSync(file, file + to);
const truncate: Change = () => truncateSync(file);

/** Applies one group of changes each time the reader is idle, and aborts the reader right after the last group. */
function follow(groups: readonly (readonly Change[])[], losses: string[] = []): AsyncIterable<Uint8Array> {
  const stop = new AbortController();
  const pending = [...groups];
  const onIdle = (): void => {
    for (const change of pending.shift() ?? []) change();
    if (pending.length === 0) stop.abort();
  };
  return tail(file, stop.signal, { onIdle, onLoss: (message) => void losses.push(message) });
}

describe('a rotated log', () => {
  it.each<[string, readonly (readonly Change[])[], string]>([
    ['a rename', [[rename('.1'), append('two\n')]], 'one\n|two\n'],
    ['a deletion', [[() => rmSync(file), append('two\n')]], 'one\n|two\n'],
    ['a gap before the new file appears', [[rename('.1')], [], [append('two\n')]], 'one\n|two\n'],
    [
      'unread lines in the old file',
      [[append('two\n'), rename('.1'), append('three\n')]],
      'one\ntwo\n|three\n',
    ],
    [
      'a writer that reopens the log late',
      [[rename('.1'), append('')], [append('two\n', '.1')], [append('three\n')]],
      'one\ntwo\n|three\n',
    ],
    [
      'two renames',
      [
        [rename('.1'), append('two\n')],
        [rename('.2', '.1'), rename('.1'), append('three\n')],
      ],
      'one\n|two\n|three\n',
    ],
    [
      'two renames between polls',
      [[rename('.1'), append('two\n'), rename('.2', '.1'), rename('.1'), append('three\n')]],
      'one\n|two\n|three\n',
    ],
    [
      'two renames that leave an empty log',
      [[rename('.2'), append('two\n'), rename('.1'), append('')]],
      'one\n|two\n|',
    ],
    [
      'copytruncate with unread lines',
      [[append('two\n'), copy('.1'), truncate], [append('three\n')]],
      'one\ntwo\n|three\n',
    ],
    [
      'copytruncate of a file that regrows before the next poll',
      [[copy('.1'), truncate, append('two\nthree\n')]],
      'one\n|two\nthree\n',
    ],
    [
      'two copytruncates between polls',
      [[copy('.2'), truncate, append('two\n'), copy('.1'), truncate, append('three\n')]],
      'one\n|two\n|three\n',
    ],
    [
      'copytruncate of a generation that was never seen',
      [
        [copy('.2'), truncate],
        [append('two\n'), copy('.1'), truncate],
      ],
      'one\n||two\n|',
    ],
    ['copytruncate without O_APPEND', [[copy('.1'), truncate, append('\0\0\0\0two\n')]], 'one\n|two\n'],
  ])('is read once and in order after %s', async (_, groups, text) => {
    writeFileSync(`${file}.9`, 'archived before the start\n');
    const losses: string[] = [];
    expect(await textOf(follow(groups, losses))).toBe(text);
    expect(losses).toEqual([]);
  });

  it.each<[string, readonly (readonly Change[])[]]>([
    ['no uncompressed copy was found', [[truncate, append('two\n')]]],
    ['appended to the old file', [[rename('.1'), append('two\n')], [append('late\n', '.1')]]],
  ])('reports lines that may be lost: %s', async (message, groups) => {
    const losses: string[] = [];
    expect(await textOf(follow(groups, losses))).toBe('one\n|two\n');
    expect(losses).toEqual([expect.stringContaining(message)]);
  });
});

describe('a rotated trace', () => {
  const header = '{"trace":1,"spec":"S"}\n';
  async function eventsOf(rest: string, next: string): Promise<readonly string[]> {
    writeFileSync(file, `${header}{"action":"A"}\n${rest}`);
    const { events } = await streamBatches({ chunks: follow([[rename('.1'), append(next)]]), file: 'log' });
    const found: string[] = [];
    for await (const { action, place } of events) found.push(`${action}:${place.line}`);
    return found;
  }

  it.each([
    ['restarts the line numbers', '', '{"action":"B"}\n', ['A:2', 'B:1']],
    ['may repeat its header', '', '{"trace":1,"spec":"S","meta":2}\n{"action":"B"}\n', ['A:2', 'B:2']],
    ['may lack the last newline', '{"action":"B"}', '{"action":"C"}', ['A:2', 'B:3', 'C:1']],
    ['may be split within a line', '{"acti', 'on":"B"}\n{"action":"C"}\n', ['A:2', 'B:1', 'C:2']],
  ])('%s', async (_, rest, next, events) => {
    expect(await eventsOf(rest, next)).toEqual(events);
  });

  it('is rejected if the rest of a line is lost', async () => {
    await expect(eventsOf('{"acti', '{"action":"C"}\n')).rejects.toMatchObject({
      code: 'json',
      place: { line: 3 },
    });
  });

  it('is rejected if the new file has a different header', async () => {
    await expect(eventsOf('', '{"trace":1,"spec":"T"}\n')).rejects.toMatchObject({ code: 'second-header' });
  });
});
