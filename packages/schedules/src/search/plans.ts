import type { Decision, Plan, Rules } from '../run/plan.js';
import type { Run } from '../run/run.js';
import { StallScheduler } from '../run/stalls/scheduler.js';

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
export async function* allSchedules(
  rules: Rules,
  execute: Execute,
  isStopped: () => boolean,
): AsyncGenerator<Run> {
  let covered = -1;
  let previousSize = 0;
  for (let limit = 0; ;) {
    let size = 0;
    let isPruned = false;
    for (let plan: Plan | undefined = { rules, pick: () => 0 }; plan !== undefined; size++) {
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
function backtrack({ decisions, sandbox, plan }: Run, spare: number): Plan | undefined {
  let canDeviate = spare > 0;
  for (let last = decisions.length - 1; last >= 0; last--) {
    const { option, branch, historyLength, isRedundant } = decisions[last] as Decision;
    canDeviate ||= option > 0;
    if (!canDeviate || isRedundant === true || option + 1 === branch.count) continue;
    const options = [...optionsOf(decisions.slice(0, last)), option + 1];
    return fixedPlan(plan.rules, options, sandbox.history.slice(0, historyLength));
  }
  return undefined;
}

function optionsOf(decisions: readonly Decision[]): readonly number[] {
  return decisions.map(({ option }) => option);
}

function fixedPlan(rules: Rules, options: readonly number[], expected: readonly string[]): Plan {
  return { rules, pick: (_, depth) => options[depth] ?? 0, expected };
}

export function rerunPlan({ decisions, sandbox, plan }: Run): Plan {
  return { ...fixedPlan(plan.rules, optionsOf(decisions), sandbox.history), times: plan.times };
}

/** Repeats a run up to its last poll, and then lets nothing else run for as long as the loop continues. */
export function pollingPlan({ decisions, scheduler, plan }: Run): Plan {
  const pick: Plan['pick'] = (branch, depth, turn) => {
    if (turn <= (scheduler.polls.at(-1) ?? 0)) return decisions[depth]?.option ?? 0;
    return branch.kind === 'job'
      ? Math.max(
          0,
          branch.jobs.findLastIndex((job) => job.followsTimer),
        )
      : 0;
  };
  return { rules: plan.rules, pick };
}

function conflictOf({ scheduler }: Run): StallScheduler['conflict'] {
  return scheduler instanceof StallScheduler ? scheduler.conflict : undefined;
}

/** Repeats a run up to a timer that could not fire next, with times that let it. After that, `pick` decides. */
export function retimedPlan(run: Run, pick: Plan['pick']): Plan | undefined {
  const conflict = conflictOf(run);
  // If the same step fails again, the program's timers depend on the time.
  if (conflict === undefined || conflict.times.length <= (run.plan.times?.length ?? 0)) return undefined;
  const options = optionsOf(run.decisions.slice(0, conflict.depth));
  return {
    rules: run.plan.rules,
    times: conflict.times,
    pick(branch, depth, turn) {
      const picked = pick(branch, depth, turn);
      return options[depth] ?? picked;
    },
  };
}

/** Runs a plan, and again with other times until its timers fire in the order that it picks, or a run `isFinal`. */
export async function executeInTime(
  plan: Plan,
  execute: Execute,
  isFinal: (run: Run) => boolean,
): Promise<Run> {
  for (let run = await execute(plan); ;) {
    const retimed = retimedPlan(run, plan.pick);
    if (retimed === undefined || isFinal(run)) return run;
    const next = await execute(retimed);
    const shared = run.decisions.slice(0, conflictOf(run)?.depth);
    // A program that acts on the time may take another path, from which a search could not backtrack.
    if (shared.some(({ branch }, depth) => next.decisions[depth]?.branch.count !== branch.count))
      return isFinal(next) ? next : run;
    run = next;
  }
}
