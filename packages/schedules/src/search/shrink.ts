import type { Plan } from '../run/run.js';
import type { Failure } from './failure.js';
import { deviationsOf } from './plans.js';

const maxAttempts = 300;

/** Drops or postpones one decision at a time, for as long as that gives a simpler failure of the same kind. */
export async function shrink(
  failure: Failure,
  attempt: (plan: Plan) => Promise<Failure | undefined>,
): Promise<Failure> {
  let best = failure;
  let tried = 0;
  for (let attempts = 0; attempts < maxAttempts; attempts++) {
    const names = best.run.decisions.map(({ branch, option }) => branch.nameOf(option)).filter(Boolean);
    const simplified = simplify(names, tried++);
    if (simplified === undefined) break;
    const candidate = await attempt(preferring(simplified));
    if (candidate?.kind !== best.kind || !isSimpler(candidate, best)) continue;
    best = candidate;
    tried = 0;
  }
  return best;
}

/** The first candidate gives each overlapping task its own turn, and each later one drops a decision. */
function simplify(names: readonly string[], candidate: number): string[] | undefined {
  if (candidate === 0) return names.map((name) => name.replace(/ \+\d+$/, ''));
  return candidate > names.length ? undefined : names.toSpliced(candidate - 1, 1);
}

/** Takes the earliest of the named options that is available. Positions would shift when a step is dropped. */
function preferring(names: string[]): Plan {
  return {
    pick({ kind, count, nameOf }) {
      const offered = Array.from({ length: count }, (_, option) => nameOf(option));
      const index = names.findIndex((name) => offered.includes(name));
      // An overlap belongs to the step before it.
      if (index < 0 || (kind === 'overlap' && index > 0)) return 0;
      return offered.indexOf(names.splice(index, 1)[0] as string);
    },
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
