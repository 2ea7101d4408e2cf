import type { RemarkOptions } from '@synod/checklist/internal';
import type { ModelSettings } from '@synod/state-space/node/internal';
import { thousands } from '@synod/tla/internal';
import type { TraceReport } from '@synod/trace-validation/internal';
import type { Plan } from '../run/plan.js';
import { finishInitialization } from '../run/real-work.js';
import { Run, type Setup } from '../run/run.js';
import { maxTicks } from '../run/scheduler.js';
import { StallScheduler } from '../run/stalls/scheduler.js';
import type { Validator } from '../validator.js';
import { caughtFailureOf, type Failure, failureOf, withJoins } from './failure.js';
import { executeInTime, rerunPlan } from './plans.js';
import { Review } from './review.js';
import { shrink } from './shrink.js';
import { replayPlan, tokenOf } from './token.js';

/** One schedule in this many is run twice, to detect nondeterminism after its last decision. */
const rerunInterval = 32;
/** The search continues after an undecided schedule, because a failure is more useful, but only this often. */
const maxUndecided = 100;
const [turnsPerRun, ticksPerRun] = [10, 100];

/** Judges the runs of a search, and collects the evidence for a verdict. */
export class Search {
  schedules = 0;
  /** The work done so far, in units of an empty run. Unlike time, it is the same on every machine. */
  cost = 0;
  /** The same, but with a tick as dear as any other turn. That is closer to the time that long stalls take. */
  fullCost = 0;
  /** Whether the scenario itself has logged an event. */
  hasLogged = false;
  hasDecided = false;
  /** Whether the tasks of every schedule ran one after another. */
  isSerial = true;
  /** Whether the scenario has ever ended before its tasks or its I/O. */
  endsEarly = false;
  failure: Failure | undefined;
  /** Why the search is incomplete, with the schedule that shows it. */
  undecided: { readonly reason: string; readonly run?: Run } | undefined;
  /** Why the search of stalls is incomplete. They lie beyond the bounds, so that only limits the scope. */
  unfinishedStalls: string | undefined;
  /** The run during which an escape was noticed. */
  escapedRun: Run | undefined;
  /** Names the escaped work if that has finished, and so may not be needed again. */
  initialization: string | undefined;
  readonly tickers: Set<string> = new Set();
  readonly review: Review;
  readonly setup: Setup;
  readonly validator: Validator;
  readonly #settings: ModelSettings & RemarkOptions;
  first: Run | undefined;
  /** Whether every undecided schedule ran out of turns only because a polling loop kept other work waiting. */
  isStarved: boolean | undefined;
  #undecidedCount = 0;
  #isOutOfResources = false;

  constructor(setup: Setup, validator: Validator, settings: ModelSettings & RemarkOptions) {
    this.setup = setup;
    this.review = new Review(setup);
    this.validator = validator;
    this.#settings = settings;
  }

  /** Whether no further run can change the verdict. */
  get isOver(): boolean {
    return this.#hasEscaped || this.failure !== undefined || this.#isOutOfResources;
  }

  get isStopped(): boolean {
    return this.isOver || this.#undecidedCount >= maxUndecided;
  }

