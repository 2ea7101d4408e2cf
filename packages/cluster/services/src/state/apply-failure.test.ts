import { afterEach, expect, test, vi } from 'vitest';
import { commandEntry, listApplication } from '../../test/applications.js';
import { decodeData } from '../protocol/data.js';
import { encodeEntry } from '../protocol/entry.js';
import { CommandRejectedError } from '../protocol/errors.js';
import { store } from '../store/state-machine.js';
import type { StateMachine } from './application.js';
import { createStateMachine, type MachineOptions, type SessionStateMachine } from './machine.js';

afterEach(() => void vi.restoreAllMocks());

const outOfMemory = new RangeError('Array buffer allocation failed');
const bug = new TypeError('a bug');
const throws = (error: unknown) => (): never => {
  throw error;
};
const put = (key: string, value: string, lease = 0) => ({
  type: 'put',
  key: Buffer.from(key),
  value: Buffer.from(value),
  lease,
});
const allKeys = { key: Buffer.of(0), rangeEnd: Buffer.of(0) };

function opened(application: unknown, options?: MachineOptions): SessionStateMachine {
  const machine = createStateMachine(application as StateMachine, options);
  machine.apply(1, encodeEntry({ type: 'open', ttl: 1000 }));
  return machine;
}

/** The code of the command's rejection, `answer`, or `fatal`. */
function run(machine: SessionStateMachine, entry: Uint8Array): string {
  const index = (machine.index ?? 0) + 1;
  try {
    machine.apply(index, entry);
  } catch {
    expectUnreadable(machine, entry);
    return 'fatal';
  }
  const outcome = machine.outcomeOf(index, entry);
  if (outcome.type !== 'answered') return outcome.type;
  return (decodeData(outcome.answer) as { refused?: { code: string } }).refused?.code ?? 'answer';
}

function expectUnreadable(machine: SessionStateMachine, entry: Uint8Array): void {
  expect([machine.failed.aborted, machine.index]).toEqual([true, undefined]);
  expect(machine.outcomeOf(2, entry)).toEqual({ type: 'unknown' });
  for (const read of [
    () => machine.query({ type: 'range', ...allKeys }),
    () => machine.subscribe({ type: 'watch', ...allKeys }, throws(bug), throws(bug)),
    () => machine.snapshot(),
    () => machine.apply(9, entry),
  ])
    expect(read).toThrow(expect.objectContaining({ code: 'apply-failed' }));
}

const withGetter = (error: unknown) => () =>
  Object.defineProperty({}, 'field', { enumerable: true, get: throws(error) });

// The columns are the outcomes with `stopOnError` absent, true and false.
test.each([
  ['a rejection', throws(new CommandRejectedError('no', 'no.')), 'no no no'],
  ['another exception', throws(bug), 'refused fatal refused'],
  ['a failed allocation', throws(outOfMemory), 'fatal fatal refused'],
  ['a result that is not plain data', () => new Map(), 'bad-answer bad-answer bad-answer'],
  [
    'a result that is too deep',
    () => JSON.parse('['.repeat(200) + ']'.repeat(200)),
    'bad-answer bad-answer bad-answer',
  ],
  ['an exception while the result is encoded', withGetter(bug), 'bad-answer fatal bad-answer'],
  ['a failed allocation while the result is encoded', withGetter(outOfMemory), 'fatal fatal bad-answer'],
])('the outcome of %s', (_, apply, expected) => {
  const outcomes = [undefined, true, false].map((stopOnError) =>
    run(opened(listApplication({ apply }), { stopOnError }), commandEntry(1, 1, 'x')),
  );
  expect(outcomes.join(' ')).toBe(expected);
});

test('an exception in `ended` is fatal with stopOnError, and bytes that are no command never are', () => {
  const close = encodeEntry({ type: 'close', session: 1 });
  const application = listApplication({ ended: throws(bug) });
  expect(run(opened(application), close)).toBe('ended');
  const machine = opened(application, { stopOnError: true });
  const command = Uint8Array.of(0xc1);
  expect(run(machine, encodeEntry({ type: 'run', session: 1, sequence: 1, ackedSequence: 0, command }))).toBe(
    'refused',
  );
  expect(run(machine, close)).toBe('fatal');
});

test('a store that fails inside a transaction shows none of it, even through a wrapper', () => {
  const inner = store();
  const machine = opened({
    ...inner,
    apply: (...args: Parameters<typeof inner.apply>) =>
      'type' in args[0] ? inner.apply(...args) : throws(bug)(),
  });
  const events: unknown[] = [];
  machine.subscribe({ type: 'watch', ...allKeys }, (event) => events.push(event) > 0, throws(bug));
  // The wrapper's own exceptions still reject its commands.
  expect(run(machine, commandEntry(1, 1, {}))).toBe('refused');
  const success = [put('from', '50'), put('receipt', '0'.repeat(20_000)), put('to', '50')];
  const entry = commandEntry(1, 2, { type: 'txn', success });
  const allocate = Buffer.allocUnsafeSlow.bind(Buffer);
  vi.spyOn(Buffer, 'allocUnsafeSlow').mockImplementation((size) =>
    size > 20_000 && size < 21_000 ? throws(bug)() : allocate(size),
  );
  expect(run(machine, entry)).toBe('fatal');
  expect(events).toEqual([{ revision: 1, events: [] }]);
  expect(() => inner.query({ type: 'range', ...allKeys })).toThrow('a bug');
  expect(() => inner.snapshot()).toThrow('a bug');
});

test('a store that fails while a lease ends shows none of its deletions', () => {
  const machine = opened(store());
  run(machine, commandEntry(1, 1, { type: 'txn', success: [put('a', '', 1), put('b', '', 1)] }));
  const toString = Reflect.get(Buffer.prototype, 'toString') as Buffer['toString'];
  const failing = vi.spyOn(Buffer.prototype as Buffer, 'toString').mockImplementation(function (
    this: Buffer,
    ...args
  ) {
    const text = toString.apply(this, args);
    return text === 'b' ? throws(bug)() : text;
  });
  expect(run(machine, encodeEntry({ type: 'close', session: 1 }))).toBe('fatal');
  failing.mockRestore();
});

test('an event that cannot be delivered is fatal, although the store ignores the exception', () => {
  const machine = opened(store(), { stopOnError: true });
  const send = (reply: unknown): boolean => (reply as { events: [] }).events.length === 0 || throws(bug)();
  machine.subscribe({ type: 'watch', ...allKeys }, send, () => {});
  expect(run(machine, commandEntry(1, 1, put('a', '')))).toBe('fatal');
});
