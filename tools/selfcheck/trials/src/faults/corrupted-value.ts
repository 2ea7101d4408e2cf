import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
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
