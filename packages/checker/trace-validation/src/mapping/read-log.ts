import type { TraceHeader } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import { JsonValueError } from '@synod/tla/internal';
import { checkOrder } from '../order.js';
import { keepingAnyJson, takesAnyJson } from '../pattern/any-json.js';
import { createPatternReader } from '../pattern/read.js';
import { inBatches, maxBatchEvents, readyBatches } from '../read/batches.js';
import { readEvent } from '../read/parse-line.js';
import { createSequenceChecker } from '../read/sequence-numbers.js';
import { checkTraceSource } from '../read/source-options.js';
import type { BatchedStream } from '../read/stream.js';
import { hasClocks } from '../stamps.js';
import { narrowOrder } from '../time-order.js';
import type { Trace, TraceEvent } from '../trace.js';
import type { Mapping } from './compile.js';
import { ClockTally } from './logged-clocks.js';
import { TimeTally } from './logged-times.js';
import { type LogSource, type MappedLine, type MappedLog, mapLog } from './map-log.js';
import { applyTimeOrder } from './order-by.js';

/**
 * Reads an application log as a trace, using a mapping. Each event's location is its line in the log.
 *
 * @throws InputError if a line lacks a field that its rule needs, if no line is an event, or if the result is not a
 * valid trace
 */
export async function readMappedLog(mapping: Mapping, source: LogSource): Promise<Trace> {
  checkTraceSource(source, 'readMappedLog');
  const { header, log } = openLog(mapping, source);
  const events = await readEvents(mapping, source, log.batches);
  const trace = {
    header,
    events,
    warnings: log.warnings,
    leftOut: log.skippedLines,
    records: log.records(),
  };
  return source.part === true ? trace : narrowOrder(trace);
}

/**
 * Like `readMappedLog`, but yields each event as soon as its line is complete. The warnings are reported only
 * after the last event. If timestamps order the events, any later line may come first, so none is yielded before the
 * end of the log.
 */
export function streamMappedBatches(mapping: Mapping, source: LogSource): BatchedStream {
  const { header, log } = openLog(mapping, source);
  const { batches, warnings, skippedLines } = log;
  // These are not taken from batches, so that the counts of a consumer that stops end at its last event.
  async function* events(): AsyncGenerator<TraceEvent> {
    if (mapping.timeOrder !== undefined) return yield* await readEvents(mapping, source, batches);
    const reader = createEventReader(mapping, source);
    for await (const batch of batches) for (const line of batch) yield reader.read(line);
    reader.finish();
  }
  return {
    header,
    warnings,
    leftOut: skippedLines,
    events: events(),
    batches: readBatches(mapping, source, batches),
    get records() {
      return log.records();
    },
  };
}

/** The header has the clocks or the timestamps of the lines that have been read so far. */
function openLog(mapping: Mapping, source: LogSource): { header: TraceHeader; log: MappedLog } {
  const { header, rules } = mapping;
  const clocks = hasClocks(header.order) ? new ClockTally(rules) : undefined;
  const times = header.order === 'interval' ? new TimeTally(rules) : undefined;
  const log = mapLog(mapping, source, clocks, times);
  const logged = clocks ? { loggedClocks: clocks.entries } : times && { loggedTimes: times.range };
  return { header: { ...header, ...logged, dropped: [log.dropped] }, log };
}

async function* readBatches(
  mapping: Mapping,
  source: LogSource,
  chunks: MappedLog['batches'],
): AsyncGenerator<readonly TraceEvent[]> {
  if (mapping.timeOrder !== undefined) return yield* inBatches(await readEvents(mapping, source, chunks));
  const reader = createEventReader(mapping, source);
  for await (const chunk of chunks) {
    const lines = chunk[Symbol.iterator]();
    yield* readyBatches((batch) => {
      for (let line = lines.next(); line.done !== true; line = lines.next())
        if (batch.push(reader.read(line.value)) >= maxBatchEvents) return true;
      return false;
    });
  }
  reader.finish();
}

async function readEvents(
  mapping: Mapping,
  source: LogSource,
  batches: MappedLog['batches'],
): Promise<readonly TraceEvent[]> {
  const reader = createEventReader(mapping, source);
  const events: TraceEvent[] = [];
  for await (const batch of batches) for (const line of batch) events.push(reader.read(line));
  reader.finish();
  return mapping.timeOrder === undefined ? events : applyTimeOrder(events, mapping.timeOrder, source);
}

/** Parses mapped events and checks their sequence numbers. */
function createEventReader({ header, file }: Mapping, source: LogSource) {
  const strict = createPatternReader(source);
  const patternReader = takesAnyJson(header.spec) ? keepingAnyJson(strict) : strict;
  // Events that are ordered by time get their `process` and `seq` when they are sorted.
  const order = header.byTime === true ? 'total' : header.order;
  // Each instance of a partitioned log is numbered on its own, and checked when it is validated.
  const sequenceChecker =
    source.part === true || header.partition !== undefined ? undefined : createSequenceChecker(order);
  return {
    read({ json, place, rule, key, scope }: MappedLine): TraceEvent {
      let event: { -readonly [Field in keyof TraceEvent]: TraceEvent[Field] };
      try {
        event = readEvent(json, patternReader, place);
      } catch (error) {
        if (!(error instanceof InputError)) throw error;
        const isNull = error.cause instanceof JsonValueError && error.cause.fault.found === 'null';
        const advice = isNull ? ' Replace null with {"#from": …, "map": {"null": "None"}}.' : '';
        const message = `${error.message} (The event was produced by ${rule.title} of ${file}.${advice})`;
        throw new InputError(error.code, message, error.place, { cause: error });
      }
      checkOrder(event, order);
      sequenceChecker?.add(event);
      event.rule = rule.title;
      if (scope !== undefined) event.scope = scope;
      return key === undefined ? event : Object.assign(event, { key, final: rule.final });
    },
    /** Call after the last event. */
    finish: (): void => sequenceChecker?.finish(),
  };
}
