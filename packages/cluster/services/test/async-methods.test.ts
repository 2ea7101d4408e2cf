// Vitest fails the run on an unhandled rejection, which would end a member's process.
import { expect, onTestFinished, test, vi } from 'vitest';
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
const command = commandEntry(1, 1, 'x');
const withCode = (code: string): unknown => expect.objectContaining({ code });

function start(overrides: object, isChecked: boolean) {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const create = () => listApplication(overrides) as StateMachine;
  const onDivergence = vi.fn<() => void>();
  const ignore = (): void => {};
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
    execute(index: number): unknown {
      machine.apply(index, command);
      const outcome = machine.outcomeOf(index, command);
      return outcome.type === 'answered' && decodeData(outcome.answer);
    },
    /** Lets the second instance repeat the calls, and be restored from a snapshot. */
    async settle(): Promise<void> {
      await vi.runAllTimersAsync();
      await turn();
      expect(onDivergence).not.toHaveBeenCalled();
    },
  };
}

const cases: Record<string, (fixture: (overrides: object) => ReturnType<typeof start>) => Promise<void>> = {
  async '`apply` gets the error of an async `apply`'(fixture) {
    const { execute, settle } = fixture({ apply: rejects });
    const result = execute(2);
    await settle();
    expect(result).toMatchObject({ refused: { code: 'bad-answer' } });
    expect(result).toEqual(fixture({ apply: async () => 1 }).execute(2));
  },
  async '`query` is left to its caller'(fixture) {
    const { machine, execute, settle } = fixture({ query: rejects });
    expect(machine.query(null)).toBeInstanceOf(Promise);
    execute(2);
    await settle();
  },
  async '`ended` is logged once'(fixture) {
    const { machine, errors, settle } = fixture({ ended: rejects });
    machine.apply(2, encodeEntry({ type: 'close', session: 1 }));
    await settle();
    expect([errors, machine.sessions.size]).toEqual([[bug], 0]);
  },
  async '`renumber` is logged once after a forced recovery'(fixture) {
    const { machine, errors, settle } = fixture({ renumber: rejects });
    machine.skip(10, 'force');
    await settle();
    expect([errors, machine.index]).toEqual([[bug], 11]);
  },
  async '`renumber` fails a restore'(fixture) {
    const { machine, settle } = fixture({ renumber: rejects });
    machine.skip(10, 'restore');
    await settle();
    expect(() => machine.snapshot()).toThrow(bug);
  },
  async '`needsUpgrade` counts as false'(fixture) {
    const { machine, settle } = fixture({ needsUpgrade: rejects });
    expect(machine.needsUpgrade(command)).toBe(false);
    await settle();
  },
  async '`allowedWhenDiskFull` counts as false'(fixture) {
    const { machine, execute, settle } = fixture({ allowedWhenDiskFull: rejects });
    machine.apply(2, encodeEntry({ type: 'low-disk', isLowDisk: true }));
    expect(execute(3)).toMatchObject({ refused: { code: 'no-room' } });
    await settle();
  },
  async '`subscribe` fails the subscription'(fixture) {
    const { machine, settle } = fixture({ subscribe: rejects });
    expect(() => machine.subscribe(null, vi.fn(), vi.fn())).toThrow(withCode('bad-answer'));
    expect(machine.subscriberCount()).toBe(0);
    await settle();
  },
  async 'the function that unsubscribes is ignored'(fixture) {
    const { machine, settle } = fixture({ subscribe: () => rejects });
    machine.subscribe(null, vi.fn(), vi.fn())();
    expect(machine.subscriberCount()).toBe(0);
    await settle();
  },
  async '`snapshot` fails the snapshot'(fixture) {
    const { machine, execute, settle } = fixture({ snapshot: rejects });
    expect(() => machine.snapshot()).toThrow(withCode('no-snapshot'));
    execute(2);
    await settle();
  },
  async '`migrate` fails the switch'(fixture) {
    const { machine, settle } = fixture({ machineVersion: 2, migrate: rejects });
    const entry = encodeEntry({ type: 'switch-version', version: 2 });
    expect(() => machine.apply(2, entry)).toThrow(withCode('apply-failed'));
    await settle();
  },
};

for (const isChecked of [false, true])
  test.each(Object.entries(cases))(`with check: ${isChecked}, a rejection of %s`, (_, run) =>
    run((overrides) => start(overrides, isChecked)),
  );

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
