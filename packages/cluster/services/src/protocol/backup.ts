/** Identifies the state in a backup, and the member that it came from. */
export interface BackupInfo {
  readonly cluster: string;
  /** The identity of the cluster. A cluster that starts empty, is restored or is forced gets a new one. */
  readonly identity?: string;
  readonly member: string;
  /** The sequence number of the cluster's membership configuration. */
  readonly configuration: number;
  /** The index of the last command that the backup includes. */
  readonly index: number;
  /** Set if the state was not compared with that of the other members, and so may be wrong or out of date. */
  readonly isUnverified?: true;
  /** Set if the member's state was unconfirmed: a deployment may have damaged it. */
  readonly isUnconfirmed?: true;
}

/** The first byte of a request for an unverified backup. Other backup requests are empty. */
export const unverifiedFlag = 1;

/** The end of a backup: its length and CRC-32. */
export interface BackupTrailer {
  readonly bytes: number;
  readonly checksum: number;
}

/**
 * The messages of a backup stream, in order: null, sent immediately to show that the member supports the request; the
 * `BackupInfo`; the chunks of the state; and the trailer.
 */
export type BackupMessage = null | BackupInfo | Uint8Array | BackupTrailer;
