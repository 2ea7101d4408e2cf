import { Checklist, type Conclusion } from '@synod/checklist/internal';
import { counted, thousands } from '@synod/tla/internal';
import { bundledChecklist, graphOnlyPolicy } from '../../checker/open/bundled-checklist.js';
import type { SimulationPlan } from './options.js';
import type { TimedOutcome } from './seeds.js';

/** Lists the checks of the plan's model. Without one, runs are checked against the transcription, which has no cfg file. */
export async function planChecklist({ project, model }: SimulationPlan): Promise<Checklist> {
  const entry = project.models.find(({ name }) => name === model);
  return entry === undefined ? new Checklist() : bundledChecklist(project, entry, graphOnlyPolicy);
}

/**
 * Concludes a simulation. Ctrl-C leaves it inconclusive rather than interrupted, because its documented exit code is 2.
 */
export function concludeRuns(
  checklist: Checklist,
  { seeds, shard, outcome }: TimedOutcome<{ readonly runs: number }>,
): Conclusion {
  const check = { kind: 'trace', name: 'the simulated runs' } as const;
  const [completed, requested] = [outcome.tally.runs, seeds.to - seeds.from + 1];
  checklist.add(check);
  if (outcome.failedSeed !== undefined) checklist.fail(check);
  else checklist.pass(check, { unit: 'runs', count: completed, total: requested });
  if (shard !== undefined && shard.count > 1) {
    const others = {
      kind: 'trace',
      name: 'the other seeds',
    } as const;
    checklist.remark(others, 'other-shards');
  }
  return checklist.conclude();
}

/** How many moves a schedule has, how many of them were enabled, and how the resulting run failed. */
export interface Replayed {
  readonly saved: number;
  readonly applied: number;
  readonly failure: string | undefined;
}

export const savedRun = { kind: 'replay', name: 'the saved run' } as const;

export function concludeReplay(checklist: Checklist, replayed: Replayed): Conclusion {
  const { saved, applied, failure } = replayed;
  checklist.add(savedRun);
  if (failure !== undefined) checklist.fail(savedRun);
  else if (applied === 0 || applied < saved) checklist.leaveUndecided(savedRun, skippedText(replayed));
  else checklist.pass(savedRun, { unit: 'requested steps', count: applied });
  return checklist.conclude();
}

export function skippedText({ saved, applied }: Replayed): string {
  if (saved === 0) return 'the schedule has no moves';
  return `skipped ${thousands(saved - applied)} of ${counted(saved, 'move')} (not enabled)`;
}
