import { formatError, InputError, type Place } from '@synod/tla';
import { describeFailure } from '../../terminal/describe-failure.js';

/** An error as plain data. The message has no location, so that rows with one cause have one message. */
export interface Problem {
  readonly code?: string | undefined;
  readonly message: string;
  readonly place: Place;
}

export function problemOf(error: unknown): Problem {
  const { message, place = {} } = describeFailure(error);
  const location = problemText({ message: '', place });
  return { code: (error as InputError).code, message: message.replace(location, ''), place };
}

export function problemText({ message, place }: Problem): string {
  return formatError(new InputError('no-file', message, place));
}
