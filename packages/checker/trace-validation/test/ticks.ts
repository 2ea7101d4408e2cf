import { type TransitionSystem } from '@synod/spec';
import { functionOn, set, type TlaFunction, type TlaValue } from '@synod/tla';

/** Independent clock hands that wrap around after the last hour. Ticks of different hands commute. */
export interface Ticks {
  readonly hands: TlaFunction<string, number>;
}

/**
 * `Tick(p)` advances the hand of p by one. `Strike(p)` is enabled only at hour 0, and `Meet(p)` only if all hands are
 * at the same hour; neither changes the state.
 */
export function ticks(names: readonly string[], hours: number): TransitionSystem<Ticks> {
  const formals = [{ name: 'p', constant: 'Name', domain: names }];
  const at = (state: Ticks, p: TlaValue): number => state.hands.values[state.hands.indexOf(p)] as number;
  const perform = (state: Ticks, action: string, [p]: readonly TlaValue[]): readonly Ticks[] => {
    if (action === 'Strike') return at(state, p as string) === 0 ? [state] : [];
    if (action === 'Meet') return new Set(state.hands.values).size === 1 ? [state] : [];
    const moved = functionOn(set(names), (name) => (at(state, name) + (name === p ? 1 : 0)) % hours);
    return [{ hands: moved }];
  };
  return {
    name: 'Ticks',
    variables: ['hands'],
    actions: ['Tick', 'Strike', 'Meet'].map((name) => ({ name, formals })),
    operators: [],
    invariants: [],
    refinements: [],
    typeCorrect: undefined,
    init: () => [{ hands: functionOn(set(names), () => 0) }],
    *next(state) {
      for (const action of ['Tick', 'Strike', 'Meet']) {
        for (const p of names) {
          for (const next of perform(state, action, [p])) yield { action, parameters: [p], state: next };
        }
      }
    },
    decode: ({ hands }) => [hands],
    perform,
  };
}
