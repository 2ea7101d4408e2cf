import type { Plan } from '../run/plan.js';
import type { Failure } from './failure.js';
import { deviationsOf } from './plans.js';

const maxAttempts = 300;
/** Long schedules get fewer attempts. */
const maxTurns = 300_000;

/** Drops or postpones ever smaller groups of decisions, for as long as that gives a simpler failure of the same kind. */
export async function shrink(
  failure: Failure,
  attempt: (plan: Plan) => Promise<Failure | undefined>,
): Promise<Failure> {
  let best = failure;
  let attemptsLeft = Math.min(maxAttempts, maxTurns / failure.run.sandbox.loop.turn);
  const mayTry = (): boolean => attemptsLeft > 0;
  const improves = async (names: readonly string[]): Promise<boolean> => {
    attemptsLeft -= 1;
    const candidate = await attempt({ rules: failure.run.plan.rules, pick: preferring(names) });
    if (candidate?.kind !== best.kind || !isSimpler(candidate, best)) return false;
    best = candidate;
    return true;
  };
  for (let size = Math.ceil(namesOf(best).length / 4); mayTry(); size = Math.ceil(size / 4)) {
    const before = best;
    // This gives each overlapping task its own turn.
    await improves(namesOf(best).map((name) => name.replace(/ \+\d+$/, '')));
    for (let start = 0; mayTry() && start < namesOf(best).length;)
      if (!(await improves(namesOf(best).toSpliced(start, size)))) start += size;
    if (size <= 1 && best === before) break;
  }
  return best;
}

/** The decisions that led to the failure. */
function namesOf({ run, story }: Failure): readonly string[] {
  return run.decisions
    .filter(({ storyLength }) => storyLength <= story.length)
    .map(({ branch, option }) => branch.nameOf(option))
    .filter(Boolean);
}

/** Takes the earliest of the named options that is available. Positions would shift when a step is dropped. */
function preferring(names: readonly string[]): Plan['pick'] {
  let left: string[] = [];
  return ({ kind, count, nameOf }, depth) => {
    if (depth === 0) left = [...names];
    const offered = Array.from({ length: count }, (_, option) => nameOf(option));
    const index = left.findIndex((name) => offered.includes(name));
    // An overlap belongs to the step before it.
    if (index < 0 || (kind === 'overlap' && index > 0)) return 0;
    return offered.indexOf(left.splice(index, 1)[0] as string);
  };
}

function isSimpler(a: Failure, b: Failure): boolean {
  return (stepsOf(a) - stepsOf(b) || deviationsOf(a.run.decisions) - deviationsOf(b.run.decisions)) < 0;
}

/** An overlap counts twice, because it is harder to follow. */
function stepsOf({ story }: Failure): number {
  const steps = story.filter((entry) => 'job' in entry);
  return steps.length + steps.filter(({ microtasks }) => microtasks !== undefined).length;
}
