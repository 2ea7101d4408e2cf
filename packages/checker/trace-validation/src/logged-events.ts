// What a program has logged, in the terms of its interface.
import {
  type LoggedActions,
  type NativeEvent,
  nativeEvents,
  type StateSpace,
} from '@synod/state-space/internal';
import { loggedValue } from './pattern/logged-value.js';
import type { Trace, TraceEvent } from './trace.js';

export function loggedActions({ events }: Pick<Trace, 'events'>): LoggedActions {
  const actions = new Set<string | undefined>();
  for (const { action } of events) actions.add(action);
  return actions;
}

/** The events as a reducer would receive them. Those without an action are left out. */
export function loggedEvents(events: readonly TraceEvent[], space: StateSpace): readonly NativeEvent[] {
  return events.flatMap(({ action, parameters }) => {
    if (action === undefined) return [];
    const names =
      parameters?.by === 'name' ? [...parameters.values.keys()] : space.actions.get(action)?.formals;
    const values = [...(parameters?.values.values() ?? [])].map(loggedValue);
    return nativeEvents([{ action, parameters: values }], () => names);
  });
}
