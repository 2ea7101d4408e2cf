/** Why a command or query failed. Applications add their own codes with `CommandRejectedError`. */
export type ServiceErrorCode =
  /** The request was not executed and never will be. It is safe to retry. */
  | 'not-executed'
  /** The command may have executed, or may still. If the client keeps retrying it, the error has an `outcome`. */
  | 'outcome-unknown'
  /** The session has ended. `executed` tells whether the command executed before that; if not, it never will. */
  | 'session-ended'
  /**
   * The cluster was replaced by a new one, restored from a backup or force-recovered from one surviving member. State
   * that this client has read or written may be lost. The command did not execute, and the client continues in the new
   * cluster.
   */
  | 'new-cluster'
  /** The request or its response exceeds the size limit. */
  | 'too-large'
  /** A member runs an earlier version that does not support the command. It did not execute. */
  | 'too-old'
  /** The member or the connection has reached its limit on watches. */
  | 'too-many-watches'
  /** Too many requests are pending. The request was not started, so it is safe to retry later. */
  | 'busy';

/** What is known about the outcome of a failed command. */
export interface OutcomeDetails {
  /** For `session-ended`: whether the command executed. */
  readonly executed?: boolean;
  /**
   * For `outcome-unknown`: settles if and when the log reports the command's result. It is absent if the outcome can
   * never be determined; read the state instead.
   */
  readonly outcome?: Promise<unknown>;
}

/** A failed command or query. Its message says what the caller can do. */
export class ServiceError extends Error implements OutcomeDetails {
  override readonly name: string = 'ServiceError';
  /** A `ServiceErrorCode`, or the code of an application's `CommandRejectedError`. */
  readonly code: string;
  declare readonly executed?: boolean;
  declare readonly outcome?: Promise<unknown>;

  constructor(code: string, message: string, details: OutcomeDetails = {}) {
    super(message);
    this.code = code;
    Object.assign(this, details);
  }
}

/** The error for a linearizable read that could not reach a quorum. @param reason a sentence to append */
export function noQuorumError(reason: string | undefined): ServiceError {
  const detail = reason === undefined ? '' : ` ${reason}`;
  return new ServiceError(
    'not-executed',
    `the read could not be confirmed by a majority of the members. Try again later.${detail}`,
  );
}

/** The error for a request to a member whose state differs from that of the majority. */
export function quarantinedError(member: string): ServiceError {
  return new ServiceError(
    'not-executed',
    `${member} is quarantined, because its state has diverged. Use another member.`,
  );
}

/** The error for calls after `close`. */
export function clientClosedError(): ServiceError {
  return new ServiceError('not-executed', 'the client is closed. Create a new client.');
}

/** The error for a client whose cluster has been replaced by a new one. */
export function newClusterError(
  advice = 'The request was not executed; read the state again before continuing',
): ServiceError {
  return new ServiceError(
    'new-cluster',
    'the cluster has been replaced by a new one, ' +
      `which may lack data that this client has read or written. ${advice}.`,
  );
}

export function isNewCluster(error: unknown): boolean {
  return error instanceof ServiceError && error.code === 'new-cluster';
}

/**
 * Thrown by an application to reject a command or query. The client receives a `ServiceError` with the same code. A
 * rejection is a result like any other, so its code must be identical on all members. Its message may change.
 */
export class CommandRejectedError extends Error {
  override readonly name = 'CommandRejectedError';
  readonly code: string;

  constructor(code: string, message: string) {
    super(message);
    this.code = code;
  }
}

/** A request exceeds the store's size limit. The code `too-large` is also that of an oversized response. */
export class RequestTooLargeError extends CommandRejectedError {}

/** The rejection of a request that does not fit into the store's quota together with the leases and sessions. */
export function sessionsFullError(): CommandRejectedError {
  return new CommandRejectedError(
    'no-space',
    'database space exceeded: the store is full, counting its leases and sessions. ' +
      'Delete keys, end unused leases and sessions, or raise its quota.',
  );
}

/** Whether the error has this code, whether it was thrown by the application or received by a client. */
export function hasCode(error: unknown, code: string): boolean {
  return (error instanceof CommandRejectedError || error instanceof ServiceError) && error.code === code;
}
