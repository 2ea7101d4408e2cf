import { Checklist } from '@synod/checklist/internal';
import { EventTable, plainEvents } from '../events.js';
import { type Validator, waive } from '../validator.js';

/** Accepts every event, which leaves assertions, errors and hangs as the checks. */
export function withoutSpecification(): Validator {
  const table = new EventTable({ spec: 'None' }, { rawParameters: true });
  let hasEvents = false;
  return {
    name: 'assertSchedules',
    table,
    idle: undefined,
    needsEvents: false,
    stateCount: 0,
    check(events) {
      hasEvents ||= events.length > 0;
      return undefined;
    },
    checklist: () => new Checklist(),
    conclude(checklist) {
      if (hasEvents) waive(checklist, { kind: 'comparison', name: 'the logged steps' }, 'no-specification');
    },
    coverage: () => ({ states: 0, actions: [], missedActions: [] }),
    nativeEvents: plainEvents,
    traceText: (events) => table.text(events),
  };
}
