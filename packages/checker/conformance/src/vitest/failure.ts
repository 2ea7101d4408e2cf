import { divergenceError, type NativeEvent } from '@synod/state-space/internal';
import { type CheckedTrace, loggedEvents, type TraceEvent } from '@synod/trace-validation/internal';
import { chai } from 'vitest';

export interface MatcherResult {
  readonly pass: boolean;
  readonly message: () => string;
  /** The events that lead to a failure. */
  readonly events?: () => readonly NativeEvent[];
}

/** What vitest gives a matcher as `this`. An asymmetric matcher has no `assertion`. */
interface MatcherState {
  readonly assertion?: unknown;
}

/**
 * Gives a matcher's error a `code` and `events`. vitest builds its own error from `message()`, which it calls only if the
 * assertion has failed. Throwing there, and not in the matcher, leaves `.not` and asymmetric matching intact.
 */
export function withFailureData<Arguments extends unknown[]>(
  matcher: (...operands: Arguments) => MatcherResult,
): (this: MatcherState, ...operands: Arguments) => MatcherResult {
  return function (...operands) {
    const result = matcher(...operands);
    if (result.pass) return result;
    const message = (): never => {
      // The second argument of `expect`.
      const label: unknown =
        this.assertion === undefined ? undefined : chai.util.flag(this.assertion as object, 'message');
      const prefix = typeof label === 'string' && label !== '' ? `${label}: ` : '';
      throw divergenceError(prefix + result.message(), result.events?.() ?? []);
    };
    return { pass: false, message };
  };
}

/** The longest matching prefix and the event that diverges after it. Events without an action are left out. */
export function eventsToDivergence({ validation, report }: CheckedTrace): readonly NativeEvent[] {
  const { trace, space } = validation;
  const { divergence, invariants } = report;
  const line = invariants?.[0]?.line;
  const violating = trace.events.findIndex(({ place }) => line !== undefined && place.line === line);
  const last = divergence?.first.index ?? (violating < 0 ? trace.events.length - 1 : violating);
  // In a partial order, the lines are not in the order of the steps.
  const steps = trace.header.order === 'total' ? undefined : divergence?.prefixes[0]?.behaviour;
  const events =
    steps === undefined
      ? trace.events.slice(0, last + 1)
      : [...steps.flatMap(({ event }) => event ?? []), last].map((i) => trace.events[i] as TraceEvent);
  return loggedEvents(events, space);
}
