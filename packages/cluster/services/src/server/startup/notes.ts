import type { RecoveryNotes } from '@synod/log/internal';
import type { ReplicateOptions } from '../options.js';

export type StartFrom = NonNullable<ReplicateOptions['startFrom']>;

/** A start that has found other code than the one that wrote the latest snapshot. That snapshot is kept. */
export interface Deployment {
  readonly index: number;
  /** The snapshot from which the previous code had reached this one. Absent if this one is known to be wrong. */
  readonly from?: number;
  /** Whether the new code has dropped values of the snapshot. */
  readonly isLossy?: boolean;
  /** The new code's `machineVersion`, if that is the only sign of it. */
  readonly version?: number;
}

/** What a member remembers between starts. The property names are part of the stored format. */
export interface Notes extends RecoveryNotes {
  readonly deployments?: readonly Deployment[] | undefined;
  /** The digest of a stop's snapshot after the code that wrote it had restored it. It is absent if `restore` threw. */
  readonly roundTrip?:
    | { readonly index: number; readonly digest?: number | undefined; readonly isFaithful: boolean }
    | undefined;
  /** Whether a new instance had the state of the live one at a stop. The state may then outlast the process. */
  readonly isShared?: boolean | undefined;
}

/** Each costs a snapshot on the disk. The oldest snapshot and all commands stay in any case. */
const maxDeployments = 3;

export function withDeployment(notes: Notes, deployment: Deployment): Notes {
  const { deployments = [] } = notes;
  const last = deployments.at(-1);
  if (last?.index === deployment.index) return notes;
  if (deployment.version !== undefined && deployment.version === last?.version) return notes;
  return { ...notes, isHeld: true, deployments: [...deployments, deployment].slice(-maxDeployments) };
}
