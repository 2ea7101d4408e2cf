import type { TraceHeader } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import { createSequenceChecker } from '../read/sequence-numbers.js';
import type { InstanceKey } from '../report/report.js';
import { narrowOrder } from '../time-order.js';
import type { Trace, TraceEvent } from '../trace.js';

/** One instance of a partitioned log, as a run of its own. */
export interface InstanceTrace extends Trace {
  readonly key: InstanceKey;
}

/**
 * Splits a log that was read with `partitionBy` into one trace per key, in order of first occurrence.
 *
 * @throws InputError `partitioned` if the trace is not partitioned; `trace-seq` or `trace-clock` if an instance's events
 * are misnumbered
 */
export function splitInstances(trace: Trace): readonly InstanceTrace[] {
  if (trace.header.partition === undefined)
    throw new InputError('partitioned', 'splitInstances expects a log whose mapping has "partitionBy".');
  const byKey = new Map<string, TraceEvent[]>();
  for (const event of trace.events) byKey.getOrInsertComputed(keyOf(event), () => []).push(event);
  return Array.from(byKey, ([key, events]) => {
    checkSequence(trace.header, events);
    return instanceTrace(trace, key, events);
  });
}

/** @param log the skipped lines apply to every instance, because any of them may be its missing step */
export function instanceTrace(
  log: Pick<Trace, 'header' | 'leftOut'>,
  key: string,
  events: readonly TraceEvent[],
): InstanceTrace {
  const { partition, dropped: _, ...header } = log.header;
  const parts = typeof partition?.by === 'string' ? key : (JSON.parse(key) as readonly string[]);
  return { ...narrowOrder({ header, events, warnings: [], leftOut: log.leftOut }), key: parts };
}

/** @throws InputError if the events of an instance are misnumbered */
export function checkSequence({ order, byTime }: TraceHeader, events: readonly TraceEvent[]): void {
  // Sorting by time has numbered the events.
  if (byTime === true) return;
  const checker = createSequenceChecker(order);
  for (const event of events) checker.add(event);
  checker.finish();
}

/** @throws InputError for an event that a program added to a partitioned trace without a key */
export function keyOf({ key, place }: TraceEvent): string {
  if (key !== undefined) return key;
  throw new InputError('partitioned', 'every event of a partitioned trace needs a key.', place);
}
