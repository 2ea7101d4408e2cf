import { expect, test } from 'vitest';
import type { LogStatus } from '../status.js';
import { changeMembers } from './change-members.js';
import type { Configuration } from './configuration.js';
import type { MemberInstance, ReconfigurationState } from './state.js';

/** A single-member configuration that executes every command. */
function fakeInstance(number: number, proposed: number[]): MemberInstance {
  const configuration = { number, identity: 'one', members: { a1: { address: 'h1:1', disk: 'd1' } } };
  const submit = (command: Uint8Array, settle: (outcome: object) => void): void => {
    proposed.push(number, (JSON.parse(Buffer.from(command).toString()) as Configuration).number);
    settle({ type: 'executed', index: 1 });
  };
  const member = { replica: { role: 'leading', hasEnded: false, members: [] }, versions: {}, submit };
  return { member, store: { beginning: { configuration } } } as unknown as MemberInstance;
}

test('of two concurrent changes, the later one is not applied to the configuration that the earlier one created', async () => {
  const proposed: number[] = [];
  const options = { id: 'a1', snapshot: () => [] };
  const state = {
    options,
    transport: { next: () => {} },
    current: fakeInstance(2, proposed),
  } as unknown as ReconfigurationState;
  const change = { type: 'add', id: 'a2', address: 'h2:1' } as const;
  const node = { member: 'a2', disk: 'd2', joining: {} } as LogStatus;
  await expect(changeMembers(state, change, async () => node)).resolves.toMatchObject({ number: 3 });
  const statusAfterOtherChange = async (): Promise<LogStatus> => {
    state.current = fakeInstance(3, proposed);
    return node;
  };
  await expect(changeMembers(state, change, statusAfterOtherChange)).rejects.toMatchObject({
    code: 'not-executed',
  });
  // The log of configuration 2 proposed configuration 3, and no log proposed its own number.
  expect(proposed).toEqual([2, 3]);
});

test.each([
  [{ id: 'a1' }, { next: () => {} }, 'this log does not take snapshots'],
  [{ id: 'a1', snapshot: () => [] }, {}, 'the transport has no `next` method'],
])('names the missing prerequisite of a membership change: %#', async (options, transport, cause) => {
  const state = { options, transport, current: fakeInstance(2, []) } as unknown as ReconfigurationState;
  await expect(changeMembers(state, { type: 'remove', id: 'a2' })).rejects.toThrow(cause);
});
