import { expect, test, vi } from 'vitest';
import { commandEntry } from '../../test/applications.js';
import { type Entry, encodeEntry } from '../protocol/entry.js';
import type { Service } from './service.js';
import { VersionSupport } from './version-support.js';

const poll: Entry = { type: 'compare', state: false };
const prepare: Entry = { type: 'prepare-switch', version: 2, pauseMs: 3_600_000 };
const cancel: Entry = { type: 'prepare-switch', version: 0, pauseMs: 0 };

function pendingMember() {
  const support = new VersionSupport(
    { version: 1, supportedVersion: 2 },
    async () => ({ type: 'passed' }),
    () => {},
  );
  let index = 0;
  const apply = async (entry: Entry) => {
    index += 1;
    await support.beforeApply(index, encodeEntry(entry), 0);
    return support.supported;
  };
  return { support, apply, guard: support.joinGuard(async () => {}) };
}

test.each([1, 2])(
  'while a node with version %i is being added, the leader answers polls for it',
  async (version) => {
    const { apply, guard } = pendingMember();
    expect(await guard.admit('a2', version, () => apply(prepare).then(() => apply(poll)))).toBe(version);
    expect(await apply(poll)).toBe(2);
  },
);

test('while a switch is on its way, only code that supports it joins', async () => {
  const { apply, guard } = pendingMember();
  const add = (version?: number) => guard.admit('a2', version, async () => 'added');
  await apply(prepare);
  await expect(add(1)).rejects.toThrow('supports only version 1');
  await expect(add()).rejects.toThrow('does not report its version');
  expect(await add(2)).toBe('added');
  await apply(cancel);
  expect([await add(1), await add()]).toEqual(['added', 'added']);
});

test.each<[string, Entry]>([
  ['the switch', { type: 'switch-version', version: 2 }],
  ['a cancellation', cancel],
  ['the time limit', { ...prepare, pauseMs: 1 }],
])('commands wait for %s, and keep-alives do not', async (_, last) => {
  const { support, apply } = pendingMember();
  const send = vi.fn<Service['send']>();
  const service = support.wrap({ send } as unknown as Service);
  const [command, keepAlive] = [commandEntry(1, 1, ''), encodeEntry({ type: 'renew', sessions: [1] })];
  await apply(prepare);
  const held = service.send(command);
  await service.send(keepAlive);
  await apply(last);
  await held;
  expect(send.mock.calls.map(([entry]) => entry)).toEqual([keepAlive, command]);
});
