import type {
  CheckOptions,
  CompiledModel,
  Ending,
  Engine,
  Simulation,
  SimulationOptions,
} from '@synod/compiler/explore/internal';
import { type Finding, type TlcValues, takeWalks, toFinding } from '@synod/compiler/internal';
import type { LivenessResult } from '../liveness/check.js';

/** One thread's part of a timed simulation, as plain data. */
export interface Task extends Pick<CompiledModel, 'unchecked'> {
  readonly seed: number;
  readonly walks: number;
  readonly depth: number | undefined;
  readonly durationMs: number;
  readonly isGuided: boolean;
  readonly check: CheckOptions;
  readonly depthOption: string;
}

export type Counts = Omit<Simulation, 'ending'>;

/** The part of a thread's result that can be sent to another thread. */
export interface Summary {
  readonly seed: number;
  readonly counts: Counts;
  readonly type: Ending['type'];
  /** Whether the other threads can stop, because the run can no longer pass. */
  readonly endsRun: boolean;
  readonly finding: Finding | undefined;
  readonly undecided: LivenessResult['undecided'];
}

export interface ThreadResult {
  readonly summary: Summary;
  readonly ending: Ending;
  readonly tlc: TlcValues;
  readonly liveness: LivenessResult | undefined;
}

/** The main thread and the workers run the same code, so that one thread can repeat the walks of any other. */
export async function runTask(engine: Engine, task: Task, hooks: SimulationOptions): Promise<ThreadResult> {
  const checker =
    task.unchecked.length > 0
      ? (await import('../liveness/check.js')).walkChecker(task, task.depthOption)
      : undefined;
  let mayContinue = true;
  const onWalks: SimulationOptions['onWalks'] =
    checker && ((graph) => (mayContinue = checker.onWalks(graph)));
  const { ending, tlc, ...counts } = await takeWalks(engine, { ...hooks, ...task, onWalks }, task);
  const liveness = checker?.result();
  const summary = {
    seed: task.seed,
    counts,
    type: ending.type,
    endsRun: ending.type !== 'walked' || !mayContinue,
    // Before the first walk, there is no step to replay.
    finding: task.isGuided && counts.walks > 0 ? findingOf(ending, liveness) : undefined,
    undecided: liveness?.undecided ?? [],
  };
  return { summary, ending, liveness, tlc };
}

function findingOf(ending: Ending, liveness: LivenessResult | undefined): Finding | undefined {
  if (liveness?.violation !== undefined) {
    const { path, loopStart = path.length } = liveness.violation;
    return toFinding('liveness', [...path, ...path.slice(loopStart, loopStart + 1)]);
  }
  if (!('path' in ending)) return undefined;
  return toFinding(ending.type, ending.path, ending.type === 'error' ? ending.error.message : undefined);
}
