import { InputError } from '@synod/tla';
import { checkOrder } from '../order.js';
import { logPositions } from '../read/log-positions.js';
import type { TraceStream } from '../read/stream-trace.js';
import { readEvent } from '../read/trace-line.js';
import { patternReader } from '../read-pattern.js';
import type { Trace, TraceEvent } from '../trace.js';
import { type LogSource, type MappedLine, mapLog } from './map-log.js';
import type { Mapping } from './read-mapping.js';

/**
 * Reads a log as the trace that a mapping makes of it. The place of an event is its line of the log.
 *
 * @throws InputError for a line that lacks what its rule takes, or whose event is not in the trace format; if no line
 *   is an event; and for all that is wrong with a trace
 */
export async function readMappedLog(mapping: Mapping, source: LogSource): Promise<Trace> {
  const { pieces, warnings, leftOut } = mapLog(mapping, source);
  const reader = eventReader(mapping, source);
  const events: TraceEvent[] = [];
  for await (const piece of pieces) for (const line of piece) events.push(reader.read(line));
  reader.finish();
  return { header: mapping.header, events, warnings, leftOut };
}

/** The same as the log comes: each event as soon as its line has ended. What was passed over is known at the end. */
export function streamMappedLog(mapping: Mapping, source: LogSource): TraceStream {
  const { pieces, warnings, leftOut } = mapLog(mapping, source);
  const reader = eventReader(mapping, source);
  async function* events(): AsyncGenerator<TraceEvent> {
    for await (const piece of pieces) for (const line of piece) yield reader.read(line);
    reader.finish();
  }
  return { header: mapping.header, warnings, leftOut, events: events() };
}

/** Reads events, and checks their places in the logs of their processes. */
function eventReader({ header, file }: Mapping, { part }: LogSource) {
  const values = patternReader();
  const positions = part === true ? undefined : logPositions(header.order);
  return {
    read({ json, place, rule }: MappedLine): TraceEvent {
      let event: TraceEvent;
      try {
        event = readEvent(json, values, place);
      } catch (error) {
        if (!(error instanceof InputError)) throw error;
        const advice = /: null is not a value/.test(error.message)
          ? ' {"#from": …, "map": {"null": "None"}} gives it one.'
          : '';
        const message = `${error.message} (${rule.title} of ${file} made this of the line.${advice})`;
        throw new InputError(error.code, message, error.place, { cause: error });
      }
      checkOrder(event, header.order);
      positions?.add(event);
      return event;
    },
    /** After the last one. */
    finish: (): void => positions?.finish(),
  };
}
