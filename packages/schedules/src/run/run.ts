import { types } from 'node:util';
import type { EventTable, LoggedEvent } from '../events.js';
import type { ScheduleBounds } from '../options.js';
import type { ScheduleContext, ScheduleScenario } from '../scenario.js';
import type { AwaitObserver } from './awaits.js';
import { Job } from './event-loop.js';
import { areTimersReplaced } from './globals.js';
import { callersOf, captureStack, locationText } from './location.js';
import type { Branch, Decision, Plan } from './plan.js';
import { runToCompletion } from './real-work.js';
import { Sandbox, type SandboxOptions } from './sandbox.js';
import { Scheduler } from './scheduler.js';
import { StallScheduler } from './stalls/scheduler.js';
import type { Steps, Turns } from './turns.js';

export type StoryEntry =
  | { readonly job: Job; readonly microtasks: number | undefined }
  | { readonly chosen: unknown; readonly isOrdinary: boolean }
  | LoggedEvent;

/** What the runs of a search share. */
export interface Setup extends SandboxOptions {
  readonly scenario: ScheduleScenario;
  readonly bounds: ScheduleBounds;
  readonly table: EventTable;
  readonly idle: LoggedEvent | undefined;
  readonly turns: Turns;
  /** Whether a stack ends in one of the files that called `assertSchedules`. */
  readonly isInTest: (stack: Error | undefined) => boolean;
  readonly observer?: AwaitObserver;
}

/** An uncaught exception interrupts Node's draining of its queues, so each takes another turn. */
const maxDrainTurns = 20;

/** One execution of a scenario. */
export class Run {
  readonly sandbox: Sandbox;
  readonly decisions: Decision[] = [];
  readonly story: StoryEntry[] = [];
  readonly events: LoggedEvent[] = [];
  readonly scheduler: Scheduler;
  readonly plan: Plan;
  /** Whether a task started in the turn of a timer or an immediate. */
  hasTimerOverlap = false;
  /** Whether the run ended in a chain of timers, with a task or a pause held back. */
  endsInStall = false;
  readonly #setup: Setup;
  /** How many choices the steps with each label have made. */
  readonly #choices = new Map<string | undefined, number>();
  #overlaps = 0;
  /** The number of tasks, and the threads of the I/O, that were pending when the scenario ended. */
  #left: { readonly tasks: number; readonly threads: readonly Job[] } = { tasks: 0, threads: [] };

  private constructor(setup: Setup, plan: Plan) {
    const { bounds } = setup;
    const decide = (branch: Branch): number => this.#decide(branch);
    this.#setup = setup;
    this.plan = plan;
    this.sandbox = new Sandbox(setup, plan.expected ?? [], decide);
    const context = { sandbox: this.sandbox, bounds, plan, decide };
    this.scheduler =
      plan.rules.foreground === undefined
        ? new Scheduler(context)
        : new StallScheduler(context, this.decisions);
  }

