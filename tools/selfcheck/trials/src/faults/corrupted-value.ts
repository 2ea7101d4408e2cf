import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import type { ServiceStatus, store } from '@synod/services';

type Store = ReturnType<typeof store>;

/** A value that only the member with this data directory stores wrongly. Its replacement is not affected. */
export function corruptibleValue(disk: string): string {
  return `corrupt on ${disk}`;
}

/** While this file exists, the other members expect that the member diverges. */
export function victimFile(folder: string, id: string): string {
  return join(folder, `${id}.corrupted`);
}

/** Makes a store flip a bit in `corruptibleValue`, as faulty memory would. The result of the put stays the same. */
export function withCorruption(machine: Store, disk: () => string | undefined): Store {
  let target: Buffer | undefined;
  return {
    ...machine,
    apply(command, context) {
      target ??= Buffer.from(corruptibleValue(disk() ?? ''));
      if (command.type === 'put' && target.equals(command.value)) command.value[0] = (target[0] ?? 0) ^ 0x20;
      return machine.apply(command, context);
    },
    // Otherwise a snapshot from another member would repair the state, and rightly end the quarantine.
    async restore(chunks) {
      const bytes = await buffer(chunks);
      const ownDisk = disk();
      const offset = ownDisk === undefined ? -1 : bytes.indexOf(corruptibleValue(ownDisk));
      if (offset >= 0) bytes[offset] = (bytes[offset] ?? 0) ^ 0x20;
      await machine.restore(Readable.from([bytes]));
    },
  };
}

/** Whether a divergence is the injected one: no other member is blamed. */
export function isInjected(
  { members, isDisputed }: NonNullable<ServiceStatus['different']>,
  dataDir: string,
): boolean {
  const isVictim = (id: string): boolean => existsSync(victimFile(dirname(dataDir), id));
  return isDisputed === true ? members.some(isVictim) : members.every(isVictim);
}
