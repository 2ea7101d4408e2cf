import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { connectStore, type StoreClient } from '@synod/services';
import { readFromBackup } from '../checks/backup.js';
import type { TestCluster } from '../cluster.js';
import { failAllocationSignal, failingValueBytes } from '../faults/failed-allocation.js';
import type { EventOptions, LifecycleEvent } from './lifecycle-event.js';

/** The time limit for a member to exit, and for a client to get its result. */
const timeoutMs = 60_000;

/** Lifecycle events in which members run out of memory in the middle of a transaction. */
export function failedCommandEvents(options: EventOptions): readonly LifecycleEvent[] {
  const { members, replace } = options;
  const event = (name: string, victims: (leader: string) => readonly string[], recover: Recover) => ({
    name,
    run: async () =>
      failTransaction(options, name.replaceAll(' ', '-'), victims(await members.leader()), recover),
  });
  const aFollower = (leader: string): readonly string[] =>
    members.ids.filter((id) => id !== leader).slice(0, 1);
  return [
    event('a command fails on the leader', (leader) => [leader], members.start),
    event('a command fails on a follower that is then replaced', aFollower, replace),
    event('a command fails on all members', () => members.ids, members.start),
  ];
}

type Recover = (id: string) => Promise<void>;

/** Each victim must exit. The client must get the result, and it and a backup must find the transaction applied once. */
async function failTransaction(
  { members, folder }: EventOptions,
  name: string,
  victims: readonly string[],
  recover: Recover,
): Promise<void> {
  const addresses = Object.values(members.addresses);
  const keys = ['from', 'receipt', 'to'].map((key) => `${name}/${key}`);
  const values = ['50', '0'.repeat(failingValueBytes), '50'];
  const client = await connectStore(addresses, { timeout: timeoutMs, ttl: timeoutMs });
  try {
    for (const id of victims) {
      members.signal(id, failAllocationSignal);
      // The member has handled the signal by the time that it has responded twice.
      await members.status(id).then(() => members.status(id));
    }
    const success = keys.map((key, i) => ({ type: 'put', key, value: values[i] ?? '' }) as const);
    const recoveries = victims.map((id) => expectExit(members, id).then(() => recover(id)));
    const backUpWhileRecovering = async (): Promise<void> => {
      await client.txn({ compare: [], success });
      const restored = await readFromBackup(addresses, join(folder, name, 'restored'), keys);
      if (restored.some((value, i) => value !== values[i]))
        throw new Error('a backup lacks part of the transaction.');
    };
    await Promise.all([...recoveries, backUpWhileRecovering()]);
    await expectAppliedOnce(client, keys);
  } finally {
    await client.close();
  }
}

async function expectExit({ untilEnded }: TestCluster, id: string): Promise<void> {
  const exit = await Promise.race([untilEnded(id), delay(timeoutMs, undefined, { ref: false })]);
  if (exit === undefined) throw new Error(`${id} kept running after a command had failed halfway.`);
  if (exit.code !== 2 || !exit.lastWords.includes('could not be applied'))
    throw new Error(`${id} exited with ${exit.code ?? exit.signal}: ${exit.lastWords}`);
}

async function expectAppliedOnce(client: StoreClient, keys: readonly string[]): Promise<void> {
  const entries = await Promise.all(keys.map((key) => client.get(key)));
  if (entries.some((entry) => entry?.version !== 1 || entry.modRevision !== entries[0]?.modRevision))
    throw new Error('the transaction was not applied exactly once, in one revision.');
}
