import { getOrCreate, limitError } from '@synod/state-space/core/internal';
import {
  headerCheckOf,
  interruptible,
  isolatesRuns,
  type Model,
  onDemandOf,
  type Partition,
  type TraceHeader,
  type Vocabulary,
} from '@synod/state-space/internal';
import { formatError, InputError, thousands } from '@synod/tla';
import { concludeTrace } from '../conclude-trace.js';
import { lineOrderReason } from '../line-order.js';
import { createSequenceChecker, type SequenceChecker } from '../read/sequence-numbers.js';
import {
  engineOf,
  inconclusiveVerdict,
  type ReportedRun,
  type ReportOptions,
  reportRun,
  type TraceValidator,
  traceReportFields,
} from '../report-run.js';
import { timeoutError } from '../search/search.js';
import { withInstance } from '../text/instances.js';
import type { Trace, TraceEvent } from '../trace.js';
import { assertSameSpec } from '../validate.js';
import { FinishedInstances, type SearchTarget } from './finished.js';
import { checkSequence, type InstanceTrace, instanceTrace, keyOf } from './instances.js';
import {
  eventsOf,
  isRejected,
  type Run,
  SharedSearch,
  signatureOf,
  unknownFrontier,
} from './shared-search.js';
import { type InstanceOutcome, Summary } from './summary.js';

/** A partitioned log without its events. Its fields are read again as the log grows. */
export type PartitionedLog = Pick<Trace, 'header' | 'warnings' | 'leftOut' | 'records'>;

/** What to validate a partitioned log against, and how. */
export interface InstanceRequest {
  readonly log: PartitionedLog;
  readonly model: Model<Vocabulary> | TraceValidator;
  readonly files: readonly string[];
  readonly options: ReportOptions;
  /** Whether the states must have the IDs of the model's graph. */
  readonly needsGraph?: boolean;
  /**
   * Set while following a log. An instance is then checked as soon as it goes wrong, and not only when it ends. It
   * receives the first few violations of invariants that are not enforced.
   */
  readonly onWarning?: ((message: string) => void) | undefined;
}

/** An instance whose final event has not been read. */
interface OpenInstance {
  readonly key: string;
  /** The position in the log of its first event, or of the event that was rejected. */
  rank: number;
  /** The events are stored here if there is no shared search. */
  readonly run: Run | TraceEvent[];
  length: number;
  sequence: SequenceChecker | undefined;
  /** Why its events are not a valid trace. */
  error: InputError | undefined;
}

/** A larger shared search is replaced, so that its memory is freed once its instances have finished. */
const maxSearchSize = 50_000;

/** The number of verdicts that are remembered per shared search. */
const maxKnownOutcomes = 10_000;

const deadlineCheckInterval = 1024;

