import { limitError } from '@synod/state-space/core/internal';
import {
  type Deadline,
  interruptible,
  isolatesRuns,
  type Model,
  onDemandOf,
  type Partition,
  type TraceHeader,
  type Vocabulary,
} from '@synod/state-space/internal';
import { formatError, InputError } from '@synod/tla';
import { thousands } from '@synod/tla/internal';
import { type AuditRequest, auditWork } from '../causal/audit.js';
import { inBatches } from '../read/batches.js';
import { concludeTrace } from '../report/conclude-trace.js';
import { Activity } from '../run/activity.js';
import { reportWhole } from '../run/by-order.js';
import { planRun } from '../run/plan.js';
import {
  engineOf,
  inconclusiveVerdict,
  type ReportedRun,
  type ReportNeeds,
  type ReportOptions,
  reportRun,
  type TraceValidator,
  traceReportFields,
  withExplanations,
} from '../run/report-run.js';
import { assertSameSpec } from '../run/validate.js';
import { locatedLimit, timeoutError } from '../search/search.js';
import { arrayArchive, type EventArchive } from '../stream/history.js';
import { RunValidator } from '../stream/run-validator.js';
import { blockEvents } from '../stream/sizes.js';
import type { Trace, TraceEvent } from '../trace.js';
import { FinishedInstances, type SearchTarget } from './finished.js';
import { Histories } from './histories.js';
import { checkSequence, type InstanceTrace, instanceTrace, keyOf } from './instances.js';
import { checkNext, errorOf, type OpenInstance } from './open-instance.js';
import { isRejected, type Run, SharedSearch, signatureOf, unknownFrontier } from './shared-search.js';
import { type InstanceOutcome, Summary } from './summary.js';

/** A partitioned log without its events. Its fields are read again as the log grows. */
export type PartitionedLog = Pick<Trace, 'header' | 'warnings' | 'leftOut' | 'records'>;

/** What to validate a partitioned log against, and how. */
export interface InstanceRequest extends Pick<AuditRequest, 'onSuspicion'> {
  readonly log: PartitionedLog;
  readonly model: Model<Vocabulary> | TraceValidator;
  readonly files: readonly string[];
  readonly options: ReportOptions;
  /** Whether the states must have the IDs of the model's graph. */
  readonly needsGraph?: boolean;
  /** Whether the result must cover a whole instance, however long. */
  readonly needsStates?: boolean;
  /** Whether the caller displays the states of the listed instances. */
  readonly showsStates?: boolean | undefined;
  /** By default, archived events stay as they are. */
  readonly createArchive?: (() => EventArchive) | undefined;
  /** Whether the log is growing. An instance is then checked as soon as it goes wrong, and not only when it ends. */
  readonly isFollowed?: boolean | undefined;
}

/** The number of verdicts that are remembered between renewals. */
const maxKnownOutcomes = 10_000;

const deadlineCheckInterval = 1024;

/**
 * Validates each instance of a partitioned log as a run of its own. In a total order, a shared search clears most
 * instances as their events arrive. Every other instance gets the validation of a single run when it ends, so the
 * verdicts and explanations are those that its events would get in a file of their own.
 */
export class InstanceValidator {
  /** The number of events so far. */
  events = 0;
  /** The number of instances so far. */
  instances = 0;
  readonly #activity = new Activity();
  readonly #request: InstanceRequest;
  readonly #header: TraceHeader;
  readonly #partition: Partition;
  readonly #isInLineOrder: boolean;
  readonly #started = performance.now();
  readonly #open = new Map<string, OpenInstance>();
  readonly #finished = new FinishedInstances();
  readonly #summary = new Summary();
  readonly #outcomes = new Map<string, InstanceOutcome>();
  /** While following: the instances with new events that the shared search could not match. */
  readonly #unchecked = new Set<OpenInstance>();
  #options: ReportOptions;
  #search: SharedSearch | undefined;
  /** Work that must precede the next event. It has its own time limits, so it runs outside the search's batch. */
  readonly #deferred: (() => void)[] = [];
  readonly #histories: Histories;
  readonly #budget = { work: auditWork };
  #hasRejection = false;

  constructor(request: InstanceRequest) {
    // Dropped values are listed once, for the whole log.
    const { partition, dropped: _, ...header } = request.log.header;
    this.#request = request;
    this.#header = header;
    this.#partition = partition as Partition;
    this.#isInLineOrder = header.order === 'total' && header.byTime !== true;
    // The callback applies to the log as a whole.
    this.#options = { ...request.options, onJudged: undefined };
    const streams = (): boolean =>
      planRun(header, request.model, { needsStates: request.needsStates }).mode === 'stream';
    this.#histories = new Histories(
      this.#isInLineOrder ? (request.createArchive ?? arrayArchive) : undefined,
      () => (streams() ? this.#createValidator() : undefined),
    );
  }

