import { memoryNetwork } from '@synod/log';
import { memoryLogDisk } from '@synod/log/internal';
import { expect, it, onTestFinished, vi } from 'vitest';
import { replicate } from '../src/index.js';
import { decodeData } from '../src/protocol/data.js';
import { encodeEntry } from '../src/protocol/entry.js';
import { createService } from '../src/server/service.js';
import { createStateMachine } from '../src/state/machine.js';
import { storeV2 } from '../src/store/state-machine.js';
import { commandEntry } from './applications.js';
import { runTimers } from './memory-service.js';
import { randomCommands } from './store/random-commands.js';

const key = Buffer.from('k');
const put = { type: 'put', key, value: key };
const txn = (part: object) => ({ type: 'txn', success: [part] });
const condition = (target: string, value: unknown) => ({
  type: 'txn',
  compare: [{ key, target, result: '>', value }],
});

/** Each command that needs an upgraded store, with the message that earlier versions reject it with. */
const v2Commands: readonly (readonly [object, string])[] = [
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

/** A state machine with session 1 open. There is no log: `propose` applies each entry at the next index. */
function createFixture() {
  const state = createStateMachine(storeV2() as never);
  let [index, sequence] = [0, 0];
  const propose = (entry: Uint8Array) => {
    index += 1;
    state.apply(index, entry);
    return index;
  };
  propose(encodeEntry({ type: 'open', ttl: 1000 }));
  const entryOf = (command: object) => commandEntry(1, (sequence += 1), command);
  const execute = (command: object) => {
    const entry = entryOf(command);
    const outcome = state.outcomeOf(propose(entry), entry);
    return outcome.type === 'answered' && decodeData(outcome.answer);
  };
  return { state, propose, entryOf, execute };
}

it('behaves like earlier versions until the log records that all members have upgraded', () => {
  const { state, propose, execute } = createFixture();
  for (const [command, message] of v2Commands) {
    expect(state.needsUpgrade(commandEntry(1, 0, command)), message).toBe(true);
    expect(execute(command)).toEqual({ refused: { code: 'bad-request', message } });
  }
  for (const command of [put, txn(put), condition('version', 1), null])
    expect(state.needsUpgrade(commandEntry(1, 0, command))).toBe(false);
  propose(encodeEntry({ type: 'upgrade' }));
  for (const [command] of v2Commands) expect(execute(command)).toHaveProperty('answer');
});

it('returns the same results as the previous version, byte for byte, because mixed-version clusters compare results', () => {
  const { state, propose } = createFixture();
  for (const [i, command] of [...randomCommands(6000)].entries()) {
    if (i === 4000) propose(encodeEntry({ type: 'low-disk', isLowDisk: true }));
    propose(commandEntry(1, i + 1, command, i));
  }
  // The result digest and the revision that the store of commit 7b32222d reaches.
  expect([state.digest, state.query({ type: 'status' })]).toMatchObject([561_596_269, { revision: 799 }]);
});

it('rejects a version 2 command in low-disk mode until the upgrade, as earlier versions do', () => {
  const { propose, execute } = createFixture();
  propose(encodeEntry({ type: 'low-disk', isLowDisk: true }));
  expect(execute({ type: 'renew', id: '7' })).toMatchObject({ refused: { code: 'no-room' } });
  propose(encodeEntry({ type: 'upgrade' }));
  expect(execute({ type: 'renew', id: '7' })).toMatchObject({ refused: { code: 'lease-not-found' } });
});

it('upgrades for the first command that needs it, but not while a member runs an earlier version', async () => {
  const { state, propose, entryOf } = createFixture();
  // `ledger` is the highest WAL record version that all members support. Upgrades need version 3.
  const status = { ledger: 2 };
  const log = {
    propose: async (entry: Uint8Array) => propose(entry),
    applied: async () => {},
    status: () => status,
  };
  const { send } = createService(
    state,
    log as never,
    { members: [], quarantine: { isActive: false } } as never,
  );
  const result = async (command: object) => {
    const outcome = await send(entryOf(command));
    return outcome.type === 'answered' && decodeData(outcome.answer);
  };
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  expect(await runTimers(result(txn(txn(put))))).toMatchObject({ refused: { code: 'too-old' } });
  status.ledger = 3;
  expect([await result(put), state.isUpgraded]).toMatchObject([{ answer: { revision: 2 } }, false]);
  expect([await result(txn(txn(put))), state.isUpgraded]).toMatchObject([{ answer: { revision: 3 } }, true]);
});

it('takes a snapshot on upgrade (which earlier versions reject), and passes the determinism check with leases', async () => {
  const [id, members] = ['a1', ['a1']];
  const transport = memoryNetwork(members).transport(id);
  const member = await replicate(storeV2, {
    id,
    members,
    transport,
    data: memoryLogDisk(),
    tick: 10,
    check: true,
  });
  onTestFinished(() => member.stop());
  for (const [command] of v2Commands) await member.execute(command as never);
  await vi.waitFor(() => expect(member.status().snapshot).toBeGreaterThan(0), 60_000);
  await member.execute({ type: 'grant', id: '8', ttl: 0 });
  await vi.waitFor(
    async () => expect(await member.read({ type: 'grants' })).toMatchObject({ grants: [] }),
    60_000,
  );
  expect(member.status().different).toBeUndefined();
});
