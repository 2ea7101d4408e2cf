import { expect, test, vi } from 'vitest';
import { commandEntry, listApplication } from '../../test/applications.js';
import { encodeEntry } from '../protocol/entry.js';
import { createApplication } from './application.js';
import { createStateMachine } from './machine.js';

const switchTo = (version: number) => encodeEntry({ type: 'switch-version', version });
const open = encodeEntry({ type: 'open', ttl: 1000 });
const close = encodeEntry({ type: 'close', session: 1 });

test('each entry runs under the version in force, and each migration runs once', () => {
  const calls: string[] = [];
  const machine = createStateMachine(
    listApplication({
      machineVersion: 4,
      apply: (_, { version }) => calls.push(`apply ${version}`),
      migrate: (version) => void calls.push(`migrate ${version}`),
      ended: (_session, _index, version) => void calls.push(`ended ${version}`),
    }),
  );
  const entries = [open, commandEntry(1, 1, ''), ...[3, 3, 2].map(switchTo), commandEntry(1, 2, ''), close];
  for (const [i, entry] of entries.entries()) machine.apply(i + 1, entry);
  expect(calls).toEqual(['apply 1', 'migrate 2', 'migrate 3', 'apply 3', 'ended 3']);
});

test.each([
  ['unsupported-version', {}],
  ['apply-failed', { machineVersion: 2, migrate: () => JSON.parse('') }],
  ['apply-failed', { machineVersion: 2, migrate: (): unknown => Promise.resolve() }],
])('a switch that cannot be applied fails with %s, and hides the state', (code, overrides) => {
  const machine = createStateMachine(listApplication(overrides));
  for (const call of [() => machine.apply(1, switchTo(2)), () => machine.query(''), () => machine.snapshot()])
    expect(call).toThrow(expect.objectContaining({ code }));
});

test('a state machine that declares no version gets no extra argument', () => {
  const snapshot = vi.fn<() => string[]>(() => []);
  createStateMachine(listApplication({ snapshot })).snapshot();
  expect(snapshot.mock.calls).toEqual([[]]);
});

test.each([0, 1.5, '2', null, 20_261_229])('rejects the version %j', (machineVersion) => {
  expect(() => createApplication(() => listApplication({ machineVersion } as never))).toThrow(
    'must be an integer',
  );
});
