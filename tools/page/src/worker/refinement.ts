import type { State } from '@synod/compiler';
import { type AbstractStep, followRefinements, type Refinements } from '@synod/compiler/internal';
import { shownConjuncts } from '@synod/conformance/browser';
import { key, parseValue } from '@synod/tla';
import type { ConditionText, RefinementInfo, StepImage } from '../refinement/types.js';
import type { ModelSource, StateText } from '../types.js';
import { withModel } from './load.js';
import { toProblem } from './problem.js';

let current: Refinements | undefined;

/** Finds the refinements of a model, to which `mapStep` then refers. @throws InputError if it does not compile */
export async function openRefinements(source: ModelSource): Promise<RefinementInfo> {
  current = await withModel(source, ({ modules, root, config }) => followRefinements(modules, root, config));
  const { abstractions, ...info } = current;
  return { ...info, levels: abstractions.map(({ imageOf: _, ...level }) => level) };
}

/** Maps a step to each level. @param before undefined for an initial state */
export function mapStep(before: StateText | undefined, after: StateText): readonly StepImage[] {
  if (current === undefined) throw new Error('no specification is open');
  const [from, to] = [before && parseState(before), parseState(after)];
  return current.abstractions.map((abstraction) => {
    const { kind, state, step, error } = abstraction.imageOf(from, to);
    return {
      kind,
      state: state && Object.fromEntries(Object.entries(state).map(([name, value]) => [name, key(value)])),
      label: step?.label,
      ties: step?.ties,
      conditions: step === undefined ? [] : conditionsOf(step),
      problem: error && toProblem(error),
    };
  });
}

function parseState(state: StateText): State {
  return Object.fromEntries(Object.entries(state).map(([name, text]) => [name, parseValue(text)]));
}

/** A true assignment is omitted unless it has a witness, because the state already shows its effect. */
function conditionsOf({ holds, conditions }: AbstractStep): readonly ConditionText[] {
  return conditions
    .filter(({ isGuard, witness }) => !holds || isGuard || witness.length > 0)
    .map(({ text, witness, explanation }) => ({
      text,
      witness: witness.map(([name, value]) => `${name} = ${key(value)}`).join(', '),
      causes: holds ? [] : shownConjuncts([explanation]),
    }));
}
