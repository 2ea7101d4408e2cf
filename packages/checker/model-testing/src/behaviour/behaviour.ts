import type { SpaceStep } from '@synod/state-space/internal';

/** A state that the system may be in, with a link to one predecessor for reconstructing a path. */
export interface Candidate {
  readonly state: number;
  readonly predecessor?: { readonly candidate: Candidate; readonly step: SpaceStep };
}

/** Returns the distinct successors of the candidate states. */
export function advance(
  candidates: readonly Candidate[],
  stepsFrom: (state: number) => readonly SpaceStep[],
): readonly Candidate[] {
  const next = new Map<number, Candidate>();
  for (const candidate of candidates) {
    for (const step of stepsFrom(candidate.state)) {
      if (!next.has(step.to)) next.set(step.to, { state: step.to, predecessor: { candidate, step } });
    }
  }
  return [...next.values()];
}

/** Reconstructs the behaviour that reaches a candidate state. */
export function behaviourReaching(candidate: Candidate): SpaceBehaviour {
  const steps: SpaceStep[] = [];
  let end = candidate;
  while (end.predecessor !== undefined) {
    steps.push(end.predecessor.step);
    end = end.predecessor.candidate;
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
