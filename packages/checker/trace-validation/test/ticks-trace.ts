import { readTrace } from '../src/read/parser.js';
import type { Trace } from '../src/trace.js';

/** Reads a trace of `Ticks` with these events and additional header fields. */
export function ticksTrace(events: readonly object[], header: object = {}): Promise<Trace> {
  const lines = [{ trace: 1, spec: 'Ticks', ...header }, ...events].map(
    (line) => `${JSON.stringify(line)}\n`,
  );
  return readTrace({ chunks: lines, file: 'run.ndjson' });
}

/** A Tick event that optionally observes the resulting hour. */
export function tick(p: string, hour?: number): object {
  return {
    action: 'Tick',
    params: { p },
    ...(hour === undefined ? {} : { state: { hands: { [p]: hour } } }),
  };
}
