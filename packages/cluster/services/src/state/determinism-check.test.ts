import { afterEach, expect, test, vi } from 'vitest';
import { listApplication } from '../../test/applications.js';
import type { CommandContext, StateMachine } from './application.js';
import { withShadowInstance } from './determinism-check.js';

afterEach(() => void vi.useRealTimers());

const context: CommandContext = { index: 7, session: 1, isOpen: () => true };

function withCheck(create: () => unknown): {
  readonly application: StateMachine;
  readonly reports: unknown[];
} {
  vi.useFakeTimers();
  const reports: unknown[] = [];
  const application = withShadowInstance({
    create: create as () => StateMachine,
    onDivergence: (index, afterRestore) => reports.push(afterRestore ? `lost by ${index}` : index),
    onTooLarge: () => reports.push('large'),
    onSnapshotError: (error) => reports.push((error as Error).message),
  });
  return { application, reports };
}

test('detects an application that reads the clock, without changing its results', () => {
  const { application, reports } = withCheck(() => listApplication({ apply: () => Date.now() }));
  expect(application.apply('x', context)).toBe(Date.now());
  vi.advanceTimersByTime(100);
  expect(reports).toEqual([7]);
});

test('accepts a deterministic application, although sessions and commands change before the replay', async () => {
  const { application, reports } = withCheck(() => {
    const all = listApplication();
    return {
      ...all,
      apply(command: string[], { isOpen }: CommandContext) {
        if (!isOpen(3)) throw new Error('closed');
        return [all.apply(command.pop() ?? '', context), command];
      },
    };
  });
  let isOpen = true;
  expect(application.apply(['x', 'y'], { ...context, isOpen: () => isOpen })).toEqual([1, ['x']]);
  isOpen = false;
  expect(() => application.apply(['x'], { ...context, isOpen: () => isOpen })).toThrow('closed');
  vi.advanceTimersByTime(100);
  async function* stored(): AsyncGenerator<Uint8Array> {
    yield Buffer.from('["a","b"]');
  }
  await application.restore(stored());
  expect(application.apply(['c'], context)).toEqual([3, []]);
  vi.advanceTimersByTime(100);
  expect(reports).toEqual([]);
});

test('an exception from the `ended` hook reaches the caller, and is not thrown again in a timer', () => {
  const { application, reports } = withCheck(() => {
    const all = listApplication();
    return {
      ...all,
      ended() {
        throw new Error('a bug');
      },
    };
  });
  expect(() => application.ended?.(1, 8)).toThrow('a bug');
  expect(application.apply('x', context)).toBe(1);
  vi.advanceTimersByTime(100);
  expect(reports).toEqual([]);
});

/** A state machine that keeps votes in the structure that `createState` returns, and snapshots it naively as JSON. */
function votingMachine<State>(
  createState: (stored?: never) => State,
  vote: (all: State, name: string) => unknown,
  count: (all: State) => unknown = () => 0,
): () => Partial<StateMachine<string>> {
  return () => {
    let all = createState();
    return {
      apply: (name) => vote(all, name),
      query: () => count(all),
      snapshot: () => [JSON.stringify(all)],
      async restore(chunks) {
        for await (const chunk of chunks)
          all = createState(JSON.parse(Buffer.from(chunk).toString()) as never);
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

test.each<[string, () => Partial<StateMachine<string>>, readonly unknown[]]>([
  [
    'a Map',
    votingMachine(
      (stored = [] as never) => new Map<string, number>(Object.entries(stored)),
      (all, name) => all.set(name, (all.get(name) ?? 0) + 1).get(name),
    ),
    ['lost by 2'],
  ],
  [
    'a Set that only queries reveal',
    votingMachine(
      (stored = [] as never) => new Set<string>(Object.values(stored)),
      (all, name) => void all.add(name),
      (all) => all.size,
    ),
    ['lost by 1'],
  ],
  [
    'a Date',
    votingMachine(
      (stored: { at: Date } = { at: new Date(5) }) => stored,
      ({ at }) => at.getTime(),
    ),
    ['lost by 2'],
  ],
  [
    'an undefined element',
    votingMachine(
      (stored: unknown[] = []) => stored,
      (all) => all.push(undefined) > 1 && all[0] === undefined,
    ),
    ['lost by 2'],
  ],
  [
    'an instance of a class',
    votingMachine(
      (stored?: Tally) => stored ?? new Tally(),
      (all) => all.add(),
    ),
    ['lost by 2'],
  ],
  [
    'a BigInt',
    votingMachine(
      (stored: { count: unknown } = { count: 0 }) => stored,
      (all) => String((all.count = 7n)),
    ),
    [expect.stringContaining('failed to create a snapshot: Do not know how to serialize a BigInt')],
  ],
  [
    'nothing',
    votingMachine(
      (stored?: Tally) => new Tally(stored),
      (all) => all.add(),
      (all) => all.votes,
    ),
    [],
  ],
])('detects a snapshot that loses %s within the first few commands', async (_, create, expected) => {
  const { application, reports } = withCheck(create);
  application.query('');
  for (let index = 1; index <= 4; index += 1) {
    application.apply('ann', { ...context, index });
    await vi.advanceTimersByTimeAsync(20);
  }
  expect(reports).toEqual(expected);
});
