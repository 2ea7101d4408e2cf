import { EncodingError } from '../protocol/data.js';
import { ServiceError } from '../protocol/errors.js';

/** An exception in `migrate`, which is its cause. */
export class MigrationError extends Error {}

/**
 * A committed log entry could not be applied, so the state may hold part of its changes. Nothing may read that state
 * again. The member stops, and applies the entry from its log after a restart.
 */
export class ApplyFailedError extends ServiceError {
  /** @param index the entry's log index, if it is known. `isOld` is as in `CommandContext` */
  constructor(cause: unknown, index?: number, isOld = false) {
    const original = cause instanceof ApplyFailedError ? cause.cause : cause;
    const entry = index === undefined ? 'a log entry' : `log entry ${index}`;
    const isMigration = original instanceof MigrationError;
    const advice = isOld && original instanceof TypeError ? upgradeAdvice(original.message) : undefined;
    const remedy = isMigration
      ? 'The switch is in the log, so the previous code cannot continue. Nothing is lost: deploy code with a corrected "migrate".'
      : 'Restart the member: it applies the entry again from its log. If that fails too, deploy code that handles the entry.';
    super(
      'apply-failed',
      `${entry} could not be applied (${describe(original)}), so this member's state may be incomplete. ${advice ?? remedy}`,
    );
    this.cause = isMigration ? original.cause : original;
  }
}

function describe(error: unknown): string {
  const original = underlyingError(error);
  return original instanceof Error ? `${original.name}: ${original.message}` : String(original);
}

function underlyingError(error: unknown): unknown {
  return error instanceof EncodingError ? (error.cause ?? error) : error;
}

/** Recognizes V8's errors for a call on undefined `sessions`, because a getter for it would slow down every command. */
export function upgradeAdvice(message: string): string | undefined {
  if (!/^Cannot .*(?:undefined \(reading|destructure property) '(?:open|renew|close)'/.test(message)) return;
  return 'If "context.sessions" is undefined, make "needsUpgrade" return true for this command. Also make "apply" reject the command while it is undefined, because a replay of the log still runs without it.';
}

/** Whether memory ran out. That depends on the machine, so it must never become a replicated result. */
export function isAllocationFailure(error: unknown): boolean {
  const { name, message, code } = Object(underlyingError(error)) as Partial<NodeJS.ErrnoException>;
  return (
    code === 'ERR_MEMORY_ALLOCATION_FAILED' ||
    (name === 'RangeError' && message === 'Array buffer allocation failed')
  );
}

/** Whether encoding failed because of the value itself, and so fails on every member. */
export function isUnencodable(error: unknown): boolean {
  if (!(error instanceof EncodingError)) return false;
  const { cause } = error;
  // These are the MessagePack encoder's own rejections.
  return (
    cause === undefined || /^(?:Too (?:deep|long|large)|Unrecognized object)/.test(Object(cause).message)
  );
}
