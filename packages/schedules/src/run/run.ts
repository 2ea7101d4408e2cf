import { types } from 'node:util';
import type { EventTable, LoggedEvent } from '../events.js';
import type { ScheduleBounds } from '../options.js';
import type { Scenario, ScenarioContext } from '../scenario.js';
import { Job } from './event-loop.js';
import { areTimersReplaced } from './globals.js';
import { captureStack, locationText } from './location.js';
import { type Doubts, Sandbox } from './sandbox.js';
import type { Turns } from './turns.js';

/** A point at which a run can continue in several ways. Option 0 is the simplest. */
export interface Branch {
  readonly kind: 'job' | 'value' | 'overlap';
  readonly count: number;
  /** Identifies an option across different schedules. */
  readonly nameOf: (option: number) => string;
}

export interface Decision {
  readonly branch: Branch;
  readonly option: number;
  readonly historyLength: number;
}

/** Determines a schedule. */
export interface Plan {
  readonly pick: (branch: Branch, depth: number) => number;
  /** How the run's history must start. */
  readonly expected?: readonly string[];
}

export type StoryEntry =
  | { readonly job: Job; readonly microtasks: number | undefined }
  | { readonly chosen: unknown }
  | LoggedEvent;

/** What the runs of a search share. */
export interface Setup {
  readonly scenario: Scenario;
  readonly bounds: ScheduleBounds;
  readonly table: EventTable;
  readonly idle: LoggedEvent | undefined;
  readonly doubts: Doubts;
  readonly turns: Turns;
}

/** An uncaught exception interrupts Node's draining of its queues, so each takes another turn. */
const maxDrainTurns = 20;

/** One execution of a scenario. */
export class Run {
  readonly sandbox: Sandbox;
  readonly decisions: Decision[] = [];
  readonly story: StoryEntry[] = [];
  readonly events: LoggedEvent[] = [];
  /** The labels of the tasks that have started, but not finished. */
  readonly unfinished: string[] = [];
  /** Whether it reached `maxTurns` with work left. */
  isTruncated = false;
  readonly #setup: Setup;
  readonly #plan: Plan;
  #overlaps = 0;
  #repeats = 0;

  private constructor(setup: Setup, plan: Plan) {
    this.#setup = setup;
    this.#plan = plan;
    this.sandbox = new Sandbox(setup.doubts, plan.expected ?? []);
  }

  static execute(setup: Setup, plan: Plan): Promise<Run> {
    return setup.turns.drive(setup.bounds.maxTurns + maxDrainTurns + 2, new Run(setup, plan).#turns());
  }

  *#turns(): Generator<void, Run> {
    const { sandbox } = this;
    const { scenario, idle } = this.#setup;
    Sandbox.active = sandbox;
    try {
      void this.#track('the scenario', () => scenario(this.#context()));
      // A caller may use an object before the microtasks of its constructor have run.
      this.#offerOverlap();
      yield;
      while (sandbox.errors.length === 0) {
        if (areTimersReplaced()) sandbox.escape('the timer functions were replaced during the search');
        if (idle !== undefined && sandbox.loop.isIdle) this.#addEvent(idle);
        const job = this.#nextJob();
        if (job === undefined) break;
        sandbox.loop.beginTurn(job);
        this.#start(job);
        yield;
      }
      for (let turn = 0; turn < Math.min(sandbox.errors.length, maxDrainTurns); turn++) yield;
      sandbox.record(sandbox.errors[0]?.title ?? `the end, with ${this.unfinished.length} tasks unfinished`);
    } finally {
      Sandbox.active = undefined;
    }
    sandbox.escape(sandbox.resources.finish());
    return this;
  }

