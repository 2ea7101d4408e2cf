// A few transitions of each call path, chosen so that a program which lacks a parameter fails one of them.
import { type Label, type StateGraph, shortestPaths } from '@synod/spec';
import { key, type TlaValue } from '@synod/tla';

/** A shortest behaviour that ends with a transition, as indices into the graph's steps. */
export interface Witness {
  readonly initial: number;
  readonly steps: readonly number[];
  readonly isStuttering: boolean;
}

interface Sample {
  /** One for each value of each parameter. */
  readonly varied: number[];
  readonly values: Set<string>;
  /** Those from the state that has the most, between which only the parameters can choose. */
  widest: readonly number[];
}

const maxStepsPerSample = 12;

/**
 * Samples the transitions of each action in breadth-first order, so that an action's first witness uses only earlier
 * actions. A program that ignores an event also follows its stuttering steps, so those are the last resort.
 *
 * @param graph has the labels of `withCallPathLabels`
 */
export function witnessesOf(graph: StateGraph): ReadonlyMap<string, readonly Witness[]> {
  const { offsets, targets, labels, stepLabels } = graph;
  const shortest = shortestPaths(graph);
  const sources = new Int32Array(targets.length);
  const labelOf = (step: number): Label => labels[stepLabels[step] as number] as Label;
  const samples = new Map<string, Sample>();
  const stuttering = new Map<string, number>();
  for (const from of shortest.order) {
    const here = new Map<string, number[]>();
    for (let step = offsets[from] as number; step < (offsets[from + 1] as number); step++) {
      sources[step] = from;
      const { action } = labelOf(step);
      if (targets[step] === from) stuttering.getOrInsertComputed(action, () => step);
      else here.getOrInsertComputed(action, () => []).push(step);
    }
    for (const [action, steps] of here) {
      const sample = samples.getOrInsertComputed(action, () => ({
        varied: [],
        values: new Set<string>(),
        widest: [],
      }));
      if (steps.length > sample.widest.length) sample.widest = steps;
      for (const step of steps) addIfNew(sample, step, labelOf(step));
    }
  }
  const witness = (step: number): Witness => {
    const steps = [...shortest.to(sources[step] as number), step];
    return {
      initial: sources[steps[0] as number] as number,
      steps,
      isStuttering: targets[step] === sources[step],
    };
  };
  const witnesses = new Map<string, readonly Witness[]>();
  for (const [action, { varied, widest }] of samples)
    witnesses.set(action, Array.from(new Set([...varied, ...widest.slice(0, maxStepsPerSample)]), witness));
  for (const [action, step] of stuttering) witnesses.getOrInsertComputed(action, () => [witness(step)]);
  return witnesses;
}

function addIfNew({ varied, values }: Sample, step: number, { parameters }: Label): void {
  if (varied.length === maxStepsPerSample) return;
  const known = values.size;
  for (const [index, value] of (parameters as readonly (readonly TlaValue[])[]).flat().entries())
    values.add(`${index} ${key(value)}`);
  if (values.size > known || varied.length === 0) varied.push(step);
}
