import { SynodError } from '@synod/tla';
import type { NativeEvent } from './value-layout.js';

/** The error of an assertion that a program has failed. */
export interface AssertionFailure extends SynodError {
  /** The events that lead to the failure, as a reducer would receive them. Empty if it needs none. */
  readonly events: readonly NativeEvent[];
}

export function withEvents<E extends SynodError>(
  error: E,
  events: readonly NativeEvent[],
): E & AssertionFailure {
  // The message lists them, and a test runner prints every enumerable property.
  return Object.defineProperty(error, 'events', { value: events }) as E & AssertionFailure;
}

export function divergenceError(
  message: string,
  events: readonly NativeEvent[],
  options?: ErrorOptions,
): AssertionFailure {
  return withEvents(new SynodError('diverges', message, options), events);
}
