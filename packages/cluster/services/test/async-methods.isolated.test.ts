// Vitest fails the run on an unhandled rejection, which would end a member's process.
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { decodeData } from '../src/protocol/data.js';
import { encodeEntry } from '../src/protocol/entry.js';
import { createApplication, type StateMachine } from '../src/state/application.js';
import { withShadowInstance } from '../src/state/determinism-check.js';
import { createStateMachine } from '../src/state/machine.js';
import { prepareRehearsal } from '../src/state/rehearsal.js';
import { commandEntry, listApplication } from './applications.js';
import { turn } from './memory-service.js';

const bug = new Error('a bug');
const rejects = (): Promise<never> => Promise.reject(bug);
const ignore = (): void => {};
const command = commandEntry(1, 1, 'x');
const withCode = (code: string): unknown => expect.objectContaining({ code });

function start(overrides: object, isChecked: boolean) {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const create = () => listApplication(overrides) as StateMachine;
  const onDivergence = vi.fn<() => void>();
  const listeners = {
    onDivergence,
    onTooLarge: ignore,
    onSnapshotError: ignore,
    onSnapshotDefect: ignore,
    onDigestFailure: ignore,
  };
  const errors: unknown[] = [];
  const machine = createStateMachine(isChecked ? withShadowInstance({ create, ...listeners }) : create(), {
    stopOnError: true,
    onError: (_, error) => errors.push(error),
  });
  machine.apply(1, encodeEntry({ type: 'open', ttl: 1000 }));
  return {
    machine,
    errors,
    execute: (index: number): unknown => {
      machine.apply(index, command);
      const outcome = machine.outcomeOf(index, command);
      return outcome.type === 'answered' && decodeData(outcome.answer);
    },
    /** Lets the second instance repeat the calls, and be restored from a snapshot. */
    settle: async (): Promise<void> => {
      await vi.runAllTimersAsync();
      await turn();
      expect(onDivergence).not.toHaveBeenCalled();
    },
  };
}

describe.each([false, true])('with check: %s, a rejection of', (isChecked) => {
  const fixture = (overrides: object) => start(overrides, isChecked);

  test('`apply` gets the error of an async `apply`', async () => {
    const { execute, settle } = fixture({ apply: rejects });
    const result = execute(2);
    await settle();
    expect(result).toMatchObject({ refused: { code: 'bad-answer' } });
    expect(result).toEqual(fixture({ apply: async () => 1 }).execute(2));
  });

  test('`query` is left to its caller', async () => {
    const { machine, execute, settle } = fixture({ query: rejects });
    expect(machine.query(null)).toBeInstanceOf(Promise);
    execute(2);
    await settle();
  });

  test('`ended` is logged once', async () => {
    const { machine, errors, settle } = fixture({ ended: rejects });
    machine.apply(2, encodeEntry({ type: 'close', session: 1 }));
    await settle();
    expect([errors, machine.sessions.size]).toEqual([[bug], 0]);
  });

  test('`renumber` is logged once after a forced recovery', async () => {
    const { machine, errors, settle } = fixture({ renumber: rejects });
    machine.skip(10, 'force');
    await settle();
    expect([errors, machine.index]).toEqual([[bug], 11]);
  });

  test('`renumber` fails a restore', async () => {
    const { machine, settle } = fixture({ renumber: rejects });
    machine.skip(10, 'restore');
    await settle();
    expect(() => machine.snapshot()).toThrow(bug);
  });

  test('`needsUpgrade` counts as false', async () => {
    const { machine, settle } = fixture({ needsUpgrade: rejects });
    expect(machine.needsUpgrade(command)).toBe(false);
    await settle();
  });

  test('`allowedWhenDiskFull` counts as false', async () => {
    const { machine, execute, settle } = fixture({ allowedWhenDiskFull: rejects });
    machine.apply(2, encodeEntry({ type: 'low-disk', isLowDisk: true }));
    expect(execute(3)).toMatchObject({ refused: { code: 'no-room' } });
    await settle();
  });

  test('`subscribe` fails the subscription', async () => {
    const { machine, settle } = fixture({ subscribe: rejects });
    expect(() => machine.subscribe(null, () => true, ignore)).toThrow(withCode('bad-answer'));
    expect(machine.subscriberCount()).toBe(0);
    await settle();
  });

  test('the function that unsubscribes is ignored', async () => {
    const { machine, settle } = fixture({ subscribe: () => rejects });
    machine.subscribe(null, () => true, ignore)();
    expect(machine.subscriberCount()).toBe(0);
    await settle();
  });

  test('`snapshot` fails the snapshot', async () => {
    const { machine, execute, settle } = fixture({ snapshot: rejects });
    expect(() => machine.snapshot()).toThrow(withCode('no-snapshot'));
    execute(2);
    await settle();
  });

  test('`migrate` fails the switch', async () => {
    const { machine, settle } = fixture({ machineVersion: 2, migrate: rejects });
    const entry = encodeEntry({ type: 'switch-version', version: 2 });
    expect(() => machine.apply(2, entry)).toThrow(withCode('apply-failed'));
    await settle();
  });
});

test.each(['migrate', 'snapshot', 'restore'])('a rejection of `%s` fails a rehearsal', async (method) => {
  const create = () => listApplication({ machineVersion: 2, [method]: rejects }) as StateMachine;
  const rehearse = await prepareRehearsal(create, create(), () => false);
  expect(await rehearse(1, 2)).toMatchObject({ type: 'failed' });
  await turn();
});

test('a rejection of the factory is a bad option', async () => {
  expect(() => createApplication(rejects as never)).toThrow(withCode('bad-option'));
  await turn();
});
