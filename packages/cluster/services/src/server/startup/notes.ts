import type { RecoveryNotes, RecoveryPoint } from '@synod/log/internal';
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

/** Why a start cannot confirm the state. */
export type Finding = 'changedSnapshot' | 'changedReplay' | 'unreadable' | 'rolledBack';

/** The first finding since the state was last confirmed or recovered. */
export interface Doubt {
  readonly reason: Finding;
  /** The snapshot that was examined, and the one from which the previous code had reached it. */
  readonly index: number;
  readonly from: number;
  /** Identifies the latest finding, which a start from the same snapshot would repeat. */
  readonly fingerprint: string;
  /** Whether the code declared a version that was not in force, and so had to leave the state as it was. */
  readonly isDeclared: boolean;
  /** The last trial before it, by which a recovery recognizes the previous `restore`. */
  readonly trial: Notes['roundTrip'];
  readonly isInherited?: true;
}

/** What a member remembers between starts. The property names are part of the stored format. */
export interface Notes extends RecoveryNotes {
  readonly deployments?: readonly Deployment[] | undefined;
  readonly doubt?: Doubt | undefined;
  /** The fingerprint of the last finding that the operator has confirmed. */
  readonly confirmed?: string | undefined;
  /** The digest of a stop's snapshot after the code that wrote it had restored it. It is absent if `restore` threw. */
  readonly roundTrip?:
    | { readonly index: number; readonly digest?: number | undefined; readonly isFaithful: boolean }
    | undefined;
  /** Whether a new instance had the state of the live one at a stop. The state may then outlast the process. */
  readonly isShared?: boolean | undefined;
}

export function notesOf(point: RecoveryPoint): Notes {
  return point.notes as Notes;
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