  readonly execute = async (plan: Plan): Promise<Run> => {
    const run = await Run.execute(this.cost === 0 ? { ...this.setup, notesOrigins: true } : this.setup, plan);
    const { sandbox, scheduler } = run;
    this.cost += 1 + scheduler.turns / turnsPerRun + (sandbox.loop.turn - scheduler.turns) / ticksPerRun;
    this.fullCost += 1 + sandbox.loop.turn / turnsPerRun;
    if (scheduler instanceof StallScheduler)
      for (const name of scheduler.tickers.names) this.tickers.add(name);
    if (this.#hasEscaped && this.escapedRun === undefined) {
      this.escapedRun = run;
      const work = await finishInitialization(sandbox);
      // An error may come from a race for the initialization, which no later run could show.
      const isClean =
        sandbox.tasks.errors.length === 0 &&
        this.validator.check(run.events) === undefined &&
        caughtFailureOf(run, this.#settings) === undefined;
      if (isClean && this.failure === undefined) this.initialization = work;
    }
    if (run.isCutShort) await run.release();
    return run;
  };

  async replay(token: string): Promise<void> {
    const run = await this.execute(replayPlan(token));
    this.#examine(run);
    if (tokenOf(run) !== token)
      this.undecided ??= { reason: 'the token is for other code or other bounds. Remove "replay"', run };
  }

  /** Counts and judges a schedule. */
  async visit(run: Run): Promise<void> {
    const { maxStates = Infinity, expired } = this.#settings;
    if (expired?.() === true)
      return this.#giveUp(`timed out after ${thousands(this.schedules)} of them. Raise "timeoutMs"`);
    this.first ??= run;
    this.#examine(run);
    if (this.failure !== undefined || this.schedules % rerunInterval === 1) await this.#rerun(run);
    if (this.validator.stateCount > maxStates)
      this.#giveUp(`they reach more than ${thousands(maxStates)} states. Raise "maxStates"`);
  }

  /** Whether visiting this run would end the search. */
  isFinal(run: Run): boolean {
    return this.#hasEscaped || this.#failureOf(run) !== undefined;
  }

  async finish(): Promise<void> {
    // State that has built up over the runs may have hidden a failure, or caused one.
    if (this.first !== undefined) await this.#rerun(this.first);
    if (this.failure !== undefined && !this.#hasEscaped) this.failure = await this.#shrink(this.failure);
    if (!this.isOver && this.undecided === undefined) await this.review.finish();
    else if (this.failure?.kind === 'hang' && !this.#hasEscaped) {
      const { observer } = this.review;
      await this.review.rerun(this.failure.run, { observer });
      this.failure = withJoins(this.failure, observer);
    }
  }

  get #hasEscaped(): boolean {
    return this.setup.doubts.escape !== undefined;
  }

  #giveUp(reason: string): void {
    this.undecided ??= { reason };
    this.#isOutOfResources = true;
  }

  #failureOf(run: Run): Failure | undefined {
    return this.#judge(run, this.validator.check(run.events));
  }

  #judge(run: Run, report: TraceReport | undefined): Failure | undefined {
    return failureOf(run, report) ?? caughtFailureOf(run, this.#settings);
  }

  #examine(run: Run): void {
    if (this.#hasEscaped) return;
    const { scheduler, sandbox, events, decisions } = run;
    this.schedules += 1;
    this.review.add(run);
    this.hasDecided ||= decisions.length > 0;
    this.isSerial &&= sandbox.tasks.wereSerial;
    this.endsEarly ||= run.hasEndedEarly;
    this.hasLogged ||= events.some((event) => event.parsed.action !== this.setup.idle?.parsed.action);
    const report = this.validator.check(events);
    this.failure = this.#judge(run, report);
    if (this.failure !== undefined || (report === undefined && !scheduler.isTruncated)) return;
    const reason =
      report === undefined
        ? truncationText(run)
        : (report.reason ?? 'inconclusive').replace(/^event:\d+: /, '');
    if (report === undefined && scheduler instanceof StallScheduler && !scheduler.mayHang)
      this.unfinishedStalls ??= reason;
    else {
      this.#undecidedCount += Math.max(1, (maxUndecided * sandbox.loop.turn) / maxTicks);
      this.undecided ??= { reason, run };
      this.isStarved = this.isStarved !== false && report === undefined && scheduler.isStarved;
    }
  }

  async #rerun(run: Run): Promise<void> {
    if (this.#hasEscaped) return;
    const { sandbox } = await this.execute(rerunPlan(run));
    if (sandbox.resources.callbacks !== run.sandbox.resources.callbacks)
      this.setup.doubts.retainsState = true;
  }

  #shrink(failure: Failure): Promise<Failure> {
    // The failure is confirmed, so an escape in another schedule only ends the shrinking.
    const setup: Setup = { ...this.setup, doubts: {} };
    const isControlled = (): boolean => setup.doubts.escape === undefined;
    const execute = (plan: Plan): Promise<Run> => Run.executeAndRelease(setup, plan);
    return shrink(failure, async (plan) => {
      const run = isControlled() ? await executeInTime(plan, execute, () => !isControlled()) : undefined;
      return run && isControlled() ? this.#failureOf(run) : undefined;
    });
  }
}

function truncationText({ sandbox }: Run): string {
  const subject = sandbox.tasks.unfinishedText || 'background work';
  return `${subject} had not finished after ${thousands(sandbox.loop.turn)} turns, and may hang. Bound the retries and loops, or raise "maxTurns"`;
}