  static execute(setup: Setup, plan: Plan): Promise<Run> {
    return setup.turns.drive(setup.bounds.maxTurns + maxDrainTurns + 4, new Run(setup, plan).#turns());
  }

  static async executeAndRelease(setup: Setup, plan: Plan): Promise<Run> {
    const run = await Run.execute(setup, plan);
    if (run.isCutShort) await run.release();
    return run;
  }

  *#turns(): Steps<Run> {
    const { sandbox } = this;
    const { tasks } = sandbox;
    const { scenario, doubts, turns, observer } = this.#setup;
    const stopObserving = observer?.observe(sandbox);
    Sandbox.active = sandbox;
    try {
      tasks.startScenario(
        () => scenario(this.#context()),
        () => (this.#left = { tasks: tasks.liveCount, threads: sandbox.loop.io.map(({ thread }) => thread) }),
      );
      // A caller may use an object before the microtasks of its constructor have run.
      this.#offerOverlap();
      yield;
      while (tasks.errors.length === 0) {
        if (areTimersReplaced()) sandbox.escape('the timer functions were replaced during the search');
        this.#logIdle();
        const job = doubts.escape === undefined ? this.scheduler.next() : undefined;
        if (job === undefined) break;
        this.#announce(job);
        if (job.work !== undefined || turns.left <= maxDrainTurns) yield* this.#suspend(job);
        yield* this.#takeTurn(job);
      }
      for (let turn = 0; turn < Math.min(tasks.errors.length, maxDrainTurns); turn++) yield;
      sandbox.record(tasks.errors[0]?.title ?? `the end, with ${tasks.unfinished.length} tasks unfinished`);
    } finally {
      Sandbox.active = undefined;
      stopObserving?.();
    }
    this.endsInStall = sandbox.loop.current?.isRepeat === true && sandbox.loop.io.length > 0;
    sandbox.finish();
    return this;
  }

  /** Lets a run that was cut short continue unobserved, so that no library is left waiting for a timer or holding a lock. */
  async release(): Promise<void> {
    const { doubts, turns, bounds } = this.#setup;
    // After real work has escaped, the I/O has run already, or may never end.
    const completesIo = doubts.escape === undefined || doubts.isNondeterministic === true;
    await turns.drive(bounds.maxTurns + maxDrainTurns + 4, this.#remainingTurns(completesIo));
  }

  /** Whether the scenario ended before work that it could have awaited. It cannot await a loop that never ends. */
  get hasEndedEarly(): boolean {
    const { timers, io } = this.sandbox.loop;
    const isEndless = (thread: Job): boolean => [...timers, ...io].some((job) => job.thread === thread);
    return this.#left.tasks > 0 || !this.#left.threads.every(isEndless);
  }

  get isCutShort(): boolean {
    return this.sandbox.tasks.errors.length > 0 || this.#setup.doubts.escape !== undefined;
  }

  *#remainingTurns(completesIo: boolean): Steps<void> {
    const { sandbox } = this;
    const { loop, tasks } = sandbox;
    const isDue = ({ kind }: Job): boolean =>
      kind === 'timeout' || kind === 'immediate' || (completesIo && kind === 'pause');
    sandbox.isAbandoned = true;
    Sandbox.active = sandbox;
    for (let turn = 0; turn < this.#setup.bounds.maxTurns; turn++) {
      const job = [...loop.ready([]), ...loop.timers].find(isDue);
      if (job === undefined) break;
      if (job.work !== undefined) yield* this.#suspend(job);
      this.#start(job);
      yield;
    }
    for (let turn = 0; turn < Math.min(tasks.errors.length, maxDrainTurns); turn++) yield;
    Sandbox.active = undefined;
    sandbox.finish();
  }

  *#takeTurn(job: Job): Steps<void> {
    const { resources, history, loop, doubts } = this.sandbox;
    const depth = this.decisions.length;
    const { length } = history;
    const overlaps = this.#overlaps;
    const isContendedWork = job.work !== undefined && this.sandbox.isContended;
    this.#start(job);
    const { callbacks } = resources;
    yield;
    if (this.#overlaps === overlaps) {
      const effects = history.length - length - (this.decisions.length - depth);
      job.path = resources.callbacks - callbacks + 1000 * effects + 100_000 * this.sandbox.clockReads;
    }
    if (isContendedWork && !loop.delaysReply) doubts.promptReply ??= job.label;
    // The next turn is one callback. With no microtask to interrupt, a task may as well start there.
    if (!job.isTimer || resources.callbacks > callbacks + 1) return;
    const overlap = this.decisions.slice(depth).find(({ branch }) => branch.kind === 'overlap');
    if (overlap?.option === 0) overlap.isRedundant = true;
  }

  /** Lets the real event loop continue, for as long as the job has real work. */
  *#suspend(job: Job): Steps<void> {
    Sandbox.active = undefined;
    yield job.work === undefined ? Promise.resolve() : runToCompletion(job, this.sandbox);
    Sandbox.active = this.sandbox;
  }

