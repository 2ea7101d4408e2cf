import { InputError } from '@synod/tla';
import { createSequenceChecker, type SequenceChecker } from '../read/sequence-numbers.js';
import type { TraceEvent } from '../trace.js';
import type { EarlierEvents } from './earlier-events.js';
import { eventsOf, type Run } from './shared-search.js';

/** An instance whose final event has not been read. */
export interface OpenInstance {
  readonly key: string;
  /** The position in the log of its first event, or of the event that was rejected. */
  rank: number;
  /** The events are stored here if there is no shared search. */
  readonly run: Run | TraceEvent[];
  /** The events before those of `run`. */
  earlier: EarlierEvents | undefined;
  length: number;
  sequence: SequenceChecker | undefined;
  /** Why its events are not a valid trace. */
  error: InputError | undefined;
}

/** Checks the `seq` of an instance's next event. Most logs have none, so the checker is created on demand. */
export function checkNext(instance: OpenInstance, event: TraceEvent): void {
  const events = instance.sequence === undefined ? [...eventsOf(instance.run as Run), event] : [event];
  const sequence = (instance.sequence ??= createSequenceChecker('total'));
  instance.error ??= errorOf(() => events.forEach((next) => sequence.add(next)));
}

export function errorOf(work: () => void): InputError | undefined {
  try {
    work();
    return undefined;
  } catch (error) {
    if (error instanceof InputError) return error;
    throw error;
  }
}
