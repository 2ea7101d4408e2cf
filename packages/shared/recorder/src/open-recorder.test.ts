import {
  appendFileSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { openRecorder, type RecordedHeader, type WrittenEvent } from './index.js';

const header = { trace: 1, spec: 'P', constants: { N: 3, M: { x: 1, y: 2 } } } as const;
let dir: string;
let path: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'recorder-'));
  path = join(dir, 'a.ndjson');
});
afterEach(() => rmSync(dir, { recursive: true }));

/** Simulates one run of a process that records one event. Returns the events that it found in the file. */
function runOnce(action: string, process = 'a', runHeader: RecordedHeader = header): readonly WrittenEvent[] {
  const events: WrittenEvent[] = [];
  const { recorder } = openRecorder(path, {
    process,
    header: runHeader,
    onEvent: (event) => void events.push(event),
  });
  recorder.record({ action });
  recorder.close();
  return events;
}

describe('a recorder on a file', () => {
  it('creates no file before the first event', () => {
    const { recorder, found } = openRecorder(path, { process: 'a', header });
    recorder.close();
    expect(found).toBeUndefined();
    expect(existsSync(path)).toBe(false);
  });

  it('resumes an existing trace, and reports its events', () => {
    expect(runOnce('A')).toEqual([]);
    expect(runOnce('B', 'a', { ...header, constants: { M: { y: 2, x: 1 }, N: 3 }, meta: 1 })).toHaveLength(1);
    const events = runOnce('C');
    expect(events).toEqual([
      { process: 'a', seq: 0, clock: { a: 1 }, action: 'A' },
      { process: 'a', seq: 1, clock: { a: 2 }, action: 'B' },
    ]);
    expect(readFileSync(path, 'utf8').split('\n')).toHaveLength(5);
  });

  it('truncates a torn last line, even if it is the header', () => {
    runOnce('A');
    const before = readFileSync(path, 'utf8');
    appendFileSync(path, '{"process":"a","seq":1,"clock":{"a":2},"action":"B"}');
    const { recorder, found } = openRecorder(path, { process: 'a', header });
    recorder.close();
    expect(found).toMatchObject({ cut: 52, seq: 1 });
    expect(readFileSync(path, 'utf8')).toBe(before);
    writeFileSync(path, before.slice(0, 10));
    runOnce('A');
    expect(readFileSync(path, 'utf8')).toBe(before);
  });

  it('rewrites the resumed trace file if sync is set', () => {
    runOnce('A');
    const before = readFileSync(path, 'utf8');
    const { ino } = statSync(path);
    appendFileSync(path, 'torn');
    const { recorder, found } = openRecorder(path, { process: 'a', header, sync: true });
    expect(found).toMatchObject({ cut: 4, seq: 1 });
    expect(readFileSync(path, 'utf8')).toBe(before);
    expect(statSync(path).ino).not.toBe(ino);
    recorder.record({ action: 'B' });
    recorder.close();
    expect(runOnce('C').map(({ action }) => action)).toEqual(['A', 'B']);
    expect(readdirSync(dir)).toEqual(['a.ndjson']);
  });

  it('rejects the trace of another process or header, and leaves it unchanged', () => {
    runOnce('A');
    appendFileSync(path, 'torn');
    const before = readFileSync(path, 'utf8');
    expect(() => runOnce('B', 'b')).toThrow(`${path}:2: this event belongs to process a,`);
    expect(() => runOnce('B', 'a', { ...header, spec: 'Q' })).toThrow(
      `${path}:1: spec: the trace was started with "P", but the value is now "Q". Restore the original value, or use a new trace file.`,
    );
    expect(() => runOnce('B', 'a', { ...header, hidden: ['H'] })).toThrow(
      'hidden: the trace was started with none, but the value is now ["H"].',
    );
    expect(() => runOnce('B', 'a', { ...header, constants: { N: 'x'.repeat(99) } })).toThrow(
      /is now \{"N":"x{74}…\. Restore/u,
    );
    expect(readFileSync(path, 'utf8')).toBe(before);
    writeFileSync(path, before.replace('"clock"', '"total"'));
    expect(() => runOnce('B')).toThrow(
      'order: the trace was started with "total", but the recorder writes "clock".',
    );
  });

  it.each([
    ['causal', 'causal', 'causal', undefined],
    ['clock', 'causal', 'clock', { '#dropped': ['header.order'] }],
  ])('resumes a trace that was begun with %s, given %s, as %s', (begun, given, order, meta) => {
    runOnce('A', 'a', { ...header, order: begun });
    const { recorder } = openRecorder(path, { process: 'a', header: { ...header, order: given } });
    recorder.record({ action: 'B' });
    recorder.record({ action: 'C' });
    recorder.close();
    const lines = readFileSync(path, 'utf8').trimEnd().split('\n');
    expect(lines.map((line): unknown => JSON.parse(line))).toEqual([
      { ...header, order },
      { process: 'a', seq: 0, clock: { a: 1 }, action: 'A' },
      { process: 'a', seq: 1, clock: { a: 2 }, action: 'B', meta },
      { process: 'a', seq: 2, clock: { a: 3 }, action: 'C' },
    ]);
    expect(runOnce('D', 'a', { ...header, order: given }).map((event) => event.meta)).toEqual([
      undefined,
      undefined,
      undefined,
    ]);
  });

  it('refuses to continue a causal trace with "clock"', () => {
    runOnce('A', 'a', { ...header, order: 'causal' });
    expect(() => runOnce('B')).toThrow(expect.objectContaining({ code: 'other-header' }));
  });

  it('fails immediately if the file cannot be read or written', () => {
    expect(() => openRecorder(dir, { process: 'a', header })).toThrow(/cannot read the trace .*EISDIR/u);
    expect(() => openRecorder(join(dir, 'no', 'a'), { process: 'a', header })).toThrow(
      /cannot write the trace .*ENOENT/u,
    );
  });
});
