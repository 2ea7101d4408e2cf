import { expect, test } from 'vitest';
import type { LogStatus } from '../log-status.js';
import { changeMembers } from './change-members.js';
import type { Configuration } from './configuration.js';
import type { Era, Eras } from './era.js';

/** The only member of a configuration, which takes every command. */
function era(number: number, proposed: number[]): Era {
  const configuration = { number, identity: 'one', members: { a1: { address: 'h1:1', disk: 'd1' } } };
  const ask = (command: Uint8Array, settle: (outcome: object) => void): void => {
    proposed.push(number, (JSON.parse(Buffer.from(command).toString()) as Configuration).number);
    settle({ type: 'executed', index: 1 });
  };
  const member = { replica: { role: 'leading', hasEnded: false, members: [] }, versions: {}, ask };
  return { member, store: { beginning: { configuration } } } as unknown as Era;
}

test('two changes at once: the later one is not taken to the members that the earlier one has made', async () => {
  const proposed: number[] = [];
  const options = { id: 'a1', snapshot: () => [] };
  const eras = { options, transport: { next: () => {} }, present: era(2, proposed) } as unknown as Eras;
  const change = { type: 'add', id: 'a2', address: 'h2:1' } as const;
  const node = { member: 'a2', disk: 'd2', joining: {} } as LogStatus;
  await expect(changeMembers(eras, change, async () => node)).resolves.toMatchObject({ number: 3 });
  const late = async (): Promise<LogStatus> => {
    eras.present = era(3, proposed);
    return node;
  };
  await expect(changeMembers(eras, change, late)).rejects.toMatchObject({ code: 'not-executed' });
  // The log of configuration 2 has named the third one, and no log names itself.
  expect(proposed).toEqual([2, 3]);
});
