import { type Checklist, type Conclusion, concludeRun } from '@synod/checklist/internal';
import type { Label } from '@synod/spec';
import {
  type Deadline,
  type ExtendedSpace,
  inBothForms,
  isCompiledModel,
  type Model,
  modelChecklist,
  type NativeEvent,
  otherEventsText,
  type SpaceStep,
  suggestEvents,
  type Vocabulary,
} from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import type { SpaceBehaviour } from '../behaviour/behaviour.js';
import { stepLookup } from '../behaviour/by-labels.js';
import { constraintsOf, drivePolicy } from '../graph-policy.js';
import { Safety } from '../safety.js';
import type { Awaitable, UntypedAdapter } from './adapter.js';
import { type BehaviourChoice, listUntested, listVariants } from './checklist.js';
import { connect } from './connection.js';
import { adapterTrials } from './event-trial.js';
import { failureReport } from './failure.js';
import { readHidden } from './hidden-variables.js';
import { assertAritiesKnown, requestsOf } from './labels.js';
import { createObserver } from './observer.js';
import type { DriveFailure, DriveOptions, DriveReport } from './report.js';
import {
  type DriveContext,
  disabledStepFields,
  isUnsafeExit,
  knowsDisabledSteps,
  type Plan,
  type RunOutcome,
  type RunState,
  runPlan,
  transitionKey,
  UnreadableAfterStep,
} from './run.js';
import { type SearchOptions, SnapshotSearch } from './search.js';
import { type FailedRun, reproduceAndShrink, type ShrunkFailure } from './shrink.js';
import { openUnconstrained } from './unconstrained.js';

export interface DriverOptions extends DriveOptions {
  readonly expired?: Deadline | undefined;
}

/** The result of a model-based test. The report's verdict holds only if the conclusion is not inconclusive. */
export interface DriveResult {
  readonly conclusion: Conclusion;
  readonly report: DriveReport;
  /** The number of distinct transitions that the implementation is known to have taken. */
  readonly covered: number;
  /** The requests that reproduce the failure, as a reducer would receive them. */
  readonly events: readonly NativeEvent[];
}

const steps = { kind: 'transitions', name: 'the steps of the implementation' } as const;

/** Drives an implementation through behaviours, and keeps the evidence for a verdict. */
export class Driver {
  /** The latest failure, and the requests that reproduce it. */
  failure: DriveFailure | undefined;
  events: readonly NativeEvent[] = [];

  #failedAction: string | undefined;
  readonly #options: DriverOptions;
  readonly #context: DriveContext;
  readonly #checklist: Checklist;
  readonly #refusals: boolean;
  readonly #canProbe: boolean;
  readonly #taken = new Set<string>();
  readonly #probed = new Set<number>();
  /** The states whose steps across a constraint have been planned. */
  readonly #exited = new Set<string>();
  /** `refusals` counts rejected disabled steps, and `left` counts abandoned behaviours. */
  readonly #total = { behaviours: 0, steps: 0, refusals: 0, left: 0 };

