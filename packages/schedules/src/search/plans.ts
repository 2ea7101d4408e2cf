import { createHash } from 'node:crypto';
import { randomNumbers } from '@synod/spec';
import { rejectOptions } from '@synod/tla/internal';
import type { Decision, Plan, Run } from '../run/run.js';

export type Execute = (plan: Plan) => Promise<Run>;

/** The number of decisions that did not take the simplest option. */
export function deviationsOf(decisions: readonly Decision[]): number {
  return decisions.reduce((count, { option }) => count + Math.sign(option), 0);
}

/** Each pass repeats the one before, which is cheap only while passes grow at least this fast. */
const minGrowth = 10;
/** A pass of this size is always cheap to repeat. */
const smallPass = 50;

/**
 * Yields every schedule once, by iterative deepening on the number of deviations (limited discrepancy search). It stores
 * only the previous run.
 */
export async function* allSchedules(execute: Execute, isStopped: () => boolean): AsyncGenerator<Run> {
  let covered = -1;
  let previousSize = 0;
  for (let limit = 0; ; ) {
    let size = 0;
    let isPruned = false;
    for (let plan: Plan | undefined = { pick: () => 0 }; plan !== undefined; size++) {
      const run: Run = await execute(plan);
      const deviations = deviationsOf(run.decisions);
      if (deviations > covered || isStopped()) yield run;
      isPruned ||= deviations === limit && run.decisions.at(-1)?.option === 0;
      plan = backtrack(run, limit - deviations);
    }
    if (!isPruned) return;
    covered = limit;
    limit = size < smallPass || size >= minGrowth * previousSize ? limit + 1 : Infinity;
    previousSize = size;
  }
}

/** The next schedule in depth-first order, with at most `spare` more deviations than this one. */
function backtrack({ decisions, sandbox }: Run, spare: number): Plan | undefined {
  let canDeviate = spare > 0;
  for (let last = decisions.length - 1; last >= 0; last--) {
    const { option, branch, historyLength } = decisions[last] as Decision;
    canDeviate ||= option > 0;
    if (!canDeviate || option + 1 === branch.count) continue;
    const options = [...optionsOf(decisions.slice(0, last)), option + 1];
    return fixedPlan(options, sandbox.history.slice(0, historyLength));
  }
  return undefined;
}

/** A uniform choice would nearly always spend the overlaps on the first turns. */
const overlapProbability = 0.25;

export async function* randomSchedules(execute: Execute, seed: number, total: number): AsyncGenerator<Run> {
  const random = randomNumbers(seed);
  const pick: Plan['pick'] = ({ kind, count }) =>
    kind === 'overlap' && random() > overlapProbability ? 0 : Math.floor(random() * count);
  for (let i = 0; i < total; i++) yield await execute({ pick });
}

function optionsOf(decisions: readonly Decision[]): readonly number[] {
  return decisions.map(({ option }) => option);
}

function fixedPlan(options: readonly number[], expected: readonly string[] = []): Plan {
  return { pick: (_, depth) => options[depth] ?? 0, expected };
}

export function rerunPlan({ decisions, sandbox }: Run): Plan {
  return fixedPlan(optionsOf(decisions), sandbox.history);
}

/** A checksum of the steps, then the options up to the last deviation. */
export function tokenOf({ decisions, story }: Run): string {
  const labels = story.flatMap((entry) => ('job' in entry ? [entry.job.label, entry.microtasks] : []));
  const checksum = createHash('sha256').update(JSON.stringify(labels)).digest('hex').slice(0, 6);
  const options = optionsOf(decisions);
  return [checksum, ...options.slice(0, options.findLastIndex((option) => option > 0) + 1)].join('-');
}

export function replayPlan(token: string): Plan {
  if (!/^[\da-f]{6}(?:-\d+)*$/.test(token))
    rejectOptions(`"replay" must be the token that a failure printed, got "${token}".`);
  return fixedPlan(token.split('-').slice(1).map(Number));
}
