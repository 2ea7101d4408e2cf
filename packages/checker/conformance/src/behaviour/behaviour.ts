import type { SpaceStep } from '../trace/space/state-space.js';

/** A candidate state, linked to one path that reaches it. */
export interface Candidate {
  readonly state: number;
  readonly before?: { readonly reached: Candidate; readonly step: SpaceStep };
}

/** Returns the distinct successors of the candidate states. */
export function advance(
  reached: readonly Candidate[],
  stepsFrom: (state: number) => readonly SpaceStep[],
): readonly Candidate[] {
  const next = new Map<number, Candidate>();
  for (const before of reached) {
    for (const step of stepsFrom(before.state)) {
      if (!next.has(step.to)) next.set(step.to, { state: step.to, before: { reached: before, step } });
    }
  }
  return [...next.values()];
}

/** Reconstructs the behaviour that reaches a candidate state. */
export function behaviourReaching(reached: Candidate): SpaceBehaviour {
  const steps: SpaceStep[] = [];
  let end = reached;
  while (end.before !== undefined) {
    steps.push(end.before.step);
    end = end.before.reached;
  }
  return { start: end.state, steps: steps.toReversed() };
}

/** A finite behaviour of a specification: an initial state of a state space and the steps taken from it. */
export interface SpaceBehaviour {
  readonly start: number;
  readonly steps: readonly SpaceStep[];
}

/** Returns the last state of a behaviour. */
export function endOf({ start, steps }: SpaceBehaviour): number {
  return steps.at(-1)?.to ?? start;
}
