import { InputError } from '@synod/tla';
import type { Input } from '@synod/tla/node/internal';
import {
  type BatchedStream,
  createRunValidator,
  InstanceValidator,
  type SkippedLines,
  type TraceEvent,
  type TraceReport,
  type TraceStream,
  watchDecisions,
} from '@synod/trace-validation/internal';
import { createTargetOpener, type Target, withCfg } from '../../choose/open-target.js';
import { withSafeDeviation } from '../../conclude/safe-deviation.js';
import {
  type EngineContext,
  type Following,
  finalDeadline,
  reportOptions,
  suspicionListener,
  type ValidationContext,
  withGrace,
} from '../../context.js';
import { createArchive } from '../event-archive.js';
import { openTraceStream, sourceOf } from '../executions.js';
import { reviewPeriodically } from './follow-review.js';

/** Matches events against a state space as they arrive, until one is rejected or the input ends. */
export async function followSearch(
  input: Input,
  context: EngineContext,
  following: Following,
): Promise<TraceReport> {
  const stream = await openTraceStream(context.mapping, sourceOf(input));
  const { header } = stream;
  const choice = await createTargetOpener(context)({ header, events: [], warnings: [] });
  const { target, engine } = choice;
  if (target === undefined)
    throw new InputError('options', '--follow requires a state graph or a model: specify one');
  const followEvents = header.partition === undefined ? followRun : followInstances;
  const log = { ...following, file: input.path, name: input.name, stream, target, engine };
  return withCfg(await followEvents(log, context), choice);
}

interface FollowedLog extends Following {
  readonly file: string;
  /** The file's name in messages. */
  readonly name: string;
  readonly stream: BatchedStream;
  readonly target: Target;
  readonly engine: TraceReport['engine'];
}

async function followRun(
  { file, name, stream, target, engine, stop }: FollowedLog,
  context: ValidationContext,
): Promise<TraceReport> {
  const { options, search, progress } = context;
  const { header } = stream;
  const onWarning = (message: string): void => options.onWarning?.(message);
  let skippedLines: readonly SkippedLines[] | undefined;
  const validator = createRunValidator({
    log: withSkippedLines(stream, () => skippedLines ?? stream.leftOut),
    model: target,
    files: [file],
    options: { ...reportOptions(options, withGrace(search)), engine },
    createArchive,
    isFollowed: true,
    onSuspicion: suspicionListener(context),
  });
  validator.throwIfFailed();
  const decisions = watchDecisions(header);
  const stopReviews = reviewPeriodically(validator, { onFailure: () => stop.abort(), onWarning });
  let earlierLosses: readonly SkippedLines[] = [];
  try {
    for await (const batch of stream.batches) {
      const before = validator.events;
      validator.push(batch);
      validator.throwIfFailed();
      batch.forEach(decisions.see);
      if (validator.isOver) {
        skippedLines = markRotatedLines(
          batch[validator.events - before - 1] as TraceEvent,
          stream.leftOut,
          earlierLosses,
        );
        break;
      }
      earlierLosses = stream.leftOut.filter(({ damaged }) => damaged !== undefined);
      const status = header.order === 'total' ? 'conform so far' : 'read';
      progress(
        `${name}: ${validator.events} events ${status}; ${validator.slowFormula ?? 'waiting for more'}`,
      );
      // After an interrupt, drain everything already written. After a timeout, stop immediately, unless the events were
      // held back to be sorted: they have all been read by now.
      if (stop.signal.reason === 'timeout' && header.byTime !== true) break;
    }
  } finally {
    stopReviews();
  }
  const { report: found, result } = validator.finish();
  const report = decisions.amend(found);
  return result === undefined || result instanceof InputError
    ? report
    : withSafeDeviation(report, result.validation.trace, context);
}

/** Inherits the stream's other fields, which change as it is read. */
function withSkippedLines(stream: TraceStream, get: () => readonly SkippedLines[]): TraceStream {
  return Object.create(stream, { leftOut: { get } }) as TraceStream;
}

/** Validates the instances of a partitioned log as their events arrive, until one is rejected or `stop` is aborted. */
async function followInstances(
  { file, name, stream, target, engine, hooks, stop }: FollowedLog,
  { options, search, progress }: ValidationContext,
): Promise<TraceReport> {
  // Events that are held back to be sorted arrive only after the timeout, when they have all been read.
  const isHeldBack = stream.header.byTime === true;
  let currentEvent: (() => TraceEvent | undefined) | undefined;
  let earlierLosses: readonly SkippedLines[] = [];
  const log = withSkippedLines(stream, () => {
    const event = currentEvent?.();
    return event === undefined ? stream.leftOut : markRotatedLines(event, stream.leftOut, earlierLosses);
  });
  const validator = new InstanceValidator({
    log,
    model: target,
    files: [file],
    options: { ...reportOptions(options, isHeldBack ? withGrace(search) : search), engine },
    isFollowed: true,
    createArchive,
  });
  hooks.onIdle = () => {
    validator.checkPending();
    if (validator.hasRejection) stop.abort();
  };
  const decisions = watchDecisions(stream.header);
  let error: InputError | undefined;
  try {
    for await (const batch of stream.batches) {
      const before = validator.events;
      currentEvent = () => batch[validator.events - before - 1];
      validator.push(batch);
      batch.forEach(decisions.see);
      if (validator.hasRejection) break;
      currentEvent = undefined;
      earlierLosses = stream.leftOut.filter(({ damaged }) => damaged !== undefined);
      progress(`${name}: ${validator.events} events in ${validator.instances} instances; waiting for more`);
      if (stop.signal.reason === 'timeout' && !isHeldBack) break;
    }
  } catch (caught) {
    if (!(caught instanceof InputError)) throw caught;
    error = caught;
  }
  return decisions.amend(validator.finish(error, isHeldBack ? undefined : finalDeadline(search)).report);
}

/**
 * Labels skipped lines that date from before a log rotation. A corrupt line that was read before the rejected event, but
 * has a higher line number, must belong to an earlier file.
 *
 * @param earlier those that were read before the event's batch
 */
function markRotatedLines(
  { place: { line = 0 } }: TraceEvent,
  skippedLines: readonly SkippedLines[],
  earlier: readonly SkippedLines[],
): readonly SkippedLines[] {
  const isRotated = ({ damaged = -1, file }: SkippedLines): boolean =>
    damaged >= line && earlier.some((other) => other.damaged === damaged && other.file === file);
  return skippedLines.map((lines) =>
    isRotated(lines) ? { ...lines, file: `${lines.file} (before rotation)` } : lines,
  );
}
