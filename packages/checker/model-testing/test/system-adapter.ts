import type { TransitionSystem } from '@synod/spec';
import { type Json, key, type TlaValue, toJson } from '@synod/tla';
import type { Adapter } from '../src/drive/adapter.js';

/** Overrides that a test applies to an implementation. */
export interface AdapterOverrides<S> {
  /** Overrides the result of a step. `false` rejects the step, and undefined keeps the default. */
  readonly step?: (state: S, action: string, params: Params, next: readonly S[]) => S | false | undefined;
  readonly observe?: (state: S, all: Params) => Params;
  /** Whether the adapter picks the expected successor if there are several. If false, it picks the last. */
  readonly followsExpected?: boolean;
}

export type Params = { readonly [name: string]: Json };

/** Uses a transition system as its own implementation. */
export function systemAdapter<S>(system: TransitionSystem<S>, overrides: AdapterOverrides<S> = {}): Adapter {
  const initial = new Map(Array.from(system.init(), (state) => [textOf(system, state), state]));
  let state: S;
  const currentValues = (): Params => valuesOf(system, state);
  return {
    reset: (target) => {
      const initialState = initial.get(JSON.stringify(target));
      if (initialState === undefined) throw new Error('no such initial state');
      state = initialState;
    },
    step: (action, params, expected) => {
      const next = [...system.perform(state, action, parametersOf(system, action, params))];
      const changed = overrides.step?.(state, action, params, next);
      if (changed === false) return false;
      const target = JSON.stringify(expected);
      const intended =
        overrides.followsExpected === false
          ? undefined
          : next.find((candidate) => textOf(system, candidate) === target);
      const taken = changed ?? intended ?? next.at(-1);
      if (taken === undefined) return false;
      state = taken;
      return true;
    },
    observe: () => overrides.observe?.(state, currentValues()) ?? currentValues(),
  };
}

function valuesOf<S>(system: TransitionSystem<S>, state: S): Params {
  const values = system.decode(state);
  return Object.fromEntries(system.variables.map((name, i) => [name, toJson(values[i] as TlaValue)]));
}

function textOf<S>(system: TransitionSystem<S>, state: S): string {
  return JSON.stringify(valuesOf(system, state));
}

function parametersOf<S>(
  { actions }: TransitionSystem<S>,
  name: string,
  params: Params,
): readonly TlaValue[] {
  const action = actions.find((candidate) => candidate.name === name);
  return (action?.formals ?? []).map((formal) => {
    const text = JSON.stringify(params[formal.name]);
    const match = formal.domain.find((value) => JSON.stringify(toJson(value)) === text);
    if (match === undefined)
      throw new Error(`${name} has no ${formal.name} = ${text}: ${formal.domain.map(key).join()}`);
    return match;
  });
}
