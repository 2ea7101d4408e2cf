import { memoryLogDisk, memoryNetwork } from '@synod/log';
import { expect, it, onTestFinished, vi } from 'vitest';
import { decodeData } from '../src/data.js';
import { replicate } from '../src/index.js';
import { encodeEntry } from '../src/state/entry.js';
import { machine } from '../src/state/machine.js';
import { serviceOf } from '../src/state/service.js';
import { fullStore } from '../src/store/key-value-store.js';
import { run } from './applications.js';
import { passing } from './memory-service.js';
import { anyCommands } from './store/any-commands.js';

const key = Buffer.from('k');
const put = { type: 'put', key, value: key };
const txn = (part: object) => ({ type: 'txn', success: [part] });
const condition = (target: string, value: unknown) => ({
  type: 'txn',
  compare: [{ key, target, result: '>', value }],
});

/** Each command that only an upgraded store runs, and the words in which the versions before it refuse it. */
const later: readonly (readonly [object, string])[] = [
  [{ type: 'grant', id: '7', ttl: 1000 }, 'type is no command of the store.'],
  [{ type: 'renew', id: '7' }, 'type is no command of the store.'],
  [{ ...put, lease: '7' }, 'lease must be a whole number from 0 on.'],
  [{ ...put, lease: 'keep' }, 'lease must be a whole number from 0 on.'],
  [{ ...put, value: 'keep' }, 'value must be bytes.'],
  [txn({ ...put, value: 'keep' }), 'success[0].value must be bytes.'],
  [txn(txn(put)), 'success[0].type is none of put, delete and range.'],
  [
    txn({ type: 'filtered-range', key, minModRevision: 2 }),
    'success[0].type is none of put, delete and range.',
  ],
  [condition('version', -1), 'compare[0].value must be a whole number from 0 on.'],
  [condition('lease', '7'), 'compare[0].value must be a whole number from 0 on.'],
  [{ type: 'note', name: 'a', text: 'b' }, 'type is no command of the store.'],
  [{ type: 'revoke', id: '7' }, 'type is no command of the store.'],
];

/** A machine whose log is a counter, with the session 1. */
function logged() {
  const state = machine(fullStore() as never);
  let [index, sequence] = [0, 0];
  const propose = (entry: Uint8Array) => {
    index += 1;
    state.apply(index, entry);
    return index;
  };
  propose(encodeEntry({ type: 'open', ttl: 1000 }));
  const entryOf = (command: object) => run(1, (sequence += 1), command);
  const execute = (command: object) => {
    const entry = entryOf(command);
    const outcome = state.outcomeOf(propose(entry), entry);
    return outcome.type === 'answered' && decodeData(outcome.answer);
  };
  return { state, propose, entryOf, execute };
}

it('answers as earlier versions do until the log says that all members have upgraded', () => {
  const { state, propose, execute } = logged();
  for (const [command, message] of later) {
    expect(state.needsUpgrade(run(1, 0, command)), message).toBe(true);
    expect(execute(command)).toEqual({ refused: { code: 'bad-request', message } });
  }
  for (const command of [put, txn(put), condition('version', 1), null])
    expect(state.needsUpgrade(run(1, 0, command))).toBe(false);
  propose(encodeEntry({ type: 'upgrade' }));
  for (const [command] of later) expect(execute(command)).toHaveProperty('answer');
});

it('gives all answers that the version before gave, byte for byte: members of both compare them', () => {
  const { state, propose } = logged();
  for (const [at, command] of [...anyCommands(6000)].entries()) {
    if (at === 4000) propose(encodeEntry({ type: 'room', isShort: true }));
    propose(run(1, at + 1, command, at));
  }
  // The store of commit 7b32222d has this checksum of its answers, and this revision.
  expect([state.digest, state.query({ type: 'status' })]).toMatchObject([561_596_269, { revision: 799 }]);
});

it('takes such a command for one that needs room, as earlier versions do', () => {
  const { propose, execute } = logged();
  propose(encodeEntry({ type: 'room', isShort: true }));
  expect(execute({ type: 'renew', id: '7' })).toMatchObject({ refused: { code: 'no-room' } });
  propose(encodeEntry({ type: 'upgrade' }));
  expect(execute({ type: 'renew', id: '7' })).toMatchObject({ refused: { code: 'lease-not-found' } });
});

it('upgrades for the first command that needs it, and not while a member has an earlier version', async () => {
  const { state, propose, entryOf } = logged();
  const status = { ledger: 2 };
  const log = {
    propose: async (entry: Uint8Array) => propose(entry),
    applied: async () => {},
    status: () => status,
  };
  const { send } = serviceOf(state, log as never, { members: [] } as never);
  const result = async (command: object) => {
    const outcome = await send(entryOf(command));
    return outcome.type === 'answered' && decodeData(outcome.answer);
  };
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  expect(await passing(result(txn(txn(put))))).toMatchObject({ refused: { code: 'too-old' } });
  status.ledger = 3;
  expect([await result(put), state.isUpgraded]).toMatchObject([{ answer: { revision: 2 } }, false]);
  expect([await result(txn(txn(put))), state.isUpgraded]).toMatchObject([{ answer: { revision: 3 } }, true]);
});

it('writes a snapshot at once that earlier versions refuse, and runs leases alike when it checks each command', async () => {
  const [id, members] = ['a1', ['a1']];
  const transport = memoryNetwork(members).transport(id);
  const member = await replicate(fullStore, {
    id,
    members,
    transport,
    data: memoryLogDisk(),
    tick: 10,
    check: true,
  });
  onTestFinished(() => member.stop());
  for (const [command] of later) await member.execute(command as never);
  await vi.waitFor(() => expect(member.status().snapshot).toBeGreaterThan(0), 60_000);
  await member.execute({ type: 'grant', id: '8', ttl: 0 });
  await vi.waitFor(
    async () => expect(await member.read({ type: 'grants' })).toMatchObject({ grants: [] }),
    60_000,
  );
  expect(member.status().different).toBeUndefined();
});
