import { expect, test } from 'vitest';
import { commandEntry, listApplication } from '../../test/applications.js';
import { decodeData } from '../protocol/data.js';
import { encodeEntry } from '../protocol/entry.js';
import { createStateMachine, type SessionStateMachine } from './machine.js';

const openSessionEntry = encodeEntry({ type: 'open', ttl: 1000 });

function withOpenSession(
  overrides: Parameters<typeof listApplication>[0] = {},
  onThrow?: (index: number) => void,
): SessionStateMachine {
  const state = createStateMachine(listApplication(overrides) as never, onThrow && { onError: onThrow });
  state.apply(1, openSessionEntry);
  return state;
}

function applyAndGetResult(state: SessionStateMachine, index: number, entry: Uint8Array): unknown {
  state.apply(index, entry);
  const outcome = state.outcomeOf(index, entry);
  return outcome.type === 'answered' ? decodeData(outcome.answer) : outcome;
}

test('rejects a promise or an unserializable result, and reports exceptions to onError', () => {
  const failedIndexes: number[] = [];
  const results = [
    async () => Promise.reject(new Error('late')),
    () => new Map(),
    () => {
      throw new TypeError('a bug');
    },
  ];
  const state = withOpenSession({ apply: (text) => results[Number(text)]?.() }, (index) =>
    failedIndexes.push(index),
  );
  expect(applyAndGetResult(state, 2, commandEntry(1, 1, '0'))).toMatchObject({
    refused: { code: 'bad-answer' },
  });
  expect(applyAndGetResult(state, 3, commandEntry(1, 2, '1'))).toMatchObject({
    refused: { message: expect.stringContaining('the command ran, but') },
  });
  expect(applyAndGetResult(state, 4, commandEntry(1, 3, '2'))).toEqual({
    refused: { code: 'refused', message: 'a bug' },
  });
  expect(failedIndexes).toEqual([3, 4]);
});

test('an application that mutates the bytes of a command does not change the log', () => {
  const state = withOpenSession({ apply: (bytes) => (bytes as unknown as Uint8Array).fill(0).length });
  const entry = commandEntry(1, 1, Uint8Array.of(1, 2, 3));
  const before = Buffer.from(entry);
  expect(applyAndGetResult(state, 2, entry)).toEqual({ answer: 3 });
  expect(before.equals(entry)).toBe(true);
});

test('limits the cached results of a session, and continues once the client acknowledges them', () => {
  const state = withOpenSession({ apply: () => new Uint8Array(10_000_000) });
  const outcomes = [
    commandEntry(1, 1, 'x'),
    commandEntry(1, 2, 'x'),
    commandEntry(1, 3, 'x'),
    commandEntry(1, 3, 'x', 1),
  ].map((entry, i) => {
    state.apply(i + 2, entry);
    return state.outcomeOf(i + 2, entry).type;
  });
  expect(outcomes).toEqual(['answered', 'answered', 'early', 'answered']);
});

test('the outcome of a batched keep-alive reports a session that has ended', () => {
  const state = withOpenSession();
  state.apply(2, openSessionEntry);
  state.apply(3, encodeEntry({ type: 'close', session: 2 }));
  expect(applyAndGetResult(state, 4, encodeEntry({ type: 'renew', sessions: [1, 2] }))).toEqual({
    type: 'ended',
    last: 0,
  });
  expect(applyAndGetResult(state, 5, encodeEntry({ type: 'renew', sessions: [1] }))).toEqual({
    type: 'open',
    session: 1,
  });
});

test('a snapshot includes the sessions, their cached results and the result digest', async () => {
  const state = withOpenSession();
  const command = commandEntry(1, 1, 'x');
  state.apply(2, command);
  state.apply(3, openSessionEntry);
  state.apply(4, encodeEntry({ type: 'close', session: 3 }));
  const other = createStateMachine(listApplication() as never);
  async function* bytes(): AsyncGenerator<Uint8Array> {
    // One byte at a time, because nothing may depend on chunk boundaries.
    for await (const chunk of state.snapshot())
      for (const byte of Buffer.from(chunk)) yield Uint8Array.of(byte);
  }
  await other.restore(bytes());
  expect(other.digest).toBe(state.digest);
  expect([...other.ended]).toEqual([[3, 0]]);
  expect(applyAndGetResult(other, 5, command)).toEqual({ answer: 1 });
  expect(applyAndGetResult(other, 6, commandEntry(1, 2, 'y'))).toEqual({ answer: 2 });
  expect(other.query('')).toBe('x y');
});

test('passes back to the application only the chunks that the reader returns for reuse', async () => {
  const returned: unknown[] = [];
  const state = withOpenSession({
    async *snapshot() {
      for (const chunk of ['a', 'b', 'c']) returned.push(yield chunk);
    },
  });
  const chunks = state.snapshot()[Symbol.asyncIterator]() as AsyncGenerator<unknown, void, unknown>;
  for (let next = await chunks.next(); next.done !== true;)
    next = await chunks.next(next.value === 'b' ? next.value : undefined);
  expect(returned).toEqual([undefined, 'b', undefined]);
});

test("closes the application's iterator when a snapshot is abandoned at any chunk", async () => {
  for (let read = 1; read <= 3; read += 1) {
    let isClosed = false;
    const state = withOpenSession({
      async *snapshot() {
        try {
          yield* ['a', 'b'];
        } finally {
          isClosed = true;
        }
      },
    });
    let left = read;
    for await (const _ of state.snapshot()) {
      left -= 1;
      if (left === 0) break;
    }
    expect([read, isClosed]).toEqual([read, true]);
  }
});

test('a failing snapshot causes no unhandled rejection before it is read', async () => {
  const state = withOpenSession({
    async *snapshot() {
      yield* [];
      throw new Error('no state');
    },
  });
  const chunks = state.snapshot();
  await new Promise((resolve) => void setImmediate(resolve));
  await expect(drain(chunks)).rejects.toThrow('no state');
});

async function drain(chunks: AsyncIterable<unknown>): Promise<void> {
  for await (const _ of chunks);
}

test('the low-disk mode rejects commands that could grow the state, and survives a restart', async () => {
  const state = withOpenSession({ allowedWhenDiskFull: (text) => text === 'forget' });
  const lowDiskEntry = (isLowDisk: boolean): Uint8Array => encodeEntry({ type: 'low-disk', isLowDisk });
  state.apply(2, lowDiskEntry(true));
  expect(applyAndGetResult(state, 3, commandEntry(1, 1, 'x'))).toMatchObject({
    refused: { code: 'no-room' },
  });
  expect(applyAndGetResult(state, 4, commandEntry(1, 2, 'forget'))).toMatchObject({
    answer: expect.anything(),
  });
  const restored = withOpenSession();
  const chunks = state.snapshot();
  await restored.restore(
    (async function* bytes() {
      for await (const chunk of chunks) yield Buffer.from(chunk);
    })(),
  );
  expect(restored.isLowDisk).toBe(true);
  state.apply(5, lowDiskEntry(false));
  expect(applyAndGetResult(state, 6, commandEntry(1, 3, 'x'))).toMatchObject({ answer: expect.anything() });
});
