import { isFailedAssertion } from '../run/assertions.js';
import { AwaitObserver, maxCost } from '../run/awaits.js';
import { originOf, userLocationText } from '../run/location.js';
import { Run, type Setup } from '../run/run.js';
import { type Doubts, maxClockOrigins, withoutUuids } from '../run/sandbox.js';
import { rerunPlan } from './plans.js';

const maxSamples = 32;
/** Over a month, and no multiple of any usual period. */
const driftMs = 2_777_777_777;

/** Finds what a passing search has not shown, mostly by running a few of its schedules again. */
export class Review {
  readonly observer: AwaitObserver = new AwaitObserver();
  /** The place of the first failed assertion that something caught. */
  caughtAssertion: string | undefined;
  /** Whether the program does the same, however much time passes. */
  ignoresClock = false;
  readonly #setup: Setup;
  /** Each has a step that no earlier one has. */
  readonly #samples: Run[] = [];
  readonly #paths = new Map<string, Set<number | string>>();

  constructor(setup: Setup) {
    this.#setup = setup;
  }

  add(run: Run): void {
    if (this.#samples.length < maxSamples && this.#isNovel(run)) this.#samples.push(run);
    const error = run.sandbox.createdErrors.values().find(isFailedAssertion);
    if (error !== undefined) this.caughtAssertion ??= userLocationText(error);
  }

  async finish(): Promise<void> {
    const { doubts } = this.#setup;
    let ignoresClock = doubts.clockRead !== undefined && this.#samples.length < maxSamples;
    let turns = 0;
    for (const sample of this.#samples) {
      if (this.observer.cost + turns > maxCost) return;
      turns += sample.sandbox.loop.turn;
      const { sandbox } = await this.rerun(sample, { observer: this.observer, notesOrigins: ignoresClock });
      ignoresClock &&=
        sandbox.clockOrigins.length < maxClockOrigins && sandbox.clockOrigins.every(keepsTimeToItself);
      ignoresClock &&= behaviourOf(await this.rerun(sample, { driftMs })) === behaviourOf(sample);
    }
    this.ignoresClock = ignoresClock;
  }

  /** It has no effect on the verdict. */
  rerun(sample: Run, changes: Partial<Setup>): Promise<Run> {
    const plan = { ...rerunPlan(sample), expected: undefined };
    // It inherits `hasPassed`.
    const doubts: Doubts = Object.create(this.#setup.doubts);
    doubts.caughtFailures = new Map();
    return Run.executeAndRelease({ ...this.#setup, ...changes, doubts }, plan);
  }

  #isNovel(run: Run): boolean {
    let isNovel = this.#samples.length === 0;
    const note = (label: string, path: number | string): void => {
      const paths = this.#paths.getOrInsertComputed(label, () => new Set<number | string>());
      isNovel ||= !paths.has(path);
      paths.add(path);
    };
    for (const entry of run.story) {
      if (!('job' in entry)) continue;
      const { label, path, workPath } = entry.job;
      if (path !== 0) note(label, path);
      if (workPath !== '') note(label, workPath);
    }
    // A choice may select among handlers whose work looks the same from outside.
    for (const { branch, option } of hasWork(run) ? run.decisions : [])
      if (branch.kind === 'value') note('choose', branch.nameOf(option));
    return isNovel;
  }
}

function hasWork({ story }: Run): boolean {
  return story.some((entry) => 'job' in entry && entry.job.work !== undefined);
}

/**
 * A queue, pool, retry policy or logger acts on the time only by steps that a rerun shows. Other code may store it or
 * compute values from it: a drift could break that code, and a few equal reruns would prove nothing.
 * The names are a guess that released verdicts depend on. Do not add to them.
 */
function keepsTimeToItself(reading: Error): boolean {
  const [, name = ''] = /.*node_modules.((?:@[^\\/]+.)?[^\\/]+)/.exec(originOf(reading)?.file ?? '') ?? [];
  return /queue|pool|retry|mutex|sema|\block\b|^(?:bottleneck|cockatiel|fastify|opossum|pino|tarn)$/.test(
    name,
  );
}

function behaviourOf({ sandbox, story }: Run): string {
  const paths = story.map((entry) => ('job' in entry ? entry.job.path : 0));
  const { history, tasks, doubts, createdErrors } = sandbox;
  const assertions = [...createdErrors].filter(isFailedAssertion).length;
  return withoutUuids([...history, ...paths, tasks.throwers.size, assertions, doubts.escape].join());
}
