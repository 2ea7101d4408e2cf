/** The reason for which a command or a question has no answer. Applications add codes of their own: see `Refusal`. */
export type ServiceErrorCode =
  /** It was not executed, and never will be: try again. */
  | 'not-executed'
  /** Nobody can tell whether it was executed, or will be. If the client goes on asking, there is an `outcome`. */
  | 'outcome-unknown'
  /** The session has ended. `executed` says whether the command ran before that; if it did not, it never will. */
  | 'session-ended'
  /**
   * The members have begun a new cluster, from a backup or with one survivor. What this client has seen or done may be gone. A
   * command with this code did not run. The client goes on in the new cluster.
   */
  | 'new-cluster'
  /** It is larger than a request or an answer may be. */
  | 'too-large'
  /** A member has an earlier version, which does not know the command. It did not run. */
  | 'too-old'
  /** The member or the connection has reached its limit on watches. */
  | 'too-many-watches'
  /** Too much is under way. Nothing was begun: try again later. */
  | 'busy';

/** All that is known of a command that has no answer. */
export interface Known {
  /** For `session-ended`: whether the command ran. */
  readonly executed?: boolean;
  /**
   * For `outcome-unknown`: settles when the log has said what became of the command, if it ever does. It is missing where
   * nobody will ever know: look at the state.
   */
  readonly outcome?: Promise<unknown>;
}

/** An error of a service. Its message is one sentence that says what the caller can do. */
export class ServiceError extends Error implements Known {
  override readonly name: string = 'ServiceError';
  /** A `ServiceErrorCode`, or the code of an application's `Refusal`. */
  readonly code: string;
  declare readonly executed?: boolean;
  declare readonly outcome?: Promise<unknown>;

  constructor(code: string, message: string, known: Known = {}) {
    super(message);
    this.code = code;
    Object.assign(this, known);
  }
}

/** The error for a question that has no current answer. @param why a sentence */
export function unanswered(why: string | undefined): ServiceError {
  const detail = why === undefined ? '' : ` ${why}`;
  return new ServiceError(
    'not-executed',
    `no current answer could be had, which needs a majority of the members: try again later.${detail}`,
  );
}

/** The error for calls after `close`. */
export function closed(): ServiceError {
  return new ServiceError('not-executed', 'this client is closed: connect anew.');
}

/** The error where a new cluster has taken the place of the one that a client knew. @param advice what one can do */
export function newCluster(
  advice = 'nothing was done. Read the state anew, and go on from there',
): ServiceError {
  return new ServiceError(
    'new-cluster',
    `the members have begun a new cluster, which may lack what this client has seen or done: ${advice}.`,
  );
}

export function isNewCluster(error: unknown): boolean {
  return error instanceof ServiceError && error.code === 'new-cluster';
}

/**
 * An application throws this to refuse a command or a question. The client gets it as a `ServiceError` with this code. It
 * is an answer like any other: all machines must give the same one.
 */
export class Refusal extends Error {
  override readonly name = 'Refusal';
  readonly code: string;

  constructor(code: string, message: string) {
    super(message);
    this.code = code;
  }
}

/** Whether it is a refusal with this code, as the application throws it or as a client gets it. */
export function hasCode(error: unknown, code: string): boolean {
  return (error instanceof Refusal || error instanceof ServiceError) && error.code === code;
}
