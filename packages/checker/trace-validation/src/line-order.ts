// In a total order, timestamps and vector clocks order nothing, but they can show that the lines are out of order.
import type { TraceHeader } from '@synod/state-space/internal';
import { formatError, InputError } from '@synod/tla';
import { compareTimes } from './times.js';
import type { Trace, TraceEvent } from './trace.js';

/** Finds the first event that, by its timestamps or its vector clock, precedes an event on an earlier line. */
export class LineOrderChecker {
  /** Describes the first such event. Empty if there is none. */
  readonly warnings: string[] = [];
  readonly #applies: boolean;
  #lastToStart: TraceEvent | undefined;
  /** For each process, the first event that has the highest clock entry for it. */
  readonly #bestInformed = new Map<string, TraceEvent>();
  /** For each process, its own entry in its latest event. */
  readonly #ownEntries = new Map<string, number>();

  constructor({ order, byTime, observer }: TraceHeader) {
    this.#applies = order === 'total' && byTime !== true && observer === undefined;
  }

  add(event: TraceEvent): void {
    if (!this.#applies || this.warnings.length > 0) return;
    const byTime = this.#laterByTime(event);
    const later = byTime ?? this.#laterByClock(event);
    if (later !== undefined) this.warnings.push(describe(event, later, byTime !== undefined));
  }

  #laterByTime(event: TraceEvent): TraceEvent | undefined {
    const last = this.#lastToStart;
    if (last !== undefined && event.end !== undefined && compareTimes(event, 'end', last, 'start') < 0)
      return last;
    if (event.start !== undefined && (last === undefined || compareTimes(last, 'start', event, 'start') < 0))
      this.#lastToStart = event;
    return undefined;
  }

  #laterByClock(event: TraceEvent): TraceEvent | undefined {
    const { process = '', clock } = event;
    if (clock === undefined) return undefined;
    const highest = (name: string): number => this.#bestInformed.get(name)?.clock?.get(name) ?? 0;
    const own = clock.get(process) ?? 0;
    // A clock that did not advance does not say which of the process's events the others had seen.
    if (own > 0 && own !== this.#ownEntries.get(process) && own <= highest(process))
      return this.#bestInformed.get(process);
    this.#ownEntries.set(process, own);
    for (const [name, count] of clock) if (count > highest(name)) this.#bestInformed.set(name, event);
    return undefined;
  }
}

/** A warning if the timestamps or clocks of a totally ordered trace contradict its line order. */
export function lineOrderWarnings(trace: Trace): readonly string[] {
  const checker = new LineOrderChecker(trace.header);
  // Reading `events` would materialize every event of a long trace.
  for (const event of trace.log?.stamped?.() ?? trace.events) checker.add(event);
  return checker.warnings;
}

/** Why a divergence is inconclusive: it may be due to the order of the lines. */
export function lineOrderReason({
  trace,
  summary,
}: {
  readonly trace: Trace;
  readonly summary?: { readonly orderWarnings: readonly string[] } | undefined;
}): string | undefined {
  return (summary?.orderWarnings ?? lineOrderWarnings(trace))[0];
}

function describe({ place }: TraceEvent, { place: later }: TraceEvent, isByTime: boolean): string {
  const other =
    later.file !== place.file
      ? `${later.file}:${later.line}`
      : `${later.line === place.line ? 'an earlier event of ' : ''}line ${later.line}`;
  const advice = isByTime ? '"order": "interval" (or, in a mapping, "orderBy")' : '"order": "clock"';
  const message = `line ${place.line} precedes ${other} by its ${isByTime ? 'timestamps' : 'vector clock'}, but the events were validated in line order. Set ${advice}.`;
  return formatError(new InputError('trace-order', message, place));
}
