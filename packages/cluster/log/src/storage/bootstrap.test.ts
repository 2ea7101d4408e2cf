import type { LogRecord } from '@synod/replica';
import { clusterOf } from '@synod/roles';
import { memoryDisk } from '@synod/runtime';
import { expect, it } from 'vitest';
import { encodeConfiguration } from '../configuration/configuration.js';
import { bootstrapLog, type ForcedRecovery, forceNewCluster } from './bootstrap.js';
import { openLogStorage } from './open.js';

const a1 = { folder: 'd', node: 'a1', cluster: 'log', address: 'h:1' };
const vote = (slot: number, chosen: number, next?: Uint8Array): LogRecord => {
  const commands = [next ?? Uint8Array.of(slot)];
  return {
    type: 'vote',
    bal: 1,
    slot,
    chosen,
    batch: { bal: 1, slot, commands, ...(next && { ends: true }) },
  };
};
const members = { a1: { address: 'h:1', disk: 'd1' }, a2: { address: 'h:2', disk: 'd2' } };
const stopCommand = encodeConfiguration({ number: 2, identity: 'one', members });

/** Forces a new cluster from a member that has these records. */
async function forceFrom(...records: readonly LogRecord[]): Promise<ForcedRecovery> {
  const disk = memoryDisk();
  const cluster = clusterOf(['a1', 'a2', 'a3'], { name: 'log' });
  const store = await openLogStorage({ folder: 'd', node: 'a1', cluster, disk });
  store.append(records);
  await store.close();
  return forceNewCluster({ ...a1, disk });
}

it('a survivor forms a single-member cluster, and ignores a stop command that may not have been chosen', async () => {
  const singleMember = { configuration: { number: 2, members: { a1: {} } }, known: 1, voted: 1 };
  expect(await forceFrom(vote(1, 0), vote(2, 1), vote(3, 1, stopCommand))).toMatchObject(singleMember);
  const learned = { ...vote(3, 2, stopCommand), type: 'learned' } as LogRecord;
  await expect(forceFrom(vote(1, 0), vote(2, 1), vote(3, 1, stopCommand), learned)).rejects.toMatchObject({
    code: 'changing',
  });
});

it('bootstrapLog leaves no file open if reading the initial state throws', async () => {
  const open = new Set<string>();
  const disk = memoryDisk();
  async function* state(): AsyncGenerator<string> {
    yield 'half';
    throw new Error('no state');
  }
  const counting: typeof disk = {
    ...disk,
    async create(path) {
      open.add(path);
      return { ...(await disk.create(path)), close: async () => void open.delete(path) };
    },
  };
  await expect(bootstrapLog({ ...a1, disk: counting }, { index: 1, state: state() })).rejects.toThrow(
    'no state',
  );
  expect([...open]).toEqual([]);
});
