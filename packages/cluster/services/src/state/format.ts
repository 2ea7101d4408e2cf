import type { ApplicationFormat } from '@synod/log/internal';
import { decodeEntryOf } from '../protocol/entry.js';
import { firstVersion } from './application.js';
import type { SessionStateMachine } from './machine.js';

/** The format version that each feature needs. A member announces the highest one that it supports as `status.ledger`. */
export const formats = { upgraded: 3, settings: 4, machineVersion: 5, dropPrevious: 6 } as const;

/** The versions of an application's own data. Only the key-value store has them. */
export type OwnFormat = (state: SessionStateMachine) => Omit<ApplicationFormat, 'isSwitching'>;

export function formatOf(
  state: SessionStateMachine,
  isSwitching: () => boolean,
  own?: OwnFormat,
): ApplicationFormat {
  const application = own?.(state);
  return {
    isSwitching,
    ofCommand(entry) {
      // Release 1.0.0 announces version 5 too, but ignores a switch. The entry that prepares the switch keeps it out,
      // because all members apply that one first.
      const versionEntry = decodeEntryOf('prepare-switch', entry) ?? decodeEntryOf('switch-version', entry);
      if (versionEntry !== undefined && versionEntry.version > firstVersion) return formats.machineVersion;
      return decodeEntryOf('upgrade', entry) ? formats.upgraded : (application?.ofCommand(entry) ?? 1);
    },
    ofState() {
      if (state.index === undefined) return 1;
      const upgraded = state.isUpgraded ? formats.upgraded : 1;
      const switched = state.version > firstVersion ? formats.machineVersion : 1;
      return Math.max(upgraded, switched, application?.ofState() ?? 1);
    },
  };
}