const maxEarlyWarnings = 5;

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
  readonly #request: InstanceRequest;
  readonly #header: TraceHeader;
  readonly #partition: Partition;
  readonly #isInLineOrder: boolean;
  readonly #started = performance.now();
  readonly #open = new Map<string, OpenInstance>();
  readonly #finished = new FinishedInstances();
  readonly #summary = new Summary();
  readonly #outcomes = new WeakMap<SharedSearch, Map<string, InstanceOutcome>>();
  /** While following: the instances with new events that the shared search could not match. */
  readonly #unchecked = new Set<OpenInstance>();
  #options: ReportOptions;
  #target: SearchTarget | undefined;
  #search: SharedSearch | undefined;
  #hasRejection = false;
  #earlyWarnings = 0;

  constructor(request: InstanceRequest) {
    const { partition, ...header } = request.log.header;
    this.#request = request;
    this.#header = header;
    this.#partition = partition as Partition;
    this.#isInLineOrder = header.order === 'total' && header.byTime !== true;
    // `strict` and the callback apply to the log as a whole.
    this.#options = { ...request.options, strict: false, onJudged: undefined };
  }

  /** Whether an instance is known to diverge, or has an event that could not be matched. */
  get hasRejection(): boolean {
    return this.#hasRejection;
  }

  /** @throws InputError if a limit is reached or the header does not fit the model. Pass it to `finish` */
  push(event: TraceEvent): void {
    if (
      this.events % deadlineCheckInterval === deadlineCheckInterval - 1 &&
      this.#options.expired?.() === true
    )
      throw timeoutError(this.events, event.place);
    const key = keyOf(event);
    const instance = this.#open.get(key) ?? (this.#finished.has(key) ? undefined : this.#start(key, event));
    this.events += 1;
    if (instance === undefined) {
      this.#addLateEvent(key, event);
      return;
    }
    this.#add(instance, event);
    // In any other order, a later line may be an earlier event.
    if (event.final !== true || !this.#isInLineOrder) return;
    this.#open.delete(key);
    this.#unchecked.delete(instance);
    const { run } = instance;
    const conforms = this.#settle(instance);
    this.#finished.add(event, key, conforms, Array.isArray(run) ? undefined : run.search.states(run));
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
        warnings: log.warnings,
        leftOut: log.leftOut,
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
    const run = this.#currentSearch()?.start() ?? [];
    const instance = { key, rank: this.events, run, length: 0, sequence: undefined, error: undefined };
    this.#open.set(key, instance);
    this.instances += 1;
    return instance;
  }

  /**
   * Undefined for a partial order, and for a validator that builds a state space for each run. Events that are sorted by
   * time are in one of the orders that they allow, so an instance that matches as it is conforms.
   */
  #currentSearch(): SharedSearch | undefined {
    const { model, needsGraph } = this.#request;
    if (
      (this.#header.order !== 'total' && this.#header.byTime !== true) ||
      'judge' in model ||
      isolatesRuns(model)
    )
      return undefined;
    if (this.#search !== undefined && this.#search.size < maxSearchSize) return this.#search;
    this.#summary.addUncompared(this.#search?.warnings ?? []);
    this.#search = interruptible(this.#options.expired, () => {
      headerCheckOf(model)?.({ header: this.#header });
      const { space, guards } = (needsGraph === true ? undefined : onDemandOf(model)) ?? model;
      assertSameSpec({ header: this.#header }, space);
      this.#target = { space, guards, constants: model.constants };
      return new SharedSearch(this.#header, space, this.#options);
    });
    return this.#search;
  }

  #add(instance: OpenInstance, event: TraceEvent): void {
    const { run } = instance;
    const isFollowing = this.#request.onWarning !== undefined && this.#isInLineOrder;
    instance.length += 1;
    if (Array.isArray(run)) {
      run.push(event);
      if (isFollowing) this.#unchecked.add(instance);
      return;
    }
    if (this.#isInLineOrder && (event.seq ?? instance.sequence) !== undefined)
      checkNext(instance, run, event);
    const [wasMatching, wasRejected] = [run.frontier >= 0, isRejected(run)];
    run.search.push(run, event);
    if (isRejected(run) && (!wasRejected || (wasMatching && run.frontier < 0))) {
      instance.rank = this.events;
      // A violated invariant that is not enforced can only be a warning.
      const mayDiverge = run.frontier < 0 || this.#options.invariants === true;
      if (isFollowing && (mayDiverge || this.#earlyWarnings < maxEarlyWarnings)) this.#checkEarly(instance);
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
    const trace = this.#traceOf(instance);
    const [problem] = this.#validate(instance, trace, false).report.invariants ?? [];
    if (problem !== undefined && !this.#hasRejection && ++this.#earlyWarnings <= maxEarlyWarnings)
      this.#request.onWarning?.(withInstance(problem.message, trace.key));
  }

  /** Adds an instance to the totals, and returns whether it conforms. */
  #settle(instance: OpenInstance): boolean {
    const { run, error, length } = instance;
    if (!Array.isArray(run) && run.isClean && error === undefined && this.#summary.hasCleanEvidence) {
      this.#summary.matched += length;
      return true;
    }
    const outcome = this.#outcomeOf(instance);
    this.#summary.count(outcome);
    return outcome.verdict === 'conforms';
  }

  #outcomeOf(instance: OpenInstance): InstanceOutcome {
    const { run, rank, error } = instance;
    const summary = this.#summary;
    // Whether a lost record excuses a violation depends on their positions.
    const isShareable =
      !Array.isArray(run) &&
      error === undefined &&
      (this.#request.log.leftOut ?? []).every(({ damaged }) => damaged === undefined);
    const signature = isShareable ? signatureOf(run) : undefined;
    const outcomes = isShareable ? getOrCreate(this.#outcomes, run.search, () => new Map()) : undefined;
    const known = signature === undefined ? undefined : outcomes?.get(signature);
    if (known !== undefined && !summary.lists(known.verdict, rank)) return known;
    const trace = this.#traceOf(instance);
    const outcome = summary.record(
      trace.key,
      rank,
      this.#validate(instance, trace, summary.lists('diverges', rank)),
    );
    if (signature !== undefined && outcomes !== undefined && outcomes.size < maxKnownOutcomes)
      outcomes.set(signature, outcome);
    return outcome;
  }

  #traceOf({ key, run }: OpenInstance): InstanceTrace {
    return instanceTrace(this.#request.log, key, Array.isArray(run) ? run : eventsOf(run));
  }

  #validate({ run, error }: OpenInstance, trace: Trace, explains: boolean): ReportedRun {
    const { model, files, needsGraph } = this.#request;
    const invalid = Array.isArray(run) ? errorOf(() => checkSequence(this.#request.log.header, run)) : error;
    const reported =
      invalid === undefined
        ? reportRun(trace, model, files, this.#options, needsGraph, explains)
        : this.#inconclusive(trace, invalid);
    const { report, result } = reported;
    this.#hasRejection ||=
      report.verdict === 'diverges' || result instanceof InputError || result.reason !== undefined;
    // This is the only effect of `strict` that belongs to a single instance.
    const isExcused =
      report.verdict === 'diverges' && lineOrderReason(trace, this.#request.options) !== undefined;
    return isExcused
      ? reportRun(trace, model, files, { ...this.#options, strict: true }, needsGraph, explains)
      : reported;
  }

  #inconclusive(trace: Trace, error: InputError): ReportedRun {
    const { model, files, options, needsGraph } = this.#request;
    const known = { ...traceReportFields(files, trace), against: model.name, warnings: [], seconds: 0 };
    const engine = engineOf(model, options, needsGraph);
    return {
      report: concludeTrace({ ...known, engine, matched: 0, ...inconclusiveVerdict(error) }),
      result: error,
    };
  }

  /** An event after the final one diverges if the specification rejects it there. It never conforms. */
  #addLateEvent(key: string, event: TraceEvent): void {
    const { log, model, files } = this.#request;
    const resumed = this.#finished.resume(key, model, this.#target);
    if (resumed === 'failed') return;
    const summary = this.#summary;
    const trace = instanceTrace(log, key, [event]);
    const lateTrace = { ...trace, header: { ...trace.header, init: new Map() } };
    const options = { ...this.#options, invariants: false, shrink: false };
    // The earlier events are gone, so it is unknown whether this one repeats any of them.
    const mayRepeat = (this.#header.repeatable ?? []).some((name) => isSameAction(name, event.action));
    const explains = summary.lists('diverges', this.events);
    const tried =
      resumed && !mayRepeat ? reportRun(lateTrace, resumed, files, options, false, explains) : undefined;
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

/** Checks the `seq` of an instance's next event. Most logs have none, so the checker is created on demand. */
function checkNext(instance: OpenInstance, run: Run, event: TraceEvent): void {
  const events = instance.sequence === undefined ? [...eventsOf(run), event] : [event];
  const sequence = (instance.sequence ??= createSequenceChecker('total'));
  instance.error ??= errorOf(() => events.forEach((next) => sequence.add(next)));
}

function errorOf(work: () => void): InputError | undefined {
  try {
    work();
    return undefined;
  } catch (error) {
    if (error instanceof InputError) return error;
    throw error;
  }
}

/** Validates every instance of a partitioned trace that is in memory. */
export function reportInstances(
  trace: Trace,
  model: Model<Vocabulary> | TraceValidator,
  files: readonly string[],
  options: ReportOptions,
  needsGraph = false,
): ReportedRun {
  const validator = new InstanceValidator({ log: trace, model, files, options, needsGraph });
  return validator.finish(errorOf(() => trace.events.forEach((event) => validator.push(event))));
}
