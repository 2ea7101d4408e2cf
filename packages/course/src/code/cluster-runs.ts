import { counted } from '@synod/tla/internal';
import { type Files, Rejection } from '../exercise.js';
import { Cluster, type ClusterFrame, type ClusterMove } from './cluster.js';
import { Program, type ProgramGrader } from './program.js';
import { assertRunsPass, play, runCount, seededRun } from './simulation.js';

export const workingCluster: ProgramGrader = async (program) => {
  await assertRunsPass(() => new Cluster(program));
  return `In ${counted(runCount, 'run')} with losses and crashes, your cluster learned a value, and the Paxos kit accepted each trace.`;
};

/** A run of the learner's cluster as plain data, for the web UI. */
export interface ClusterRun {
  readonly steps: readonly (ClusterFrame & { readonly text: string })[];
  readonly trace: string;
  readonly failure?: string | undefined;
}

/** Plays the grader's run with this seed, or else these moves. */
export async function runCluster(files: Files, run: number | readonly ClusterMove[]): Promise<ClusterRun> {
  try {
    const program = new Program('next-ballot.ts', files);
    const create = (): Cluster => new Cluster(program);
    const { world, failure } = await (typeof run === 'number'
      ? seededRun(create, run)
      : play(create(), (cluster) => {
          for (const move of run) cluster.apply(move);
        }));
    const steps = world.frames
      .slice(0, failure?.steps)
      .map((frame, index) => ({ ...frame, text: world.log.steps[index] ?? '' }));
    return { steps, trace: world.log.trace, failure: failure?.message };
  } catch (error) {
    if (!(error instanceof Rejection)) throw error;
    return { steps: [], trace: '', failure: error.message };
  }
}
