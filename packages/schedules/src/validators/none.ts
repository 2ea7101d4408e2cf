import { Checklist } from '@synod/checklist/internal';
import { EventTable, plainEvents } from '../events.js';
import type { Validator } from '../validator.js';

/** Leaves assertions, errors and hangs as the checks. */
export function withoutSpecification(): Validator {
  const table = new EventTable({ spec: 'None' }, { rawParameters: true });
  return {
    name: 'assertSchedules',
    table,
    idle: undefined,
    needsEvents: false,
    stateCount: 0,
    check: () => undefined,
    checklist: () => new Checklist(),
    conclude() {},
    coverage: () => ({ states: 0, actions: [], missedActions: [] }),
    nativeEvents: plainEvents,
    traceText: (events) => table.text(events),
  };
}