  /** Whether an instance is known to diverge, or has an event that could not be matched. */
  get hasRejection(): boolean {
    return this.#hasRejection;
  }

  /**
   * Adds the next events. While following, it stops after one that is rejected.
   *
   * @throws InputError if a limit is reached or the header does not fit the model. Pass it to `finish`
   */
  push(events: readonly TraceEvent[]): void {
    const search = (this.#search ??= this.#openSearch());
    const first = this.events;
    this.#activity.add(events);
    const hasNext = (): boolean => this.events - first < events.length;
    const takeSome = (): void => {
      for (let size = search?.size; hasNext() && this.#deferred.length === 0; size = search?.size) {
        this.#take(events[this.events - first] as TraceEvent);
        if (search?.size !== size && search?.isFull === true) return;
      }
    };
    try {
      while (hasNext() && !(this.#hasRejection && this.#request.isFollowed === true)) {
        if (search?.isFull === true) this.#renew(search);
        if (search === undefined) takeSome();
        else search.inBatch(takeSome);
        for (const work of this.#deferred.splice(0)) work();
      }
    } catch (error) {
      throw locatedLimit(error, events[Math.max(0, this.events - first - 1)]?.place, this.events);
    }
  }

  #take(event: TraceEvent): void {
    if (
      this.events % deadlineCheckInterval === deadlineCheckInterval - 1 &&
      this.#options.expired?.() === true
    )
      throw timeoutError(this.events, event.place);
    const key = keyOf(event);
    const instance = this.#open.get(key) ?? (this.#finished.has(key) ? undefined : this.#start(key, event));
    this.events += 1;
    if (instance === undefined) {
      this.#deferred.push(() => this.#addLateEvent(key, event));
      return;
    }
    this.#add(instance, event);
    // In any other order, a later line may be an earlier event.
    if (event.final !== true || !this.#isInLineOrder) return;
    if (this.#isCleared(instance) && this.#deferred.length === 0) this.#close(instance, event);
    else this.#deferred.push(() => this.#close(instance, event));
  }

  #close(instance: OpenInstance, final: TraceEvent): void {
    const { key, run } = instance;
    this.#open.delete(key);
    this.#unchecked.delete(instance);
    const conforms = this.#settle(instance);
    this.#finished.add(
      final,
      key,
      conforms,
      Array.isArray(run) ? unknownFrontier : run.search.frontierOf(run),
    );
  }

  /** While following: checks the instances that cannot be checked event by event. Call it when the log is idle. */
  checkPending(): void {
    for (const instance of this.#unchecked) this.#checkEarly(instance);
    this.#unchecked.clear();
  }

  /**
   * Validates the instances that are still open, and returns the report of the log.
   *
   * @param error why the log was not read to its end
   * @param expired replaces the deadline
   */
  finish(error?: InputError, expired: ReportOptions['expired'] = this.#options.expired): ReportedRun {
    const { log, model, files, options, needsGraph } = this.#request;
    const slow = this.#search?.scans.warnings(this.events, error?.code === 'limit') ?? [];
    if (expired !== undefined) this.#options = { ...this.#options, expired };
    const open = [...this.#open.values()];
    // In a partial order, any event that was not read may be the one that enables a step.
    if (error === undefined || this.#isInLineOrder)
      for (const instance of open.toSorted((a, b) => a.rank - b.rank)) this.#settle(instance);
    this.#summary.addUncompared(this.#search?.warnings ?? []);
    const stop =
      error ?? (this.events === 0 ? new InputError('no-events', 'the log has no events.') : undefined);
    const fields = {
      ...traceReportFields(files, {
        header: log.header,
        warnings: [],
        leftOut: log.leftOut,
        records: log.records,
        events: [],
      }),
      events: this.events,
      against: model.name,
      engine: engineOf(model, options, needsGraph),
      seconds: (performance.now() - this.#started) / 1000,
    };
    const concluded = this.#summary.conclude(
      {
        fields,
        warnings: [...log.warnings, ...slow],
        leftOut: log.leftOut,
        activity: this.#activity,
        header: log.header,
        instances: this.instances,
        unfinished: this.#finished.size === 0 ? undefined : open.length,
        stop: stop && { error: stop, reason: formatError(stop) },
      },
      options,
    );
    if (!(concluded.result instanceof InputError)) options.onJudged?.(concluded.result);
    return concluded;
  }

  #start(key: string, { place }: TraceEvent): OpenInstance {
    const { maxOpen } = this.#partition;
    if (this.#open.size >= maxOpen) {
      const advice = this.#isInLineOrder
        ? 'Add "final": true to the rules that end an instance, or raise'
        : 'Raise';
      const message = `more than ${thousands(maxOpen)} instances are open, so the rest of the log was not checked. ${advice} "maxOpenInstances" in the mapping.`;
      throw limitError(message, place);
    }
    const run = this.#search?.start() ?? [];
    const instance = {
      key,
      rank: this.events,
      run,
      earlier: undefined,
      length: 0,
      sequence: undefined,
      error: undefined,
    };
    this.#open.set(key, instance);
    this.instances += 1;
    return instance;
  }

  /**
   * Undefined for a partial order, and for a validator that builds a state space for each run. Events that are sorted by
   * time are in one of the orders that they allow, so an instance that matches as it is conforms.
   */
  #openSearch(): SharedSearch | undefined {
    const { model } = this.#request;
    if (
      (this.#header.order !== 'total' && this.#header.byTime !== true) ||
      'judge' in model ||
      isolatesRuns(model)
    )
      return undefined;
    return interruptible(this.#options.expired, () => {
      model.checkHeader?.({ header: this.#header });
      const { space } = this.#target();
      assertSameSpec({ header: this.#header }, space);
      return new SharedSearch(this.#header, space, this.#options);
    });
  }

  #target(): SearchTarget {
    const model = this.#request.model as Model<Vocabulary>;
    const { space, guards } = (this.#request.needsGraph === true ? undefined : onDemandOf(model)) ?? model;
    return { space, guards, constants: model.constants };
  }

  #createValidator(): RunValidator {
    const { log } = this.#request;
    // `finish` may replace the deadline.
    const expired = Object.defineProperty(() => this.#options.expired?.() === true, 'at', {
      get: () => (this.#options.expired as Partial<Deadline> | undefined)?.at,
    });
    return new RunValidator({
      ...this.#request,
      log: {
        header: this.#header,
        warnings: [],
        get leftOut() {
          return log.leftOut;
        },
      },
      options: { ...this.#options, expired },
    });
  }

  /** Frees the states that no instance is in. The events do not repeat enough to share their memory, so they go too. */
  #renew(search: SharedSearch): void {
    const open = [...this.#open.values()];
    this.#summary.addUncompared(search.warnings);
    this.#outcomes.clear();
    interruptible(this.#options.expired, () =>
      this.#finished.moveTo(search, search.renew(open.map(({ run }) => run as Run))),
    );
    for (const instance of open) this.#histories.compact(instance);
  }

  #add(instance: OpenInstance, event: TraceEvent): void {
    const { run } = instance;
    const isFollowing = this.#request.isFollowed === true && this.#isInLineOrder;
    instance.length += 1;
    if (Array.isArray(run)) {
      run.push(event);
      if (isFollowing) this.#unchecked.add(instance);
      return;
    }
    if (this.#isInLineOrder && (event.seq ?? instance.sequence) !== undefined) checkNext(instance, event);
    const [wasMatching, wasRejected] = [run.frontier >= 0, isRejected(run)];
    run.search.push(run, event);
    // A validator that has timed out could not use the grace period of `finish`.
    if (instance.length % blockEvents === 0 && this.#options.expired?.() !== true)
      this.#deferred.push(() => this.#histories.limit(instance, this.#isCleared(instance)));
    if (isRejected(run) && (!wasRejected || (wasMatching && run.frontier < 0))) {
      instance.rank = this.events;
      if (isFollowing) this.#deferred.push(() => this.#checkEarly(instance));
    }
    if (
      isFollowing &&
      (run.frontier === unknownFrontier ||
        run.safeFrontier === unknownFrontier ||
        instance.error !== undefined)
    )
      this.#unchecked.add(instance);
  }

  #checkEarly(instance: OpenInstance): void {
    this.#validate(instance, this.#traceOf(instance), false);
  }

  /** Whether an instance conforms so far, and needs no validation of its own. */
  #isCleared({ run, error }: OpenInstance): boolean {
    return !Array.isArray(run) && run.isClean && error === undefined && this.#summary.hasCleanEvidence;
  }

  /** Adds an instance to the totals, and returns whether it conforms. */
  #settle(instance: OpenInstance): boolean {
    const outcome = this.#isCleared(instance) ? undefined : this.#outcomeOf(instance);
    if (outcome === undefined) this.#summary.matched += instance.length;
    else this.#summary.count(outcome);
    this.#histories.release(instance);
    return outcome === undefined || outcome.verdict === 'conforms';
  }

  #outcomeOf(instance: OpenInstance): InstanceOutcome {
    const { run, rank, error } = instance;
    const summary = this.#summary;
    // Whether a lost record excuses a violation depends on their positions.
    const isShareable =
      !Array.isArray(run) &&
      error === undefined &&
      instance.earlier === undefined &&
      (this.#request.log.leftOut ?? []).every(({ damaged }) => damaged === undefined);
    const signature = isShareable ? signatureOf(run) : undefined;
    const outcomes = this.#outcomes;
    const known = signature === undefined ? undefined : outcomes.get(signature);
    if (known !== undefined && !summary.lists(known.verdict, rank)) return known;
    const trace = this.#traceOf(instance);
    const found = this.#validate(instance, trace, summary.lists('diverges', rank));
    const shown = summary.showsProblems(found.report, rank) ? withExplanations(found, this.#options) : found;
    const outcome = summary.record(trace.key, rank, shown);
    if (signature !== undefined && outcomes.size < maxKnownOutcomes) outcomes.set(signature, outcome);
    return outcome;
  }

  /** It has no events if the instance is so long that a validator has taken them. */
  #traceOf(instance: OpenInstance): InstanceTrace {
    return instanceTrace(this.#request.log, instance.key, this.#histories.prepare(instance));
  }

  #validate(instance: OpenInstance, trace: Trace, explains: boolean): ReportedRun {
    const { model, files, needsGraph, onSuspicion } = this.#request;
    const { run, error, length, earlier } = instance;
    const reportWith = (options: ReportOptions): ReportedRun =>
      earlier?.report(options) ??
      reportWhole(
        trace,
        { model, files, options, onSuspicion, budget: this.#budget },
        { needsGraph, explains, explainsViolations: false },
      );
    const invalid = Array.isArray(run) ? errorOf(() => checkSequence(this.#request.log.header, run)) : error;
    const reported =
      invalid === undefined ? reportWith(this.#options) : this.#inconclusive(trace, invalid, length);
    const { report, result } = reported;
    this.#hasRejection ||=
      report.verdict === 'diverges' || result instanceof InputError || result.reason !== undefined;
    return reported;
  }

  #inconclusive(trace: Trace, error: InputError, events = 1): ReportedRun {
    const { model, files, options, needsGraph } = this.#request;
    const known = { ...traceReportFields(files, trace), against: model.name, warnings: [], seconds: 0 };
    const engine = engineOf(model, options, needsGraph);
    return {
      report: concludeTrace({ ...known, engine, events, matched: 0, ...inconclusiveVerdict(error) }),
      result: error,
    };
  }

  /** An event after the final one diverges if the specification rejects it there. It never conforms. */
  #addLateEvent(key: string, event: TraceEvent): void {
    const { log, model, files } = this.#request;
    const resumed = this.#finished.resume(key, model, this.#search, () =>
      interruptible(this.#options.expired, () => this.#target()),
    );
    if (resumed === 'failed') return;
    const summary = this.#summary;
    const trace = instanceTrace(log, key, [event]);
    const lateTrace = { ...trace, header: { ...trace.header, init: new Map() } };
    const options = { ...this.#options, invariants: false, shrink: false };
    // The earlier events are gone, so it is unknown whether this one repeats any of them.
    const mayRepeat = (this.#header.repeatable ?? []).some((name) => isSameAction(name, event.action));
    const explains = summary.lists('diverges', this.events);
    const tried =
      resumed && !mayRepeat ? reportRun(lateTrace, resumed, files, options, { explains }) : undefined;
    const message =
      'this event follows the final event of its instance, and may be allowed there. Remove "final" from the rule that ended the instance, or, if keys are reused, add a path to "partitionBy".';
    const run =
      tried === undefined || tried.report.verdict === 'conforms'
        ? this.#inconclusive(trace, new InputError('after-final', message, event.place))
        : tried;
    summary.count(summary.record(trace.key, this.events, run, true));
    this.#hasRejection = true;
  }
}

/** Either name may omit the prefix of an INSTANCE. */
function isSameAction(name: string, action: string | undefined): boolean {
  return name.split('!').at(-1) === action?.split('!').at(-1);
}

/** Validates every instance of a partitioned trace that is in memory. */
export function reportInstances(
  trace: Trace,
  request: Omit<InstanceRequest, 'log'>,
  { needsGraph = false }: ReportNeeds = {},
): ReportedRun {
  const validator = new InstanceValidator({ needsStates: true, ...request, log: trace, needsGraph });
  const error = errorOf(() => {
    for (const batch of inBatches(trace.events)) validator.push(batch);
  });
  return validator.finish(error);
}
