import {
  headerCheckOf,
  interruptible,
  type Model,
  memoize,
  once,
  onDemandOf,
  type Vocabulary,
} from '@synod/state-space/internal';
import { InputError, type Place, thousands } from '@synod/tla';
import { Activity } from '../activity.js';
import { isTruncated } from '../coarse-times.js';
import { concludeTrace } from '../conclude-trace.js';
import { explainViolation, unexplained } from '../explain/violation.js';
import { violations } from '../invariants.js';
import { LineOrderChecker } from '../line-order.js';
import { earlierLoss } from '../losses.js';
import { orderWarnings } from '../order.js';
import type { InvariantReport, TraceReport } from '../report.js';
import {
  engineOf,
  inconclusiveVerdict,
  type ReportedRun,
  type ReportOptions,
  reportRun,
  type TraceValidator,
  traceReportFields,
  withExplanations,
} from '../report-run.js';
import { canStream } from '../run/plan.js';
import type { RunSummary } from '../run/run.js';
import { searchOptionsOf } from '../search/options.js';
import { locatedLimit, timeoutError } from '../search/search.js';
import { compareTimes } from '../times.js';
import type { Trace, TraceEvent } from '../trace.js';
import { assertSameSpec, type Validation, validateRun } from '../validate.js';
import { type BlockFailure, BlockMatcher } from './block-matcher.js';
import { CausalBuffer } from './causal-order.js';
import { type Checkpoint, violationOf } from './checkpoint.js';
import { arrayArchive, type EventArchive, History, type Stretch } from './history.js';
import { RunSearch } from './run-search.js';
import {
  blockEvents,
  lookaheadEvents,
  maxExplainedEvents,
  maxUnstreamedEvents,
  maxWaitingEvents,
  windowEvents,
} from './sizes.js';
import { placeInRun } from './window-report.js';

/** What to validate a run against, and how. */
interface RunRequest {
  /** The run without its events. Its fields are read again as it grows. */
  readonly log: Pick<Trace, 'header' | 'warnings' | 'leftOut' | 'records'>;
  readonly model: Model<Vocabulary> | TraceValidator;
  readonly files: readonly string[];
  readonly options: ReportOptions;
  /** By default, archived events stay as they are. */
  readonly createArchive?: (() => EventArchive) | undefined;
  /** Whether the caller displays the states of the run. */
  readonly showsStates?: boolean | undefined;
  /** Whether totally ordered events are matched at once, and the run ends with the first one that fails. */
  readonly isFollowed?: boolean | undefined;
  /** Receives the reason if a long run stops being validated as it is read. */
  readonly onWarning?: ((message: string) => void) | undefined;
}

interface StreamedRun extends Omit<ReportedRun, 'result'> {
  /** Undefined if only a window of the run was kept. */
  readonly result: ReportedRun['result'] | undefined;
  /** The result on that window. */
  readonly windowResult?: ReportedRun['result'];
}

/**
 * Validates a run of any length. It replaces the events that have matched by a checkpoint, and leaves the verdict to
 * `reportRun`, which continues from there. Events that no checkpoint can stand for are kept.
 */
export class RunValidator {
  /** The number of events so far. */
  events = 0;
  readonly #request: RunRequest;
  readonly #started = performance.now();
  readonly #lineOrder: LineOrderChecker;
  /** Undefined for a total order. */
  readonly #causal: CausalBuffer | undefined;
  readonly #explainsAll: boolean;
  /** The events that have not been matched. */
  readonly #queue: TraceEvent[] = [];
  /** Unmatched events before the queue, once no order of them was found. */
  readonly #unmatched: EventArchive;
  #firstGap: Place | undefined;
  /** Why the run is no longer validated as it is read. */
  #setback: string | undefined;
  readonly #warnOnce = memoize((message: string) => this.#request.onWarning?.(message) ?? true);
  readonly #activity = new Activity();
  /** For each restriction that no behaviour obeys any more, the last events at that time, to explain it later. */
  readonly #violatingWindows = new Map<string, Stretch>();
  #target: Model<Vocabulary> | undefined;
  #matcher: BlockMatcher | undefined;
  #search: RunSearch | undefined;
  /** Why matching has stopped. */
  #failure: BlockFailure | 'violated' | InputError | undefined;

