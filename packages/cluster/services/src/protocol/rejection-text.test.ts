import { expect, it } from 'vitest';
import { createStateMachine } from '../state/machine.js';
import { store } from '../store/state-machine.js';
import { decodeData, encodeData } from './data.js';
import { encodeEntry } from './entry.js';
import { rejectionText } from './rejection-text.js';
import { decodeResult } from './results.js';

function resultOf(application: Parameters<typeof createStateMachine>[0], command: unknown): Uint8Array {
  const machine = createStateMachine(application);
  const entry = encodeEntry({
    type: 'run',
    session: 1,
    sequence: 1,
    ackedSequence: 0,
    command: encodeData(command),
  });
  machine.apply(1, encodeEntry({ type: 'open', ttl: 1000 }));
  machine.apply(2, entry);
  const outcome = machine.outcomeOf(2, entry);
  if (outcome.type !== 'answered') throw new Error(`expected an answer, got ${outcome.type}`);
  return outcome.answer;
}

const put = { type: 'put', key: Buffer.from('a'), value: Buffer.from('1') };

it.each([
  [null, 'The command must be an object.'],
  [{ type: 'nothing' }, 'unknown command type.'],
  [{ type: 'txn', success: put }, 'success must be an array.'],
  [{ type: 'txn', success: [put, put] }, 'must not write the same key twice'],
  [{ type: 'txn', success: [{ ...put, lease: 0.5 }] }, 'success[0].lease must be a non-negative integer.'],
  [{ ...put, lease: 8 }, 'lease 8 was not found'],
  [{ type: 'compact', revision: 9 }, 'revision 9 is a future revision: the store is at revision 1.'],
])("a client sees the store's rejection %# reworded", (command, message) => {
  expect(() => decodeResult(resultOf(store(), command))).toThrow(message);
});

it('the replicated result keeps the wording of earlier releases', () => {
  const result = resultOf({ ...store(), apply: () => new Map() }, null);
  const message =
    'the command ran, but nobody can have its answer: a Map cannot be sent: give plain data, which is null, ' +
    'booleans, numbers, texts, Uint8Array, Date, lists, and objects of these.';
  expect(decodeData(result)).toEqual({ refused: { code: 'bad-answer', message } });
  expect(() => decodeResult(result)).toThrow(/^the command was executed, .* type Map cannot be serialized/);
});

it("an application's own message is unchanged", () => {
  const message = 'the thing that you sent is no object.';
  expect(rejectionText(message)).toBe(message);
});
