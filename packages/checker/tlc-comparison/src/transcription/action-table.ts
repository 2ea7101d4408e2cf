import { type StateGraph, steps } from '@synod/spec';
import { product } from '@synod/tla';
import type { Divergence } from '../divergence.js';
import { applyConstraints, type ComparisonSides } from './open-sides.js';
import { divergencesWithin } from './thrown.js';

/** Traces are validated with the entries of `actions` instead of `Next`, so they too must take the module's steps. */
export function tableDivergences(sides: ComparisonSides, expected: StateGraph): readonly Divergence[] {
  const { system, parsed, startsAnywhere } = sides;
  const listsOnlyStates = startsAnywhere && expected.targets.length === 0;
  // An entry that labels no step of the module is an omission.
  const entries = system.actions.filter(({ name }) =>
    parsed.lowered.actions.some((action) => action.name === name),
  );
  if (entries.length === 0 || listsOnlyStates) return [];
  const byTable: typeof system = {
    ...system,
    *next(state) {
      for (const step of system.next(state))
        if (!entries.some(({ name }) => name === step.action)) yield step;
      for (const { name, formals } of entries)
        for (const parameters of product(formals.map(({ domain }) => domain)))
          yield* steps(name, parameters, system.perform(state, name, parameters));
    },
  };
  return divergencesWithin(applyConstraints(byTable, sides), expected).map((divergence) => ({
    ...divergence,
    isInTable: true,
  }));
}
