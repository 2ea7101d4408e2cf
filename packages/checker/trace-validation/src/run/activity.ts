import type { Place } from '@synod/tla';
import { payloadJson } from '../events.js';
import type { Trace, TraceEvent } from '../trace.js';

/** More distinct observations than this are taken to be of different states. */
const maxObservations = 100;

/** What happens in the events of a run, in bounded memory. */
export class Activity {
  readonly actions: Set<string | undefined> = new Set();
  /** The distinct events, until the run is known to take a step. */
  observations: Map<string, TraceEvent> | undefined = new Map();
  first: TraceEvent | undefined;
  /** The first event of another process than that of the first event. */
  otherProcess: Place | undefined;
  hasMergedClock: boolean = false;

  add(events: readonly TraceEvent[]): this {
    for (const event of events) {
      const first = (this.first ??= event);
      this.actions.add(event.action);
      if (event.action !== undefined || this.observations?.size === maxObservations)
        this.observations = undefined;
      this.observations?.set(JSON.stringify(payloadJson(event)), event);
      if (this.hasMergedClock || event.clock === undefined) continue;
      if (event.process !== first.process && event.key === first.key) this.otherProcess ??= event.place;
      for (const [process, count] of event.clock)
        this.hasMergedClock ||= process !== event.process && count > 0;
    }
    return this;
  }
}

/** Does not materialize the events of a long trace. Those are totally ordered, so only their payloads matter. */
export function activityOf(trace: Trace): Activity {
  const { log } = trace;
  if (log === undefined) return new Activity().add(trace.events);
  const activity = new Activity();
  for (const payload of log.said) activity.add([{ ...log.event(0), ...payload }]);
  return activity;
}
