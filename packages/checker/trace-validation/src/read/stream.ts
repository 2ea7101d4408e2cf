import type { TraceHeader } from '@synod/state-space/internal';
import type { Chunks } from '@synod/tla';
import type { RecordCounts } from '../report/record-counts.js';
import type { EventPayload, SkippedLines, TraceEvent } from '../trace.js';
import { maxBatchEvents, readyBatches } from './batches.js';
import { BoundedCache, type CacheLimits } from './bounded-cache.js';
import { eventOf, FastEventParser } from './fast-path/events.js';
import { TraceLineReader } from './line-reader.js';
import { type Line, type LineSplitter, RotationMarker, rotatingLines } from './split-lines.js';

/** The content of a trace file, and its name in messages. */
export interface TraceSource {
  readonly chunks: Chunks;
  readonly file: string;
  /**
   * Whether it is one of several files to be passed to {@link joinTraces}. A process may have started in another file,
   * so `seq` and clocks are checked only after joining.
   */
  readonly part?: boolean | undefined;
}

/** A trace whose header has been read and whose events are streamed. */
export interface TraceStream {
  readonly header: TraceHeader;
  /** The events in line order, each available once its line is complete. Can be iterated only once. */
  readonly events: AsyncIterable<TraceEvent>;
  /** Warnings about the lines skipped so far. */
  readonly warnings: readonly string[];
  /** The skipped lines that may have been meant as events. */
  readonly leftOut: readonly SkippedLines[];
  /** For a log that is read with a mapping, what became of the records so far. */
  readonly records?: RecordCounts | undefined;
}

/** A stream that can be read without an `await` for each event. Iterate either `events` or `batches`. */
export interface BatchedStream extends TraceStream {
  /**
   * The events of the lines that have arrived, a few hundred at a time. No batch is empty. `leftOut` and `records` cover
   * the lines up to the end of the batch, and the skipped lines after it.
   */
  readonly batches: AsyncIterable<readonly TraceEvent[]>;
}

/**
 * Streams a trace, in memory that does not depend on its length.
 *
 * @throws InputError for an invalid header. Iterating the events throws for an invalid line and, at the end, for
 * missing sequence numbers or a trace without events
 */
export async function streamBatches(source: TraceSource): Promise<BatchedStream> {
  const reader = new TraceLineReader(source);
  const batches = readBatches(source, reader);
  await batches.next();
  async function* events(): AsyncGenerator<TraceEvent> {
    for await (const batch of batches) for (const event of batch) yield event;
  }
  const { header, warnings, leftOut } = reader;
  return { header: header as TraceHeader, warnings, leftOut, batches, events: events() };
}

/** A miss costs several times what a hit saves. */
const cacheLimits: CacheLimits = { capacity: 2_000_000, minReuse: 4 };

/** Yields an empty batch as soon as the header has been read, and then the events. */
async function* readBatches(
  { chunks, file }: TraceSource,
  reader: TraceLineReader,
): AsyncGenerator<readonly TraceEvent[]> {
  const lines = rotatingLines(file, true);
  const cache = new BoundedCache(() => new FastEventParser(), cacheLimits);
  /** Reads lines singly, until the rest of their chunk can be taken from the splitter. */
  function* readSingly(
    pending: Iterable<Line>,
    isDone = (): boolean => false,
  ): Generator<readonly TraceEvent[]> {
    for (const line of pending) {
      const hadHeader = reader.header !== undefined;
      const events = reader.line(line);
      if (!hadHeader && reader.header !== undefined) yield [];
      if (events.length > 0) yield events;
      if (isDone()) return;
    }
  }
  const fill = (batch: TraceEvent[]): boolean => {
    const splitter = lines.splitter() as LineSplitter;
    while (batch.length < maxBatchEvents && splitter.next()) readLine(splitter, reader, cache, batch);
    return batch.length >= maxBatchEvents;
  };
  for await (const chunk of chunks) {
    const splitter = chunk instanceof RotationMarker ? undefined : lines.splitter();
    if (splitter === undefined) {
      yield* readSingly(lines.push(chunk));
      continue;
    }
    if (reader.header === undefined)
      yield* readSingly(splitter.push(chunk), () => reader.header !== undefined);
    else splitter.setChunk(chunk);
    yield* readyBatches(fill);
  }
  yield* readSingly(lines.end());
  const last = reader.finish();
  if (last.length > 0) yield last;
}

/** Adds the events of the splitter's current line to a batch. */
function readLine(
  lines: LineSplitter,
  reader: TraceLineReader,
  cache: BoundedCache<FastEventParser>,
  batch: TraceEvent[],
): void {
  const fastParser = reader.header?.order === 'total' && !reader.isInsideValue ? cache.use() : undefined;
  const { buffer, from: start, contentEnd: end } = lines;
  const size = fastParser?.size ?? 0;
  const payloadId = fastParser?.read(buffer, start, end) ?? -1;
  if (fastParser !== undefined && payloadId >= 0) {
    const { payloads, process, seq } = fastParser;
    const event = eventOf(
      payloads[payloadId] as EventPayload,
      process,
      seq < 0 ? undefined : seq,
      lines.place(),
    );
    reader.addFastPathEvent(process, event.seq, event.place);
    batch.push(event);
  } else {
    const line = lines.transientText();
    const skipped = reader.leftOut.length;
    const events = line === undefined ? [] : reader.line(line);
    for (const event of events) batch.push(event);
    const isWholeLine = events.length === 1 && reader.leftOut.length === skipped;
    if (isWholeLine) fastParser?.cacheEvent(buffer, start, end, events[0] as TraceEvent);
  }
  if (fastParser !== undefined) cache.record(end - start, fastParser.size - size);
}
