import { readFileSync } from 'node:fs';
import { deserialize, serialize } from 'node:v8';
import { afterEach, expect, test, vi } from 'vitest';
import { listApplication } from '../../test/applications.js';
import type { CommandContext, StateMachine } from './application.js';
import { withShadowInstance } from './determinism-check.js';
import { copyState } from './snapshot-round-trip.js';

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
    onSnapshotDefect: (defect) => reports.push(defect),
    onDigestFailure: (detail) => detail && reports.push(detail),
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

test('ignores a field named `digestSnapshot` that is no method', () => {
  const { application } = withCheck(() => ({ ...listApplication(), digestSnapshot: true }));
  expect(application).not.toHaveProperty('digestSnapshot');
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

/** Applies the commands in pairs, so that the replay of the first comes after the second. */
async function reportsFor(create: () => unknown, commands: readonly unknown[]): Promise<unknown[]> {
  const { application, reports } = withCheck(create);
  for (const [i, command] of commands.entries()) {
    application.apply(command, { ...context, index: i + 1 });
    if (i % 2 === 1) await vi.advanceTimersByTimeAsync(20);
  }
  return reports;
}

test('accepts a job queue, whose results are changed by later commands', async () => {
  const queue = votingMachine(
    (stored: { state: string }[] = []) => stored,
    (jobs, command) => {
      if (command === 'add') return jobs[jobs.push({ state: 'waiting' }) - 1];
      return Object.assign(jobs.find(({ state }) => state === 'waiting') ?? {}, { state: 'running' });
    },
  );
  expect(await reportsFor(queue, ['add', 'claim', 'add', 'claim'])).toEqual([]);
});

test('replays exactly the command that the primary instance got', async () => {
  const commands = [Buffer.from('text'), '\uFEFF'.padEnd(300)];
  expect(await reportsFor(() => listApplication({ apply: String }), commands)).toEqual([]);
});

test.each<[string, (n: number) => unknown]>([
  ['Maps', (n) => new Map([[1, n]])],
  ['Sets', (n) => new Set([n])],
  ['Dates', (n) => new Date(n)],
  ['class instances', (votes) => new Tally({ votes })],
])('compares %s by their contents', async (_, wrap) => {
  expect(await reportsFor(() => listApplication({ apply: () => wrap(Date.now()) }), [1, 2])).toEqual([1]);
  expect(await reportsFor(() => listApplication({ apply: () => wrap(5) }), [1, 2])).toEqual([]);
});

test.each<[string, (counts: Buffer) => unknown, readonly string[]]>([
  ['returns live bytes', (counts) => [counts], ['snapshot-not-isolated']],
  ['returns a copy', (counts) => [Buffer.from(counts)], []],
  ['returns a DataView of a copy', (counts) => [new DataView(Uint8Array.from(counts).buffer)], []],
  [
    'iterates over the live state',
    function* (counts) {
      for (const count of counts) yield Buffer.of(count);
    },
    ['snapshot-not-isolated'],
  ],
  [
    'iterates over a copy, and reuses its chunk',
    function* (counts) {
      const chunk = Buffer.alloc(1);
      for (const count of Buffer.from(counts)) yield chunk.fill(count);
    },
    [],
  ],
  [
    'copies after an await',
    async function* (counts) {
      await Promise.resolve();
      yield Buffer.from(counts);
    },
    ['snapshot-not-isolated'],
  ],
  [
    'copies before an await',
    async function* (counts) {
      yield await Promise.resolve(Buffer.from(counts));
    },
    [],
  ],
])('judges the isolation of a snapshot that %s', async (_, snapshot, expected) => {
  const counters = (): unknown => {
    let counts = Buffer.alloc(2);
    return {
      apply: (amount: number) => counts.writeUInt8(counts.readUInt8(1) + amount, 1),
      snapshot: () => snapshot(counts),
      async restore(chunks: AsyncIterable<Uint8Array>) {
        counts = await concat(chunks);
      },
    };
  };
  expect(await reportsFor(counters, [1, 2, 3, 4])).toEqual(expected);
});

async function concat(chunks: AsyncIterable<Uint8Array>): Promise<Buffer<ArrayBuffer>> {
  const all: Uint8Array[] = [];
  for await (const chunk of chunks) all.push(chunk);
  return Buffer.concat(all);
}

const orderCommands = [1, 2, 3, 4].map((id) => ({ id, items: ['pear', 'plum'], at: new Date(1e12) }));

test('reports that v8.serialize is not byte-stable', async () => {
  const orders = (): unknown => {
    let state = new Map<number, unknown>();
    return {
      apply: ({ id, items, at }: (typeof orderCommands)[number]) =>
        state.set(id, { at, items, prices: items.map((item) => item.length), events: ['created'] }).size,
      snapshot: () => [serialize(state)],
      async restore(chunks: AsyncIterable<Uint8Array>) {
        state = deserialize(await concat(chunks)) as typeof state;
      },
    };
  };
  expect(await reportsFor(orders, orderCommands)).toEqual(['unstable-snapshot']);
});

test('reports a clock reading that only the snapshot shows', async () => {
  const stamps = votingMachine(
    (stored: number[] = []) => stored,
    (all) => all.push(Date.now()),
  );
  expect(await reportsFor(stamps, [1, 2])).toEqual(['unstable-snapshot']);
});

test("accepts the tutorial's snapshot of Maps, Sets and Dates", async () => {
  const page = readFileSync(new URL('../../../../../docs/store/state-machine.md', import.meta.url), 'utf8');
  const code = /```js\n([^`]*export function orders.*?)```/su.exec(page)?.[1] ?? '';
  const { orders } = (await import(`data:text/javascript,${encodeURIComponent(code)}`)) as {
    orders: () => StateMachine;
  };
  expect(await reportsFor(orders, orderCommands)).toEqual([]);
  const original = orders();
  const copy = orders();
  original.apply(orderCommands[0], context);
  await copyState(original, copy);
  expect(copy.query(1)).toEqual({ items: ['pear', 'plum'], at: new Date(1e12) });
});