  #logIdle(): void {
    const { idle } = this.#setup;
    const { loop } = this.sandbox;
    const isRedundant = this.scheduler.isTick && this.events.at(-1) === idle;
    if (idle !== undefined && !isRedundant && loop.isIdle) this.#addEvent(idle);
  }

  #announce(job: Job, microtasks?: number): void {
    this.sandbox.record(job.label);
    this.story.push({ job, microtasks });
  }

  #start(job: Job): void {
    try {
      this.sandbox.loop.run(job);
    } catch (cause) {
      this.sandbox.tasks.fail('uncaught exception', cause);
    }
    if (job.kind === 'task' || job.kind === 'pause') this.#offerOverlap();
    else if (this.plan.rules.isLegacy !== true && !this.scheduler.isTick && this.#offerOverlap())
      this.hasTimerOverlap = true;
  }

  /** A caller can start a task at any microtask. I/O and timers cannot interrupt a turn, so they never overlap. */
  #offerOverlap(): boolean {
    const { maxOverlaps, maxMicrotasks } = this.#setup.bounds;
    if (this.#overlaps === maxOverlaps) return false;
    const tasks = this.sandbox.loop.io.filter(({ kind }) => kind === 'task');
    const taskOf = (option: number): Job => tasks[(option - 1) % tasks.length] as Job;
    const gapOf = (option: number): number => Math.floor((option - 1) / tasks.length);
    const option = this.#decide({
      kind: 'overlap',
      count: 1 + tasks.length * (maxMicrotasks + 1),
      nameOf: (i) => (i === 0 ? '' : `${taskOf(i).label} +${gapOf(i)}`),
    });
    if (option === 0) return false;
    this.#overlaps += 1;
    afterMicrotasks(gapOf(option), () => {
      this.#announce(taskOf(option), gapOf(option));
      this.#start(taskOf(option));
    });
    return true;
  }

  #decide(branch: Branch): number {
    if (branch.count <= 1 || this.sandbox.isAbandoned) return 0;
    this.sandbox.record(`${branch.count} options`);
    const picked = this.plan.pick(branch, this.decisions.length, this.scheduler.turns);
    // A plan that does not fit is detected from the history, or from the replay token's checksum.
    const option = picked < branch.count ? picked : 0;
    this.decisions.push({
      branch,
      option,
      historyLength: this.sandbox.history.length,
      storyLength: this.story.length,
    });
    return option;
  }

  #choose<Value>(values: readonly Value[]): Value {
    const step = this.sandbox.loop.current?.label;
    const ordinal = this.#choices.get(step) ?? 0;
    this.#choices.set(step, ordinal + 1);
    const nameOf = (option: number): string =>
      option === 0 ? '' : `${step}: choice ${ordinal} is ${option}`;
    const chosen = values[this.#decide({ kind: 'value', count: values.length, first: values[0], nameOf })];
    this.story.push({ chosen, isOrdinary: chosen === values[0] });
    return chosen as Value;
  }

  #addEvent(event: LoggedEvent): void {
    if (!this.sandbox.record(event.line) || this.sandbox.isAbandoned) return;
    this.events.push(event);
    this.story.push(event);
  }

  #context(): ScheduleContext {
    const { sandbox } = this;
    // The program under test might catch an exception, and pass.
    const reject = (message: string): void =>
      sandbox.escape(`invalid call${locationText(captureStack())}: ${message}`);
    const rejectCall = (name: string): Promise<never> =>
      new Promise(() => reject(`${name} takes a label and a plain or async function`));
    const spawn: ScheduleContext['spawn'] = (label, task) => {
      if (!isCallable(task)) return rejectCall('spawn');
      const { observer } = this.#setup;
      const { start, result } = sandbox.tasks.create(`task "${label}"`, task);
      if (observer?.task.getStore() !== undefined) observer.joins.noteSpawn(result, label, callersOf(spawn));
      sandbox.queue(
        new Job('task', `start ${label}`, observer ? () => observer.task.run(label, start) : start),
      );
      return this.plan.rules.isLegacy === true ? (undefined as never) : result;
    };
    return {
      spawn,
      perform: (label, work) => (isCallable(work) ? sandbox.perform(label, work) : rejectCall('perform')),
      pause: (label) => new Promise((resolve) => sandbox.pause(label, resolve)),
      choose: <Value>(values: readonly Value[]) => {
        if (!Array.isArray(values) || values.length === 0) reject('choose takes a non-empty array');
        if (!sandbox.record('choose()') || sandbox.isAbandoned) return values[0] as Value;
        return this.#choose(values);
      },
      log: (action, params, state) => {
        const event = this.#setup.table.intern(action, params, state);
        sandbox.loop.hasEffect = true;
        if (typeof event === 'string') reject(event);
        else this.#addEvent(event);
      },
    };
  }
}

/** A generator would never run. */
function isCallable(task: unknown): boolean {
  return typeof task === 'function' && !types.isGeneratorFunction(task);
}

function afterMicrotasks(count: number, callback: () => void): void {
  if (count === 0) callback();
  else queueMicrotask(() => afterMicrotasks(count - 1, callback));
}
