import {
  followTrace,
  graphBytes,
  judgedBy,
  type LeftOut,
  reportTrace,
  type SearchOptions,
  standardInput,
  type Trace,
  type TraceEvent,
  type TraceHeader,
  tail,
  withoutViolations,
} from '@synod/conformance/internal';
import { visible } from '@synod/conformance/text';
import type { Project } from '@synod/models/internal';
import { counted, InputError } from '@synod/tla';
import { colours, terminalProgress } from '../../terminal/display.js';
import { chooser, type Target } from './choose-target.js';
import type { ValidateOptions } from './command.js';
import { searchOptions, streamWith } from './executions.js';
import { printReports } from './print-reports.js';

/**
 * `synod validate TRACE --follow`: judges a log while it is written, until it diverges, the time is over or the program
 * is interrupted. Standard input is followed to its end.
 *
 * @returns the exit code: of the verdict so far when it is interrupted
 */
export async function followCommand(
  openProject: () => Promise<Project>,
  file: string,
  options: ValidateOptions,
): Promise<number> {
  const stop = new AbortController();
  const interrupt = (): void => stop.abort();
  process.once('SIGINT', interrupt);
  process.once('SIGTERM', interrupt);
  const { timeout } = options;
  const timer = timeout === undefined ? undefined : setTimeout(() => stop.abort('late'), timeout * 1000);
  const progress = terminalProgress();
  try {
    const report = await follow(openProject, file, options, stop, progress);
    return await printReports([report], options, colours(options.color));
  } finally {
    progress.done();
    clearTimeout(timer);
    stop.abort();
    // Somebody may yet hold it open.
    if (file === '-') process.stdin.destroy();
    process.removeListener('SIGINT', interrupt);
    process.removeListener('SIGTERM', interrupt);
  }
}

type Report = ReturnType<typeof reportTrace>;

/** Validates events as they arrive, until one is rejected or `stop` is aborted. */
async function follow(
  openProject: () => Promise<Project>,
  file: string,
  options: ValidateOptions,
  stop: AbortController,
  progress: ReturnType<typeof terminalProgress>,
): Promise<Report> {
  const hooks: { atEnd?: () => void } = {};
  const losses = new Set<string>();
  const listener = { onIdle: () => hooks.atEnd?.(), onLoss: (message: string) => void losses.add(message) };
  const chunks =
    file === '-' ? untilAborted(graphBytes(file), stop.signal) : tail(file, stop.signal, listener);
  const name = file === '-' ? standardInput : file;
  const { header, events, warnings, leftOut } = await streamWith(options.map, { chunks, file: name });
  const seen: TraceEvent[] = [];
  let isRejected = false;
  const trace = (): Trace => ({
    header,
    events: seen,
    warnings: [...warnings, ...losses],
    leftOut: isRejected ? before(seen.at(-1) as TraceEvent, leftOut) : leftOut,
  });
  const choice = await chooser(openProject, options)(trace());
  const { target } = choice;
  if (target === undefined)
    throw new InputError('options', 'to follow a trace, a graph or a model is needed: name one');
  const search = searchOptions(options);
  const push = pusher(header, target, search);
  const reportNow = (): Report =>
    // What was followed is judged whole, even if no time is left.
    reportTrace(trace(), target, [file], {
      ...options,
      ...search,
      expired: () => false,
      engine: choice.engine,
    });
  let satisfies = options.invariants === false ? undefined : invariantPusher(header, target, search);
  let judged = 0;
  hooks.atEnd = () => {
    // In a partial order, a process whose log lags may yet make possible what is not possible now.
    if (push !== undefined || header.order !== 'total' || judged === seen.length) return;
    judged = seen.length;
    const { outcome } = judgedBy(target, trace(), search).validation;
    if (!outcome.conforms || (options.invariants === true && reportNow().verdict === 'diverges'))
      stop.abort();
  };
  for await (const event of events) {
    seen.push(event);
    isRejected = push !== undefined && !push(event);
    if (isRejected) break;
    if (satisfies?.(event) === false) {
      satisfies = undefined;
      const { verdict, invariants = [] } = reportNow();
      if (verdict === 'diverges') break;
      progress.done();
      for (const { message } of visible(invariants)) console.error(`synod: warning: ${message}`);
    }
    progress(`${name}: ${seen.length} events, and a behaviour that takes them all; waiting for more`);
    // Who interrupts wants to know of all that has been written; whose time is over does not.
    if (stop.signal.reason === 'late') break;
  }
  progress.done();
  if (stop.signal.reason !== 'late')
    return unlessIncomplete(reportNow(), options.strict === true ? [...losses][0] : undefined);
  const late = `${name}: time ran out after ${counted(seen.length, 'event')}: give a longer --timeout`;
  return unlessIncomplete(reportNow(), late);
}

/** A trace that conforms so far is inconclusive if there is a reason why part of it was not read. */
function unlessIncomplete(report: Report, reason: string | undefined): Report {
  return reason !== undefined && report.verdict === 'conforms'
    ? { ...report, verdict: 'could not tell', reason }
    : report;
}

/** Reading stops at a rejected event, so a damaged line with a higher number must belong to an earlier file. */
function before({ place: { line = 0 } }: TraceEvent, leftOut: readonly LeftOut[]): readonly LeftOut[] {
  return leftOut.map((lines) =>
    (lines.damaged ?? -1) < line ? lines : { ...lines, file: `${lines.file} (before rotation)` },
  );
}

/** Judges each event as it comes, where the order is that of the lines and the states are the same for all traces. */
function pusher(
  header: TraceHeader,
  target: Target,
  search: SearchOptions,
): ((event: TraceEvent) => boolean) | undefined {
  if (header.order !== 'total' || 'judge' in target) return undefined;
  target.admit?.({ header });
  const { space } = target.searched ?? target;
  const following = followTrace(header, space, search);
  return (event) => following.push(event);
}

/** Like {@link pusher}, but rejects the first event that cannot be matched without violating an invariant. */
function invariantPusher(
  header: TraceHeader,
  target: Target,
  search: SearchOptions,
): ((event: TraceEvent) => boolean) | undefined {
  if (header.order !== 'total' || 'judge' in target) return undefined;
  const { space } = target.searched ?? target;
  if ((space.invariants ?? []).length === 0) return undefined;
  const following = followTrace(header, withoutViolations(space), search);
  return (event) => {
    try {
      return following.push(event);
    } catch (error) {
      // A search limit: the report that the caller then makes says so.
      if (error instanceof InputError) return false;
      throw error;
    }
  };
}

/** Passes on the pieces of a stream, such as standard input, until it ends or the signal is aborted. */
export async function* untilAborted(
  chunks: AsyncIterable<Uint8Array>,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array> {
  const iterator = chunks[Symbol.asyncIterator]();
  const aborted = new Promise<undefined>((resolve) => {
    if (signal.aborted) resolve(undefined);
    else signal.addEventListener('abort', () => resolve(undefined), { once: true });
  });
  for (;;) {
    const next = await Promise.race([iterator.next(), aborted]);
    if (next === undefined || next.done === true) return;
    yield next.value;
  }
}
