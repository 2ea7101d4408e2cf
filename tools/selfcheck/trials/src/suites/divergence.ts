import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connectStore, getMemberStatuses } from '@synod/services';
import { eventually } from '@synod/trace/faults/internal';
import { readFromBackup } from '../checks/backup.js';
import { corruptibleValue, victimFile } from '../faults/corrupted-value.js';
import type { EventOptions, LifecycleEvent } from './lifecycle-event.js';

/** The time limit for all members to report a quarantine, or its end. */
const timeoutMs = 60_000;

/** Lifecycle events in which one member stores a wrong value. */
export function divergenceEvents(options: EventOptions): readonly LifecycleEvent[] {
  const { ids, leader } = options.members;
  const follower = async (): Promise<string> => {
    const leaderId = await leader();
    // A new member asks its peers for a snapshot in this order.
    return ids.find((id) => id !== leaderId) ?? leaderId;
  };
  return [
    { name: 'the leader diverges', run: async () => corruptValue(options, 'leader', await leader()) },
    { name: 'a follower diverges', run: async () => corruptValue(options, 'follower', await follower()) },
  ];
}

/**
 * The victim must be quarantined, and stay so through a crash and the replacement of another member. Its value must
 * reach no client, backup or new member.
 */
async function corruptValue(options: EventOptions, name: string, victim: string): Promise<void> {
  const { members, folder, replace } = options;
  const addresses = Object.values(members.addresses);
  const key = `diverged/${name}`;
  const value = corruptibleValue((await members.status(victim))?.disk ?? '');
  const client = await connectStore([members.addresses[victim] ?? ''], { timeout: timeoutMs });
  const expectAfter = async (step: string, quarantined: readonly string[]): Promise<void> => {
    // The backup comes first, because no periodic check may have found the wrong value yet.
    const [restored] = await readFromBackup(addresses, join(folder, key, step), [key]);
    if (restored !== value) throw new Error(`after the ${step}, a backup has the value "${restored}".`);
    await awaitQuarantine(addresses, quarantined, step);
    for (const stale of [false, true]) {
      const read = (await client.get(key, { stale }))?.value.toString();
      if (read !== value) throw new Error(`after the ${step}, a client read the value "${read}".`);
    }
  };
  try {
    writeFileSync(victimFile(folder, victim), '');
    await client.put(key, value);
    await expectAfter('fault', [victim]);
    await members.end(victim);
    await members.start(victim);
    await expectAfter('crash', [victim]);
    await replace(members.ids.findLast((id) => id !== victim) ?? victim);
    await expectAfter('replacement', [victim]);
    await replace(victim);
    await expectAfter('repair', []);
    rmSync(victimFile(folder, victim));
  } finally {
    await client.close();
  }
}

/** Waits until all members report exactly these members as quarantined, and another one as the leader. */
async function awaitQuarantine(
  addresses: readonly string[],
  ids: readonly string[],
  step: string,
): Promise<void> {
  const poll = async (): Promise<true | undefined> => {
    const reports = await getMemberStatuses(addresses, { timeout: 2000 });
    const isReported = reports.every(
      ({ status }) =>
        status?.leader !== undefined &&
        !ids.includes(status.leader) &&
        (status.quarantined ?? []).join() === ids.join(),
    );
    return isReported || undefined;
  };
  if ((await eventually(poll, timeoutMs, 100)) === undefined)
    throw new Error(`after the ${step}, the members do not agree that ${ids[0] ?? 'nobody'} is quarantined.`);
}
