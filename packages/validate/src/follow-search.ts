import { interruptible, onDemandOf, type TraceHeader } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import type { Input } from '@synod/tla/node/internal';
import {
  followTrace,
  InstanceValidator,
  type ReportOptions,
  reportTrace,
  type SearchOptions,
  type SkippedLines,
  type Trace,
  type TraceEvent,
  type TraceReport,
  type TraceStream,
  validateAgainstModel,
  withoutViolations,
} from '@synod/trace-validation/internal';
import { createTargetChooser, type Target } from './choose-target.js';
import {
  type EngineContext,
  type Following,
  finalDeadline,
  reportOptions,
  type ValidationContext,
  withGrace,
} from './context.js';
import { watchDecisions, withUncheckedDecisions } from './decisions.js';
import { openTraceStream, sourceOf } from './executions.js';
import { withSafeDeviation } from './safe-deviation.js';

/** Matches events against a state space as they arrive, until one is rejected or the input ends. */
export async function followSearch(
  input: Input,
  context: EngineContext,
  following: Following,
): Promise<TraceReport> {
  const stream = await openTraceStream(context.mapping, sourceOf(input));
  const { header } = stream;
  const { target, engine } = await createTargetChooser(context)({ header, events: [], warnings: [] });
  if (target === undefined)
    throw new InputError('options', '--follow requires a state graph or a model: specify one');
  const followEvents = header.partition === undefined ? followRun : followInstances;
  return followEvents({ ...following, file: input.path, name: input.name, stream, target, engine }, context);
}

interface FollowedLog extends Following {
  readonly file: string;
  /** The file's name in messages. */
  readonly name: string;
  readonly stream: TraceStream;
  readonly target: Target;
  readonly engine: TraceReport['engine'];
}

async function followRun(
  { file, name, stream, target, engine, hooks, stop }: FollowedLog,
  context: ValidationContext,
): Promise<TraceReport> {
  const { options, search, progress } = context;
  const { header, events, warnings, leftOut: skippedLines } = stream;
  const received: TraceEvent[] = [];
  let isRejected = false;
  const trace = (): Trace => ({
    header,
    events: received,
    warnings,
    leftOut: isRejected ? markRotatedLines(received.at(-1) as TraceEvent, skippedLines) : skippedLines,
    records: stream.records,
  });
  const validateEvent = createEventValidator(header, target, search);
  const finalOptions = { ...reportOptions(options, withGrace(search)), engine };
  const reportNow = (): TraceReport => reportTrace(trace(), target, [file], finalOptions);
  let satisfiesInvariants = createInvariantValidator(header, target, reportOptions(options, search));
  let validatedEvents = 0;
  hooks.onIdle = () => {
    // In a partial order, events from a lagging process may still enable a step that is disabled now.
    if (validateEvent !== undefined || header.order !== 'total' || validatedEvents === received.length)
      return;
    validatedEvents = received.length;
    const { outcome } = validateAgainstModel(target, trace(), search).validation;
    if (!outcome.conforms || (options.invariants === true && reportNow().verdict === 'diverges'))
      stop.abort();
  };
  for await (const event of events) {
    received.push(event);
    isRejected = validateEvent !== undefined && !validateEvent(event);
    if (isRejected) break;
    if (satisfiesInvariants?.(event) === false) {
      satisfiesInvariants = undefined;
      const { verdict, invariants = [] } = reportNow();
      if (verdict === 'diverges') break;
      for (const { message } of invariants) options.onWarning?.(message);
    }
    progress(`${name}: ${received.length} events conform so far; waiting for more`);
    // After an interrupt, drain everything already written. After a timeout, stop immediately, unless the events were
    // held back to be sorted: they have all been read by now.
    if (stop.signal.reason === 'timeout' && header.byTime !== true) break;
  }
  return withSafeDeviation(withUncheckedDecisions(reportNow(), trace()), trace(), context);
}

/** Validates the instances of a partitioned log as their events arrive, until one is rejected or `stop` is aborted. */
async function followInstances(
  { file, name, stream, target, engine, hooks, stop }: FollowedLog,
  { options, search, progress }: ValidationContext,
): Promise<TraceReport> {
  // Events that are held back to be sorted arrive only after the timeout, when they have all been read.
  const isHeldBack = stream.header.byTime === true;
  let current: TraceEvent | undefined;
  // Inherits the stream's other fields, which change as it is read.
  const log = Object.create(stream, {
    leftOut: {
      get: () => (current === undefined ? stream.leftOut : markRotatedLines(current, stream.leftOut)),
    },
  }) as TraceStream;
  const validator = new InstanceValidator({
    log,
    model: target,
    files: [file],
    options: { ...reportOptions(options, isHeldBack ? withGrace(search) : search), engine },
    onWarning: (message) => options.onWarning?.(message),
  });
  hooks.onIdle = () => {
    validator.checkPending();
    if (validator.hasRejection) stop.abort();
  };
  const decisions = watchDecisions(stream.header);
  let error: InputError | undefined;
  try {
    for await (const event of stream.events) {
      current = event;
      validator.push(event);
      decisions.see(event);
      if (validator.hasRejection) break;
      current = undefined;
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
 * Labels skipped lines that date from before a log rotation. Reading stops at the rejected event, so a corrupt line with
 * a higher line number must belong to an earlier file.
 */
function markRotatedLines(
  { place: { line = 0 } }: TraceEvent,
  skippedLines: readonly SkippedLines[],
): readonly SkippedLines[] {
  return skippedLines.map((lines) =>
    (lines.damaged ?? -1) < line ? lines : { ...lines, file: `${lines.file} (before rotation)` },
  );
}

/**
 * Returns an incremental validator, if the trace is totally ordered and the state space does not depend on the trace.
 */
function createEventValidator(
  header: TraceHeader,
  target: Target,
  search: SearchOptions,
): ((event: TraceEvent) => boolean) | undefined {
  // A target with its own validation function (`judge`) builds its state space from the whole trace.
  if (header.order !== 'total' || 'judge' in target) return undefined;
  // Throws if the header does not match the model.
  target.checkHeader?.({ header });
  // Prefer the state space that is explored on demand, if there is one.
  const follower = interruptible(search.expired, () =>
    followTrace(header, (onDemandOf(target) ?? target).space, search),
  );
  return (event) => interruptible(search.expired, () => follower.push(event));
}

/**
 * Like {@link createEventValidator}, but rejects the first event that cannot be matched without violating an invariant
 * or an enforced property.
 */
function createInvariantValidator(
  header: TraceHeader,
  target: Target,
  options: ReportOptions,
): ((event: TraceEvent) => boolean) | undefined {
  if (options.invariants === false || header.order !== 'total' || 'judge' in target) return undefined;
  const { expired } = options;
  const space = interruptible(expired, () =>
    withoutViolations((onDemandOf(target) ?? target).space, options),
  );
  if (space === undefined) return undefined;
  const follower = followTrace(header, space, options);
  const push = (event: TraceEvent): boolean => {
    try {
      return follower.push(event);
    } catch (error) {
      // A search limit was reached. The caller's report will mention it.
      if (error instanceof InputError) return false;
      throw error;
    }
  };
  return (event) => interruptible(expired, () => push(event));
}
