import { expect, test } from 'vitest';
import type { SnapshotPlace } from '../log-store.js';
import { type LogEntry, Program } from './entries.js';
import type { Source } from './pieces.js';

const bytes = (text: string): Uint8Array => Buffer.from(text);

/** A log that executes these slots, each with its commands. */
function given(
  slots: readonly string[],
  { unread = 1000, stored = '' } = {},
): {
  readonly made: Program;
  readonly source: Source;
  readonly rests: SnapshotPlace[];
} {
  const rests: SnapshotPlace[] = [];
  const made = new Program(unread);
  const source: Source = {
    open: async () => ({
      slot: 3,
      index: 5,
      size: stored.length,
      read: async (from, length) => bytes(stored).subarray(from, from + length),
      close: async () => {},
    }),
    async atRest(place) {
      rests.push(place);
      return false;
    },
  };
  let index = 1;
  for (const [at, text] of slots.entries()) {
    const commands = text.split('').map(bytes);
    made.execute({ type: 'execute', slot: at + 1, index, batch: { bal: 0, slot: at + 1, commands } }, source);
    index += commands.length;
  }
  return { made, source, rests };
}

async function textOf(entry: LogEntry): Promise<string> {
  if (entry.type === 'command') return `${entry.index}${Buffer.from(entry.command).toString()}`;
  let text = `${entry.index}:`;
  for await (const chunk of entry.chunks) text += Buffer.from(chunk).toString();
  return text;
}

/** Reads so many entries. */
async function read(made: Program, count: number, after?: number): Promise<readonly string[]> {
  const found: string[] = [];
  for await (const entry of made.entries(after === undefined ? {} : { after })) {
    found.push(await textOf(entry));
    if (found.length === count) break;
  }
  return found;
}

test('commands come in their order, each once, also when one loop ends and another begins', async () => {
  const { made } = given(['ab', '', 'cd']);
  expect(await read(made, 1)).toEqual(['1a']);
  expect(await read(made, 3)).toEqual(['2b', '3c', '4d']);
});

test('the state is asked for at the end of a slot only, when everything before is applied', async () => {
  const { made, rests } = given(['ab', '', 'cd']);
  const loop = made.entries();
  await loop.next();
  await loop.next();
  expect(rests).toEqual([]);
  await loop.next();
  expect(rests).toEqual([
    { slot: 1, index: 2 },
    { slot: 2, index: 2 },
  ]);
});

test('a snapshot takes the place of everything that waits, and commands go on behind it', async () => {
  const { made, source } = given(['ab', 'c'], { stored: 'abcde' });
  made.restore({ slot: 3, index: 5 }, source);
  const batch = { bal: 0, slot: 4, commands: [bytes('f')] };
  made.execute({ type: 'execute', slot: 4, index: 6, batch }, source);
  expect(await read(made, 2)).toEqual(['5:abcde', '6f']);
});

test('where another log goes on, slots begin again, and a snapshot of that one is wanted', async () => {
  const { made } = given(['ab']);
  const wanted: (readonly number[])[] = [];
  const later: Source = {
    open: async () => undefined,
    async atRest({ slot, index }, size) {
      wanted.push([slot, index, size]);
      return true;
    },
  };
  made.begin(later, 2);
  made.execute(
    { type: 'execute', slot: 1, index: 3, batch: { bal: 0, slot: 1, commands: [bytes('c')] } },
    later,
  );
  made.execute(
    { type: 'execute', slot: 2, index: 4, batch: { bal: 0, slot: 2, commands: [bytes('d')] } },
    later,
  );
  expect(await read(made, 4)).toEqual(['1a', '2b', '3c', '4d']);
  expect(wanted).toEqual([
    [0, 2, Infinity],
    [1, 3, expect.any(Number)],
  ]);
});

test('a log that others have gone on with adds nothing to the state that came from them', async () => {
  const { made, source } = given(['ab']);
  const later = { ...source };
  made.restore({ slot: 3, index: 5 }, later);
  const batch = { bal: 0, slot: 4, commands: [bytes('f')] };
  made.execute({ type: 'execute', slot: 2, index: 3, batch }, source);
  made.execute({ type: 'execute', slot: 4, index: 6, batch }, later);
  expect(await read(made, 2)).toEqual(['5:', '6f']);
});

test('no log goes on where commands before it are missing', () => {
  const { made, source } = given(['ab']);
  expect(() => made.begin({ ...source }, 3)).toThrow('after 3 commands, and only 2 of them');
});

test('a program with a state of its own goes on behind it, and is not asked for one that is ahead', async () => {
  const { made, rests } = given(['ab', 'cd']);
  expect(await read(made, 1, 3)).toEqual(['4d']);
  expect(rests).toEqual([]);
});

test('it says when more waits than may, until half of that is read', async () => {
  const { made } = given(['a', 'b', 'c', 'd'], { unread: 400 });
  expect(made.isBehind).toBe(true);
  await read(made, 2);
  expect(made.isBehind).toBe(true);
  await read(made, 2);
  expect(made.isBehind).toBe(false);
});

test('whoever waits for a command goes on when it is applied, and hears of the end', async () => {
  const { made } = given(['a']);
  const [first, second] = [made.applied(1), made.applied(2)];
  await read(made, 1);
  await first;
  made.end({ error: new Error('the disk is full') });
  await expect(second).rejects.toThrow('the disk is full');
  await expect(made.entries().next()).rejects.toThrow('the disk is full');
});