  constructor(request: RunRequest) {
    const { log, model, options, showsStates, createArchive = arrayArchive } = request;
    const { header } = log;
    this.#request = request;
    this.#unmatched = createArchive();
    this.#lineOrder = new LineOrderChecker(header);
    this.#causal = header.order === 'total' ? undefined : new CausalBuffer(header);
    this.#explainsAll = [showsStates, options.shrink, options.suggestHidden].includes(true);
    this.#guarded(() => {
      this.#failure = canStream(model) ? this.#open(model) : 'undecided';
    });
  }

  /** Whether a followed run has failed, whatever comes next. */
  get isOver(): boolean {
    return this.#failure !== undefined && this.#failure !== 'undecided' && this.events > 0;
  }

  /** Whether an invariant or an enforced property is known to be violated. */
  get isViolated(): boolean {
    return this.#search?.violatedAt !== undefined;
  }

  /** The invariants that every behaviour has violated so far. They stand even if the rest of the run is never matched. */
  get violatedInvariants(): readonly InvariantReport[] {
    const checkpoint = this.#search?.history.head.checkpoint;
    if (checkpoint?.isExhaustive !== true) return [];
    const found = violations([...checkpoint.findings.failedNames], (names) => {
      const end = checkpoint.restricted.get(violationOf(names.length === 1 ? names[0] : undefined).key);
      if (end === undefined || !('event' in end)) return undefined;
      return { place: (end.event ?? this.#request.log.header).place, isInitial: end.event === undefined };
    });
    return found.map((problem) => ({ ...problem, explanation: unexplained('the validation was cut short') }));
  }

  /** Names the formula that makes the run slow, if there is one. */
  get slowFormula(): string | undefined {
    return this.#matcher?.scans.warnings(this.#position, this.#request.options.expired?.())[0];
  }

  /** Whether the specification has made a process wait, so that other logs should be read first. */
  isAhead(process: string): boolean {
    return this.#failure === undefined && this.#search?.isAhead(process) === true;
  }

  #stopStreaming(event: TraceEvent | undefined, reason: string): void {
    if (this.#failure !== undefined) return;
    this.#failure = 'undecided';
    this.#setback = `${event?.place.file}:${event?.place.line}: streaming stops here, because ${reason}; the verdict needs the whole run`;
  }

  #warnOfSetback(): string | undefined {
    const setback = this.events > maxUnstreamedEvents ? this.#setback : undefined;
    if (setback !== undefined) this.#warnOnce(setback);
    return setback;
  }

  /** Throws the error that has ended the validation, if there is one. */
  throwIfFailed(): void {
    if (this.#failure instanceof InputError) throw this.#failure;
  }

  /** Adds the next events. An error in one of them becomes the report. */
  push(events: readonly TraceEvent[]): void {
    this.events += events.length;
    this.#activity.add(events);
    this.#guarded(() => {
      // The queue is kept short, because removing from its front moves the rest.
      for (let from = 0; from < events.length; from += blockEvents)
        this.#add(events.slice(from, from + blockEvents));
    });
    this.#warnOfSetback();
    if (this.#request.isFollowed !== true || !this.isOver) return;
    this.#queue.splice(this.#failure === 'violated' ? 0 : 1);
    this.events = this.#position + this.#queue.length;
  }

  /**
   * While following: the report on the events whose predecessors have arrived, unless they are known to match. It may
   * take as long as validating them all.
   */
  review(): TraceReport | undefined {
    this.#causal?.release(this.#queue, this.#request.log.header.loggedClocks);
    let isMatched = this.#queue.length + this.#unmatched.length === 0;
    if (!isMatched && this.#failure === undefined)
      this.#guarded(() => void (isMatched = this.#search?.admits(this.#queue) === true));
    const options = { ...this.#request.options, shrink: false, suggestHidden: false };
    return isMatched ? undefined : this.#report(this.#queue, options).report;
  }

  /** Returns the report on all events so far. More may follow if the run is totally ordered. */
  finish(options: ReportOptions = this.#request.options): StreamedRun {
    const { log } = this.#request;
    this.#causal?.release(this.#queue, log.header.loggedClocks);
    if (this.events > maxUnstreamedEvents && this.#failure === undefined) this.#guarded(() => this.#match(0));
    const setback = this.#warnOfSetback();
    const run = this.#report([...this.#queue, ...(this.#causal?.waiting ?? [])], options);
    const isAtLimit = run.result instanceof InputError && run.result.code === 'limit';
    const notes = [
      this.slowFormula,
      isAtLimit && this.#request.onWarning === undefined ? setback : undefined,
    ];
    const warnings = [...new Set([...run.report.warnings, ...notes.filter((note) => note !== undefined)])];
    return {
      ...run,
      report: { ...run.report, warnings, seconds: (performance.now() - this.#started) / 1000 },
    };
  }

  get #position(): number {
    return this.#search?.history.head.checkpoint.position ?? 0;
  }

  #open(model: Model<Vocabulary>): BlockFailure | undefined {
    const { log, options, createArchive, files } = this.#request;
    const { space, guards } = onDemandOf(model) ?? model;
    headerCheckOf(model)?.(log);
    assertSameSpec(log, space);
    const { spec, name, warnings, constants, graph } = model;
    this.#target = {
      spec,
      name,
      warnings,
      constants,
      graph,
      space,
      guards,
      checkHeader: headerCheckOf(model),
    };
    this.#matcher = new BlockMatcher(log.header, space, options);
    if (this.#matcher.start === undefined) return this.#causal ? 'undecided' : 'rejected';
    this.#search = new RunSearch(
      log.header,
      this.#matcher,
      new History(this.#matcher.start, this.#explainsAll, createArchive),
      files.length > 1,
    );
    return undefined;
  }

  /** Runs work until the deadline, and records its error. An interrupted engine is thus never used again. */
  #guarded(work: () => void): void {
    if (this.#failure instanceof InputError) return;
    try {
      interruptible(this.#request.options.expired, work);
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      this.#failure = locatedLimit(error, this.#queue[0]?.place, this.#position) as InputError;
    }
  }

  #add(events: readonly TraceEvent[]): void {
    const { log, isFollowed } = this.#request;
    const [queue, causal] = [this.#queue, this.#causal];
    if (isFollowed === true && this.isOver && queue.length > 0) return;
    for (const event of events) this.#lineOrder.add(event);
    if (this.#failure === 'rejected') {
      this.#matcher?.checkNames(events);
      const limit = this.#explainsAll ? maxExplainedEvents : maxUnstreamedEvents;
      if (queue.length >= Math.max(blockEvents + windowEvents, limit - this.#position)) return;
    }
    if (causal === undefined) queue.push(...events);
    else {
      // Whether the verdict rests on truncated timestamps is found by a second search of the whole run.
      if (log.header.byTime === true && events.some(isTruncated))
        this.#stopStreaming(events[0], 'its timestamps are truncated to milliseconds');
      this.#firstGap ??= events.find(({ midRun }) => midRun)?.place;
      for (const event of events) causal.add(event, queue);
      if (causal.size > maxUnstreamedEvents) causal.release(queue, log.header.loggedClocks);
    }
    if (causal === undefined) return this.#match(isFollowed === true ? 0 : blockEvents + lookaheadEvents);
    if (causal.size > maxWaitingEvents)
      this.#warnOnce(
        `${this.#request.files[0]}: over ${thousands(maxWaitingEvents)} events are kept in memory, because their predecessors have not been read. Pass the log of each process as its own file, with --together`,
      );
    this.#match(2 * blockEvents);
    if (this.#failure !== 'undecided' || this.#search === undefined) return;
    while (queue.length > 0) this.#unmatched.add(queue.splice(0, blockEvents));
  }

  /** Matches the queue, until at most `reserve` events are left. */
  #match(reserve: number): void {
    const { log, options, isFollowed = false } = this.#request;
    const [search, queue] = [this.#search, this.#queue];
    if (search === undefined) return;
    while (this.#failure === undefined && queue.length > reserve) {
      if (this.#causal === undefined) {
        const failure = search.takeInOrder(queue, isFollowed);
        if (failure === 'undecided')
          this.#stopStreaming(queue[0], 'the next events fail after the hidden steps that were tried');
        else this.#failure = failure;
      } else if (!search.takeInAnyOrder(queue, reserve === 0)) {
        if (reserve > 0 && queue.length <= maxWaitingEvents) return;
        const failed = [...search.history.head.checkpoint.findings.failedNames];
        const checks = failed.length === 0 ? '' : ` and satisfies ${failed.join(', ')}`;
        this.#stopStreaming(queue[0], `no order of the nearby events matches${checks}`);
      }
      for (const [key, end] of search.history.head.checkpoint.restricted)
        if ('event' in end && !this.#violatingWindows.has(key))
          this.#violatingWindows.set(key, search.history.recent());
      // A lost record makes a violation inconclusive, so there is more to learn from the later events.
      const mayEnd = isFollowed && options.invariants === true && this.#causal === undefined;
      if (mayEnd && search.violatedAt && earlierLoss(log.leftOut ?? [], search.violatedAt) === undefined)
        this.#failure ??= 'violated';
      if (this.#setback !== undefined && options.expired?.() === true)
        throw timeoutError(this.#position, queue[0]?.place);
    }
  }

  #report(unmatched: readonly TraceEvent[], options: ReportOptions): StreamedRun {
    const { model, files, showsStates } = this.#request;
    if (this.#failure instanceof InputError) return this.#reportError(this.#failure);
    const history = this.#search?.history;
    // Whether a check may be violated depends on the order that is found, so it should be that of a short run.
    const isDoubtful = this.#causal !== undefined && history?.head.checkpoint.findings.failedNames.size !== 0;
    const maxKeptEvents = showsStates === true || isDoubtful ? maxExplainedEvents : maxUnstreamedEvents;
    const isMatched = unmatched.length + this.#unmatched.length === 0;
    if (history && isMatched && this.events > maxKeptEvents)
      return this.#reportWindow(history.head.checkpoint, [], options);
    const stored = history && !isMatched ? this.#reportStored(history, options) : undefined;
    if (stored !== undefined) return stored;
    const { checkpoint, events: matched = [] } = history?.all() ?? {};
    const events = [...matched, ...this.#unmatched.read(), ...unmatched];
    if (this.#causal === undefined && events.length < this.events)
      return this.#reportWindow(checkpoint, events, options);
    if (this.#causal !== undefined)
      return reportRun(this.#traceOf(this.#inLineOrder(events)), model, files, options);
    const run = reportRun(this.#traceOf(events), model, files, options);
    if (this.#request.isFollowed !== true || !(run.result instanceof InputError)) return run;
    // A followed run ends at its divergence, even if an invalid event was read before that was found.
    const { line } = run.result.place;
    const invalid = events.findIndex(({ place }) => place.line === line);
    const prefix =
      invalid > 0 ? reportRun(this.#traceOf(events.slice(0, invalid)), model, files, options) : run;
    return prefix.report.verdict === 'diverges' ? prefix : run;
  }

  /** Searches a long, partially ordered run in its archive. Undefined if the report needs all events in memory. */
  #reportStored(history: History, options: ReportOptions): StreamedRun | undefined {
    const { log, model, files } = this.#request;
    const needsEvents = this.#explainsAll || log.header.byTime === true || this.events <= maxUnstreamedEvents;
    if (this.#causal?.size !== 0 || needsEvents) return undefined;
    const events = history.followedBy(this.#unmatched, [...this.#queue]);
    const all = once(() =>
      this.#inLineOrder(Array.from({ length: events.length }, (_, i) => events.at(i) as TraceEvent)),
    );
    const { checkpoint } = history.recent();
    const archive = { events, checkpoint, processes: this.#causal.processes, rankOfFile: fileRanks(files) };
    const trace: Trace = {
      ...this.#traceOf([]),
      header: { ...log.header, gap: log.header.gap ?? this.#firstGap },
      get events() {
        return all();
      },
    };
    const run = reportRun(trace, model, files, options, { summary: this.#summary(), archive });
    // The order that led to the checkpoint may be the cause.
    const code = run.result instanceof InputError ? run.result.code : undefined;
    const mayBeEndless = code === 'limit' && log.header.hidden.length > 0 && options.expired?.() !== true;
    if (code === 'evaluation' || mayBeEndless) return undefined;
    const { held = [], problems = [] } = run.evidence?.safety ?? {};
    // That a check holds is a claim about every behaviour with the order that was found, and that order is not kept.
    const isSettled =
      held.length + problems.length === 0 || problems.some(({ status }) => status === 'violated');
    return isSettled || (problems.length > 0 && options.expired?.() === true) ? run : undefined;
  }

  #summary(): RunSummary {
    return {
      events: this.events,
      order: this.#request.log.header.order,
      activity: this.#activity,
      uncompared: this.#matcher?.warnings ?? [],
      orderWarnings: this.#causal ? orderWarnings(this.#traceOf([])) : this.#lineOrder.warnings,
    };
  }

  #reportWindow(
    checkpoint: Checkpoint | undefined,
    events: readonly TraceEvent[],
    options: ReportOptions,
  ): StreamedRun {
    const { log, model, files, showsStates } = this.#request;
    const target = this.#target as Model<Vocabulary>;
    const before = checkpoint?.position ?? 0;
    const trace: Trace = { ...this.#traceOf(events), header: { ...log.header, order: 'total' } };
    const part = { from: before > 0 ? checkpoint : undefined, summary: this.#summary() };
    const windowOptions = { ...options, engine: engineOf(model, options), onJudged: undefined };
    const found = reportRun(trace, target, files, windowOptions, { ...part, explainsViolations: false });
    const invariants = found.report.invariants?.map((problem) => this.#explainEarlier(problem, options));
    const run = withExplanations(
      { ...found, report: { ...found.report, ...(invariants && { invariants }) } },
      options,
    );
    const { verdict, matched, divergence } = run.report;
    if (verdict === 'conforms' && matched !== this.events)
      return this.#reportError(
        new InputError('evaluation', 'the steps of the specification change from one evaluation to the next'),
      );
    const warnings = [...run.report.warnings];
    if (showsStates === true || (this.#explainsAll && divergence !== undefined))
      warnings.push(
        `the run has more than ${thousands(maxExplainedEvents)} events, so --html, --shrink and --suggest-hidden use only those near a divergence`,
      );
    const placed = divergence && {
      divergence: placeInRun(divergence, before, this.events - before - events.length),
    };
    return {
      ...run,
      report: { ...run.report, warnings, ...placed },
      result: run.result instanceof InputError ? run.result : undefined,
      windowResult: run.result,
    };
  }

  /** Explains a violation from the events that were kept when it was found, if there are any. */
  #explainEarlier(problem: InvariantReport, options: ReportOptions): InvariantReport {
    const { names } = problem;
    const window = this.#violatingWindows.get(violationOf(names.length === 1 ? names[0] : undefined).key);
    if (window === undefined) return problem;
    const { header } = this.#request.log;
    const trace: Trace = { ...this.#traceOf(window.events), header: { ...header, order: 'total' } };
    const { space } = this.#target as Model<Vocabulary>;
    const from = window.checkpoint.position > 0 ? window.checkpoint : undefined;
    const validate = (): Validation => validateRun({ trace, space, from }, searchOptionsOf(options));
    return explainViolation(problem, validate, options);
  }

  #reportError(error: InputError): StreamedRun {
    const { log, model, files, options } = this.#request;
    const report = concludeTrace({
      ...traceReportFields(files, this.#traceOf([])),
      events: this.events,
      against: model.name,
      engine: engineOf(model, options),
      warnings: log.warnings,
      matched: 0,
      ...inconclusiveVerdict(error),
      seconds: 0,
    });
    return { report, result: error };
  }

  #traceOf(events: readonly TraceEvent[]): Trace {
    const { header, warnings, leftOut, records } = this.#request.log;
    return { header, warnings, leftOut, records, events };
  }

  /** Undoes the search's reordering, because reports number the events as they were read. */
  #inLineOrder(events: readonly TraceEvent[]): readonly TraceEvent[] {
    const { log, files } = this.#request;
    const rankOf = fileRanks(files);
    const isByTime = log.header.byTime === true;
    return events.toSorted(
      (a, b) =>
        (isByTime ? compareTimes(a, 'start', b, 'start') : 0) ||
        rankOf(a.place.file) - rankOf(b.place.file) ||
        (a.place.line ?? 0) - (b.place.line ?? 0),
    );
  }
}

function fileRanks(files: readonly string[]): (file: string | undefined) => number {
  const ranks = new Map<string | undefined, number>(files.map((file, index) => [file, index]));
  // The events of `-` are located in "standard input".
  return (file) => ranks.get(file) ?? ranks.get('-') ?? 0;
}
