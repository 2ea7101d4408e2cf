// TLC validates a causal run as its passes, each of which is a totally ordered trace.

import { InputError } from '@synod/tla';
import {
  ProcessLogs,
  passHeader,
  passOf,
  type Trace,
  type TraceReport,
} from '@synod/trace-validation/internal';
import type { TlcTraceOutcome } from '@synod/trace-validation/node/internal';

const maxEvents = 100_000;

/**
 * Any other run is its own pass.
 *
 * @throws InputError if the clocks are invalid, or the passes too long
 */
export function passesOf(trace: Trace, files: readonly string[]): readonly Trace[] {
  const { header, events, warnings, leftOut } = trace;
  if (header.order !== 'causal') return [trace];
  const logs = new ProcessLogs(files).add(events);
  logs.assertComplete(header);
  if (logs.observers.length * events.length > maxEvents) {
    const message = `--engine tlc does not support over ${maxEvents} events in the passes of a causal run. Omit --engine.`;
    throw new InputError('limit', message, header.place);
  }
  return logs.observers.map((observer) => ({
    header: passHeader(header, observer, logs.gap),
    events: [...passOf(logs.open(), observer)],
    warnings,
    leftOut,
  }));
}

/**
 * Call if TLC has rejected a pass. Only a built-in engine can explain that in terms of the clocks.
 *
 * @throws InputError if that engine's report is a pass, or blames an event that TLC does not
 */
export function assertSameRejection(
  { verdict, divergence, matched }: TraceReport,
  passes: readonly Trace[],
  outcomes: readonly TlcTraceOutcome[],
): void {
  const blamed = outcomes[passes.findIndex(({ header }) => header.observer === divergence?.causal?.observer)];
  if (divergence === undefined ? verdict !== 'conforms' : blamed?.matched === matched) return;
  const message =
    "TLC rejects this event, but Synod's own engine disagrees. Unless TLC lacks a ballot that is never logged, one of them has a bug.";
  throw new InputError('tlc-failed', message, outcomes.find(({ conforms }) => !conforms)?.first?.place);
}
