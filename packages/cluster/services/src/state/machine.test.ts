import { expect, test } from 'vitest';
import { list, run } from '../../test/applications.js';
import { decodeData } from '../data.js';
import { encodeEntry } from './entry.js';
import { type Machine, machine } from './machine.js';

const open = encodeEntry({ type: 'open', ttl: 1000 });

function opened(changes: Parameters<typeof list>[0] = {}, threw?: (index: number) => void): Machine {
  const made = machine(list(changes) as never, threw && { threw });
  made.apply(1, open);
  return made;
}

function answerTo(made: Machine, index: number, entry: Uint8Array): unknown {
  made.apply(index, entry);
  const outcome = made.outcomeOf(index, entry);
  return outcome.type === 'answered' ? decodeData(outcome.answer) : outcome;
}

test('a promise, or an answer that cannot be sent, is refused, and the log of the process hears of errors', () => {
  const threw: number[] = [];
  const results = [
    async () => Promise.reject(new Error('late')),
    () => new Map(),
    () => {
      throw new TypeError('a mistake');
    },
  ];
  const made = opened({ apply: (text) => results[Number(text)]?.() }, (index) => threw.push(index));
  expect(answerTo(made, 2, run(1, 1, '0'))).toMatchObject({ refused: { code: 'bad-answer' } });
  expect(answerTo(made, 3, run(1, 2, '1'))).toMatchObject({
    refused: { message: expect.stringContaining('the command ran, but') },
  });
  expect(answerTo(made, 4, run(1, 3, '2'))).toEqual({ refused: { code: 'refused', message: 'a mistake' } });
  expect(threw).toEqual([3, 4]);
});

test('an application that changes the bytes of a command does not change the log', () => {
  const made = opened({ apply: (bytes) => (bytes as unknown as Uint8Array).fill(0).length });
  const entry = run(1, 1, Uint8Array.of(1, 2, 3));
  const before = Buffer.from(entry);
  expect(answerTo(made, 2, entry)).toEqual({ answer: 3 });
  expect(before.equals(entry)).toBe(true);
});

test('a session keeps no more answers than it may, and goes on when its client has them', () => {
  const made = opened({ apply: () => new Uint8Array(10_000_000) });
  const outcomes = [run(1, 1, 'x'), run(1, 2, 'x'), run(1, 3, 'x'), run(1, 3, 'x', 1)].map((entry, at) => {
    made.apply(at + 2, entry);
    return made.outcomeOf(at + 2, entry).type;
  });
  expect(outcomes).toEqual(['answered', 'answered', 'early', 'answered']);
});

test('of sessions that are renewed together, the answer names one that has ended', () => {
  const made = opened();
  made.apply(2, open);
  made.apply(3, encodeEntry({ type: 'close', session: 2 }));
  expect(answerTo(made, 4, encodeEntry({ type: 'renew', sessions: [1, 2] }))).toEqual({
    type: 'ended',
    last: 0,
  });
  expect(answerTo(made, 5, encodeEntry({ type: 'renew', sessions: [1] }))).toEqual({
    type: 'open',
    session: 1,
  });
});

test('a snapshot has the sessions, their answers, and the digest of all answers', async () => {
  const made = opened();
  const command = run(1, 1, 'x');
  made.apply(2, command);
  made.apply(3, open);
  made.apply(4, encodeEntry({ type: 'close', session: 3 }));
  const other = machine(list() as never);
  async function* bytes(): AsyncGenerator<Uint8Array> {
    // One byte at a time: nobody may rely on how pieces are cut.
    for await (const chunk of made.snapshot())
      for (const byte of Buffer.from(chunk)) yield Uint8Array.of(byte);
  }
  await other.restore(bytes());
  expect(other.digest).toBe(made.digest);
  expect([...other.ended]).toEqual([[3, 0]]);
  expect(answerTo(other, 5, command)).toEqual({ answer: 1 });
  expect(answerTo(other, 6, run(1, 2, 'y'))).toEqual({ answer: 2 });
  expect(other.query('')).toBe('x y');
});

test('an application gets back only the pieces that whoever reads them hands back', async () => {
  const back: unknown[] = [];
  const made = opened({
    async *snapshot() {
      for (const piece of ['a', 'b', 'c']) back.push(yield piece);
    },
  });
  const pieces = made.snapshot()[Symbol.asyncIterator]() as AsyncGenerator<unknown, void, unknown>;
  for (let next = await pieces.next(); next.done !== true; )
    next = await pieces.next(next.value === 'b' ? next.value : undefined);
  expect(back).toEqual([undefined, 'b', undefined]);
});

test('an application hears when its snapshot is given up, at whichever piece', async () => {
  for (let read = 1; read <= 3; read += 1) {
    let isOver = false;
    const made = opened({
      async *snapshot() {
        try {
          yield* ['a', 'b'];
        } finally {
          isOver = true;
        }
      },
    });
    let left = read;
    for await (const _ of made.snapshot()) {
      left -= 1;
      if (left === 0) break;
    }
    expect([read, isOver]).toEqual([read, true]);
  }
});

test('an application that fails to give its state rejects nothing that nobody hears', async () => {
  const made = opened({
    async *snapshot() {
      yield* [];
      throw new Error('no state');
    },
  });
  const chunks = made.snapshot();
  await new Promise((resolve) => void setImmediate(resolve));
  await expect(all(chunks)).rejects.toThrow('no state');
});

async function all(chunks: AsyncIterable<unknown>): Promise<void> {
  for await (const _ of chunks);
}

test('when disks are nearly full, only what needs no room runs, until there is some, also after a restart', async () => {
  const made = opened({ needsNoRoom: (text) => text === 'forget' });
  const short = (isShort: boolean): Uint8Array => encodeEntry({ type: 'room', isShort });
  made.apply(2, short(true));
  expect(answerTo(made, 3, run(1, 1, 'x'))).toMatchObject({ refused: { code: 'no-room' } });
  expect(answerTo(made, 4, run(1, 2, 'forget'))).toMatchObject({ answer: expect.anything() });
  const again = opened();
  const pieces = made.snapshot();
  await again.restore(
    (async function* bytes() {
      for await (const piece of pieces) yield Buffer.from(piece);
    })(),
  );
  expect(again.isShort).toBe(true);
  made.apply(5, short(false));
  expect(answerTo(made, 6, run(1, 3, 'x'))).toMatchObject({ answer: expect.anything() });
});
