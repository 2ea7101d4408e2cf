// Reads an execution without keeping its events. It has the same checks and errors as `eachExecution`.

import { InputError, type Place } from '@synod/tla';
import type { Input } from '@synod/tla/node/internal';
import {
  assertJoinable,
  type BatchedStream,
  createPatternReader,
  createSequenceChecker,
  detectTraceFormat,
  joinLogs,
  type LogSource,
  mergeLogs,
  type OpenLog,
  type ParameterOptions,
  type Trace,
  type TraceEvent,
} from '@synod/trace-validation/internal';
import { inputFinder } from '../find/inputs.js';
import type { RotatedLog } from '../find/rotated-logs.js';
import { openTraceStream, type ReadFailure, type ReadOptions, readParts, sourceOf } from './executions.js';

/** An execution whose events have yet to be read. */
export interface RunStream extends Pick<BatchedStream, 'batches'> {
  readonly files: readonly string[];
  /** Its fields are complete after the last batch. */
  readonly log: Omit<Trace, 'events'>;
  /** For several logs: its `isAhead` decides which is read next, and the validator replaces it. */
  readonly pacing?: { isAhead: (process: string) => boolean };
}

/** With more inputs, their descriptors and their batches would add up. */
const maxOpenInputs = 16;

/** A large chunk would outlive the young generation while it is validated, and then wait for a full collection. */
function withSmallChunks(inputs: readonly Input[]): readonly Input[] {
  const reopens = inputs.length > maxOpenInputs;
  const chunkBytes = (reopens ? 8 : 64) * 1024;
  return inputs.map((input) => ({ ...input, chunks: () => input.chunks({ chunkBytes, reopens }) }));
}

/**
 * Opens one input or, with `together`, all inputs of a run. The caller closes them.
 *
 * @param skipped receives the files of a run that are not traces
 * @throws InputError, also from the batches. With `together`, see {@link firstError}
 */
export async function openRun(
  inputs: readonly Input[],
  options: ReadOptions,
  skipped: ReadFailure[],
): Promise<RunStream> {
  const paths = inputs.map(({ path }) => path);
  // Most instances are not matched in place, so their events would keep both the JSON and the patterns.
  const isLazy = options.mapping?.header.partition === undefined;
  if (options.together !== true) {
    const source = sourceOf(withSmallChunks(inputs)[0] as Input);
    const stream = await openTraceStream(options.mapping, {
      ...source,
      rawParameters: options.rawParameters,
      isLazy,
    });
    return { files: paths, log: stream, batches: stream.batches };
  }
  const open = partOpener(withSmallChunks(inputs), options, {
    patternReader: createPatternReader({ ...options, isLazy }),
  });
  const { active, traces, files, withWarnings } = await readParts(paths, open, options, skipped);
  assertJoinable(traces, options.unordered === true);
  const { order } = joinLogs(traces).header;
  const pacing: NonNullable<RunStream['pacing']> = { isAhead: () => false };
  async function* batches(): BatchedStream['batches'] {
    const sequenceChecker = createSequenceChecker(order);
    for (const logs of options.unordered === true ? active.map((log) => [log]) : [active]) {
      for await (const batch of mergeLogs(logs, order, (process) => pacing.isAhead(process))) {
        for (const event of batch) sequenceChecker.add(event);
        yield batch;
      }
    }
    sequenceChecker.finish();
  }
  return { files, log: liveView(() => withWarnings(joinLogs(traces))), batches: batches(), pacing };
}

/**
 * Reads the files of a run one after another, to find the error that joining them in memory would report. Merging may
 * meet another one first. There is none if it only failed to count the events of a process across its files.
 */
export async function firstError(
  inputs: readonly Input[],
  options: ReadOptions,
): Promise<InputError | undefined> {
  let repeated: { readonly process: string; readonly seq: number; place?: Place } | undefined;
  const find = (process: string, seq: number): Place | undefined => (repeated ??= { process, seq }).place;
  const check = async (): Promise<undefined> => {
    const open = partOpener(withSmallChunks(inputs), options, {
      counts: new Map(),
      patternReader: createPatternReader(options),
    });
    let sequenceChecker: ReturnType<typeof createSequenceChecker> | undefined;
    let sequenceError: InputError | undefined;
    const add = (event: TraceEvent): void => {
      if (repeated && event.process === repeated.process && event.seq === repeated.seq)
        repeated.place ??= event.place;
      try {
        if (sequenceError === undefined) sequenceChecker?.add(event);
      } catch (error) {
        sequenceError = asInputError(error);
      }
    };
    const read = async (log: RotatedLog): Promise<Trace> => {
      const part = await open(log);
      sequenceChecker ??= createSequenceChecker(part.header.order, find);
      part.events.forEach(add);
      for await (const batch of { [Symbol.asyncIterator]: () => part.rest }) batch.forEach(add);
      return part;
    };
    const { traces } = await readParts(
      inputs.map(({ path }) => path),
      read,
      options,
      [],
    );
    assertJoinable(traces, options.unordered === true);
    if (sequenceError !== undefined) throw sequenceError;
    sequenceChecker?.finish();
    joinLogs(traces);
  };
  const error = await check().catch(asInputError);
  // A second reading locates the first event with the repeated `seq`.
  return repeated === undefined ? error : check().catch(asInputError);
}

/** Rethrows any other error. */
export function asInputError(error: unknown): InputError {
  if (error instanceof InputError) return error;
  throw error;
}

/** Returns a function that reads a log up to its first batch, which shows whether it is silent or no trace at all. */
function partOpener(
  inputs: readonly Input[],
  { mapping }: ReadOptions,
  shared: ParameterOptions & Pick<LogSource, 'counts'>,
): (log: RotatedLog) => Promise<Trace & OpenLog> {
  const inputAt = inputFinder(inputs);
  return async ({ files, warning = [] }) => {
    const archives = files.map(inputAt).map(sourceOf);
    const current = archives.pop() as LogSource;
    const { chunks } =
      mapping === undefined ? await detectTraceFormat(current.chunks, current.file) : current;
    const source = { ...current, ...shared, chunks, archives, part: true, usedRules: new Set<string>() };
    const stream = await openTraceStream(mapping, source);
    const rest = stream.batches[Symbol.asyncIterator]();
    const first = await rest.next();
    const log = liveView(() => ({ ...stream, warnings: stream.warnings.concat(warning) }));
    return Object.assign(log, { events: first.done === true ? [] : first.value, rest });
  };
}

function liveView(current: () => RunStream['log']): RunStream['log'] {
  return {
    get header() {
      return current().header;
    },
    get warnings() {
      return current().warnings;
    },
    get leftOut() {
      return current().leftOut;
    },
    get records() {
      return current().records;
    },
  };
}