  #nextJob(): Job | undefined {
    const { bounds, doubts } = this.#setup;
    const { loop } = this.sandbox;
    const ready = loop.ready();
    if (ready.length === 0 || doubts.escape !== undefined) return undefined;
    const hasOnlyTimers = ready.every((job) => job.isTimer);
    if (loop.turn === bounds.maxTurns) {
      this.isTruncated = !hasOnlyTimers || this.unfinished.length > 0;
      doubts.timerBound ??= 'maxTurns';
      return undefined;
    }
    // A repeat is free if only the passing of time can bring progress.
    const mustWait =
      hasOnlyTimers &&
      (this.unfinished.length > 0 ||
        loop.timers.some(({ kind, isRepeat }) => kind === 'timeout' || !isRepeat));
    const jobs = mustWait || this.#repeats < bounds.maxRepeats ? ready : ready.filter((job) => !job.isRepeat);
    if (jobs.length < ready.length) doubts.timerBound ??= 'maxRepeats';
    const job =
      jobs[this.#decide({ kind: 'job', count: jobs.length, nameOf: (i) => (jobs[i] as Job).label })];
    if (job?.isRepeat === true && !mustWait) this.#repeats += 1;
    return job;
  }

  #start(job: Job, microtasks?: number): void {
    this.sandbox.record(job.label);
    this.story.push({ job, microtasks });
    try {
      this.sandbox.loop.run(job);
    } catch (cause) {
      this.sandbox.errors.push({ title: 'uncaught exception', cause });
    }
    if (job.kind === 'task' || job.kind === 'pause') this.#offerOverlap();
  }

  /** A caller can start a task at any microtask. I/O and timers cannot interrupt a turn, so they never overlap. */
  #offerOverlap(): void {
    const { maxOverlaps, maxMicrotasks } = this.#setup.bounds;
    if (this.#overlaps === maxOverlaps) return;
    const tasks = this.sandbox.loop.io.filter(({ kind }) => kind === 'task');
    const taskOf = (option: number): Job => tasks[(option - 1) % tasks.length] as Job;
    const gapOf = (option: number): number => Math.floor((option - 1) / tasks.length);
    const option = this.#decide({
      kind: 'overlap',
      count: 1 + tasks.length * (maxMicrotasks + 1),
      nameOf: (i) => (i === 0 ? '' : `${taskOf(i).label} +${gapOf(i)}`),
    });
    if (option === 0) return;
    this.#overlaps += 1;
    afterMicrotasks(gapOf(option), () => this.#start(taskOf(option), gapOf(option)));
  }

  #decide(branch: Branch): number {
    if (branch.count <= 1) return 0;
    this.sandbox.record(`${branch.count} options`);
    const picked = this.#plan.pick(branch, this.decisions.length);
    // A plan that does not fit is detected from the history, or from the replay token's checksum.
    const option = picked < branch.count ? picked : 0;
    this.decisions.push({ branch, option, historyLength: this.sandbox.history.length });
    return option;
  }

  async #track(label: string, task: () => unknown): Promise<void> {
    this.unfinished.push(label);
    try {
      await task();
    } catch (cause) {
      this.sandbox.errors.push({ title: `${label} failed`, cause });
    }
    this.unfinished.splice(this.unfinished.indexOf(label), 1);
  }

  #addEvent(event: LoggedEvent): void {
    if (!this.sandbox.record(event.line)) return;
    this.events.push(event);
    this.story.push(event);
  }

  #context(): ScenarioContext {
    const { sandbox } = this;
    // The program under test might catch an exception, and pass.
    const reject = (message: string): void =>
      sandbox.escape(`invalid call${locationText(captureStack())}: ${message}`);
    return {
      spawn: (label, task) => {
        if (typeof task !== 'function' || types.isGeneratorFunction(task))
          reject('spawn takes a label and a plain or async function');
        else
          sandbox.queue(new Job('task', `start ${label}`, () => void this.#track(`task "${label}"`, task)));
      },
      pause: (label) =>
        new Promise((resolve) => sandbox.queue(new Job('pause', `complete ${label}`, resolve))),
      choose: <Value>(values: readonly Value[]) => {
        if (!Array.isArray(values) || values.length === 0) reject('choose takes a non-empty array');
        if (!sandbox.record('choose()')) return values[0] as Value;
        const chosen = values[this.#decide({ kind: 'value', count: values.length, nameOf: String })];
        this.story.push({ chosen });
        return chosen as Value;
      },
      log: (action, params, state) => {
        const event = this.#setup.table.intern(action, params, state);
        if (typeof event === 'string') reject(event);
        else this.#addEvent(event);
      },
    };
  }
}

function afterMicrotasks(count: number, callback: () => void): void {
  if (count === 0) callback();
  else queueMicrotask(() => afterMicrotasks(count - 1, callback));
}
