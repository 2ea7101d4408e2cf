import { expect, test } from 'vitest';
import type { SnapshotMeta } from '../store.js';
import type { LogSource } from './queue.js';
import { ApplyStream, type LogEntry } from './stream.js';

const bytes = (text: string): Uint8Array => Buffer.from(text);

/** A stream with these executed slots. Each character is one command. */
function setup(
  slots: readonly string[],
  { unread = 1000, stored = '' } = {},
): {
  readonly stream: ApplyStream;
  readonly source: LogSource;
  readonly boundaries: SnapshotMeta[];
} {
  const boundaries: SnapshotMeta[] = [];
  const stream = new ApplyStream(unread);
  const source: LogSource = {
    open: async () => ({
      slot: 3,
      index: 5,
      size: stored.length,
      read: async (from, length) => bytes(stored).subarray(from, from + length),
      close: async () => {},
    }),
    async onSlotApplied(meta) {
      boundaries.push(meta);
      return false;
    },
  };
  let index = 1;
  for (const [i, text] of slots.entries()) {
    const commands = text.split('').map(bytes);
    stream.execute({ type: 'execute', slot: i + 1, index, batch: { bal: 0, slot: i + 1, commands } }, source);
    index += commands.length;
  }
  return { stream, source, boundaries };
}

async function textOf(entry: LogEntry): Promise<string> {
  if (entry.type === 'command') return `${entry.index}${Buffer.from(entry.command).toString()}`;
  let text = `${entry.index}:`;
  for await (const chunk of entry.chunks) text += Buffer.from(chunk).toString();
  return text;
}

/** Reads `count` entries. */
async function read(stream: ApplyStream, count: number, after?: number): Promise<readonly string[]> {
  const texts: string[] = [];
  for await (const entry of stream.entries(after === undefined ? {} : { after })) {
    texts.push(await textOf(entry));
    if (texts.length === count) break;
  }
  return texts;
}

test('commands are delivered once and in order, even across successive iterators', async () => {
  const { stream } = setup(['ab', '', 'cd']);
  expect(await read(stream, 1)).toEqual(['1a']);
  expect(await read(stream, 3)).toEqual(['2b', '3c', '4d']);
});

test('a snapshot is considered only at the end of a fully applied slot', async () => {
  const { stream, boundaries } = setup(['ab', '', 'cd']);
  const loop = stream.entries();
  await loop.next();
  await loop.next();
  expect(boundaries).toEqual([]);
  await loop.next();
  expect(boundaries).toEqual([
    { slot: 1, index: 2 },
    { slot: 2, index: 2 },
  ]);
});

test('a snapshot replaces all queued entries, and commands continue after it', async () => {
  const { stream, source } = setup(['ab', 'c'], { stored: 'abcde' });
  stream.restore({ slot: 3, index: 5 }, source);
  const batch = { bal: 0, slot: 4, commands: [bytes('f')] };
  stream.execute({ type: 'execute', slot: 4, index: 6, batch }, source);
  expect(await read(stream, 2)).toEqual(['5:abcde', '6f']);
});

test('in the next configuration, slots start over and a snapshot is requested', async () => {
  const { stream } = setup(['ab']);
  const requested: (readonly number[])[] = [];
  const nextSource: LogSource = {
    open: async () => undefined,
    async onSlotApplied({ slot, index }, size) {
      requested.push([slot, index, size]);
      return true;
    },
  };
  stream.begin(nextSource, 2);
  stream.execute(
    { type: 'execute', slot: 1, index: 3, batch: { bal: 0, slot: 1, commands: [bytes('c')] } },
    nextSource,
  );
  stream.execute(
    { type: 'execute', slot: 2, index: 4, batch: { bal: 0, slot: 2, commands: [bytes('d')] } },
    nextSource,
  );
  expect(await read(stream, 4)).toEqual(['1a', '2b', '3c', '4d']);
  expect(requested).toEqual([
    [0, 2, Infinity],
    [1, 3, expect.any(Number)],
  ]);
});

test('late commands of a sealed log are ignored after a snapshot of the next configuration is restored', async () => {
  const { stream, source } = setup(['ab']);
  const nextSource = { ...source };
  stream.restore({ slot: 3, index: 5 }, nextSource);
  const batch = { bal: 0, slot: 4, commands: [bytes('f')] };
  stream.execute({ type: 'execute', slot: 2, index: 3, batch }, source);
  stream.execute({ type: 'execute', slot: 4, index: 6, batch }, nextSource);
  expect(await read(stream, 2)).toEqual(['5:', '6f']);
});

test('switching to the next log throws if earlier commands are missing', () => {
  const { stream, source } = setup(['ab']);
  expect(() => stream.begin({ ...source }, 3)).toThrow('after 3 commands, but only 2 of them');
});

test('an application with durable state resumes after its applied index, and is not snapshotted while ahead of the log', async () => {
  const { stream, boundaries } = setup(['ab', 'cd']);
  expect(await read(stream, 1, 3)).toEqual(['4d']);
  expect(boundaries).toEqual([]);
});

test('isBehind is set when the backlog exceeds the limit, and clears when it falls to half the limit', async () => {
  const { stream } = setup(['a', 'b', 'c', 'd'], { unread: 400 });
  expect(stream.isBehind).toBe(true);
  await read(stream, 2);
  expect(stream.isBehind).toBe(true);
  await read(stream, 2);
  expect(stream.isBehind).toBe(false);
});

test('`applied` resolves when the command is applied, and rejects when the log fails', async () => {
  const { stream } = setup(['a']);
  const [first, second] = [stream.applied(1), stream.applied(2)];
  await read(stream, 1);
  await first;
  stream.end({ error: new Error('the disk is full') });
  await expect(second).rejects.toThrow('the disk is full');
  await expect(stream.entries().next()).rejects.toThrow('the disk is full');
});
