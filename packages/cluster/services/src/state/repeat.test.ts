import { afterEach, expect, test, vi } from 'vitest';
import { list } from '../../test/applications.js';
import type { Application, CommandContext } from './application.js';
import { repeating } from './repeat.js';

afterEach(() => void vi.useRealTimers());

const context: CommandContext = { index: 7, session: 1, isOpen: () => true };

function checked(create: () => unknown): { readonly made: Application; readonly found: unknown[] } {
  vi.useFakeTimers();
  const found: unknown[] = [];
  const made = repeating({
    create: create as () => Application,
    differs: (index, hasLost) => found.push(hasLost ? `lost by ${index}` : index),
    large: () => found.push('large'),
    failed: (error) => found.push((error as Error).message),
  });
  return { made, found };
}

test('an application that asks a clock is found, and answers as it would alone', () => {
  const { made, found } = checked(() => list({ apply: () => Date.now() }));
  expect(made.apply('x', context)).toBe(Date.now());
  vi.advanceTimersByTime(100);
  expect(found).toEqual([7]);
});

test('one that uses its state only is not, whatever happens to sessions and commands meanwhile', async () => {
  const { made, found } = checked(() => {
    const all = list();
    return {
      ...all,
      apply(command: string[], { isOpen }: CommandContext) {
        if (!isOpen(3)) throw new Error('closed');
        return [all.apply(command.pop() ?? '', context), command];
      },
    };
  });
  let isOpen = true;
  expect(made.apply(['x', 'y'], { ...context, isOpen: () => isOpen })).toEqual([1, ['x']]);
  isOpen = false;
  expect(() => made.apply(['x'], { ...context, isOpen: () => isOpen })).toThrow('closed');
  vi.advanceTimersByTime(100);
  async function* stored(): AsyncGenerator<Uint8Array> {
    yield Buffer.from('["a","b"]');
  }
  await made.restore(stored());
  expect(made.apply(['c'], context)).toEqual([3, []]);
  vi.advanceTimersByTime(100);
  expect(found).toEqual([]);
});

test('an application that throws when a session ends does so where it is heard, and not in a timer', () => {
  const { made, found } = checked(() => {
    const all = list();
    return {
      ...all,
      ended() {
        throw new Error('a mistake');
      },
    };
  });
  expect(() => made.ended?.(1, 8)).toThrow('a mistake');
  expect(made.apply('x', context)).toBe(1);
  vi.advanceTimersByTime(100);
  expect(found).toEqual([]);
});

/** Keeps votes in what `empty` makes, and writes them down as JSON, as people do at first. */
function votes<State>(
  empty: (stored?: never) => State,
  vote: (all: State, name: string) => unknown,
  count: (all: State) => unknown = () => 0,
): () => Partial<Application<string>> {
  return () => {
    let all = empty();
    return {
      apply: (name) => vote(all, name),
      query: () => count(all),
      snapshot: () => [JSON.stringify(all)],
      async restore(chunks) {
        for await (const chunk of chunks) all = empty(JSON.parse(Buffer.from(chunk).toString()) as never);
      },
    };
  };
}

class Tally {
  votes = 0;
  constructor(stored: object = {}) {
    Object.assign(this, stored);
  }
  add(): number {
    return (this.votes += 1);
  }
}

test.each<[string, () => Partial<Application<string>>, readonly unknown[]]>([
  [
    'a Map',
    votes(
      (stored = [] as never) => new Map<string, number>(Object.entries(stored)),
      (all, name) => all.set(name, (all.get(name) ?? 0) + 1).get(name),
    ),
    ['lost by 2'],
  ],
  [
    'a Set that only questions show',
    votes(
      (stored = [] as never) => new Set<string>(Object.values(stored)),
      (all, name) => void all.add(name),
      (all) => all.size,
    ),
    ['lost by 1'],
  ],
  [
    'a Date',
    votes(
      (stored: { at: Date } = { at: new Date(5) }) => stored,
      ({ at }) => at.getTime(),
    ),
    ['lost by 2'],
  ],
  [
    'something undefined',
    votes(
      (stored: unknown[] = []) => stored,
      (all) => all.push(undefined) > 1 && all[0] === undefined,
    ),
    ['lost by 2'],
  ],
  [
    'an instance of a class',
    votes(
      (stored?: Tally) => stored ?? new Tally(),
      (all) => all.add(),
    ),
    ['lost by 2'],
  ],
  [
    'a BigInt',
    votes(
      (stored: { count: unknown } = { count: 0 }) => stored,
      (all) => String((all.count = 7n)),
    ),
    [expect.stringContaining('could not write down its state: Do not know how to serialize a BigInt')],
  ],
  [
    'nothing',
    votes(
      (stored?: Tally) => new Tally(stored),
      (all) => all.add(),
      (all) => all.votes,
    ),
    [],
  ],
])('a snapshot that loses %s is found while there are few commands', async (_, create, expected) => {
  const { made, found } = checked(create);
  made.query('');
  for (let index = 1; index <= 4; index += 1) {
    made.apply('ann', { ...context, index });
    await vi.advanceTimersByTimeAsync(20);
  }
  expect(found).toEqual(expected);
});
