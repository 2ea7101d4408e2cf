import type { ModelSettings } from '@synod/state-space/node/internal';
import { thousands } from '@synod/tla';
import type { TraceReport } from '@synod/trace-validation/internal';
import type { ScheduleOptions } from '../options.js';
import { type Plan, Run, type Setup } from '../run/run.js';
import type { Validator } from '../validator.js';
import { type Failure, failureOf } from './failure.js';
import { allSchedules, randomSchedules, replayPlan, rerunPlan, tokenOf } from './plans.js';
import { shrink } from './shrink.js';

/** One schedule in this many is run twice, to detect nondeterminism after its last decision. */
const rerunInterval = 32;
/** The search continues after an undecided schedule, because a failure is more useful, but only this often. */
const maxUndecided = 100;

/** Runs schedules until one fails or work escapes, and collects the evidence for a verdict. */
export class Search {
  schedules = 0;
  /** Whether the scenario itself has logged an event. */
  hasLogged = false;
  failure: Failure | undefined;
  /** Why the search is incomplete, with the schedule that shows it. */
  undecided: { readonly reason: string; readonly run?: Run } | undefined;
  /** The run during which an escape was noticed. */
  escapedRun: Run | undefined;
  readonly setup: Setup;
  readonly validator: Validator;
  #undecidedCount = 0;

  constructor(setup: Setup, validator: Validator) {
    this.setup = setup;
    this.validator = validator;
  }

  async replay(token: string): Promise<void> {
    const run = await this.#execute(replayPlan(token));
    this.#examine(run);
    if (tokenOf(run) !== token)
      this.undecided ??= { reason: 'the token is for other code or other bounds. Remove "replay"', run };
  }

  async explore(
    { seed, maxSchedules = seed === undefined ? 100_000 : 1000 }: ScheduleOptions,
    { limit: maxStates = Infinity, expired }: ModelSettings,
  ): Promise<void> {
    const runs =
      seed === undefined
        ? allSchedules(this.#execute, this.#isStopped)
        : randomSchedules(this.#execute, seed, maxSchedules);
    let first: Run | undefined;
    for await (const run of runs) {
      first ??= run;
      const reason = this.#exceededLimit(maxSchedules, expired);
      if (reason !== undefined) {
        this.undecided ??= { reason };
        break;
      }
      this.#examine(run);
      if (this.failure !== undefined || this.schedules % rerunInterval === 1) await this.#rerun(run);
      if (this.#isStopped()) break;
      if (this.validator.stateCount > maxStates) {
        this.undecided ??= {
          reason: `they reach more than ${thousands(maxStates)} states. Raise "maxStates"`,
        };
        break;
      }
    }
    // State that has built up over the runs may have hidden a failure, or caused one.
    if (first !== undefined) await this.#rerun(first);
    if (this.failure !== undefined && !this.#hasEscaped) this.failure = await this.#shrink(this.failure);
  }

  #exceededLimit(maxSchedules: number, expired: ModelSettings['expired']): string | undefined {
    if (this.schedules === maxSchedules)
      return `there are more than ${thousands(maxSchedules)}. Use a smaller scenario, raise "maxSchedules", or set "seed" for a random sample`;
    return expired?.() === true
      ? `timed out after ${thousands(this.schedules)} of them. Raise "timeoutMs"`
      : undefined;
  }

  get #hasEscaped(): boolean {
    return this.setup.doubts.escape !== undefined;
  }

  readonly #isStopped = (): boolean =>
    this.#hasEscaped || this.failure !== undefined || this.#undecidedCount === maxUndecided;

  readonly #execute = async (plan: Plan): Promise<Run> => {
    const run = await Run.execute(this.setup, plan);
    if (this.#hasEscaped) this.escapedRun ??= run;
    return run;
  };

  #examine(run: Run): void {
    if (this.#hasEscaped) return;
    this.schedules += 1;
    this.hasLogged ||= run.events.some((event) => event.parsed.action !== this.setup.idle?.parsed.action);
    const report = this.validator.check(run.events);
    this.failure = failureOf(run, report);
    if (this.failure !== undefined || (report === undefined && !run.isTruncated)) return;
    this.#undecidedCount += 1;
    this.undecided ??= { reason: undecidedReason(run, report), run };
  }

  async #rerun(run: Run): Promise<void> {
    if (this.#hasEscaped) return;
    const { sandbox } = await this.#execute(rerunPlan(run));
    if (sandbox.resources.callbacks !== run.sandbox.resources.callbacks)
      this.setup.doubts.retainsState = true;
  }

  #shrink(failure: Failure): Promise<Failure> {
    // The failure is confirmed, so an escape in another schedule only ends the shrinking.
    const setup: Setup = { ...this.setup, doubts: {} };
    const isControlled = (): boolean => setup.doubts.escape === undefined;
    return shrink(failure, async (plan) => {
      const run = isControlled() ? await Run.execute(setup, plan) : undefined;
      return run && isControlled() ? failureOf(run, this.validator.check(run.events)) : undefined;
    });
  }
}

function undecidedReason({ unfinished, sandbox }: Run, report: TraceReport | undefined): string {
  if (report !== undefined) return (report.reason ?? 'inconclusive').replace(/^event:\d+: /, '');
  const subject = unfinished.join(', ') || 'background work';
  return `${subject} had not finished after ${sandbox.loop.turn} turns, and may hang. Bound the retries and loops, or raise "maxTurns"`;
}