  /** @throws InputError if the model's transitions lack action names or parameters */
  constructor(model: Model<Vocabulary>, adapter: UntypedAdapter, options: DriverOptions) {
    this.#options = options;
    this.#context = createContext(model as Model, adapter, options, (from, step) => {
      this.#taken.add(transitionKey(from, step));
      options.onStep?.(from, step);
    });
    this.#checklist = modelChecklist(model, drivePolicy);
    this.#checklist.add(steps);
    for (const path of options.hiddenVariables ?? [])
      this.#checklist.remark({ kind: 'comparison', name: `the value of ${path}` }, 'hidden-by-option');
    this.#refusals = options.refusals ?? true;
    this.#canProbe = knowsDisabledSteps(this.#context);
  }

  /**
   * Drives it through one behaviour.
   *
   * @param probed the states whose disabled steps need not be attempted again; by default, those of earlier runs
   * @throws InputError if the adapter violates its contract
   */
  async run(
    behaviour: SpaceBehaviour,
    probed: Set<number> = this.#probed,
  ): Promise<DriveFailure | undefined> {
    const context = this.#context;
    // A step across a constraint ends a run, so each gets its own.
    const exits: Plan[] = [];
    const exited = probed === this.#probed ? this.#exited : new Set<string>();
    const planExits = (at: RunState): void => {
      const key = at.unconstrained?.states.join();
      if (key === undefined || exited.has(key)) return;
      exited.add(key);
      for (const label of context.labels)
        if (isUnsafeExit(at, label)) exits.push(disabledStepFields(at, label).plan);
    };
    let run = await this.#withAdvice(
      runPlan(context, { behaviour }, this.#refusals && this.#canProbe ? probed : undefined, planExits),
    );
    if (probed !== this.#probed) for (const state of probed) this.#probed.add(state);
    this.#count(run);
    for (const plan of exits) {
      if (run.failed !== undefined) break;
      run = await this.#withAdvice(runPlan(context, plan, undefined));
      this.#count(run);
    }
    const { failed } = run;
    if (failed === undefined) return undefined;
    const failedRun = { ...run, failed };
    const { shrink = true } = this.#options;
    return this.#fail(failedRun, behaviour.steps.length, () =>
      reproduceAndShrink({ ...context, onStep: () => {} }, failedRun, shrink),
    );
  }

  /**
   * Makes every request in every state of an implementation that has a snapshot, up to the first failure.
   *
   * @throws InputError if the adapter violates its contract, or is not deterministic
   */
  async search(limits: Pick<SearchOptions, 'limit' | 'limitName'>): Promise<DriveResult> {
    const search = new SnapshotSearch(this.#context, {
      ...limits,
      probed: this.#refusals && this.#canProbe ? this.#probed : undefined,
      onRun: (run) => this.#count(run),
    });
    const { failure, undecided, skippedVariants } = await this.#withAdvice(search.run());
    if (failure !== undefined) await this.#fail(failure.run, failure.run.requests.length, () => failure);
    if (undecided !== undefined) this.#checklist.leaveUndecided(steps, undecided);
    if (skippedVariants === true) listVariants(this.#checklist);
    return this.conclude(
      undecided === undefined ? {} : { limit: ['option', 'the search stopped at its limit'] },
    );
  }

  /** Adds the option `events` to the latest failure, if the implementation knows its steps by other names. */
  async suggestEvents(): Promise<void> {
    if (this.failure === undefined || this.#failedAction === undefined) return;
    const suggestedEvents = await this.#otherEvents(this.#failedAction);
    if (suggestedEvents !== undefined) this.failure = { ...this.failure, suggestedEvents };
  }

  async #otherEvents(failedAction: string): Promise<readonly string[] | undefined> {
    const { model, adapter, connection } = this.#context;
    if (!isCompiledModel(model)) return undefined;
    const space: ExtendedSpace = model.space;
    const { trial, hasTimedOut } = adapterTrials(
      adapter,
      space,
      connection.slowestMs(),
      this.#options.expired,
    );
    const events = await suggestEvents(space.checks, 'innermost', failedAction, trial);
    // The trials that were given up might have found other names.
    return hasTimedOut() ? undefined : events;
  }

  async #withAdvice<T>(work: Promise<T>): Promise<T> {
    try {
      return await work;
    } catch (error) {
      const events = error instanceof UnreadableAfterStep ? await this.#otherEvents(error.action) : undefined;
      if (events === undefined) throw error;
      const { code, message, place } = error as InputError;
      throw new InputError(code, `${message}\n\n${otherEventsText} ${inBothForms(events)}`, place);
    }
  }

  /** A step as a reducer would receive it. */
  eventOf(label: Label): NativeEvent {
    return this.#context.connection.eventOf(label);
  }

  /** Changes with each answer of the adapter. */
  get answers(): number {
    return this.#context.connection.answers();
  }

  conclude(choice: BehaviourChoice): DriveResult {
    const [context, checklist, total] = [this.#context, this.#checklist, this.#total];
    const { failure, events } = this;
    const { model } = context;
    const examined = choice.isReplay === true ? total.behaviours : total.steps;
    const unit = choice.isReplay === true ? 'runs' : 'requested steps';
    if (examined > 0) checklist.pass(steps, { unit, count: examined });
    else checklist.leaveUndecided(steps, 'no step was executed');
    if (failure === undefined) {
      const evidence = {
        taken: this.#taken,
        probed: this.#probed,
        abandoned: total.left,
        refusals: this.#refusals,
        canProbe: this.#canProbe,
      };
      listUntested(checklist, context, evidence, choice);
    }
    context.safety.decide(checklist);
    const conclusion = concludeRun(checklist, 'drive', this.#options);
    const report: DriveReport = {
      spec: model.spec,
      against: model.name,
      verdict: conclusion.verdict === 'violated' ? 'diverges' : 'conforms',
      ...total,
      ...(failure === undefined ? {} : { failure }),
      warnings: model.warnings,
      unchecked: conclusion.unchecked,
    };
    return { conclusion, report, covered: this.#taken.size, events };
  }

  #count(run: RunOutcome): void {
    const total = this.#total;
    total.behaviours += 1;
    total.steps += run.steps;
    total.refusals += run.rejections;
    if (run.abandoned) total.left += 1;
    this.#options.onProgress?.(total);
    if (run.undecided !== undefined) this.#checklist.leaveUndecided(steps, run.undecided);
  }

  /** Builds the report of every failure. */
  async #fail(run: FailedRun, length: number, shrink: () => Awaitable<ShrunkFailure>): Promise<DriveFailure> {
    const { model, connection } = this.#context;
    assertAritiesKnown(model.space, run.failed.message);
    this.#checklist.fail(steps);
    this.#options.onFailure?.(run.failed.message);
    const shrunk = await shrink();
    this.failure = await failureReport(model, run, shrunk, length);
    this.events = shrunk.run.requests.map((label) => connection.eventOf(label));
    this.#failedAction = shrunk.run.failed.label?.action;
    // Without shrinking, the caller may cause many more failures before it reports one.
    if (this.#options.shrink !== false) await this.suggestEvents();
    return this.failure;
  }
}

/**
 * Drives an implementation through behaviours, up to the first failure.
 *
 * @throws InputError if there are no behaviours, or the model or the adapter is invalid
 */
export async function driveAll<V extends Vocabulary>(
  model: Model<V>,
  adapter: UntypedAdapter,
  choice: BehaviourChoice & { readonly behaviours: Iterable<SpaceBehaviour> },
  options: DriverOptions,
): Promise<DriveResult> {
  const driver = new Driver(model, adapter, options);
  for (const behaviour of choice.behaviours) if ((await driver.run(behaviour)) !== undefined) break;
  const result = driver.conclude(choice);
  if (result.report.behaviours > 0) return result;
  throw new InputError('no-behaviours', 'there are no behaviours to run, so nothing would be checked.');
}

function createContext(
  model: Model,
  adapter: UntypedAdapter,
  { hiddenVariables = [], expired, allow, deny }: DriverOptions,
  onStep: (from: number, step: SpaceStep) => void,
): DriveContext {
  const { space } = model;
  const hidden = readHidden(hiddenVariables, space);
  const requests = requestsOf(model, { allow, deny });
  const constraints = constraintsOf(space);
  return {
    model,
    adapter,
    connection: connect(adapter, space, requests, expired),
    ...requests,
    hidden,
    safety: new Safety(space),
    avoided: new Map(),
    stepsOf: stepLookup(space),
    observer: createObserver(space),
    constraints,
    unconstrained: constraints === '' ? undefined : openUnconstrained(space, requests.labels),
    onStep,
  };
}
