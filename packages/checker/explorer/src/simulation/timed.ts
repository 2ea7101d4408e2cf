// A simulation for a duration. Its threads share nothing, and the first one that finds something ends the run.
import {
  type CompiledModel,
  type Ending,
  type Simulation,
  type SimulationOptions,
  withTimeLimit,
} from '@synod/compiler/explore/internal';
import { replay, type TlcValues, type Turn, wideRandom } from '@synod/compiler/internal';
import { isOutOfMemory } from '@synod/tla/internal';
import type { LivenessResult } from '../liveness/check.js';
import { type Counts, runTask, type Summary, type Task, type ThreadResult } from './thread.js';
import { runInWorker } from './workers.js';

export type TimedOptions = SimulationOptions &
  Pick<Task, 'check' | 'durationMs' | 'depthOption' | 'isGuided'> & {
    readonly threads: number;
    readonly turn?: Turn;
  };

interface TimedSimulation extends Simulation {
  readonly seed: number;
  readonly threads: number;
  readonly tlc: TlcValues;
  readonly liveness: LivenessResult | undefined;
}

/** How soon a run notices a timeout while only workers are walking. */
const pollMs = 20;

export async function simulateTimed(model: CompiledModel, options: TimedOptions): Promise<TimedSimulation> {
  const tasks = tasksOf(model, options);
  const { main, summaries, counts, isMemoryFull } = await runTasks(model, tasks, options);
  const decisive =
    summaries.find(({ finding }) => finding !== undefined) ??
    [main.summary, ...summaries].find(({ endsRun, type }) => endsRun && type !== 'cancelled');
  const run = { ...counts, threads: tasks.length, tlc: main.tlc, seed: (decisive ?? main.summary).seed };
  if (decisive?.finding !== undefined) {
    const { finding } = decisive;
    const checker =
      finding.type === 'liveness'
        ? (await import('../liveness/check.js')).walkChecker(model, options.depthOption)
        : undefined;
    // The main thread has printed as it walked, and the others print nothing.
    const silenced = decisive === main.summary && { onPrint: () => undefined };
    const replayed = withTimeLimit(options)(() =>
      replay(model.lowered, finding, { ...options, ...checker, ...silenced }),
    );
    const liveness = checker?.result() ?? (main.liveness && { ...main.liveness, violation: undefined });
    return { ...run, ending: replayed?.value ?? { type: 'cancelled' }, liveness };
  }
  if (decisive === main.summary) return { ...run, ending: main.ending, liveness: main.liveness };
  // A fair loop in one thread tests the temporal properties, but an error in any thread leaves them undecided.
  const { undecided } =
    decisive ?? summaries.find((summary) => summary.undecided.length === 0) ?? main.summary;
  const hasWalked = decisive
    ? decisive.type === 'walked'
    : summaries.filter(({ endsRun }) => !endsRun).length === tasks.length;
  const stop: Ending = { type: isMemoryFull || decisive?.type === 'memory' ? 'memory' : 'cancelled' };
  return {
    ...run,
    ending: hasWalked ? { type: 'walked' } : stop,
    liveness: main.liveness && { ...main.liveness, undecided },
  };
}

function tasksOf(model: CompiledModel, options: TimedOptions): readonly Task[] {
  const { seed = 0, walks = Number.POSITIVE_INFINITY, depth, durationMs, check, depthOption } = options;
  const { isGuided } = options;
  // A worker's counterexample reaches the report only through its replay. A run that is over needs no workers.
  const count = isGuided && options.signal?.aborted !== true ? Math.min(options.threads, walks) : 1;
  const common = { depth, durationMs, isGuided, check, depthOption, unchecked: model.unchecked };
  const random = wideRandom(seed, 'threads');
  return Array.from({ length: count }, (_, index) => ({
    ...common,
    // Nine digits are the most that the CLI accepts, and stay clear of the small seeds of other jobs.
    seed: index === 0 ? seed : 1e8 + Math.floor(random() * 9e8),
    walks: Math.ceil((walks - index) / count),
  }));
}

interface Results {
  readonly main: ThreadResult;
  /** In the order in which the threads ended. A worker that was stopped has none. */
  readonly summaries: readonly Summary[];
  readonly counts: Counts;
  readonly isMemoryFull: boolean;
}

async function runTasks(
  { engine, programs }: CompiledModel,
  tasks: readonly Task[],
  options: TimedOptions,
): Promise<Results> {
  const controller = new AbortController();
  const { signal } = controller;
  const counts: Counts[] = [];
  const summaries: Summary[] = [];
  const errors: unknown[] = [];
  const finish = (index: number, summary: Summary): void => {
    counts[index] = summary.counts;
    summaries.push(summary);
    if (summary.endsRun) controller.abort();
  };
  const startWorker = async (task: Task, index: number): Promise<void> => {
    try {
      const summary = await runInWorker({ programs, task }, signal, (soFar) => (counts[index] = soFar));
      if (summary !== undefined) finish(index, summary);
    } catch (error) {
      errors.push(error);
      controller.abort();
    }
  };
  const poll = (): void => {
    const isLate = performance.now() >= (options.deadline ?? Number.POSITIVE_INFINITY);
    if (isLate || options.signal?.aborted === true) controller.abort();
  };
  const onProgress = (soFar: Partial<Counts>): void => {
    counts[0] = soFar as Counts;
    options.onProgress?.(total(counts));
  };
  const workers = Promise.all(tasks.slice(1).map((task, index) => startWorker(task, index + 1)));
  const timer = setInterval(poll, pollMs);
  options.signal?.addEventListener('abort', poll);
  try {
    poll();
    const main = await runTask(engine, tasks[0] as Task, { ...options, signal, onProgress });
    finish(0, main.summary);
    await workers;
    for (const error of errors) if (!isOutOfMemory(error)) throw error;
    return { main, summaries, counts: total(counts), isMemoryFull: errors.length > 0 };
  } finally {
    clearInterval(timer);
    options.signal?.removeEventListener('abort', poll);
    controller.abort();
    await workers;
  }
}

function total(counts: readonly Counts[]): Counts {
  return counts.reduce((sum, next) => ({
    walks: sum.walks + next.walks,
    states: sum.states + next.states,
    steps: (sum.steps ?? 0) + (next.steps ?? 0),
    generated: sum.generated + next.generated,
    depth: Math.max(sum.depth, next.depth),
    actionSteps: (sum.actionSteps ?? []).map((steps, index) => steps + (next.actionSteps?.[index] ?? 0)),
    warnings: [...new Set([...(sum.warnings ?? []), ...(next.warnings ?? [])])],
  }));
}
