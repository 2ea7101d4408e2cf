import { InputError } from '@synod/tla';
import { checkOrder } from '../order.js';
import { createPatternReader } from '../pattern/read.js';
import { readEvent } from '../read/parse-line.js';
import { createSequenceChecker } from '../read/sequence-numbers.js';
import { checkTraceSource } from '../read/source-options.js';
import type { TraceStream } from '../read/stream.js';
import type { Trace, TraceEvent } from '../trace.js';
import type { Mapping } from './compile.js';
import { type LogSource, type MappedLine, mapLog } from './map-log.js';

/**
 * Reads an application log as a trace, using a mapping. Each event's location is its line in the log.
 *
 * @throws InputError if a line lacks a field that its rule needs, if no line is an event, or if the result is not a
 * valid trace
 */
export async function readMappedLog(mapping: Mapping, source: LogSource): Promise<Trace> {
  checkTraceSource(source, 'readMappedLog');
  const { batches, warnings, skippedLines } = mapLog(mapping, source);
  const reader = createEventReader(mapping, source);
  const events: TraceEvent[] = [];
  for await (const batch of batches) for (const line of batch) events.push(reader.read(line));
  reader.finish();
  return { header: mapping.header, events, warnings, leftOut: skippedLines };
}

/**
 * Like `readMappedLog`, but yields each event as soon as its line is complete. The skipped lines are reported only
 * after the last event.
 */
export function streamMappedLog(mapping: Mapping, source: LogSource): TraceStream {
  checkTraceSource(source, 'streamMappedLog');
  const { batches, warnings, skippedLines } = mapLog(mapping, source);
  const reader = createEventReader(mapping, source);
  async function* events(): AsyncGenerator<TraceEvent> {
    for await (const batch of batches) for (const line of batch) yield reader.read(line);
    reader.finish();
  }
  return { header: mapping.header, warnings, leftOut: skippedLines, events: events() };
}

/** Parses mapped events and checks their sequence numbers. */
function createEventReader({ header, file }: Mapping, { part: isPart }: LogSource) {
  const patternReader = createPatternReader();
  const sequenceChecker = isPart === true ? undefined : createSequenceChecker(header.order);
  return {
    read({ json, place, rule }: MappedLine): TraceEvent {
      let event: TraceEvent;
      try {
        event = readEvent(json, patternReader, place);
      } catch (error) {
        if (!(error instanceof InputError)) throw error;
        const advice = /: null is not a TLA\+ value/.test(error.message)
          ? ' Replace null with {"#from": …, "map": {"null": "None"}}.'
          : '';
        const message = `${error.message} (The event was produced by ${rule.title} of ${file}.${advice})`;
        throw new InputError(error.code, message, error.place, { cause: error });
      }
      checkOrder(event, header.order);
      sequenceChecker?.add(event);
      return event;
    },
    /** Call after the last event. */
    finish: (): void => sequenceChecker?.finish(),
  };
}
