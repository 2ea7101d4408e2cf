import { deserialize, serialize } from 'node:v8';
import { expect, test } from 'vitest';
import { commandEntry, listApplication } from '../../test/applications.js';
import { encodeEntry } from '../protocol/entry.js';
import { CommandRejectedError } from '../protocol/errors.js';
import { createStateMachine } from './machine.js';
import { digestState } from './state-digest.js';

async function digestOf(...chunks: readonly (Uint8Array | string)[]): Promise<number> {
  return (await digestState(createStateMachine(listApplication({ snapshot: () => chunks })))).state;
}

async function digestsAfterRejection(code: string, message: string) {
  const apply = (): never => {
    throw new CommandRejectedError(code, message);
  };
  const machine = createStateMachine(listApplication({ apply }));
  machine.apply(1, encodeEntry({ type: 'open', ttl: 1000 }));
  machine.apply(2, commandEntry(1, 1, ''));
  return { results: machine.recentDigest, state: (await digestState(machine)).state };
}

test('the code of a rejection counts as a result, and its wording not at all', async () => {
  const original = await digestsAfterRejection('full', 'no room');
  expect(await digestsAfterRejection('full', 'there is no room')).toEqual(original);
  const recoded = await digestsAfterRejection('empty', 'no room');
  expect([recoded.results === original.results, recoded.state === original.state]).toEqual([false, true]);
});

test('the digests never change, because members of different releases compare them', async () => {
  const serialized = await digestOf(serialize(new Map([['at', new Date(1)]])));
  expect([await digestsAfterRejection('full', ''), serialized]).toMatchInlineSnapshot(`
    [
      {
        "results": 2619641110,
        "state": 2718082217,
      },
      866815795,
    ]
  `);
});

test('chunk boundaries do not count, and an empty chunk hides nothing', async () => {
  expect(await digestOf('a', new Uint8Array(), 'b')).toBe(await digestOf('ab'));
});

test('serialized values have equal digests exactly if they are equal', async () => {
  const cycle: unknown[] = [];
  cycle.push(cycle);
  const variants = [1, 2].flatMap((n) => [
    n,
    String(n),
    BigInt(n),
    Object(n),
    [n],
    [[n]],
    { n },
    { [n]: 0 },
    new Map([[0, n]]),
    new Set([n]),
    new Date(n),
    new RegExp(String(n)),
    new Error(String(n)),
    Uint8Array.of(n),
    Uint8Array.of(n).buffer,
    String.fromCodePoint(0xd800 + n),
  ]);
  const chunks = [0, -0, null, undefined, cycle, ...variants].map((value) => serialize([value]));
  const digests = await Promise.all(chunks.map((chunk) => digestOf(chunk)));
  expect(new Set(digests).size).toBe(chunks.length);
  expect(await Promise.all(chunks.map((chunk) => digestOf(serialize(deserialize(chunk)))))).toEqual(digests);
});

test('bytes after a serialized value count', async () => {
  const [one, two] = [1, 2].map((n) => digestOf(Buffer.concat([serialize(0), serialize(n)])));
  expect(await one).not.toBe(await two);
});
