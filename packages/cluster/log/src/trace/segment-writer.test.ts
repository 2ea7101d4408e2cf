import { expect, test } from 'vitest';
import { SegmentWriter } from './segment-writer.js';

function setup(): {
  readonly writer: SegmentWriter;
  readonly disk: { error?: string | undefined; now: number; writeMs: number };
  readonly segments: string[];
  readonly events: string[];
} {
  const segments: string[] = [];
  const events: string[] = [];
  const disk: ReturnType<typeof setup>['disk'] = { now: 0, writeMs: 0 };
  const check = (): void => {
    disk.now += disk.writeMs;
    if (disk.error !== undefined) throw new Error(disk.error);
  };
  const files = {
    clockUpperBound: () => 0,
    open(header: string) {
      check();
      segments.push(header);
    },
    write(lines: string) {
      check();
      segments.push(`${segments.pop()}${lines}`);
    },
    isFull: false,
    close() {},
  };
  const header = (cause: object): string => `${Object.values(cause).join(' ')}:`;
  const writer = new SegmentWriter(
    files,
    header,
    ({ event }) => void events.push(event),
    () => disk.now,
  );
  writer.start();
  return { writer, disk, segments, events };
}

function write(writer: SegmentWriter, line: string): void {
  writer.add(line);
  writer.flush();
}

test('on a full disk, lines are dropped, the error is logged once, and the next segment header records it', () => {
  const { writer, disk, segments, events } = setup();
  write(writer, 'a');
  disk.error = 'ENOSPC';
  write(writer, 'b');
  disk.now += 1000;
  write(writer, 'c');
  disk.error = undefined;
  write(writer, 'd');
  disk.now += 1000;
  writer.flush();
  write(writer, 'e');
  expect(segments).toEqual(['start:a', 'gap ENOSPC:e']);
  expect(events).toEqual(['trace-gap', 'trace-resumed']);
});

test('recording is suspended after three slow writes in a row, but not after fewer', () => {
  const { writer, disk, segments, events } = setup();
  for (const [i, writeMs] of [300, 300, 0, 300, 300, 300, 0].entries()) {
    disk.writeMs = writeMs;
    write(writer, String(i));
  }
  expect(segments).toEqual(['start:012345']);
  expect(events).toEqual(['trace-gap']);
});
